package parley.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Pauses grow up to a bound, differ between callers, and begin anew after a success. */
class BackoffTest {

  @Test
  void pausesGrowToABoundAndBeginAnewAfterASuccess() {
    for (int seed = 0; seed < 100; seed++) {
      Backoff backoff = backoff(seed);
      for (long length : new long[] {1_000, 2_000, 4_000, 8_000, 16_000, 16_000}) {
        assertThat(backoff.nextMs()).isBetween(length / 2, length);
      }
      backoff.reset();
      assertThat(backoff.nextMs()).isBetween(500L, 1_000L);
      assertThat(backoff.afterMs(3)).isBetween(2_000L, 4_000L);
      assertThat(backoff.afterMs(Integer.MAX_VALUE)).isBetween(8_000L, 16_000L);
    }
  }

  @Test
  void pausesAreNotTheSameForAll() {
    assertThat(LongStream.range(0, 100).map(seed -> backoff(seed).nextMs()).distinct().count())
        .isGreaterThan(50);
  }

  private static Backoff backoff(long seed) {
    return new Backoff(1_000, 16_000, new SplittableRandom(seed));
  }
}
