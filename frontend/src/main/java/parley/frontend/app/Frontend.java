package parley.frontend.app;

import com.google.common.collect.Maps;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.DiskReserve;
import parley.common.config.Settings;
import parley.frontend.background.HostSteps;
import parley.frontend.background.PrimaryRole;
import parley.frontend.call.AccessControl;
import parley.frontend.call.CommandWriter;
import parley.frontend.call.Connections;
import parley.frontend.call.FairRateLimit;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Gate;
import parley.frontend.call.InputRules;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.PostBudget;
import parley.frontend.call.ThisHost;
import parley.frontend.call.TokenRenewal;
import parley.frontend.clips.ClipWriter;
import parley.frontend.clips.ConversionQueue;
import parley.frontend.clips.Conversions;
import parley.frontend.clips.Spool;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.https.PublicCertificate;
import parley.frontend.hw2.MessengerService;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Platform;
import parley.frontend.mastodon.MastodonApi;
import parley.frontend.newsmail.NewsMails;
import parley.frontend.oidc.SingleSignOn;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.presence.LocalPresence;
import parley.frontend.preview.PreviewWorker;
import parley.frontend.replicas.Availability;
import parley.frontend.replicas.ClusterTime;
import parley.frontend.replicas.ClusterWatch;
import parley.frontend.replicas.CommandProducer;
import parley.frontend.replicas.EventDecoder;
import parley.frontend.replicas.OlderPosts;
import parley.frontend.replicas.OtherHosts;
import parley.frontend.replicas.OwnHost;
import parley.frontend.replicas.PictureSender;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.PrimaryLink;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.ReplicaChannels;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.replicas.Replicas;
import parley.frontend.replicas.TailBacklog;
import parley.frontend.replicas.TimelineTail;
import parley.frontend.v1.ClusterMethods;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.pictures.LoggedPictures;
import parley.frontend.v1.pictures.PictureUploads;
import parley.frontend.v1.retention.RetentionWorker;
import parley.frontend.v1.scheduled.PostTimer;
import parley.frontend.v1.timelines.HomeTimelineMessages;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.Web;
import parley.frontend.web.WebSettings;

/**
 * Creates the parts of a frontend and connects them. The process around them is {@link
 * FrontendMain}.
 *
 * <p>A frontend starts without the rest of the cluster, and keeps trying to reach it.
 */
public final class Frontend implements AutoCloseable {
  private static final int MAILBOX_TASKS = 20_000;
  private static final int CALLS_MS = 200;
  private static final int RETRY_MS = 250;
  private static final int HOSTS_MS = 1_000;
  private static final int TOKENS_MS = 1_000;
  private static final int DRAIN_LOOK_MS = 10;

  /** Calls and connections that were on the network when the ports closed arrive in this time. */
  private static final int IN_FLIGHT_MS = 250;

  /** An orderly stop waits this long for requests, which leaves time to commit what it holds. */
  private static final int REQUESTS_MS_MAX = 4_000;

  /** Limits each of the two waits before the service address moves. */
  private static final int HANDOVER_MS_MAX = 1_100;

  /**
   * After this time without a primary, the frontend reports that it does not serve. Clients that
   * can choose then take another frontend. Most changes of primary are shorter. In a longer one no
   * frontend serves, and clients stay.
   */
  private static final int BROKEN_MS_MAX = 1_000;

  private final FrontendLoop loop;
  private final Environment environment;
  private final AppliedTimeline timeline;
  private final CommandProducer producer;
  private final Replicas replicas;
  private final PrimaryLink primaryLink;
  private final Availability availability;

  private final Optional<HttpsPorts> httpsPorts;
  private final ServiceSockets serviceSockets;
  private final Integrations integrations;
  private final ParleyService parley;
  private final GrpcServices grpc;
  private final ClientLimits limits;
  private final ClientMemory clients;
  private final ClusterTime clusterTime;
  private final Listener listener;

