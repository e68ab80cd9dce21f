package parley.acceptance.evaluation.million;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.Progress;

class FiguresTest {
  private final Figures yardstick = new Figures(10, new Progress());
  private final Figures whole = new Figures(1_000, new Progress());

  @Test
  void failedRowFailsTheRunAndKeepsTheOthers() throws InterruptedException {
    yardstick.note("home", 2.0);
    whole.attempt(
        "search",
        () -> {
          throw new IOException("timed out");
        });
    whole.attempt("home", () -> whole.note("home", 2.5));

    assertThat(whole.isComplete()).isFalse();
    assertThat(whole.against(yardstick).toString())
        .contains(
            "| search |  | FAILED: java.io.IOException: timed out |", "| home | 2 | 2.5 | 1.25 |");
  }

  @Test
  void repetitionsShowTheirSpreadAndTheRatioOfTheirMedians() {
    List.of(2.0, 1.0, 9.0).forEach(ms -> yardstick.note("home", ms));
    List.of(4.0, 3.0, 2.5).forEach(ms -> whole.note("home", ms));

    assertThat(whole.against(yardstick).toString())
        .contains("| home | 2 (1 to 9) | 3 (2.5 to 4) | 1.5 |");
  }

  @Test
  void failedRepetitionIsNotHiddenByTheOthers() {
    whole.note("home", 2.0);
    whole.fail("home", "timed out");
    whole.note("home", 3.0);

    assertThat(whole.against(yardstick).toString()).contains("2.0; FAILED: timed out; 3.0");
  }

  @Test
  void wrongAnswerFailsTheRun() {
    whole.expect("likes", 100, 100);
    assertThat(whole.isComplete()).isTrue();

    whole.expect("replies", 10, 20);
    assertThat(whole.isComplete()).isFalse();
    assertThat(whole.against(yardstick).toString()).contains("FAILED: 10 instead of 20");
  }
}
