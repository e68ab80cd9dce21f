package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.proto.store.Entry;
import parley.proto.store.Outcome;
import parley.proto.store.Submitted;

/** Three real replicas with real files and sockets, in one JVM. */
@Tag("system")
class ReplicaClusterTest {

  @TempDir Path folder;

  /** They carry the time of most clocks, whoever is primary: one clock is wrong. */
  @Test
  void answeredPostsSurviveTheEndOfThePrimaryAndTheRestartOfEveryReplica() throws Exception {
    try (ThreeReplicas replicas = new ThreeReplicas(folder)) {
      replicas.begin();
      List<String> texts = new ArrayList<>();
      List<Long> times = new ArrayList<>();
      for (int round = 0; round < 3; round++) {
        int primary = replicas.awaitServing();
        for (int i = 0; i < 21; i++) {
          if (i == 20) {
            replicas.stop(primary);
          }
          String text = "post %d of round %d".formatted(i, round);
          Submitted submitted = replicas.post(text, text + " again");
          assertThat(submitted.getOutcomesList()).containsOnly(Outcome.DONE);
          texts.addAll(List.of(text, text + " again"));
          times.addAll(List.of(submitted.getTimeMs(), submitted.getTimeMs()));
        }
        replicas.start(primary);
      }
      assertThat(times)
          .allMatch(ms -> ms == LocalReplica.clockMs(2) || ms == LocalReplica.clockMs(3));
      for (int host = 1; host <= ThreeReplicas.COUNT; host++) {
        replicas.awaitTexts(host, texts);
        assertThat(ThreeReplicas.posts(replicas.get(host)))
            .extracting(Command.Post::timeMs)
            .isEqualTo(times);
      }
    }
  }

  @Test
  void postsGoOnWhileTheDiskOfThePrimaryHangs() throws Exception {
    try (ThreeReplicas replicas = new ThreeReplicas(folder)) {
      replicas.begin();
      int hung = replicas.awaitServing();
      replicas.get(hung).disk().hold();

      assertThat(replicas.post("meanwhile").getOutcomesList()).containsExactly(Outcome.DONE);

      replicas.get(hung).disk().release();
      replicas.awaitTexts(hung, List.of("meanwhile"));
      replicas.nobodyHalted();
    }
  }

  /**
   * One clock is ten hours slow and one ten hours fast. The sender claims that all votes are in
   * time.
   */
  @Test
  void everyHostAsPrimaryEndsAPollAtTheSameMillisecond() throws Exception {
    long nowMs = LocalReplica.clockMs(2);
    try (ThreeReplicas replicas =
        new ThreeReplicas(folder, host -> nowMs + Duration.ofHours(10L * (host - 2)).toMillis())) {
      replicas.begin();
      replicas.commit(entry(new Command.CreateUser("bob", Command.Profile.EMPTY, "hash", 0)));

      Set<Integer> primaries = new HashSet<>();
      while (primaries.size() < ThreeReplicas.COUNT) {
        // The median needs all three clocks, which the hosts learn from each other's messages.
        await()
            .atMost(ThreeReplicas.PATIENCE)
            .until(() -> replicas.post("What time is it?").getTimeMs() == nowMs);
        long ended = replicas.post("ended", "open").getFirstIndex();
        int primary = replicas.awaitServing();
        primaries.add(primary);
        assertThat(
                replicas.commit(vote(ended, nowMs), vote(ended + 1, nowMs + 1)).getOutcomesList())
            .as("host %d", primary)
            .containsExactly(Outcome.POLL_ENDED, Outcome.DONE);
        await()
            .atMost(ThreeReplicas.PATIENCE)
            .untilAsserted(() ->
                assertThat(replicas.running())
                    .map(each -> each.reads().appliedIndex())
                    .containsOnly(ended + 2));
        replicas.stop(primary);
        replicas.start(primary);
      }
      replicas.nobodyHalted();
    }
  }

  private static Entry vote(long poll, long endsMs) {
    return entry(new Command.Vote("bob", "alice", poll, List.of(0), endsMs, poll, endsMs - 1));
  }

  private static Entry entry(Command command) {
    return EntryCodec.message(new parley.log.Entry(0, 0, true, command));
  }
}
