package parley.frontend.v1.push;

import static java.util.concurrent.TimeUnit.DAYS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import parley.frontend.push.Answer;
import parley.frontend.push.Answer.Kind;
import parley.frontend.v1.push.Refusals.Refusing;

/** Operators learn of a push service that accepts nothing, but not of one broken subscription. */
class RefusalsTest {
  private static final long NOW_MS = 1;

  private final Refusals refusals = new Refusals();

  private void answer(String service, Kind kind, int status, long... subscriptions) {
    for (long subscription : subscriptions) {
      Answer answer = new Answer(kind, status, OptionalLong.empty(), "as the test says");
      refusals.onAnswer(service, subscription, answer, NOW_MS);
    }
  }

  @Test
  void serviceIsNamedAfterThreeErrorsWhileOthersWorkAndForADay() {
    answer("apple", Kind.REFUSED, 403, 7, 7);
    assertThat(refusals.refusing(NOW_MS)).isEmpty();

    answer("google", Kind.ACCEPTED, 201, 8);
    answer("apple", Kind.REFUSED, 403, 7);
    answer("ntfy", Kind.LATER, 507, 9, 9, 9);

    assertThat(refusals.refusing(NOW_MS))
        .containsExactly(new Refusing("apple", 403), new Refusing("ntfy", 507));
    assertThat(refusals.refusing(NOW_MS + DAYS.toMillis(1))).isEmpty();
  }

  @Test
  void oneBrokenSubscriptionDoesNotCountButTwoDo() {
    answer("google", Kind.ACCEPTED, 201, 7);
    answer("google", Kind.REFUSED, 403, 8, 8, 8, 8);
    assertThat(refusals.refusing(NOW_MS)).isEmpty();

    answer("google", Kind.REFUSED, 403, 9);
    assertThat(refusals.refusing(NOW_MS)).hasSize(1);
  }

  @Test
  void subscriptionThatWorkedLastCounts() {
    answer("google", Kind.ACCEPTED, 201, 7);
    answer("google", Kind.REFUSED, 403, 7, 7, 7);
    assertThat(refusals.refusing(NOW_MS)).hasSize(1);
  }

  @Test
  void endedSubscriptionsAndTimeoutsAreNoRefusals() {
    answer("google", Kind.GONE, 410, 7, 8, 9);
    answer("google", Kind.SILENCE, Answer.NO_STATUS, 10, 10, 10);
    assertThat(refusals.refusing(NOW_MS)).isEmpty();
  }
}
