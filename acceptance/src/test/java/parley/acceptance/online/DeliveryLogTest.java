package parley.acceptance.online;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import parley.acceptance.online.DeliveryLog.Delays;

class DeliveryLogTest {
  private long seconds;
  private final DeliveryLog log = new DeliveryLog(3, () -> TimeUnit.SECONDS.toNanos(seconds));

  @Test
  void aLateDeliveryCountsWhilePendingAndAfterItsArrival() {
    String post = log.nextPost();
    seconds = 1;
    log.received(0, post);
    log.received(1, "data: {\"text\":\"" + post + "\"}");
    log.received(2, "event: cursor");
    seconds = 20;
    assertThat(log.delays(0, 1)).isEqualTo(new Delays(1, 20, 1));
    assertThat(log.streamsBehind()).isEqualTo(1);

    seconds = 30;
    log.received(2, post);
    seconds = 40;
    assertThat(log.delays(0, 1)).isEqualTo(new Delays(1, 30, 0));
    assertThat(log.streamsBehind()).isZero();
    assertThat(log.missed()).isZero();
    assertThat(log.repeated()).isZero();
  }

  @Test
  void missedPostsAreCountedBeforeAndAfterTheRequest() {
    log.nextPost();
    seconds = 1;
    log.requested(0);
    seconds = 2;
    log.nextPost();
    log.received(0, log.nextPost());

    assertThat(log.missed()).isEqualTo(2);
    assertThat(log.missedAfterRequest()).isEqualTo(1);
  }

  @Test
  void theNewestAndAnOlderPostCanBothRepeat() {
    String first = log.nextPost();
    String second = log.nextPost();
    log.received(0, first);
    log.received(0, second);
    log.received(0, second);
    log.received(0, first);

    assertThat(log.repeated()).isEqualTo(2);
    assertThat(log.missed()).isZero();
  }
}
