package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.coordinator.supervision.ClusterLock;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.testing.TestEnsemble;

/** One host at a time may run the tenth process. */
@Tag("system")
class ZooKeeperLockTest {
  private static final int SESSION_MS = 40_000;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final CompletableFuture<Void> never = new CompletableFuture<>();

  @Test
  void lockHasOneHolderWhoIsToldWhenZooKeeperIsGone(@TempDir Path folder) throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.of(folder, 3, SESSION_MS).startAll()) {
      Processes processes = new Processes(ensemble);
      processes
          .eyes()
          .create("/parley", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      processes.end();
      ClusterLock first = new ZooKeeperLock(ensemble.config(), WriteProof.NONE);
      ClusterLock second = new ZooKeeperLock(ensemble.config(), WriteProof.NONE);

      boolean firstRan =
          first.run(
              Claim.IF_FREE,
              never,
              lost -> {
                assertThat(second.run(Claim.IF_FREE, never, _ -> {}))
                    .as("while the first holds it")
                    .isFalse();
                assertThat(lost).isNotDone();
              });
      assertThat(
              first.run(
                  Claim.IF_FREE,
                  never,
                  lost ->
                      assertThat(
                              second.run(
                                  Claim.PREEMPTING,
                                  never,
                                  _ -> assertThat(lost).succeedsWithin(PATIENCE)))
                          .as("preempts even a holder that does not let go")
                          .isTrue()))
          .isTrue();
      boolean secondRan =
          second.run(
              Claim.IF_FREE,
              never,
              lost -> {
                List.of(1, 2).forEach(ensemble::stop);
                assertThat(lost).succeedsWithin(PATIENCE);
              });

      assertThat(firstRan).isTrue();
      assertThat(secondRan).isTrue();
    }
  }

  @Test
  void waitersTakeTurnsAndInterruptOnlyAHolderThatYields(@TempDir Path folder) throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.of(folder, 1, SESSION_MS).startAll()) {
      Processes processes = new Processes(ensemble);
      ZooKeeper eyes = processes.eyes();
      eyes.create("/parley", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      Contest contest = new Contest(new ZooKeeperLock(ensemble.config(), WriteProof.NONE), eyes);
      try {
        Contender backup = contest.hold("backup", Claim.YIELDING);
        Contender first = contest.queue("first", Claim.INTERRUPTING, 1);
        assertThat(backup.lost).succeedsWithin(PATIENCE);
        assertThat(contest.order).as("until the backup has ended").containsExactly("backup");
        backup.release();

        assertThat(first.holds).succeedsWithin(PATIENCE);
        Contender cancelled = contest.queue("cancelled", Claim.INTERRUPTING, 2);
        Contender again = contest.queue("backup again", Claim.IN_TURN, 3);
        Contender second = contest.queue("second", Claim.INTERRUPTING, 4);
        cancelled.cancel.complete(null);
        assertThat(cancelled.ran).succeedsWithin(PATIENCE).isEqualTo(false);
        assertThat(first.lost).isNotDone();

        Contender command = contest.queue("command", Claim.PREEMPTING, 4);
        assertThat(first.lost).succeedsWithin(PATIENCE);
        first.release();
        command.release();
        assertThat(again.holds).succeedsWithin(PATIENCE);
        Contender third = contest.queue("third", Claim.INTERRUPTING, 3);
        assertThat(again.lost).isNotDone();
        List.of(again, second, third).forEach(Contender::release);

        assertThat(contest.order)
            .containsExactly("backup", "first", "command", "backup again", "second", "third");
      } finally {
        contest.threads.shutdownNow();
        processes.end();
      }
    }
  }

  /** One claim, which keeps the lock until it is released. */
  private static final class Contender {
    final CompletableFuture<Void> cancel = new CompletableFuture<>();
    final CompletableFuture<Void> holds = new CompletableFuture<>();
    final CompletableFuture<Void> lost = new CompletableFuture<>();
    final CountDownLatch released = new CountDownLatch(1);
    Future<Boolean> ran;

    void release() {
      released.countDown();
      assertThat(ran).succeedsWithin(PATIENCE).isEqualTo(true);
    }
  }

  private record Contest(
      ClusterLock lock, ZooKeeper eyes, ExecutorService threads, List<String> order) {
    Contest(ClusterLock lock, ZooKeeper eyes) {
      this(lock, eyes, Executors.newCachedThreadPool(), new CopyOnWriteArrayList<>());
    }

    Contender hold(String name, Claim claim) {
      Contender contender = start(name, claim);
      assertThat(contender.holds).succeedsWithin(PATIENCE);
      return contender;
    }

    /** Returns when the queue has so many places, including that of a holder who had queued. */
    Contender queue(String name, Claim claim, int places) {
      Contender contender = start(name, claim);
      await()
          .atMost(PATIENCE)
          .ignoreException(KeeperException.NoNodeException.class)
          .until(() -> eyes.getChildren(ZooKeeperLock.QUEUE, false).size() == places);
      return contender;
    }

    private Contender start(String name, Claim claim) {
      Contender contender = new Contender();
      ClusterLock.Task task =
          lost -> {
            order.add(name);
            lost.thenRun(() -> contender.lost.complete(null));
            contender.holds.complete(null);
            contender.released.await();
          };
      contender.ran = threads.submit(() -> lock.run(claim, contender.cancel, task));
      return contender;
    }
  }
}
