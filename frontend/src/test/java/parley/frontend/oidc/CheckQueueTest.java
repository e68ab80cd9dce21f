package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheckQueueTest {
  private static final long HOUR_MS = 3_600_000;

  private final CheckQueue queue = new CheckQueue(HOUR_MS);

  @Test
  void retriesTakeTurnsUntilOneSucceeds() {
    IntStream.range(0, 100).forEach(i -> queue.add("user" + i, 0));
    assertThat(failAll(0)).hasSize(100);
    assertThat(failAll(59_999)).isEmpty();
    List<String> first = failAll(60_000);
    assertThat(failAll(120_000))
        .hasSize(CheckQueue.TRIAL_RETRIES)
        .doesNotContainAnyElementsOf(first);
    queue.advance(180_000);
    queue.onChecked(queue.take().orElseThrow(), AccountCheck.REGULAR, 180_000);
    assertThat(failAll(180_000)).hasSize(99);
  }

  @Test
  void logoutOvertakesABacklogThatTheStatusReports() {
    queue.add("ann", 0);
    queue.addFirst("bob");
    assertThat(queue.take()).contains("bob");
    assertThat(queue.problem(HOUR_MS, "")).isEmpty();
    assertThat(queue.problem(HOUR_MS + 1, ""))
        .contains("since 1970-01-01T00:00:00Z", "oidc.check.seconds");
  }

  private List<String> failAll(long nowMs) {
    queue.advance(nowMs);
    List<String> taken =
        Stream.generate(queue::take)
            .takeWhile(Optional::isPresent)
            .map(Optional::orElseThrow)
            .toList();
    taken.forEach(user -> queue.onFailed(user, "status 429", nowMs));
    return taken;
  }
}
