package parley.frontend.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.MapMaker;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.AsciiString;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.frontend.call.Arrival;
import parley.frontend.call.Connections;
import parley.frontend.call.PlaintextRule;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.loop.Congestion;
import parley.frontend.loop.Platform;
import parley.frontend.pictures.PictureSource;
import parley.frontend.resources.WebSources;
import parley.frontend.timing.CallMeter;
import parley.frontend.timing.CallTimer;
import parley.proto.v1.ErrorReason;

/** Creates the parts of the HTTP interface and connects them. {@code app} opens its ports. */
public final class Web implements AutoCloseable {
  /** The coarsest resolution of the times that the kernel keeps for a socket. */
  private static final long KERNEL_TICK_MS = 10;

  /**
   * These addresses all lead to the same page. Its script reads the address, and shows the right
   * view.
   */
  private static final List<String> PAGES =
      List.of(
          "/",
          "/@{name}",
          "/@{name}/{index}",
          "/posts/{index}",
          "/public",
          "/search",
          "/settings",
          "/cluster",
          "/people",
          "/welcome",
          "/groups",
          "/groups/{group}",
          "/follow-requests",
          "/lists",
          "/lists/{id}",
          "/notifications",
          "/announcements",
          "/messages",
          "/messages/{talk}",
          "/documents/{index}/{position}/file",
          "/documents/{index}/{position}",
          "/tags",
          "/scheduled",
          "/drafts",
          "/upcoming",
          "/series/{id}",
          "/tags/{name}",
          "/community",
          "/privacy",
          "/legal",
          "/invite/{code}",
          "/forgot-password",
          "/login",
          "/setup",
          "/signup");

  /** QR codes turn a link into capitals, and mail programs append a slash or more. */
  private static final Pattern ALTERED_LINK = Pattern.compile("(?i)^/invite/+([^/]+).*");

  /** The header that limits what a page may load. */
  static final String POLICY = "content-security-policy";

  /** Further headers that scripts of other pages may read. */
  private static final String EXPOSED =
      "link, retry-after, x-ratelimit-limit, x-ratelimit-remaining, x-ratelimit-reset,"
          + " www-authenticate, date, content-disposition";

  /** These paths have their own errors, which the page must not replace. */
  private static final Pattern INTERFACES =
      Pattern.compile("/(?:v1|api|oauth|oidc|\\.well-known)/.*", Pattern.DOTALL);

  /**
   * These paths have a secret, ask for one or return one, and not always through a call that {@link
   * PlaintextRule} sees. Single sign-on shows its own refusal.
   */
  private static final Pattern SECRET_PATHS =
      Pattern.compile("/(?:hooks|oauth|mail/unsubscribe)/.*|/api/v1/apps/?", Pattern.DOTALL);

  private final Connections connections;
  private final CallMeter meter;
  private final InProcessServer services;
  private final WebSettings settings;
  private final StaticFiles files;
  private final WebManifest manifest = new WebManifest();
  private final StreamQueue streams;
  private final Map<ScheduledExecutorService, Executor> streamExecutors =
      new MapMaker().weakKeys().weakValues().makeMap();
  private final Router router = new Router(this::file);
  private final HttpHeaders constantHeaders = new DefaultHttpHeaders();
  private volatile Supplier<HttpHeaders> headers;
  private volatile OwnSite ownSite;

  /** The header is formatted once a second. */
  private record DateHeader(long seconds, AsciiString text) {}

  private volatile DateHeader date = new DateHeader(-1, AsciiString.EMPTY_STRING);
  private final Set<InetAddress> proxies;
  private final LongSupplier clusterMs;
  private final LongSupplier receivedIndex;
  private volatile boolean serving;
  private volatile boolean stopping;

  /** The connections that carry requests, or may do so. Endless answers are not among them. */
  private final Set<Drainable> finite = ConcurrentHashMap.newKeySet();

  /** A connection or stream that an orderly stop may wait for. */
  interface Drainable {
    /** Begins to end it without failing a request. Any thread may call. */
    void drain();
  }

