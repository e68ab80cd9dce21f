package parley.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A timer goes on with a task that throws. */
class RepeatedTaskTest {

  @Test
  void taskIsRepeatedAfterExceptionsAndErrors() throws Exception {
    CountDownLatch runs = new CountDownLatch(3);
    Runnable failing =
        () -> {
          runs.countDown();
          if (runs.getCount() == 2) {
            throw new IllegalStateException("first");
          }
          throw new StackOverflowError("later");
        };
    ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    try {
      timer.scheduleWithFixedDelay(
          new RepeatedTask("testing", failing), 0, 1, TimeUnit.MILLISECONDS);
      assertThat(runs.await(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }
}
