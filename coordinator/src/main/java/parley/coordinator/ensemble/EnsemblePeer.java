package parley.coordinator.ensemble;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.host.RepeatedTask;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostAddresses;
import parley.coordinator.ensemble.StuckElectionWatch.Observation;
import parley.coordinator.ensemble.StuckElectionWatch.Remedy;
import parley.coordinator.tls.HostCredentials;
import parley.coordinator.zookeeper.PeerProbe;
import parley.coordinator.zookeeper.WriteProof;

/**
 * Runs this host's member of the ZooKeeper ensemble, so that nobody has to install or start
 * ZooKeeper.
 *
 * <p>It has two threads. {@code ensemble-peer} runs ZooKeeper's server. {@code ensemble-watch}
 * looks at it once a second, and restarts it if an election hangs on dead connections. A host that
 * starts alone waits for the others, for any length of time.
 *
 * <p>After an error of its disk, ZooKeeper asks for the end of the process. It must not continue
 * inside this process. So this class tells its owner, which should halt at once. One instance per
 * process.
 */
public final class EnsemblePeer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EnsemblePeer.class);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);
  private static final Duration REPLACE_INTERVAL_MIN = Duration.ofMinutes(1);
  private static final int CONNECT_MS = 300;
  private static final int FOLLOW_MS = 200;

  // This class of ZooKeeper replaces the process's handler of uncaught errors when it is loaded.
  static {
    Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
    try {
      MethodHandles.lookup().ensureInitialized(NIOServerCnxnFactory.class);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the class is public", e);
    }
    Thread.setDefaultUncaughtExceptionHandler(own);
  }

  private final ClusterConfig config;
  private final Host host;
  private final HostFolder folder;
  private final PeerData data;
  private final Properties properties;
  private final HostAddresses hosts;
  private final Consumer<String> fatal;
  private final StuckElectionWatch stuckWatch = new StuckElectionWatch(ThreadLocalRandom.current());
  private final ScheduledExecutorService watch =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "ensemble-watch"));
  private DatadirCleanupManager purge;
  private volatile QuorumPeerConfig peerConfig;
  private volatile RunningPeer peer;
  private volatile Optional<HostCredentials> credentials = Optional.empty();
  private volatile boolean closed;
  private Map<Integer, Host> followed;
  private PeerState reported = PeerState.STOPPED;
  private long mayReplaceNanos = System.nanoTime();

  /**
   * @param fatal hears, on any thread, why the peer cannot continue in this process; should halt it
   */
  public EnsemblePeer(ClusterConfig config, Host host, HostFolder folder, Consumer<String> fatal) {
    this.config = config;
    this.host = host;
    this.folder = folder;
    this.data = new PeerData(folder);
    this.followed = config.hosts();
    this.properties = PeerProperties.of(config, host, folder);
    this.hosts = new HostAddresses(config);
    this.fatal = fatal;
  }

  /**
   * Starts the peer and returns at once, long before it serves. Must be called once.
   *
   * @throws ConfigException if ZooKeeper does not accept zoo.cfg, or a port or the cluster's key
   *     cannot be used
   * @throws IOException if the data folder cannot be written
   */
  public void start() throws ConfigException, IOException {
    credentials = HostCredentials.follow(ClusterKey.folder(config.folder(), folder), host);
    credentials.ifPresent(own -> QuorumTls.use(own, properties));
    data.prepare(host.id(), config.voters());
    peerConfig = parse();
    QuorumServer own = peerConfig.getServers().get((long) host.id());
    List<InetSocketAddress> ports = new ArrayList<>(List.of(peerConfig.getClientPortAddress()));
    ports.addAll(own.addr.getAllAddresses());
    ports.addAll(own.electionAddr.getAllAddresses());
    for (InetSocketAddress port : ports) {
      refuseUnusable(port);
    }
    ServiceUtils.setSystemExitProcedure(
        code -> fail("ZooKeeper asked for the end of the process, with code " + code));
    purge =
        new DatadirCleanupManager(
            peerConfig.getDataDir(),
            peerConfig.getDataLogDir(),
            peerConfig.getSnapRetainCount(),
            peerConfig.getPurgeIntervalInMs());
    purge.start();
    launch();
    watch.scheduleWithFixedDelay(this::watchOnce, 200, 1000, TimeUnit.MILLISECONDS);
    watch.scheduleWithFixedDelay(
        new RepeatedTask("following the hosts of zoo.cfg", this::followHosts),
        FOLLOW_MS,
        FOLLOW_MS,
        TimeUnit.MILLISECONDS);
  }

  /** Returns the present state of the peer. Any thread may call this, and it never blocks. */
  public PeerState state() {
    RunningPeer running = peer;
    return running == null || closed ? PeerState.STOPPED : running.state();
  }

  /** Returns the proof for this process's own sessions, once the peer is started. */
  public WriteProof writeProof() {
    return WriteProof.of(credentials);
  }

  /** Names the hosts that have another cluster key, in one line. Any thread may call this. */
  public Optional<String> keyMismatch() {
    return credentials.flatMap(HostCredentials::mismatch);
  }

  /** Ends the peer and its threads within seconds. A second call does nothing. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    watch.shutdownNow();
    hosts.close();
    credentials.ifPresent(HostCredentials::close);
    if (purge != null) {
      purge.shutdown();
    }
    try {
      if (!watch.awaitTermination(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
          || (peer != null && !peer.stop(STOP_LIMIT))) {
        log.warn("The ZooKeeper peer did not end within {} s", STOP_LIMIT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private QuorumPeerConfig parse() throws ConfigException {
    QuorumPeerConfig parsed = new QuorumPeerConfig();
    try {
      parsed.parseProperties(properties);
    } catch (IOException e) {
      throw new ConfigException(
          "%s: the address %s of host %d cannot be used (%s); correct its server line or the name service."
              .formatted(zooCfg(), host.address(), host.id(), e.getMessage()));
    } catch (QuorumPeerConfig.ConfigException | IllegalArgumentException e) {
      throw new ConfigException(
          "%s: ZooKeeper does not accept it (%s); correct the line."
              .formatted(zooCfg(), e.getMessage()));
    }
    return parsed;
  }

  private String zooCfg() {
    return config.zooCfg().toString();
  }

  private void refuseUnusable(InetSocketAddress address) throws ConfigException {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(address);
    } catch (IOException e) {
      throw new ConfigException(
          "%s: port %d at %s cannot be opened (%s); end the process that uses it, or correct host %d or --host."
              .formatted(zooCfg(), address.getPort(), host.address(), e.getMessage(), host.id()));
    }
  }

  private void launch() {
    peer =
        new RunningPeer(
            peerConfig,
            hosts,
            this::admits,
            writeProof(),
            data::forget,
            why -> fail("the ZooKeeper peer ended: " + why));
    peer.start();
  }

  private boolean admits(Socket client) {
    InetSocketAddress port = new InetSocketAddress(client.getLocalAddress(), client.getLocalPort());
    return hosts.admitClient(config.settings(), client.getInetAddress(), port);
  }

  private void fail(String why) {
    if (!closed) {
      log.error("This process cannot go on: {}", why);
      fatal.accept(why);
    }
  }

  /** A peer serves observers that it does not know, so only their addresses matter here. */
  private void followHosts() {
    Map<Integer, Host> present = config.hosts();
    try {
      if (!present.equals(followed)) {
        followed.keySet().forEach(id -> properties.remove("server." + id));
        present.keySet().forEach(id -> properties.put("server." + id, config.serverLine(id)));
        followed = present;
        peer.move(parse().getServers());
      }
      peer.dismissFormerHosts();
    } catch (IOException | ConfigException e) {
      log.warn("The ZooKeeper peer cannot follow the hosts of zoo.cfg: {}", e.getMessage());
    }
  }

  private void watchOnce() {
    try {
      PeerState state = state();
      if (state != reported) {
        log.info("ZooKeeper peer of host {}: {}", host.id(), state);
        reported = state;
      }
      if (state == PeerState.FOLLOWING || state == PeerState.LEADING) {
        data.markJoined();
      }
      Remedy remedy = stuckWatch.observe(System.nanoTime(), observation());
      if (remedy != Remedy.NONE) {
        restart(remedy);
      } else if (state == PeerState.FOLLOWING
          && peer.hasDiverged()
          && System.nanoTime() - mayReplaceNanos >= 0) {
        // ZooKeeper only logs this. The latch could wait forever for a node that only this peer
        // has.
        mayReplaceNanos = System.nanoTime() + REPLACE_INTERVAL_MIN.toNanos();
        restart(Remedy.REPLACE);
      }
    } catch (IOException | ConfigException | RuntimeException | Error e) {
      fail("the ZooKeeper peer cannot be kept running: " + e);
    } catch (InterruptedException e) {
      // Only close() interrupts. There is nothing left to watch.
      Thread.currentThread().interrupt();
    }
  }

  private Observation observation() throws IOException {
    if (!peer.isLooking()) {
      return new Observation(false, false, false, false, false);
    }
    int others = 0;
    int reachable = 0;
    for (QuorumServer server : peerConfig.getServers().values()) {
      if (server.id != host.id()) {
        others++;
        if (server.electionAddr.getAllAddresses().stream().anyMatch(EnsemblePeer::accepts)) {
          reachable++;
        }
      }
    }
    return new Observation(
        true,
        reachable > 0,
        reachable == others,
        reachable > 0 && majorityElsewhere(),
        data.isMissing());
  }

  private boolean majorityElsewhere() {
    return config.hosts().values().stream()
        .filter(other -> other.id() != host.id())
        .map(other -> new InetSocketAddress(other.address(), config.zooKeeperClientPort()))
        .anyMatch(other -> PeerProbe.role(other, Duration.ofMillis(CONNECT_MS)).isPresent());
  }

  private static boolean accepts(InetSocketAddress address) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), CONNECT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void restart(Remedy remedy) throws IOException, ConfigException, InterruptedException {
    if (remedy == Remedy.BEGIN_ANEW) {
      log.warn(
          "Host {} has lost its ZooKeeper data and so have too many others: beginning with an empty"
              + " database. Only hints were in it.",
          host.id());
    } else if (remedy == Remedy.COPY || remedy == Remedy.REPLACE) {
      log.warn(
          "The ZooKeeper database of host {} does not fit that of the others, who have begun anew:"
              + " copying theirs. Only hints were in it.",
          host.id());
    } else {
      log.warn(
          "Host {} finds no ZooKeeper majority although another host is reachable: restarting its"
              + " peer",
          host.id());
    }
    if (!peer.stop(STOP_LIMIT)) {
      fail("the ZooKeeper peer did not end within " + STOP_LIMIT.toSeconds() + " s");
      return;
    }
    if (remedy == Remedy.BEGIN_ANEW) {
      data.beginAnew();
    } else if (remedy == Remedy.COPY) {
      data.forget();
    } else if (remedy == Remedy.REPLACE) {
      data.forget();
      data.beginAnew();
    }
    // Parse again, since this resolves names.
    peerConfig = parse();
    if (!closed) {
      launch();
    }
  }
}