  /**
   * @param connections learns of each client
   * @param services the services of the gRPC port
   * @param hosts the addresses of all hosts' pages, such as {@code http://host1:8055}
   * @param pictures reads picture files
   * @param clusterMs cluster time, in milliseconds since 1970; 0 while it is unknown
   * @param receivedIndex the newest index of the timeline at this frontend
   */
  public Web(
      Platform platform,
      Connections connections,
      Congestion congestion,
      CallMeter meter,
      List<ServerServiceDefinition> services,
      Collection<String> hosts,
      PictureSource pictures,
      WebSettings settings,
      LongSupplier clusterMs,
      LongSupplier receivedIndex) {
    this.receivedIndex = receivedIndex;
    this.connections = connections;
    this.meter = meter;
    this.streams = new StreamQueue(this::answer, congestion);
    this.services = new InProcessServer(services, settings.plaintextRule());
    this.settings = settings;
    this.files = new StaticFiles(settings);
    this.proxies = settings.proxies();
    this.clusterMs = clusterMs;
    Map<String, String> common =
        Map.of(
            "x-content-type-options",
            "nosniff",
            // No cache may keep what only members read. Files and pictures say otherwise.
            "cache-control",
            "no-store",
            "referrer-policy",
            "no-referrer",
            // Pages of other origins may call this one. They gain nothing, because no API
            // accepts cookies, and their requests never count as this machine's own.
            "access-control-allow-origin",
            "*",
            "access-control-expose-headers",
            EXPOSED);
    common.forEach(
        (name, value) -> constantHeaders.add(AsciiString.of(name), AsciiString.of(value)));
    setHosts(hosts);
    router.add("GET /livez", request -> done(Response.text("text/plain", "ok\n")));
    router.add("GET /readyz", request -> done(readiness()));
    ParleyRoutes.addTo(router);
    new CalendarRoutes(clusterMs).addTo(router);
    new Webhook(settings.textBytesMax()).addTo(router);
    PictureRoutes.addTo(router, pictures, platform);
    router.add(ArchiveRoute.ROUTE, new ArchiveRoute(platform, pictures, clusterMs));
    PAGES.forEach(page -> router.add("GET " + page, request -> done(page("index", request))));

    router.addRewrite(ALTERED_LINK, "/invite/$1");
    router.add(
        "GET /api", request -> done(page("api", request).with(POLICY, policy("", List.of()))));
  }

  /** Lets pages fail over to these hosts' pages from now on. One thread at a time may call. */
  public void setHosts(Collection<String> present) {
    List<String> copy = List.copyOf(present);
    if (ownSite == null || !copy.equals(ownSite.pages())) {
      ownSite = new OwnSite(copy);
      headers = WebSources.memoize(() -> commonHeaders(copy));
    }
  }

  OwnSite ownSite() {
    return ownSite;
  }

  private HttpHeaders commonHeaders(List<String> present) {
    String policy = policy(" " + PageAssets.bootHash(WebSources::text), present);
    return constantHeaders.copy().set(AsciiString.of(POLICY), AsciiString.of(policy));
  }

  /** Returns a policy that lets a page load its own files, and data of these hosts. */
  private static String policy(String inlineScripts, Collection<String> hosts) {
    String others = hosts.stream().map(" "::concat).collect(Collectors.joining());
    return ("default-src 'none'; script-src 'self'%2$s; style-src 'self'; img-src 'self' data:%1$s;"
            + " media-src 'self' blob:%1$s; manifest-src 'self'; form-action 'self'%1$s;"
            + " base-uri 'none'; frame-ancestors 'none'; frame-src 'self'%1$s; connect-src"
            + " 'self'%1$s")
        .formatted(others, inlineScripts);
  }

  /** Returns the router, to which other interfaces add their routes before the port is opened. */
  public Router router() {
    return router;
  }

  /** Sets the answer of {@code /readyz}. Any thread may call. */
  public void setServing(boolean serves) {
    serving = serves;
  }

  /** Notes when a connection was accepted, whose request may wait unread. Any thread may call. */
  public void onAccepted(io.netty.channel.Channel client) {
    long queuedMs =
        client instanceof EpollSocketChannel socket && socket.isOpen()
            ? socket.tcpInfo().lastDataRecv()
            : 0;
    client.attr(HttpConnection.ACCEPTED).set(arrival(Math.max(0, queuedMs - KERNEL_TICK_MS)));
  }

  private Arrival arrival(long queuedMs) {
    return new Arrival(receivedIndex.getAsLong(), clusterMs.getAsLong(), queuedMs);
  }

  /**
   * Serves a client that has just connected.
   *
   * @param held counts the memory that is held because of this client
   */
  public void serve(io.netty.channel.Channel client, LongConsumer held) {
    HttpConnection.serve(client, this, new HttpPeer(client, held, connections, proxies));
  }

  /**
   * Begins an orderly stop: each answer is now the last on its connection, idle connections close
   * soon, and {@code /readyz} fails. Any thread may call.
   *
   * @return tells whether the connections of this moment have all ended, except endless answers
   */
  public BooleanSupplier endKeepAlive() {
    stopping = true;
    List<Drainable> open = List.copyOf(finite);
    open.forEach(Drainable::drain);
    return () -> open.stream().noneMatch(finite::contains);
  }

  /** Returns whether only endless answers are left. Any thread may call. */
  public boolean isDrained() {
    return finite.isEmpty();
  }

  boolean isStopping() {
    return stopping;
  }

  /** Records whether an orderly stop must wait for a connection. */
  void setAwaited(Drainable connection, boolean isAwaited) {
    if (isAwaited) {
      finite.add(connection);
    } else {
      finite.remove(connection);
    }
  }

  @Override
  public void close() {
    services.close();
  }

  /** Adds the headers that all answers have, and then those of this answer. */
  void addHeaders(Response response, HttpHeaders to) {
    to.add(headers.get());
    long nowMs = clusterMs.getAsLong();
    if (nowMs != 0) {
      DateHeader now = date;
      if (now.seconds != nowMs / 1_000) {
        now = new DateHeader(nowMs / 1_000, AsciiString.of(Response.date(nowMs)));
        date = now;
      }
      to.set(HttpHeaderNames.DATE, now.text);
    }
    response.headers().forEach(to::set);
  }

