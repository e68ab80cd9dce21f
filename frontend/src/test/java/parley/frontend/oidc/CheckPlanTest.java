package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckPlanTest {
  @ParameterizedTest
  @CsvSource({"100, 1", "101, 2", "1000, 16"})
  void eachAccountHasOneTurnEvenIfFailoversReplaceThePlan(int accounts, int intervals) {
    List<String> all = IntStream.range(0, accounts).mapToObj(i -> "user" + i).sorted().toList();
    List<String> checked = new ArrayList<>();

    for (long phase = 7; phase < 7 + 60L * intervals; phase += 20) {
      CheckPlan plan = new CheckPlan(phase, 60, 100);
      all.forEach(plan::addListed);
      assertThat(plan.intervals()).isEqualTo(intervals);
      assertThat(plan.accounts(phase, phase + 59)).hasSizeLessThanOrEqualTo(100);
      plan.accounts(phase, phase + 19).forEach(checked::add);
    }

    assertThat(checked.stream().sorted().toList()).isEqualTo(all);
  }

  @ParameterizedTest
  @CsvSource({"60, true, 25000", "7200, true, 50000", "86400, true, 250000", "3600, false, 250000"})
  void limitIsLowerWhereChecksGrowTheLog(int seconds, boolean rotates, int limit) {
    assertThat(CheckPlan.accountsMax(seconds, rotates)).isEqualTo(limit);
  }
}
