package parley.timelineservice.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import parley.common.host.JoinProgress;
import parley.timelineservice.replica.ReplicaStatus;

/** People see how far a host is with copying the log, and how long that will take. */
class JoinWatchTest {
  private final JoinWatch watch = new JoinWatch();

  @Test
  void timeLeftAllowsForSlotsThatThePrimaryAddsMeanwhile() {
    JoinProgress first = look("newcomer", 0, 14_000, 0).orElseThrow();
    JoinProgress later = look("newcomer", 1_500, 14_500, 10).orElseThrow();

    assertThat(first.line()).isEqualTo("joining: copying the log, 0 % done");
    assertThat(later.line())
        .isEqualTo("joining: copying the log, 10 % done, about 2 min 10 s left");
    assertThat(JoinProgress.parse(first.line())).contains(first);
    assertThat(JoinProgress.parse(later.line())).contains(later);
    assertThat(JoinProgress.parse("serving")).isEmpty();
  }

  @Test
  void hostThatFallsBehindPromisesNoTime() {
    look("observer", 0, 10_000, 0);

    assertThat(look("observer", 100, 10_200, 10).orElseThrow().left()).isEmpty();
  }

  @Test
  void hostThatVotesOrKeepsUpOrHearsNoPrimaryIsNotJoining() {
    assertThat(look("standby", 0, 10_000, 0)).isEmpty();
    assertThat(look("observer", 9_990, 10_000, 0)).isEmpty();
    assertThat(watch.look(status("newcomer", 0, 60_000), 10_000, 0)).isEmpty();
  }

  private Optional<JoinProgress> look(String role, long applied, long target, int seconds) {
    return watch.look(status(role, applied, 0), target, Duration.ofSeconds(seconds).toNanos());
  }

  private static ReplicaStatus status(String role, long slot, int silentMs) {
    return new ReplicaStatus(3, 1, 1, false, slot, slot, slot, silentMs, role, "", 1, 1, 0, "");
  }
}
