package parley.coordinator.zookeeper;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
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

  /** Orders the jobs that wait for {@link #PATH}. */
  static final String QUEUE = PATH + "-queue";

  /** Exists while the holder yields. Deleting it asks the holder to give up. */
  private static final String YIELDS = PATH + "-yields";

  /** Longer than it takes to notice and kill a hung coordinator, whose helper ends with it. */
  private static final int SESSION_MS = 30_000;

  private static final int CONNECT_SECONDS_MAX = 5;
  private static final int EVICT_SECONDS_MAX = 2;
  private static final Logger log = LoggerFactory.getLogger(ZooKeeperLock.class);

  private final String connect;
  private final WriteProof proof;

  public ZooKeeperLock(ClusterConfig config, WriteProof proof) {
    this.proof = proof;
    connect = config.zooKeeperConnectString();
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

  @Override
  public boolean run(Claim claim, CompletionStage<?> cancelled, Task task)
      throws IOException, InterruptedException {
    CountDownLatch connected = new CountDownLatch(1);
    CompletableFuture<Void> lost = new CompletableFuture<>();
    cancelled.thenRun(() -> lost.complete(null));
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
      proof.senderFor(session).run();
      if (claim == Claim.IN_TURN || claim == Claim.INTERRUPTING) {
        if (!takeInTurn(session, claim, lost)) {
          return false;
        }
      } else {
        if (claim == Claim.PREEMPTING) {
          enqueue(session, "first-");
          evict(session);
        }
        create(session, PATH, CreateMode.EPHEMERAL);
      }
      if (claim == Claim.YIELDING) {
        create(session, YIELDS, CreateMode.EPHEMERAL);
        session.getData(YIELDS, event -> lost.complete(null), null);
      }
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

  /** Waits until this session is first in the queue and has the lock; false if it gives up. */
  private static boolean takeInTurn(ZooKeeper session, Claim claim, CompletableFuture<?> lost)
      throws KeeperException, InterruptedException {
    Semaphore changes = new Semaphore(0);
    Watcher watcher = event -> changes.release();
    var _ = lost.thenRun(changes::release);
    String own = enqueue(session, "turn-");
    for (; !lost.isDone(); changes.acquire()) {
      if (session.getChildren(QUEUE, watcher).stream().anyMatch(name -> name.compareTo(own) < 0)) {
        continue;
      }
      try {
        if (session.exists(PATH, watcher) == null) {
          create(session, PATH, CreateMode.EPHEMERAL);
          return true;
        } else if (claim == Claim.INTERRUPTING && session.exists(YIELDS, watcher) != null) {
          session.delete(YIELDS, -1);
        }
      } catch (KeeperException.NodeExistsException | KeeperException.NoNodeException e) {
        log.debug("The holder has just changed: {}", e.getMessage());
      }
    }
    return false;
  }

  /** Returns the name of a new place in the queue, whose order is that of the names. */
  private static String enqueue(ZooKeeper session, String prefix)
      throws KeeperException, InterruptedException {
    try {
      create(session, QUEUE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException e) {
      log.trace("The queue exists");
    }
    return create(session, QUEUE + "/" + prefix, CreateMode.EPHEMERAL_SEQUENTIAL)
        .substring(QUEUE.length() + 1);
  }

  /** The services create {@code /parley} when they register. */
  private static String create(ZooKeeper session, String path, CreateMode mode)
      throws KeeperException, InterruptedException {
    return session.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
  }
}
