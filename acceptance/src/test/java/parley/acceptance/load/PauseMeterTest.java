package parley.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A meter assigns each pause and each delay to the right stretch of time. */
@SuppressWarnings("ConstantOverflow") // as the clock that it is about
class PauseMeterTest {
  // The nanosecond clock may be negative, and may run over.
  private static final long START = Long.MAX_VALUE - 500;

  private final PauseMeter pauseMeter = new PauseMeter();

  @BeforeEach
  void beatEveryTenButFrom100To400() {
    for (long at = 0; at <= 100; at += 10) {
      pauseMeter.beat(START + at, START + at - 3);
    }
    for (long at = 400; at <= 1_000; at += 10) {
      pauseMeter.beat(START + at, START + at - 300);
    }
  }

  @Test
  void pauseBelongsToTheStretchItLiesIn() {
    assertThat(pause(0, 100, 100)).isEqualTo(10);
    assertThat(pause(0, 150, 150)).isEqualTo(50);
    assertThat(pause(0, 1_000, 1_000)).isEqualTo(300);
    assertThat(pause(500, 1_000, 1_000)).isEqualTo(10);
  }

  @Test
  void pauseBeginsWithTheStretchAndMayEndAfterIt() {
    assertThat(pause(103, 200, 1_000)).isEqualTo(297);
    assertThat(pause(103, 200, 200)).isEqualTo(97);
    assertThat(pause(103, 200, 350)).isEqualTo(247);
  }

  @Test
  void pauseThatHasNotEndedCountsUpToTheEnd() {
    assertThat(pause(900, 2_000, 2_000)).isEqualTo(1_000);
    assertThat(pause(1_500, 2_000, 3_000)).isEqualTo(1_500);
  }

  @Test
  void delaysAreThoseOfWhatWasDueInTheStretch() {
    assertThat(pauseMeter.delayMs(1, START, START + 90)).isEqualTo(3e-6);
    assertThat(pauseMeter.delayMs(0.5, START + 95, START + 111)).isEqualTo(300e-6);
    assertThat(pauseMeter.delayMs(0.1)).isEqualTo(3e-6);
    assertThat(pauseMeter.delayMs(1, START + 5_000, START + 6_000)).isNaN();
    assertThat(pauseMeter.seconds()).isEqualTo(1_003e-9);
  }

  @Test
  void newestAreRememberedWhenThereAreTooMany() {
    for (int i = 0; i < 3_000_000; i++) {
      pauseMeter.beat(START + 2_000, START + 2_000);
    }
    assertThat(pauseMeter.count()).isGreaterThan(3_000_000);
    assertThat(pause(0, 1_999, 2_500)).isEqualTo(2_000);
  }

  private long pause(long from, long to, long end) {
    return pauseMeter.longestPauseNanos(START + from, START + to, START + end);
  }
}
