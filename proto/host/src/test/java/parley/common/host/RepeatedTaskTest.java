package parley.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A timer goes on with a task that throws. */
class RepeatedTaskTest {

  @Test
  void taskIsRepeatedAfterExceptionsAndErrors() {
    CountDownLatch runs = new CountDownLatch(3);
    Runnable failing =
        () -> {
          runs.countDown();
          if (runs.getCount() == 2) {
            throw new IllegalStateException("first");
          }
          throw new StackOverflowError("later");
        };
    RepeatedTask task = new RepeatedTask("testing", failing);
    // A timer drops a task only if it throws.
    for (int i = 0; i < 3; i++) {
      assertThatCode(task::run).doesNotThrowAnyException();
    }
    assertThat(runs.getCount()).isZero();
  }
}
