package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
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
      ClusterLock first = new ZooKeeperLock(ensemble.config());
      ClusterLock second = new ZooKeeperLock(ensemble.config());

      boolean firstRan =
          first.run(
              Claim.IF_FREE,
              never,
              lost -> {
                assertThat(second.run(Claim.IF_FREE, never, unused -> {}))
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
                                  unused -> assertThat(lost).succeedsWithin(PATIENCE)))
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
}
