package parley.coordinator.zookeeper;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.coordinator.supervision.ClusterLock;

/**
 * The {@link ClusterLock} as an ephemeral node. Each attempt has a session of its own, and closing
 * the session releases the lock. The holder gives up as soon as its connection breaks, which is
 * before its session can expire. It also gives up when somebody changes its node. Thread-safe.
 */
public final class ZooKeeperLock implements ClusterLock {
  static final String PATH = "/parley/tenth-process";

  /** Longer than it takes to notice and kill a hung coordinator, whose helper ends with it. */
  private static final int SESSION_MS = 30_000;

  private static final int CONNECT_SECONDS_MAX = 5;
  private static final int EVICT_SECONDS_MAX = 2;
  private static final Logger log = LoggerFactory.getLogger(ZooKeeperLock.class);

  private final String connect;

  public ZooKeeperLock(ClusterConfig config) {
    connect = config.zooKeeperConnectString();
  }

  @Override
  public boolean tryRun(Task task) throws IOException, InterruptedException {
    return run(task, false);
  }

  @Override
  public boolean preempt(Task task) throws IOException, InterruptedException {
    return run(task, true);
  }

  /** Asks the holder to give up. A dead host cannot, so its node is deleted after a short wait. */
  private static void evict(ZooKeeper session) throws KeeperException, InterruptedException {
    try {
      int version = session.setData(PATH, new byte[0], -1).getVersion();
      CountDownLatch changed = new CountDownLatch(1);
      session.getData(PATH, event -> changed.countDown(), null);
      if (!changed.await(EVICT_SECONDS_MAX, TimeUnit.SECONDS)) {
        session.delete(PATH, version);
      }
    } catch (KeeperException.NoNodeException e) {
      log.debug("The lock is free");
    }
  }

  private boolean run(Task task, boolean preempts) throws IOException, InterruptedException {
    CountDownLatch connected = new CountDownLatch(1);
    CompletableFuture<Void> lost = new CompletableFuture<>();
    Watcher states =
        event -> {
          if (event.getState() == KeeperState.SyncConnected) {
            connected.countDown();
          } else if (connected.getCount() == 0) {
            lost.complete(null);
          }
        };
    ZooKeeper session = new ZooKeeper(connect, SESSION_MS, states);
    try {
      if (!connected.await(CONNECT_SECONDS_MAX, TimeUnit.SECONDS)) {
        return false;
      }
      if (preempts) {
        evict(session);
      }
      // The services create the parent when they register.
      session.create(PATH, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
      Stat node = session.exists(PATH, event -> lost.complete(null));
      if (node == null
          || node.getVersion() > 0
          || node.getEphemeralOwner() != session.getSessionId()) {
        return false;
      }
      task.run(lost);
      return true;
    } catch (KeeperException e) {
      log.debug("The lock is not available now: {}", e.getMessage());
      return false;
    } finally {
      session.close();
    }
  }
}
