package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.log.Command;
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
}
