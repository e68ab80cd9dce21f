package parley.coordinator.zookeeper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.framework.recipes.locks.LockInternals;
import org.apache.curator.framework.recipes.locks.StandardLockInternalsDriver;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of processes that may become primary. The first one should try.
 *
 * <p>Safety never depends on it. Any thread may call the methods, which return at once. The
 * client's thread does the work.
 *
 * <p>Curator's latch can stall for good after a single failed request. So its place in the queue is
 * checked from outside. If the place is wrong for three session time-outs, the latch is replaced.
 * If that does not help, the whole client is.
 *
 * <p>Anybody may write into ZooKeeper. So the first node of the queue is deleted if it is no other
 * host's place.
 */
public final class PrimaryElection {
  static final String PATH = "/parley/election";
  private static final String LATCH = "latch-";
  private static final Logger log = LoggerFactory.getLogger(PrimaryElection.class);
  private static final int PATIENCE_SESSIONS = 3;

  private final ZooKeeperClient client;
  private final int hostId;
  private final LeadershipListener listener;
  private final OutageTimer wrongPlace = new OutageTimer();
  private CuratorFramework curator;
  private LeaderLatch latch;
  private boolean wanted;
  private boolean latchReplaced;
  private volatile boolean leading;

  public PrimaryElection(ZooKeeperClient client, int hostId, LeadershipListener listener) {
    this.client = client;
    this.hostId = hostId;
    this.listener = listener;
    client.add(
        new CuratorUser() {
          @Override
          public void opened(CuratorFramework opened) {
            curator = opened;
            enter();
          }

          @Override
          public void closing() {
            exit();
            curator = null;
          }

          @Override
          public void tick(long nanos, boolean usable) {
            check(nanos, usable);
          }
        });
  }

  /** Joins the queue at its end. Does nothing if this process is in the queue. */
  public void queue() {
    client.execute(() -> {
      wanted = true;
      enter();
    });
  }

  /**
   * Leaves the queue, and so gives up leadership. Does nothing if this process is not in the queue.
   */
  public void leave() {
    client.execute(() -> {
      wanted = false;
      exit();
    });
  }

  /** Returns whether this process is first in the queue, as far as ZooKeeper tells it. */
  public boolean leading() {
    return leading;
  }

  private void enter() {
    if (!wanted || latch != null || curator == null) {
      return;
    }
    LeaderLatch entered = new LeaderLatch(curator, PATH, Integer.toString(hostId));
    latch = entered;
    entered.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            client.execute(() -> onLatch(entered));
          }

          @Override
          public void notLeader() {
            client.execute(() -> onLatch(entered));
          }
        });
    try {
      entered.start();
    } catch (Exception e) {
      // The next check finds that this process has no place in the queue.
      log.warn("The election cannot be joined now: {}", e.toString());
    }
  }

  private void exit() {
    if (latch == null) {
      return;
    }
    LeaderLatch left = latch;
    latch = null;
    boolean hasLed = become(false);
    try {
      left.close(LeaderLatch.CloseMode.SILENT);
    } catch (IOException | IllegalStateException e) {
      log.warn("The place in the election lasts as long as the session: {}", e.toString());
    }
    // Log last. A primary leaves if its disk hangs, and the log may be on that disk.
    if (hasLed) {
      logPlace();
    }
  }

  /** Takes the present state of the latch, not the state when the event was sent. */
  private void onLatch(LeaderLatch which) {
    if (which == latch && become(latch.hasLeadership())) {
      logPlace();
    }
  }

  /** Returns whether that is a change. */
  private boolean become(boolean next) {
    if (leading == next) {
      return false;
    }
    leading = next;
    if (next) {
      listener.leadershipGained();
    } else {
      listener.leadershipLost();
    }
    return true;
  }

  private void logPlace() {
    log.info(
        leading
            ? "Host {} is first in the election"
            : "Host {} is not first in the election any more",
        hostId);
  }

  private void check(long nanos, boolean usable) {
    Optional<ZooKeeper> handle = client.handle();
    if (latch == null || !usable || handle.isEmpty()) {
      wrongPlace.reset();
      return;
    }
    LeaderLatch checked = latch;
    handle
        .get()
        .getChildren(
            PATH,
            false,
            (rc, path, context, children) ->
                client.execute(() -> judge(nanos, checked, handle.get(), rc, children)),
            null);
  }

  private void judge(
      long nanos, LeaderLatch checked, ZooKeeper handle, int rc, List<String> children) {
    boolean answered = rc == Code.OK.intValue() || rc == Code.NONODE.intValue();
    if (checked != latch || !answered) {
      return;
    }
    // Sort the children as the latch itself does.
    List<String> queue =
        LockInternals.getSortedChildren(
            LATCH,
            StandardLockInternalsDriver::standardFixForSorting,
            children == null ? List.of() : children);
    String path = latch.getOurPath();
    int place = path == null ? -1 : queue.indexOf(ZKPaths.getNodeFromPath(path));
    cure(nanos, place < 0 || place == 0 && !latch.hasLeadership());
    if (place > 0) {
      String first = PATH + "/" + queue.get(0);
      handle.getData(
          first,
          false,
          (code, asked, context, data, stat) -> {
            if (code == Code.OK.intValue() && !isAnothers(data, stat)) {
              client.execute(() -> delete(first));
            }
          },
          null);
    }
  }

  /**
   * Returns whether the node may be another host's place. Such a place ends with that host's
   * session.
   */
  private boolean isAnothers(byte[] data, Stat stat) {
    return stat.getEphemeralOwner() != 0
        && data != null
        && client.hosts().stream()
            .filter(host -> host != hostId)
            .anyMatch(host -> host.toString().equals(new String(data, StandardCharsets.UTF_8)));
  }

  private void delete(String stray) {
    if (curator == null) {
      return;
    }
    try {
      curator
          .delete()
          .deletingChildrenIfNeeded()
          .inBackground((framework, deleted) -> log.info("Deleting {}: {}", stray, deleted))
          .forPath(stray);
    } catch (Exception e) {
      log.debug("{} holds up the election, and cannot be deleted now", stray, e);
    }
  }

  private void cure(long nanos, boolean wrong) {
    long lasted = wrongPlace.observe(nanos, wrong);
    if (!wrong) {
      latchReplaced = false;
      return;
    }
    if (lasted < PATIENCE_SESSIONS * client.sessionNanos()) {
      return;
    }
    wrongPlace.reset();
    log.warn("Host {} has no proper place in the election and takes another one", hostId);
    if (latchReplaced) {
      client.renew("the election is stuck");
    } else {
      exit();
      enter();
    }
    latchReplaced = !latchReplaced;
  }
}
