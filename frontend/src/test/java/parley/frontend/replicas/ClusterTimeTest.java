package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The cluster's time goes on between the primary's messages. */
class ClusterTimeTest {
  private long nanos = -5_000_000;

  @Test
  void goesOnByItselfFromWhatThePrimaryHasTold() {
    ClusterTime time = new ClusterTime(() -> nanos);
    assertThat(time.nowMs()).as("unknown").isZero();
    time.heard(1_000_000);
    nanos += TimeUnit.HOURS.toNanos(1);
    assertThat(time.nowMs()).isEqualTo(1_000_000 + TimeUnit.HOURS.toMillis(1));
    time.heard(2_000_000);
    assertThat(time.nowMs()).isEqualTo(2_000_000);
  }
}
