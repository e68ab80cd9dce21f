package parley.frontend.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CongestionTest {
  /** A monotonic clock may overflow. */
  private long nanos = Long.MAX_VALUE - 1;

  private final Congestion congestion = new Congestion(() -> nanos);

  @Test
  void aShortQueueIsNoCrowd() {
    congestion.onWaiting(Congestion.WAITING_MAX);

    assertThat(congestion.isBehind()).isFalse();
  }

  @Test
  void staysBehindBetweenTheWavesOfACrowd() {
    congestion.onWaiting(Congestion.WAITING_MAX + 1);
    congestion.onWaiting(0);

    nanos += TimeUnit.SECONDS.toNanos(1);
    assertThat(congestion.isBehind()).isTrue();
    nanos += TimeUnit.SECONDS.toNanos(1);
    assertThat(congestion.isBehind()).isFalse();
  }
}
