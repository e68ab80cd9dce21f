package parley.timelineservice.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.replica.CommitNotices.BUSY_NANOS;
import static parley.timelineservice.replica.CommitNotices.WAIT_NANOS;

import org.junit.jupiter.api.Test;

class CommitNoticesTest {
  private final CommitNotices notices = new CommitNotices(0);

  @Test
  void aQuietPrimaryNeverWaits() {
    assertThat(notices.waitNanos(1, 0)).isZero();
    assertThat(notices.waitNanos(2, BUSY_NANOS)).isZero();
  }

  @Test
  void theLastCommitOfABurstIsToldAfterOneWait() {
    notices.waitNanos(1, 0);
    assertThat(notices.waitNanos(2, 10)).isEqualTo(WAIT_NANOS);
    assertThat(notices.waitNanos(2, 30)).isEqualTo(WAIT_NANOS - 20);
    assertThat(notices.waitNanos(2, 10 + WAIT_NANOS)).isZero();
  }
}
