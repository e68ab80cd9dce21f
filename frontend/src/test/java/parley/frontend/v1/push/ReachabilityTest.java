package parley.frontend.v1.push;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import parley.frontend.push.Answer;
import parley.frontend.push.Answer.Kind;

/** A dead push service is tried ever more rarely, and only lost Internet alarms operators. */
class ReachabilityTest {
  private final Reachability reachability = new Reachability(new Random(1));
  private long nowMs = 1;

  private void answer(String service, Kind kind, int times) {
    for (int i = 0; i < times; i++) {
      reachability.onAnswer(service, new Answer(kind, "as the test says"), nowMs);
    }
  }

  @Test
  void deadServiceGetsOneAttemptAtATimeAndAtLeastOneInTenMinutes() {
    answer("dead", Kind.SILENCE, 2);
    assertThat(reachability.readyMs("dead")).isZero();
    answer("dead", Kind.SILENCE, 30);
    assertThat(reachability.readyMs("dead") - nowMs).as("one pause").isBetween(5_000L, 10_000L);
    assertThat(reachability.readyMs("other")).isZero();

    for (int i = 0; i < 10; i++) {
      nowMs = reachability.readyMs("dead");
      reachability.onAttempt("dead", nowMs);
      assertThat(reachability.readyMs("dead")).isGreaterThan(nowMs);
      answer("dead", Kind.SILENCE, 1);
    }

    assertThat(reachability.readyMs("dead") - nowMs)
        .isBetween(MINUTES.toMillis(5), MINUTES.toMillis(10));
    answer("dead", Kind.LATER, 1);
    assertThat(reachability.readyMs("dead")).isZero();
    assertThat(reachability.isSilent()).isFalse();
  }

  @Test
  void wrongEndpointIsNoProblemOfAHostThatReachesOthers() {
    answer("good", Kind.ACCEPTED, 1);
    nowMs += HOURS.toMillis(8);
    answer("wrong", Kind.SILENCE, 3);
    assertThat(reachability.lost(nowMs)).isEmpty();

    answer("good", Kind.SILENCE, 3);
    assertThat(reachability.lost(nowMs)).hasValue("good");
    assertThat(reachability.lost(nowMs + HOURS.toMillis(2))).as("nobody waits").isEmpty();
  }
}
