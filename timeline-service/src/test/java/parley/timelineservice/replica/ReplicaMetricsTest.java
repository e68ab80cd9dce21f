package parley.timelineservice.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;

/** A replica's metrics count its own work, and show no stale numbers. */
class ReplicaMetricsTest {
  private static final long SECOND = 1_000_000_000L;

  private final ReplicaMetrics metrics = new ReplicaMetrics();

  @Test
  void commitsAreTimedWhereTheyWereProposed() {
    metrics.reached(true, 0, 0, 0);
    apply(1, 0);
    metrics.proposed(2, 1_000_000);
    apply(2, 3_000_000);
    assertThat(metrics.text())
        .contains("parley_commit_seconds_count 1\n", "parley_commit_seconds_sum 0.002\n")
        .contains("parley_batch_commands_count 2\n");
  }

  @Test
  void postsAreCountedOnFromThoseEverMadeAndNeverFromZero() {
    assertThat(metrics.text()).doesNotContain("parley_posts_committed_total ");
    metrics.reached(false, 7_000, 170_000, SECOND);
    assertThat(metrics.text()).doesNotContain("parley_posts_committed_total ");
    metrics.heardOfCommitted(7_000, SECOND);
    metrics.reached(false, 7_000, 170_000, SECOND);
    assertThat(metrics.text()).contains("\nparley_posts_committed_total 170000.0\n");
  }

  @Test
  void whatIsCopiedIsNoLoad() {
    metrics.heardOfCommitted(7_000, SECOND);
    for (int slot = 1; slot <= 6_900; slot++) {
      apply(slot, SECOND);
      metrics.reached(false, slot, slot, SECOND);
    }
    assertThat(metrics.text())
        .doesNotContain("parley_posts_committed_total ")
        .contains("parley_batch_commands_count 0\n", "parley_batch_bytes_count 0\n");
  }

  @Test
  void replicaThatIsCutOffTellsNoOldNumber() {
    metrics.heardOfCommitted(5, SECOND);
    metrics.reached(false, 5, 5, 2 * SECOND);
    assertThat(metrics.text()).contains("\nparley_posts_committed_total 5.0\n");
    metrics.reached(false, 5, 5, 4 * SECOND);
    assertThat(metrics.text()).doesNotContain("parley_posts_committed_total ");
    metrics.reached(true, 5, 5, 4 * SECOND);
    assertThat(metrics.text()).contains("\nparley_posts_committed_total 5.0\n");
  }

  @Test
  void peopleSeeTheMeanOfTheNewestSyncs() {
    assertThat(metrics.syncNanos()).isZero();
    metrics.synced(1_000);
    assertThat(metrics.syncNanos()).isEqualTo(1_000);
    for (int i = 0; i < 100; i++) {
      metrics.synced(9_000);
    }
    assertThat(metrics.syncNanos()).isBetween(8_900L, 9_000L);
  }

  @Test
  void electionsAreCountedByTheirReason() {
    assertThat(metrics.lead()).isNull();
    metrics.led(ReplicaMetrics.Reason.CONNECTION, 3, 5);
    assertThat(metrics.lead().because()).isEqualTo("host 3 stopped or lost its network connection");
    assertThat(metrics.text())
        .contains("parley_elections_total{reason=\"connection\"} 1.0\n")
        .contains("parley_elections_total{reason=\"silence\"} 0.0\n");
  }

  private void apply(long slot, long nanos) {
    metrics.applied(new AcceptedBatch(slot, new Epoch(1, 1, 1), new Batch(1, new byte[10])), nanos);
  }
}