  /** Gives the client of a live stream a low priority, and the moment of its arrival. */
  HttpCaller forStream(HttpCaller caller, Optional<Arrival> earlier) {
    HttpCaller client =
        caller.withThread(
            streamExecutors.computeIfAbsent(caller.timers(), LowPriorityExecutor::new));
    return client.with(earlier.orElseGet(() -> arrival(0)));
  }

  /** Answers the request for a live stream when its turn comes. */
  CompletionStage<Response> answerStream(Request request) {
    return streams.answer(request, serving);
  }

  /** Returns whether over 1,000 live streams are open. Any thread may ask. */
  public boolean hasManyStreams() {
    return streams.hasManyStreams();
  }

  boolean hasCrowd() {
    return streams.hasCrowd();
  }

  /**
   * Starts to time a request. The router names its method.
   *
   * @param isStreamed see {@link #isStreamed}
   */
  CallTimer startTimer(String uri, boolean isStreamed) {
    boolean isOfApps = uri.startsWith("/api/") || uri.startsWith("/oauth/");
    return meter.start(
        isOfApps ? CallTimer.Api.MASTODON : CallTimer.Api.HTTP, CallMeter.NO_ROUTE, isStreamed);
  }

  Channel parley(HttpRequestCalls calls) {
    return ClientInterceptors.intercept(services.channel(), calls);
  }

  /** Returns whether the client is answered while it still sends. */
  boolean isStreamed(HttpRequest head) {
    return router.isStreamed(
        head.method().name(),
        new QueryStringDecoder(head.uri()).rawPath(),
        head.headers().get("content-type", ""));
  }

  /** Returns whether a request asks for a live stream. */
  boolean isLive(HttpRequest head) {
    return router.isLive(head.method().name(), new QueryStringDecoder(head.uri()).rawPath());
  }

  /** Answers a request. The result never completes with an error. */
  CompletionStage<Response> answer(Request request) {
    CompletionStage<Response> answer;
    try {
      answer =
          settings.takesSecrets(request) || !hasSecret(request)
              ? router.answer(request)
              : done(refusePlaintext(request));
    } catch (RuntimeException e) {
      answer = CompletableFuture.failedStage(e);
    }
    return answer
        .thenApply(found -> Compression.apply(request, marked(request, found)))
        .exceptionally(Errors::answer)
        .thenApply(found -> isLost(request, found) ? files.missing("index.html", request) : found);
  }

  /** A preflight passes, because a browser would otherwise hide the refusal from the script. */
  private static boolean hasSecret(Request request) {
    return !request.method().equals("OPTIONS")
        && (request.authorization().isPresent() || SECRET_PATHS.matcher(request.path()).matches());
  }

  private static Response refusePlaintext(Request request) {
    if (!acceptsPage(request)) {
      return Errors.answer(PlaintextRule.REFUSAL.toGrpc());
    }
    Language language = request.language();
    Text why =
        Text.of(
            "This connection is not encrypted. Ask the operator to set up HTTPS, or to set"
                + " web.plaintext=yes for a trusted network.");
    return PlainPage.of(language, why, "", "<p>" + why.html(language) + "</p>").withStatus(403);
  }

  /** {@link StaticFiles} has marked its pages before it compressed them. */
  private Response marked(Request request, Response answer) {
    if (!settings.isTrial()
        || !answer.headers().getOrDefault("content-type", "").startsWith("text/html")
        || answer.headers().containsKey("content-encoding")) {
      return answer;
    }
    String html = settings.mark(new String(answer.body(), UTF_8), request.language());
    return new Response(answer.status(), answer.headers(), html.getBytes(UTF_8), answer.live());
  }

  /** Returns whether a person has opened an address that the page does not have. */
  private static boolean isLost(Request request, Response answer) {
    return (answer.status() == 404 || answer.status() == 400)
        && request.method().equals("GET")
        && acceptsPage(request)
        && !INTERFACES.matcher(request.path()).matches();
  }

  private static boolean acceptsPage(Request request) {
    String accepted = request.header("accept").orElse("");
    return accepted.contains("text/html") && !accepted.contains("json");
  }

  private Response readiness() {
    if (stopping) {
      return Response.text("text/plain", "this host is stopping\n").withStatus(503);
    }
    return serving
        ? Response.text("text/plain", "ok\n")
        : Response.text("text/plain", "this host waits for a primary\n").withStatus(503);
  }

  private Response page(String name, Request request) {
    return files.find(name + ".html", request).orElseThrow();
  }

  private CompletionStage<Response> file(Request request) {
    String path = request.path();
    if (path.equals("/" + WebManifest.PATH) && request.method().equals("GET")) {
      return manifest.answer(request);
    }
    return done(
        files
            .find(path.substring(Math.min(1, path.length())), request)
            .map(found -> request.method().equals("GET") ? found : Router.refuse(request, "GET"))
            .orElseGet(
                () -> Errors.answer(ErrorReason.UNKNOWN_PATH, "there is nothing at " + path)));
  }

  private static CompletionStage<Response> done(Response response) {
    return CompletableFuture.completedStage(response);
  }
}
