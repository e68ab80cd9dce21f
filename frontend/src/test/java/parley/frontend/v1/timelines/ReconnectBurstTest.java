package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconnectBurstTest {
  private long nowMs;
  private final ReconnectBurst burst =
      new ReconnectBurst(() -> TimeUnit.MILLISECONDS.toNanos(nowMs));

  @ParameterizedTest
  @CsvSource({
    "a few tabs, 10, 1, 0, false",
    "a crowd, 1000, 5, 0, true",
    "a crowd that has arrived, 1000, 5, 4000, false",
    "ordinary arrivals, 100, 200, 0, false",
    "a crowd without end, 10000, 5, 0, false"
  })
  void onlyACrowdPostponesOtherWork(
      String name, int streams, int intervalMs, int quietMs, boolean isBurst) {
    for (int i = 0; i < streams; i++) {
      nowMs += intervalMs;
      burst.onOpened();
    }
    nowMs += quietMs;

    assertThat(burst.isUnderWay()).as(name).isEqualTo(isBurst);
  }
}
