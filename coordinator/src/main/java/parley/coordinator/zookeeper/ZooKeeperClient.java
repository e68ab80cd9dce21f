package parley.coordinator.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;

/**
 * A process's one connection to the ensemble. Nobody has to wait for it, and it never gives up.
 *
 * <p>No method blocks, except {@link #close}. A process starts and runs without ZooKeeper, and
 * registers its entries when ZooKeeper comes. The client first ends the session that the process's
 * predecessor has left. Otherwise the process would stand in the latch's queue behind its own
 * predecessor.
 *
 * <p>The thread {@code zookeeper-client} owns the state of this class and of all Curator users. All
 * listeners run on it. Curator measures some times by the wall clock. So this class also measures
 * them by the monotonic clock. It decides when a session counts as lost, and replaces a Curator
 * that does not come back.
 */
public final class ZooKeeperClient implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ZooKeeperClient.class);
  private static final Duration OLD_SESSION_LIMIT = Duration.ofSeconds(5);
  private static final int CLOSE_LIMIT_MS = 3_000;
  private static final int TICK_MS = 500;

  /** Curator users look less often. Each look is a request, and finds a fault only rarely. */
  private static final int USER_TICKS = 4;

  /** Curator is replaced after so many session time-outs without a usable session. */
  private static final int PATIENCE_SESSIONS = 10;

  private final ClusterConfig config;
  private final EnsembleProvider ensemble;
  private final Optional<SessionFile> sessionFile;
  private final WriteProof proof;
  private final Consumer<String> fatal;
  private final long sessionNanos;
  private final ScheduledThreadPoolExecutor thread;
  private final List<CuratorUser> curatorUsers = new ArrayList<>();
  private final List<Consumer<ZooKeeperState>> listeners = new CopyOnWriteArrayList<>();
  private volatile CuratorFramework curator;
  private volatile ZooKeeperState zooKeeperState = ZooKeeperState.WAITING;
  private volatile boolean closed;
  private SessionRecorder recorder;
  private int generation;
  private int ticks;
  private boolean handleConnected;
  private long disconnectedAt;
  private long usableAt;

  /**
   * Creates the client of a process that registers something.
   *
   * @param sessionFile keeps the credentials of its session, for processes that survive it
   * @param fatal hears, on the client's thread, why only a restart of the process can help; should
   *     halt it
   */
  public ZooKeeperClient(
      ClusterConfig config, SessionFile sessionFile, WriteProof proof, Consumer<String> fatal) {
    this(config, Optional.of(sessionFile), proof, fatal);
  }

  /**
   * Creates the client of a process that only reads. It leaves no session that somebody has to end.
   */
  public static ZooKeeperClient reader(ClusterConfig config) {
    return new ZooKeeperClient(
        config,
        Optional.empty(),
        WriteProof.NONE,
        why -> log.error("ZooKeeper cannot be read: {}", why));
  }

  private ZooKeeperClient(
      ClusterConfig config,
      Optional<SessionFile> sessionFile,
      WriteProof proof,
      Consumer<String> fatal) {
    this.config = config;
    this.ensemble = new FixedEnsembleProvider(config.zooKeeperConnectString());
    this.sessionFile = sessionFile;
    this.proof = proof;
    this.fatal = fatal;
    this.sessionNanos = TimeUnit.MILLISECONDS.toNanos(config.settings().zooKeeperSessionMs());
    this.thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> new Thread(task, "zookeeper-client"),
            // Ignore events after close().
            new ThreadPoolExecutor.DiscardPolicy());
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Begins to connect. Must be called once. */
  public void start() {
    execute(this::begin);
  }

  /** Returns the state of the connection. Any thread may call this. */
  public ZooKeeperState connection() {
    return zooKeeperState;
  }

  /**
   * Adds a listener for changes of {@link #zooKeeperState}. The client's thread calls it, and it
   * must not block.
   */
  public void onConnection(Consumer<ZooKeeperState> listener) {
    listeners.add(listener);
  }

  /**
   * Ends the session, and with it the place in the election and all registrations. Takes three
   * seconds at most. A second call does nothing.
   */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    CountDownLatch done = new CountDownLatch(1);
    thread.execute(() -> {
      try {
        endCurator();
      } finally {
        done.countDown();
      }
    });
    try {
      if (!done.await(CLOSE_LIMIT_MS, TimeUnit.MILLISECONDS)) {
        log.warn("The ZooKeeper session could not be ended in time and will expire");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.shutdownNow();
  }

  /**
   * Adds a user of Curator. If there is a Curator, the user gets it at once, on the client's
   * thread.
   */
  void add(CuratorUser curatorUser) {
    execute(() -> {
      curatorUsers.add(curatorUser);
      if (curator != null) {
        curatorUser.opened(curator);
      }
    });
  }

  /** Runs a task on the client's thread. Drops it after {@link #close}. */
  void execute(Runnable task) {
    thread.execute(() -> guarded(task));
  }

  /** Returns the present Curator, if there is one. Must be called on the client's thread. */
  Optional<CuratorFramework> curator() {
    return Optional.ofNullable(curator);
  }

  /** Returns the handle of the present session, if there is one. Any thread may call this. */
  Optional<ZooKeeper> handle() {
    CuratorFramework current = curator;
    if (current == null || zooKeeperState != ZooKeeperState.CONNECTED) {
      return Optional.empty();
    }
    try {
      return Optional.of(current.getZookeeperClient().getZooKeeper());
    } catch (Exception e) {
      log.debug("No handle now", e);
      return Optional.empty();
    }
  }

  Set<Integer> hosts() {
    return config.hosts().keySet();
  }

  long sessionNanos() {
    return sessionNanos;
  }

  /** Replaces Curator and its session. Must be called on the client's thread. */
  void renew(String why) {
    log.warn("Starting over with ZooKeeper: {}", why);
    endCurator();
    openCurator();
  }

  /** Gives the process up. Must be called on the client's thread. */
  void fail(String why) {
    log.error("This process cannot go on: {}", why);
    fatal.accept(why);
  }

  private void guarded(Runnable task) {
    if (closed) {
      return;
    }
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      log.error("The ZooKeeper client is broken", e);
      fail("the ZooKeeper client is broken: " + e);
    }
  }

  private void begin() {
    try {
      Optional<SessionCredentials> old =
          sessionFile.isPresent() ? sessionFile.get().read() : Optional.empty();
      if (old.isPresent()) {
        SessionCloser.Result result = new SessionCloser(config).close(old.get(), OLD_SESSION_LIMIT);
        if (result == SessionCloser.Result.UNREACHABLE) {
          execute(this::begin);
          return;
        }
        log.info("Old ZooKeeper session {}: {}", old.get(), result);
      }
    } catch (IOException e) {
      log.warn(
          "The old ZooKeeper session is not known ({}) and lasts until it expires", e.toString());
    } catch (InterruptedException e) {
      // Only close() interrupts.
      Thread.currentThread().interrupt();
      return;
    }
    openCurator();
    thread.scheduleWithFixedDelay(
        () -> guarded(this::tick), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  private void openCurator() {
    handleConnected = false;
    disconnectedAt = System.nanoTime();
    usableAt = disconnectedAt;
    int sessionMs = config.settings().zooKeeperSessionMs();
    int opening = ++generation;
    recorder =
        new SessionRecorder(
            sessionFile, proof, state -> execute(() -> onHandleState(opening, state)));
    curator =
        CuratorFrameworkFactory.builder()
            .ensembleProvider(ensemble)
            .zookeeperFactory(recorder)
            .sessionTimeoutMs(sessionMs)
            .connectionTimeoutMs(sessionMs)
            .retryPolicy(new ExponentialBackoffRetry(100, 4, 1_000))
            // Only zoo.cfg says where the hosts are.
            .ensembleTracker(false)
            // Keep parents without children, so that people find the tree.
            .dontUseContainerParents()
            .maxCloseWaitMs(1_000)
            .build();
    curator.start();
    for (CuratorUser curatorUser : curatorUsers) {
      curatorUser.opened(curator);
    }
  }

  private void endCurator() {
    if (curator == null) {
      return;
    }
    for (CuratorUser curatorUser : curatorUsers) {
      curatorUser.closing();
    }
    CuratorFramework old = curator;
    curator = null;
    old.close();
    if (zooKeeperState != ZooKeeperState.WAITING) {
      become(ZooKeeperState.LOST);
    }
  }

  private void onHandleState(int opening, KeeperState state) {
    if (opening != generation) {
      return;
    }
    handleConnected = state == KeeperState.SyncConnected;
    if (handleConnected) {
      become(ZooKeeperState.CONNECTED);
      return;
    }
    disconnectedAt = System.nanoTime();
    if (zooKeeperState == ZooKeeperState.CONNECTED) {
      become(state == KeeperState.Disconnected ? ZooKeeperState.SUSPENDED : ZooKeeperState.LOST);
    } else if (zooKeeperState == ZooKeeperState.SUSPENDED && state == KeeperState.Expired) {
      become(ZooKeeperState.LOST);
    }
  }

  private void tick() {
    // Curator applies it when the connection next changes, so an intact one stays.
    ensemble.setConnectionString(config.zooKeeperConnectString());
    recorder.updateProof();
    long now = System.nanoTime();
    if (zooKeeperState == ZooKeeperState.SUSPENDED && now - disconnectedAt >= sessionNanos) {
      become(ZooKeeperState.LOST);
    }
    boolean usable = handleConnected && curator.getZookeeperClient().isConnected();
    if (usable) {
      usableAt = now;
    } else if (now - usableAt >= PATIENCE_SESSIONS * sessionNanos) {
      renew("no session for %d s".formatted(TimeUnit.NANOSECONDS.toSeconds(now - usableAt)));
    }
    if (++ticks % USER_TICKS == 0) {
      curatorUsers.forEach(curatorUser -> curatorUser.tick(now, usable));
    }
  }

  private void become(ZooKeeperState next) {
    if (zooKeeperState == next) {
      return;
    }
    zooKeeperState = next;
    log.info("ZooKeeper: {}", next);
    listeners.forEach(listener -> listener.accept(next));
  }
}
