package parley.client.discovery;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.ServerAddress;

/**
 * Reads the entries under a target's znode, now and after each change. It tries ZooKeeper's servers
 * one after the other without an end, and without growing pauses. Only the owner's thread may call
 * these methods.
 *
 * <p>While ZooKeeper is away, the listener receives nothing. Its last entries are then the best
 * knowledge.
 */
final class RegistryConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(RegistryConnection.class);

  /**
   * Only decides how soon the client leaves a silent server, because this class registers nothing.
   */
  private static final int SESSION_MS = 10_000;

  private static final int CONNECT_MS = 5_000;
  private static final int CLOSE_WAIT_MS = 1_000;

  /**
   * The time without a connection after which Curator is replaced. Its timers use the wall clock,
   * so it may hang.
   */
  private static final Duration ATTEMPT = Duration.ofSeconds(15);

  private final ZkTarget target;
  private final Executor owner;
  private final Consumer<List<ServerAddress>> listener;
  private CuratorFramework curator;
  private CuratorCache cache;
  private boolean filled;

  /** The last time with a connection, or the beginning of the present attempt. */
  private long followedAt;

  /**
   * @param listener receives all entries on the owner's thread, after each change
   */
  RegistryConnection(ZkTarget target, Executor owner, Consumer<List<ServerAddress>> listener) {
    this.target = target;
    this.owner = owner;
    this.listener = listener;
  }

  /** Begins to connect. */
  void open(long nanos) {
    followedAt = nanos;
    filled = false;
    curator =
        CuratorFrameworkFactory.builder()
            .connectString(target.connectString())
            .sessionTimeoutMs(SESSION_MS)
            .connectionTimeoutMs(CONNECT_MS)
            .retryPolicy(new ExponentialBackoffRetry(200, 4, 2_000))
            // Only the target decides where ZooKeeper is.
            .ensembleTracker(false)
            // Curator would start a thread for its cache's events, and not end it at close.
            .runSafeService(owner)
            .maxCloseWaitMs(CLOSE_WAIT_MS)
            .build();
    curator.start();
    CuratorCache opened = CuratorCache.build(curator, target.path());
    cache = opened;
    AtomicBoolean reading = new AtomicBoolean();
    Runnable changed =
        () -> {
          if (reading.compareAndSet(false, true)) {
            owner.execute(() -> {
              reading.set(false);
              read(opened);
            });
          }
        };
    opened
        .listenable()
        .addListener(
            CuratorCacheListener.builder()
                .forAll((type, before, after) -> changed.run())
                .forInitialized(changed)
                // Before the cache is complete, existing entries would seem to be missing.
                .afterInitialized()
                .build());
    opened.start();
  }

  /** Replaces a connection that hangs. Call this every second or so, with the monotonic clock. */
  void tick(long nanos) {
    if (filled && curator.getZookeeperClient().isConnected()) {
      followedAt = nanos;
    } else if (nanos - followedAt >= ATTEMPT.toNanos()) {
      log.info("ZooKeeper at {} does not answer; reconnecting", target.connectString());
      close();
      open(nanos);
    }
  }

  /** Ends the session. Blocks for up to two seconds. */
  @Override
  public void close() {
    if (curator != null) {
      cache.close();
      cache = null;
      curator.close();
      curator = null;
    }
  }

  private void read(CuratorCache which) {
    if (which != cache) {
      return;
    }
    filled = true;
    String prefix = target.path() + "/";
    listener.accept(
        which.stream()
            .filter(node -> node.getPath().startsWith(prefix))
            .filter(node -> node.getPath().indexOf('/', prefix.length()) < 0)
            .sorted((one, other) -> one.getPath().compareTo(other.getPath()))
            .flatMap(node -> RegistryEntry.parse(node.getData()).stream())
            .toList());
  }
}
