package parley.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.common.config.ProcessKind;

/** A fault has a telling name, and knows whose clients it hits. */
class FaultTest {
  @Test
  void namesSayWhatHappensWhere() {
    assertThat(Kind.KILL.of(ProcessKind.TIMELINE_SERVICE, 2).name())
        .isEqualTo("kill -9 of the timeline-service of host 2");
    assertThat(Kind.SET_CLOCK.of(1, 10).name()).isEqualTo("clock of host 1 wrong by +10 h");
    assertThat(Kind.SET_CLOCK.of(1, -10).name()).isEqualTo("clock of host 1 wrong by -10 h");
    assertThat(Kind.LOSE_PACKETS.of(3, 25).name()).isEqualTo("25 % of the packets to host 3 lost");
    assertThat(new Together(Kind.UNPLUG.of(1), Kind.CUT_ONE_WAY.of(2, 3)).name())
        .isEqualTo("interface of host 1 down, and cut from host 2 to host 3");
  }

  @Test
  void onlyClientsOfDeadOrUnreachableFrontendsAreHit() {
    assertThat(Kind.KILL.of(ProcessKind.COORDINATOR, 1).frontendsHit()).isEmpty();
    assertThat(Kind.HANG.of(ProcessKind.TIMELINE_SERVICE, 1).frontendsHit()).isEmpty();
    assertThat(Kind.KILL.of(ProcessKind.FRONTEND, 1).frontendsHit()).containsExactly(1);
    assertThat(Kind.CUT.of(1, 2).frontendsHit()).isEmpty();
    assertThat(Kind.KILL_ALL.of(0).frontendsHit()).isEqualTo(Set.of(1, 2, 3));
    assertThat(new Together(Kind.KILL_HOST.of(1), Kind.UNPLUG.of(3)).frontendsHit())
        .isEqualTo(Set.of(1, 3));
  }
}
