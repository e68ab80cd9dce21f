package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The table of costs shows median and worst case, and judges them by the goals. */
class CostTableTest {
  private static final double NONE = Double.NaN;

  private final CostTable table = new CostTable();

  @Test
  void showsMedianAndRangeOfWhatWasMeasured() {
    table.add("kill-primary", new Measurement(0.1, 0.3, 0.1, 0.7, 4));
    table.add("kill-primary", new Measurement(0.1, 9, 0.1, 0.8, NONE));
    table.add("kill-primary", new Measurement(0.1, 0.4, 0.1, 0.6, 3));
    table.add("kill-standby", new Measurement(0.1, 0.1, NONE, NONE, 1));
    table.remark("kill-primary", "history right");
    table.remark("unplug-primary", "left out: no wires");
    assertThat(table.toString().lines().skip(2))
        .containsExactly(
            "| kill-primary | 3 | 0.100 (0.100 to 0.100) | 0.400 (0.300 to 9) | 0.100 (0.100 to"
                + " 0.100) | 0.700 (0.600 to 0.800) | 3.5 (3 to 4) | history right |",
            "| kill-standby | 1 | 0.100 | 0.100 | – | – | 1 |  |",
            "| unplug-primary | 0 | – | – | – | – | – | left out: no wires |");
  }

  @Test
  void goalIsJudgedByTheMedian() {
    CostLimit costLimit = CostLimit.of("pause 0.5");
    assertThat(costLimit.outcome(List.of(pause(0.3), pause(9), pause(0.4))))
        .isEqualTo("pause ≤ 0.5 s: met");
    assertThat(costLimit.outcome(List.of(pause(0.6), pause(0.7), pause(0.4))))
        .isEqualTo("pause ≤ 0.5 s: NOT met");
    assertThat(CostLimit.of("times 1.5").isMet(List.of(pause(0.15)))).isTrue();
    assertThat(CostLimit.of("times 1.5").isMet(List.of(pause(0.16)))).isFalse();
  }

  @Test
  void libraryGoalIsMissedByOneRepetition() {
    CostLimit costLimit = CostLimit.of("library 1");
    assertThat(costLimit.isMet(List.of(libraryPause(NONE), libraryPause(0.9)))).isTrue();
    assertThat(costLimit.isMet(List.of(libraryPause(0.9), libraryPause(1.1), libraryPause(0.8))))
        .isFalse();
    assertThat(costLimit.outcome(List.of(libraryPause(NONE))))
        .isEqualTo("library pause ≤ 1.0 s: not measured");
  }

  private static Measurement pause(double seconds) {
    return new Measurement(0.1, seconds, NONE, NONE, NONE);
  }

  private static Measurement libraryPause(double seconds) {
    return new Measurement(NONE, NONE, NONE, seconds, NONE);
  }
}
