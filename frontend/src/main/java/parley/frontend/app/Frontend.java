package parley.frontend.app;

import com.google.common.collect.Maps;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.config.Settings;
import parley.common.host.DiskReserve;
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
import parley.frontend.call.PlaintextRule;
import parley.frontend.call.PostBudget;
import parley.frontend.call.ThisHost;
import parley.frontend.call.TokenRenewal;
import parley.frontend.clips.ClipWriter;
import parley.frontend.clips.ConversionQueue;
import parley.frontend.clips.Conversions;
import parley.frontend.clips.Spool;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.hw2.MessengerService;
import parley.frontend.loop.Congestion;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Platform;
import parley.frontend.mastodon.MastodonApi;
import parley.frontend.newsmail.NewsMails;
import parley.frontend.oidc.SingleSignOn;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.preview.PreviewWorker;
import parley.frontend.replicas.Availability;
import parley.frontend.replicas.ClusterHistory;
import parley.frontend.replicas.ClusterWatch;
import parley.frontend.replicas.OtherHosts;
import parley.frontend.replicas.OwnHost;
import parley.frontend.replicas.PictureSender;
import parley.frontend.replicas.PostReferences;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.replicas.Replicas;
import parley.frontend.timing.CallMeter;
import parley.frontend.timing.SlowCalls;
import parley.frontend.v1.ClusterMethods;
import parley.frontend.v1.ParleyService;
import parley.frontend.v1.community.RestoreWorker;
import parley.frontend.v1.notifications.HealthNotifier;
import parley.frontend.v1.pictures.LoggedPictures;
import parley.frontend.v1.pictures.PictureUploads;
import parley.frontend.v1.retention.RetentionWorker;
import parley.frontend.v1.scheduled.PostTimer;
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
  private static final int HOSTS_MS = 1_000;
  private static final int TOKENS_MS = 1_000;

  private final Environment environment;
  private final int host;
  private final Settings settings;
  private final Tls tls;
  private final Listener listener;

  /** By host; a view that changes. */
  private final Map<Integer, String> addresses;

  private final ClientLimits limits;
  private final ClientMemory clients;
  private final FrontendLoop loop;
  private final ClusterLinks links;
  private final ServiceSockets serviceSockets;
  private final FrontendServices services;
  private final Integrations integrations;
  private final ClusterWatch cluster;
  private final ClusterHistory history;
  private final ParleyService parley;
  private final GrpcServices grpc;
  private final Optional<Web> web;

  /** Null if the frontend has no ports. */
  private Ports ports;

  /** The parts that convert, store and read users' files. */
  private record Media(
      HostPictures pictures,
      PictureTranscoder transcoder,
      PictureSender sender,
      Conversions conversions) {}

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
    PublicServer server =
        new PublicServer(settings.clientAnswerMs(), clients, grpc, serviceSockets::prepare);
    ports = new Ports(loop, server, serviceSockets, tls, web);
    try {
      ports.open(listen, listenForHttp, settings);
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
    this.environment = environment;
    this.host = host;
    this.settings = settings;
    this.tls = tls;
    this.listener = listener;
    addresses = Maps.transformValues(stores, InetSocketAddress::getHostString);

    limits = ClientLimits.ofThisProcess(settings.frontendConnectionsMax());
    clients = limits.newMemory();
    // After a post for everybody, each stream has a signal in the mailbox.
    loop =
        new FrontendLoop(
            environment.platform(), MAILBOX_TASKS + limits.connectionsMax(), listener::onBroken);
    links =
        ClusterLinks.create(
            loop, host, environment.replicas(), settings, files.journal(), listener::onFenced);
    serviceSockets =
        new ServiceSockets(settings.service().address(), tls.ports(), loop, environment.replicas());
    Availability availability = newAvailability(voters);
    services = newServices(operatorKey, newMeter(ownHost));
    integrations =
        Integrations.create(
            environment, settings, loop, services, links.replicas(), stores.values());
    cluster =
        new ClusterWatch(loop, links.replicas(), links.timeline()::posts, ownHost, this::warning);
    history = new ClusterHistory(loop, links.replicas(), cluster, ownHost.history());
    Media media = newMedia(files);

    parley = newParleyService(media);
    Connections connections = new Connections(loop, links.presence());
    List<ServerServiceDefinition> definitions =
        List.of(
            MessengerService.define(loop, services, links.journal(), parley::postDefaults),
            parley.definition());
    PlaintextRule plaintext = new PlaintextRule(settings.webPlaintext(), settings.webProxies());
    List<ServerServiceDefinition> guarded =
        definitions.stream().map(each -> ServerInterceptors.intercept(each, plaintext)).toList();
    grpc = new GrpcServices(host, connections, guarded, media.conversions().service());
    web =
        pages().isEmpty() ? Optional.empty() : Optional.of(newWeb(connections, definitions, media));

    links.start(loop);
    cluster.start();
    history.start();
    startBackgroundWork(media);
    startTimers(availability);
  }

  private Availability newAvailability(Set<Integer> voters) {
    Availability availability = new Availability(voters);
    Runnable updateSockets =
        () -> {
          tls.ports().ifPresent(https -> https.setAvailable(availability.isAvailable()));
          serviceSockets.setAvailable(availability.isAvailable());
        };
    // This listener is the first, so clients get a reset before any error, and retry elsewhere.
    availability.onChange(updateSockets);
    updateSockets.run();
    return availability;
  }

  private CallMeter newMeter(OwnHost ownHost) {
    SlowCalls slowCalls =
        new SlowCalls(loop, settings.callSlowMs(), links.replicas()::suspects, ownHost.history());
    slowCalls.watchPauses();
    return new CallMeter(loop, links.primary()::absentNanos, slowCalls);
  }

  private FrontendServices newServices(String operatorKey, CallMeter meter) {
    Replicas replicas = links.replicas();
    AppliedTimeline timeline = links.timeline();
    ReadIndex reads = links.reads();
    ReplicaReader reader = links.reader();
    OpenCalls openCalls =
        new OpenCalls(settings.callWaitMs(), limits.connectionsMax(), clients::hasRoom);
    FairRateLimit fairRateLimit =
        new FairRateLimit(
            settings.sharePosts(),
            settings.shareCalls(),
            settings.sharesPerAddress(),
            loop::nanoTime);
    timeline.onPosted(fairRateLimit::onPost);
    InputRules rules = new InputRules(settings.nameBytesMax(), settings.textBytesMax());
    CommandWriter writer =
        new CommandWriter(
            links.producer(),
            new PostReferences(reads, reader, links.producer()),
            replicas::logFormat,
            host,
            () -> AccessControl.ownNamesOnly(settings.ownNamesOnly(), timeline));
    AccessControl access =
        new AccessControl(
            timeline,
            reads,
            reader,
            links.presence(),
            new TokenRenewal(reader, writer, replicas.time()),
            operatorKey,
            settings.ownNamesOnly(),
            limits.connectionsMax());
    return new FrontendServices(
        environment.platform(),
        timeline,
        links.presence(),
        writer,
        reads,
        reader,
        access,
        new Gate(timeline, access),
        new ThisHost(
            host,
            pages().getOrDefault(host, ""),
            settings.webProxies(),
            tls.secrecyWarnings(settings),
            settings.oidc().providerName(),
            settings.oidc().groups().keySet(),
            settings.mail().isOn(),
            settings.passkeyDomain(),
            tls.keyMode()),
        replicas::isFull,
        replicas.time(),
        rules,
        new PostBudget(settings.bytesUnderWay(), settings.postsUnderWayPerStream(), rules),
        openCalls,
        fairRateLimit,
        new Congestion(environment.platform()::nanoTime),
        meter,
        settings.historyPosts());
  }

  private Media newMedia(HostFiles files) {
    Platform platform = environment.platform();
    HostPictures pictures =
        new HostPictures(
            platform,
            files.pictures(),
            Maps.filterKeys(environment.replicas().byHost(), id -> id != host).values());
    PictureTranscoder transcoder = new PictureTranscoder(platform);
    PictureSender sender = new PictureSender(loop, links.replicas());
    HostSteps steps = new HostSteps(loop, services);
    ConversionQueue queue =
        new ConversionQueue(
            loop,
            settings.clips(),
            new Spool(platform, files.uploads(), new DiskReserve(settings.diskReserveBytes())),
            new ClipWriter(steps, files.converter(), transcoder, sender));
    Conversions conversions = new Conversions(loop, host, queue, environment.otherFrontends());
    return new Media(pictures, transcoder, sender, conversions);
  }

  private ParleyService newParleyService(Media media) {
    return new ParleyService(
        loop,
        services,
        new ClusterMethods(
            loop,
            cluster,
            history,
            services.access(),
            host,
            addresses,
            pages(),
            serviceSockets::notice),
        new PictureUploads(
            loop,
            services,
            media.transcoder(),
            media.sender(),
            (long) settings.picturesDayMb() << 20),
        media.conversions(),
        media.pictures(),
        integrations.pushSettings(),
        integrations.push(),
        integrations.mail());
  }

  private Web newWeb(
      Connections connections, List<ServerServiceDefinition> definitions, Media media) {
    WebSettings webSettings =
        new WebSettings(
            settings.webPlaintext(),
            settings.webProxies(),
            settings.nameBytesMax(),
            settings.textBytesMax(),
            settings.isTrial());
    List<ServerServiceDefinition> inProcess = new ArrayList<>(definitions);
    inProcess.add(parley.linkedAccounts());
    inProcess.add(parley.formerMembers());
    Web http =
        new Web(
            environment.platform(),
            connections,
            services.congestion(),
            services.meter(),
            inProcess,
            new TreeSet<>(pages().values()),
            new LoggedPictures(loop, services, media.pictures()),
            webSettings,
            this::clusterMs,
            links.timeline()::receivedIndex);
    loop.every(HOSTS_MS, () -> http.setHosts(new TreeSet<>(pages().values())));
    new HostMetrics(
            loop,
            cluster,
            services.access(),
            services.meter(),
            clients,
            links.presence(),
            links.producer(),
            links.timeline().fanout(),
            integrations.mail(),
            tls.clients())
        .addTo(http.router());
    MastodonApi.addTo(
        http.router(),
        BlockingHandlers.Pools.on(environment.platform()),
        this::clusterMs,
        webSettings,
        parley::mayBeBlocked,
        parley::requireAllNotices);
    integrations.signOn().ifPresent(oidc -> oidc.addTo(http.router(), webSettings));
    return http;
  }

  private void startBackgroundWork(Media media) {
    HostSteps steps = new HostSteps(loop, services);
    PrimaryRole role = new PrimaryRole(loop, links.timeline(), links.replicas());
    PostTimer.start(steps, role);
    RetentionWorker.start(steps, role);
    RestoreWorker.start(steps, role, cluster);
    HealthNotifier.start(steps, role, cluster);
    integrations
        .pages()
        .ifPresent(
            source -> PreviewWorker.start(steps, role, source, media.transcoder(), media.sender()));
    parley.start();
    if (settings.mail().isOn()) {
      NewsMails news =
          new NewsMails(
              new HostSteps(loop, services), integrations.mail(), settings.mail().delaySeconds());
      news.start(parley.unreadNews(), settings.mail().origin());
      web.map(Web::router).ifPresent(news::addTo);
    }
    integrations.signOn().ifPresent(SingleSignOn::start);
  }

  private void startTimers(Availability availability) {
    loop.every(
        CALLS_MS,
        () -> {
          services.openCalls().giveUpExpired(loop.nanoTime(), links.replicas().awaitsFloor());
          services.gate().dropUnwanted();
          links.reads().dropUnwanted();
          links.reader().dropUnwanted();
        });
    loop.atEndOfEachTurn(links.producer()::flush);
    // This follows the flush: a waiting client goes to the first frontend that says it serves.
    loop.atEndOfEachTurn(new ServingState(links, availability, this::setServing, listener)::update);
    OtherHosts others =
        new OtherHosts(loop, links.replicas(), environment.otherFrontends(), availability);
    loop.every(Availability.TICK_MS, () -> others.tick(links.hasPrimary()));
    loop.every(TOKENS_MS, services.access()::checkExpiries);
  }

  /** Returns a view of the hosts' web addresses, which is empty if the settings want no HTTP. */
  private Map<Integer, String> pages() {
    return Maps.filterValues(
        Maps.transformValues(addresses, address -> settings.publicPage(address).orElse("")),
        page -> !page.isEmpty());
  }

  private void setServing(boolean serves) {
    grpc.setServing(serves);
    web.ifPresent(http -> http.setServing(serves));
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
    web.orElseThrow().onAccepted(client);
    web.orElseThrow().serve(client, bytes -> {});
  }

  /** Returns what an operator should mend, although the host serves; empty if there is nothing. */
  private String warning(long nowMs) {
    return Stream.of(
            tls.warning(nowMs),
            serviceSockets.problem(),
            integrations.problem(),
            limits.warning(),
            ClientLimits.streamsWarning(
                parley.openStreams(), Runtime.getRuntime().availableProcessors()))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("; "));
  }

  boolean hasManyStreams() {
    return web.filter(Web::hasManyStreams).isPresent();
  }

  Ports ports() {
    return ports;
  }

  /** Returns the port for gRPC. */
  public int port() {
    return ports.port();
  }

  /** Returns the port for HTTP. */
  public int webPort() {
    return ports.webPort();
  }

  /**
   * Returns the cluster's time in milliseconds since 1970, or 0 if it is unknown. Any thread may
   * call.
   */
  long clusterMs() {
    return services.time().nowMs();
  }

  /** Completes when the loop has run a task: a probe for hangs. */
  public CompletionStage<Void> turn() {
    return CompletableFuture.runAsync(() -> {}, loop);
  }

  /**
   * Closes the ports of a frontend that has them, finishes the requests under way, and ends all
   * connections. Then waits until the commands that came over them are committed.
   *
   * @return completes once nothing is under way; never completes while commands lack a primary
   */
  public CompletableFuture<Void> drain() {
    return ports.drain(links.producer());
  }

  /** Ends all connections at once, and everything else. */
  @Override
  public void close() {
    loop.close(); // first, because it writes answers through the server's threads
    web.ifPresent(Web::close); // before the server's threads, on which its calls end
    if (ports != null) {
      ports.close();
    }
    parley.close();
    integrations.close();
    environment.close();
  }
}
