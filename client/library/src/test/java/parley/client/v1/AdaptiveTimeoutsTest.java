package parley.client.v1;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutsTest {
  private final AdaptiveTimeouts timeouts = new AdaptiveTimeouts();

  @Test
  void moderateDelaysKeepTheUsualTimeout() {
    timeouts.onAnswer(600);
    assertEquals(1_300, timeouts.scale(1_300));
  }

  @Test
  void timeoutsDoubleItUpToALimit() {
    for (long expected : List.of(2, 4, 8, 8)) {
      timeouts.onTimeout();
      assertEquals(expected, timeouts.scale(1));
    }
  }

  @Test
  void slowAnswersCountUntilQuickOnesFollow() {
    List.of(700L, 1_400L, 2_800L, 300L).forEach(timeouts::onAnswer);
    for (long expected : List.of(8, 4, 2, 1, 1)) {
      assertEquals(expected, timeouts.scale(1));
      timeouts.onAnswer(1);
    }
  }
}
