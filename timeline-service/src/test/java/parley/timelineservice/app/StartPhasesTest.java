package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import parley.timelineservice.replica.ReplicaStatus;

/** The log says where the time of a start went. */
class StartPhasesTest {
  private long uptimeMs = 400;
  private final StartPhases phases = new StartPhases(() -> uptimeMs);

  @Test
  void phasesAddUpFromTheJvmsStartUntilTheReplicaVotes() {
    pass("database", 1_000);
    pass("repair", 2_000);
    pass("database", 500);
    pass("peers", 250);

    assertThat(phases.maybeFinish(status("standby", 0))).isEmpty();
    assertThat(phases.maybeFinish(status("newcomer", 1))).isEmpty();
    assertThat(phases.maybeFinish(status("standby", 1)))
        .contains("The start took 4.15 s: JVM 0.40, database 1.50, repair 2.00, peers 0.25");
  }

  @Test
  void hostWithoutAPrimaryReportsItsPhasesAfterAMinute() {
    pass("peers", 60_000);

    assertThat(phases.maybeFinish(status("standby", 0)))
        .contains("The start is unfinished after 60.40 s: JVM 0.40, peers 60.00");
  }

  private void pass(String phase, long ms) {
    phases.begin(phase);
    uptimeMs += ms;
  }

  private static ReplicaStatus status(String role, int primary) {
    return new ReplicaStatus(3, 1, primary, false, 0, 0, 0, 0, role, "", 1, 1, 0, "");
  }
}