  /** Null if the frontend has no ports. */
  private PublicServer server;

  /** Null if the settings want no HTTP. */
  private Web web;

  private boolean serving;

  /** Learns of the frontend's state. The frontend calls it on its loop, so it must not block. */
  public interface Listener {
    /** The frontend serves users. */
    void onServing();

    /**
     * Users must wait.
     *
     * @param forWhat such as "a primary"
     */
    void onWaiting(String forWhat);

    /**
     * A newer producer of this host has replaced this one. The process must end.
     *
     * @param why the reason, in one line
     */
    void onFenced(String why);

    /** An invariant is broken. The process must end. */
    void onBroken(Throwable why);
  }

  /**
   * Starts a frontend on this machine's network.
   *
   * @param host this host's id
   * @param stores addresses of the timeline services by host id; may be a view that changes
   * @param voters the hosts that are not observers
   * @param listen the address for gRPC
   * @param listenForHttp the address for HTTP
   * @param files where this host keeps users' files, and how it converts them
   * @param operatorKey a client that sends this key may do everything; empty if there is no key
   * @param tls how connections are protected
   * @param ownHost reads the state of this host
   * @throws IOException if the frontend cannot listen on one of these addresses
   */
  public Frontend(
      int host,
      Map<Integer, InetSocketAddress> stores,
      Set<Integer> voters,
      InetSocketAddress listen,
      InetSocketAddress listenForHttp,
      Settings settings,
      HostFiles files,
      String operatorKey,
      Tls tls,
      OwnHost ownHost,
      Listener listener)
      throws IOException {
    this(
        Environment.ofThisMachine(host, stores, listen.getPort(), tls),
        host,
        stores,
        voters,
        settings,
        files,
        operatorKey,
        tls,
        ownHost,
        listener);
    try {
      listen(listen, listenForHttp, settings, tls);
      if (settings.service().hasAddress()) {
        listenAtServiceAddress(settings, tls);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
    start();
  }

  /**
   * Creates a frontend without ports. Clients reach it through {@link #grpcServer} and {@link
   * #serveHttp}, after {@link #start}.
   */
  public Frontend(
      Environment environment,
      int host,
      Map<Integer, InetSocketAddress> stores,
      Set<Integer> voters,
      Settings settings,
      HostFiles files,
      String operatorKey,
      Tls tls,
      OwnHost ownHost,
      Listener listener) {
    this.listener = listener;
    Platform platform = environment.platform();
    limits = ClientLimits.ofThisProcess(settings.frontendConnectionsMax());
    clients = limits.newMemory();
    // After a post for everybody, each stream has a signal in the mailbox.
    loop = new FrontendLoop(platform, MAILBOX_TASKS + limits.connectionsMax(), listener::onBroken);
    this.environment = environment;
    ReplicaChannels channels = environment.replicas();
    HostPictures pictures =
        new HostPictures(
            platform,
            files.pictures(),
            Maps.filterKeys(channels.byHost(), id -> id != host).values());
    long producerId = newProducerId();
    int silentMs = settings.primarySilentMs();
    String ownPage = settings.publicPage(stores.get(host).getHostString()).orElse("");
    EventDecoder decoder = new EventDecoder(new HomeTimelineMessages());
    replicas = new Replicas(loop, host, channels.byHost(), silentMs);
    availability = new Availability(voters);

    httpsPorts = tls.ports();
    // This listener is the first, so that clients get a reset before any error, and retry
    // elsewhere.
    availability.onChange(this::updateHttpsPorts);
    updateHttpsPorts();
    serviceSockets = new ServiceSockets(settings.service().address(), tls.ports(), loop, channels);
    serviceSockets.setAvailable(availability.isAvailable());
    availability.onChange(() -> serviceSockets.setAvailable(availability.isAvailable()));
    clusterTime = replicas.time();
    timeline = new AppliedTimeline(new TailBacklog(loop, replicas, decoder));
    producer =
        new CommandProducer(producerId, settings.batchBytesMax(), replicas::logFormat, loop::after);
    TimelineTail tail = new TimelineTail(loop, replicas, decoder, timeline);
    LocalPresence presence = new LocalPresence();
    ReadIndex reads = new ReadIndex(timeline);
    ReplicaReader reader = new ReplicaReader(loop, replicas, tail, timeline, reads);
    timeline.fanout().fetchBoostedPostsFrom(new OlderPosts(reader));
    OpenCalls openCalls =
        new OpenCalls(settings.callWaitMs(), limits.connectionsMax(), clients::hasRoom);
    FairRateLimit fairRateLimit =
        new FairRateLimit(
            settings.sharePosts(),
            settings.shareCalls(),
            settings.sharesPerAddress(),
            loop::nanoTime);
    timeline.onPosted(fairRateLimit::onPost);
    primaryLink =
        new PrimaryLink(
            loop, replicas, producerId, silentMs, producer, reads, presence, listener::onFenced);
    InputRules rules = new InputRules(settings.nameBytesMax(), settings.textBytesMax());
    CommandWriter writer =
        new CommandWriter(
            producer,
            new PostReferences(reads, reader, replicas::logFormat, producer),
            replicas::logFormat,
            host,
            () -> AccessControl.ownNamesOnly(settings.ownNamesOnly(), timeline));
    AccessControl access =
        new AccessControl(
            timeline,
            reads,
            reader,
            presence,
            new TokenRenewal(reader, writer, replicas.time(), replicas::logFormat),
            replicas::logFormat,
            operatorKey,
            settings.ownNamesOnly(),
            limits.connectionsMax());
    FrontendServices services =
        new FrontendServices(
            platform,
            timeline,
            presence,
            writer,
            reads,
            reader,
            access,
            new Gate(timeline, access),
            new ThisHost(
                host,
                ownPage,
                secrecyWarnings(settings, tls),
                settings.oidc().providerName(),
                settings.oidc().groups().keySet(),
                settings.mail().isOn(),
                settings.passkeyDomain()),
            replicas::isFull,
            replicas::logFormat,
            replicas.time(),
            rules,
            new PostBudget(settings.bytesUnderWay(), settings.postsUnderWayPerStream(), rules),
            openCalls,
            fairRateLimit,
            settings.historyPosts());
    integrations =
        Integrations.create(environment, settings, loop, services, replicas, stores.values());
    ClusterWatch cluster =
        new ClusterWatch(loop, replicas, timeline::posts, ownHost, nowMs -> warning(tls, nowMs));
    Map<Integer, String> addresses = Maps.transformValues(stores, InetSocketAddress::getHostString);
    Map<Integer, String> pages =
        Maps.filterValues(
            Maps.transformValues(addresses, address -> settings.publicPage(address).orElse("")),
            page -> !page.isEmpty());
    PictureTranscoder transcoder = new PictureTranscoder(platform);
    PictureSender pictureSender = new PictureSender(loop, replicas);
    HostSteps steps = new HostSteps(loop, services);
    ConversionQueue queue =
        new ConversionQueue(
            loop,
            settings.clips(),
            new Spool(platform, files.uploads(), new DiskReserve(settings.diskReserveBytes())),
            new ClipWriter(steps, files.converter(), transcoder, pictureSender));
    Conversions conversions = new Conversions(loop, host, queue, environment.otherFrontends());
    parley =
        new ParleyService(
            loop,
            services,
            new ClusterMethods(
                loop, cluster, access, host, addresses, pages, serviceSockets::notice),
            new PictureUploads(
                loop, services, transcoder, pictureSender, (long) settings.picturesDayMb() << 20),
            conversions,
            pictures,
            integrations.pushSettings(),
            integrations.push(),
            integrations.mail());
    PrimaryRole role = new PrimaryRole(loop, timeline, replicas);
    PostTimer.start(steps, role);
    RetentionWorker.start(steps, role);
    integrations
        .pages()
        .ifPresent(source -> PreviewWorker.start(steps, role, source, transcoder, pictureSender));
    Connections connections = new Connections(loop, presence);
    List<ServerServiceDefinition> definitions =
        List.of(MessengerService.define(loop, services, parley::postDefaults), parley.definition());
    grpc = new GrpcServices(host, connections, definitions, conversions.service());

    if (!pages.isEmpty()) {
      WebSettings webSettings =
          new WebSettings(
              settings.webPlaintext(),
              settings.webProxies(),
              settings.nameBytesMax(),
              settings.textBytesMax());
      List<ServerServiceDefinition> inProcess = new ArrayList<>(definitions);
      inProcess.add(parley.linkedAccounts());
      inProcess.add(parley.formerMembers());
      web =
          new Web(
              platform,
              connections,
              inProcess,
              new TreeSet<>(pages.values()),
              new LoggedPictures(loop, services, pictures),
              webSettings,
              clusterTime::nowMs);
      loop.every(HOSTS_MS, () -> web.setHosts(new TreeSet<>(pages.values())));
      new HostMetrics(
              loop,
              cluster,
              access,
              clients,
              presence,
              producer,
              timeline.fanout(),
              integrations.mail(),
              tls.clients())
          .addTo(web.router());
      MastodonApi.addTo(
          web.router(),
          BlockingHandlers.Pools.on(platform),
          clusterTime::nowMs,
          webSettings,
          parley::mayBeBlocked,
          parley::requireAllNotices);
      integrations.signOn().ifPresent(oidc -> oidc.addTo(web.router(), webSettings));
    }

    replicas.start();
    cluster.start();
    tail.start();
    primaryLink.start();
    loop.addWork(timeline.fanout()::turn);
    parley.start();
    if (settings.mail().isOn()) {
      NewsMails news =
          new NewsMails(
              new HostSteps(loop, services), integrations.mail(), settings.mail().delaySeconds());
      news.start(parley.unreadNews(), settings.mail().origin());
      Optional.ofNullable(web).map(Web::router).ifPresent(news::addTo);
    }
    integrations.signOn().ifPresent(SingleSignOn::start);
    loop.every(
        CALLS_MS,
        () -> {
          openCalls.giveUpExpired(loop.nanoTime());
          services.gate().dropUnwanted();
          reads.dropUnwanted();
          reader.dropUnwanted();
        });
    loop.atEndOfEachTurn(producer::flush);
    // Do this after the flush. A waiting client goes to the first frontend that says that it
    // serves.
    loop.atEndOfEachTurn(this::tellState);
    OtherHosts others = new OtherHosts(loop, replicas, environment.otherFrontends(), availability);
    loop.every(Availability.TICK_MS, () -> others.tick(hasPrimary()));
    loop.every(RETRY_MS, channels::retryBroken);
    loop.every(TOKENS_MS, access::checkExpiries);
  }

  private void listen(
      InetSocketAddress listen, InetSocketAddress listenForHttp, Settings settings, Tls tls)
      throws IOException {
    server = new PublicServer(settings.clientAnswerMs(), clients, grpc, serviceSockets::prepare);
    server.listen(listen, InsecureServerCredentials.create());
    if (tls.clients().isPresent()) {
      int port = listen.getPort() == 0 ? 0 : settings.tlsPort();
      // A client of gRPC uses the certificate's name, which leads to the address of HTTPS.
      InetAddress address = tls.ports().map(HttpsPorts::https).orElse(listen).getAddress();
      server.listen(new InetSocketAddress(address, port), tls.clients().get().forGrpc());
    }
    if (web != null) {
      Optional<SslContext> shown = tls.clients().map(PublicCertificate::forHttp);
      if (settings.webPort() != 0) {
        server.listenForHttp(
            listenForHttp, tls.ports().isPresent() ? Optional.empty() : shown, web::serve);
      }
      tls.ports()
          .ifPresent(ports -> ports.open(loop, server, tls.clients().orElseThrow(), web::serve));
    }
  }

  /**
   * Opens a second socket for each port that is bound to the host's own address. Those of HTTPS are
   * bound to all addresses.
   */
  private void listenAtServiceAddress(Settings settings, Tls tls) throws IOException {
    String address = settings.service().address();
    Optional<PublicCertificate> certificate = tls.clients().filter(any -> tls.ports().isEmpty());
    server.listen(new InetSocketAddress(address, port()), InsecureServerCredentials.create());
    if (certificate.isPresent()) {
      server.listen(new InetSocketAddress(address, tlsPort()), certificate.get().forGrpc());
    }
    if (settings.webPort() != 0) {
      server.listenForHttp(
          new InetSocketAddress(address, webPort()),
          certificate.map(PublicCertificate::forHttp),
          web::serve);
    }
  }

  ServiceSockets serviceSockets() {
    return serviceSockets;
  }

  /** Starts the loop of a frontend without ports. */
  public void start() {
    listener.onWaiting("a primary");
    loop.start();
  }

  /** Builds a server for this frontend on another transport. The caller starts and stops it. */
  public Server grpcServer(ServerBuilder<?> transport) {
    return grpc.build(transport);
  }

  /** Serves HTTP on a connection of another transport. Its memory is not limited. */
  public void serveHttp(Channel client) {
    web.serve(client, bytes -> {});
  }

  /** Returns what an operator should mend, although the host serves; empty if there is nothing. */
  private String warning(Tls tls, long nowMs) {
    return Stream.of(
            tls.warning(nowMs), serviceSockets.problem(), integrations.problem(), limits.warning())
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Returns what this host lacks to keep a closed community secret. */
  private static List<String> secrecyWarnings(Settings settings, Tls tls) {
    List<String> warnings = new ArrayList<>();
    if (tls.clients().isEmpty() && settings.webPlaintext()) {
      warnings.add(
          "Passwords and posts cross the network readable by others: set up HTTPS, unless you"
              + " trust the network.");
    } else if (tls.clients().isEmpty() && settings.webProxies().isEmpty()) {
      warnings.add(
          "People on other machines can't sign in, unless a proxy on this host adds HTTPS: set up"
              + " HTTPS, or set web.plaintext=yes in parley.conf for a network that you trust.");
    }
    if (tls.stores() instanceof InsecureChannelCredentials) {
      warnings.add(
          "The hosts have no cluster key, so anybody who reaches their ports can read all posts:"
              + " make one with: parley certs");
    }
    return warnings;
  }

  /** Returns the port for gRPC. */
  public int port() {
    return server.ports().get(0);
  }

  /** Returns the port for gRPC with TLS. */
  int tlsPort() {
    return server.ports().get(1);
  }

  /** Returns the port for HTTP. */
  public int webPort() {
    return server.httpPorts().get(0);
  }

  /**
   * Returns the cluster's time in milliseconds since 1970, or 0 if it is unknown. Any thread may
   * call.
   */
  long clusterMs() {
    return clusterTime.nowMs();
  }

  /** Completes when the loop has run a task: a probe for hangs. */
  public CompletionStage<Void> turn() {
    return CompletableFuture.runAsync(() -> {}, loop);
  }

  /**
   * Prepares an orderly move of the service address, which no connection survives. Blocks while
   * keep-alive connections end, and still accepts new ones. The move then waits only for the
   * requests under way.
   */
  void prepareHandover() {
    BooleanSupplier keepAliveEnded = web == null ? () -> true : web.endKeepAlive();
    awaitForHandover(keepAliveEnded);
    serviceSockets.finishRequestsBy(
        () -> awaitForHandover(() -> isHttpDrained() && !server.hasFiniteCalls()));
  }

  private void awaitForHandover(BooleanSupplier condition) {
    when(() -> !serviceSockets.hasConnections() || condition.getAsBoolean(), HANDOVER_MS_MAX)
        .completeOnTimeout(null, HANDOVER_MS_MAX, TimeUnit.MILLISECONDS) // the loop may hang
        .join();
  }

  private boolean isHttpDrained() {
    return web == null || web.isDrained();
  }

  /**
   * Closes the ports of a frontend that has them, finishes the requests under way, and ends all
   * connections. Then waits until the commands that came over them are committed.
   *
   * @return completes once nothing is under way; never completes while commands lack a primary
   */
  public CompletableFuture<Void> drain() {
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(() -> httpsPorts.ifPresent(HttpsPorts::stopAccepting), loop)
            // This blocks until the ports are closed, so it leaves the loop.
            .thenRunAsync(server::stopAccepting)
            .thenRun(() -> Optional.ofNullable(web).ifPresent(Web::endKeepAlive))
            .thenCompose(done -> when(() -> false, IN_FLIGHT_MS));
    // gRPC does not wait for HTTP: an hw2 user cannot log in elsewhere while connected here.
    return CompletableFuture.allOf(
            closed
                .thenCompose(done -> when(() -> !server.hasFiniteCalls(), REQUESTS_MS_MAX))
                .thenRun(server::closeGrpc),
            closed.thenCompose(done -> when(this::isHttpDrained, REQUESTS_MS_MAX)))
        .thenRun(this::closePorts)
        .thenCompose(done -> when(() -> producer.underWay() == 0, Integer.MAX_VALUE));
  }

  /** Completes on the loop when the condition holds there, or when the time is over. */
  private CompletableFuture<Void> when(BooleanSupplier condition, int withinMs) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    loop.execute(
        () -> {
          loop.after(withinMs, () -> done.complete(null));
          poll(condition, done);
        });
    return done;
  }

  private void poll(BooleanSupplier condition, CompletableFuture<Void> done) {
    if (condition.getAsBoolean()) {
      done.complete(null);
    } else if (!done.isDone()) {
      loop.after(DRAIN_LOOK_MS, () -> poll(condition, done));
    }
  }

  /** Ends all connections at once, and everything else. */
  @Override
  public void close() {
    loop.close(); // first, because it writes answers through the server's threads
    if (web != null) {
      web.close(); // before the server's threads, on which its calls end
    }
    closePorts();
    parley.close();
    integrations.close();
    environment.close();
  }

  private void closePorts() {
    if (server != null) {
      server.close();
    }
  }

  private boolean hasPrimary() {
    return timeline.isStarted() && primaryLink.isOpen() && replicas.canAnswer();
  }

  private void updateHttpsPorts() {
    httpsPorts.ifPresent(ports -> ports.setAvailable(availability.isAvailable()));
  }

  private void tellState() {
    if (hasPrimary()) {
      availability.onServing();
    }
    boolean ready = timeline.isStarted() && primaryLink.brokenMs() == 0 && replicas.canAnswer();
    if (ready && !serving) {
      setServing(true);
      listener.onServing();
    } else if (serving && primaryLink.brokenMs() > BROKEN_MS_MAX) {
      setServing(false);
      listener.onWaiting("a primary");
    } else if (serving && !replicas.canAnswer()) {
      setServing(false);
      listener.onWaiting("a timeline service of release 1.2 or newer");
    }
  }

  private void setServing(boolean serves) {
    serving = serves;
    grpc.setServing(serves);
    if (web != null) {
      web.setServing(serves);
    }
  }

  private static long newProducerId() {
    SecureRandom random = new SecureRandom();
    long drawn = random.nextLong();
    while (drawn == 0) {
      drawn = random.nextLong();
    }
    return drawn;
  }
}
