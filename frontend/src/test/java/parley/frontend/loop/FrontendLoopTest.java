package parley.frontend.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.ManualPlatform;

/** The loop runs tasks and timers in order, bounds its queue, and ends at a failure. */
class FrontendLoopTest {
  private final List<Throwable> broken = new CopyOnWriteArrayList<>();
  private final ManualPlatform platform = new ManualPlatform();
  private final FrontendLoop loop = new FrontendLoop(platform, 10, broken::add);

  @AfterEach
  void close() {
    loop.close();
  }

  @Test
  void tasksOfOneThreadRunInOrder() {
    List<Integer> seen = new ArrayList<>();

    loop.start();
    IntStream.range(0, 5_000).forEach(i -> loop.execute(() -> seen.add(i)));

    loop.runUntilIdle();
    assertThat(seen).isEqualTo(IntStream.range(0, 5_000).boxed().toList());
  }

  @Test
  void offersBeyondTheCapacityAreRefused() {
    IntStream.range(0, 10).forEach(i -> assertThat(loop.offer(() -> {})).isTrue());
    assertThat(loop.offer(() -> {})).isFalse();
    loop.start();
    loop.runUntilIdle();
    assertThat(loop.offer(() -> {})).isTrue();
  }

  @Test
  void timersRunInOrderOfTheirTimesAndNeverEarly() {
    List<String> seen = new ArrayList<>();
    loop.after(61, () -> seen.add("last"));
    loop.after(60, () -> seen.add("third"));
    loop.after(0, () -> seen.add("first"));
    loop.after(30, () -> seen.add("second"));
    loop.runUntilIdle();
    assertThat(seen).containsExactly("first");
    platform.skip(Duration.ofMillis(60));
    loop.runUntilIdle();
    assertThat(seen).containsExactly("first", "second", "third");
  }

  @Test
  void failureDetectorsCountNeitherAStallNorABacklog() {
    loop.every(200, () -> {});
    for (int tick = 0; tick < 5; tick++) {
      platform.skip(Duration.ofMillis(200));
      loop.runUntilIdle();
    }
    assertThat(Duration.ofNanos(loop.responsiveNanos())).hasMillis(1_000);

    platform.skip(Duration.ofSeconds(5));
    loop.runUntilIdle();
    assertThat(Duration.ofNanos(loop.responsiveNanos())).hasMillis(1_250);

    for (int task = 0; task < 1_000; task++) {
      loop.execute(() -> platform.skip(Duration.ofMillis(5)));
    }
    loop.runUntilIdle();
    assertThat(Duration.ofNanos(loop.responsiveNanos())).hasMillis(1_500);
  }

  @Test
  void workThatHasMoreToDoRunsAgainAtOnceAndTasksInBetween() {
    AtomicInteger left = new AtomicInteger(100);
    AtomicInteger when = new AtomicInteger(-1);
    loop.addWork(() -> {
      if (left.get() == 50) {
        loop.execute(() -> when.set(left.get()));
      }
      return left.decrementAndGet() > 0;
    });
    loop.start();
    loop.runUntilIdle();
    assertThat(left.get() <= 0).isTrue();
    assertThat(when).hasValue(49);
  }

  @Test
  void theEndOfATurnComesAfterItsWorkAndBeforeWhatSendsItsResults() {
    List<String> seen = new CopyOnWriteArrayList<>();

    Runnable last = () -> seen.add("last");
    loop.atEndOfEachTurn(() -> seen.add("flush"));

    loop.addWork(() -> {
      seen.add("work");
      loop.atEndOfTurn(last);
      return false;
    });
    loop.atEndOfTurn(last);
    loop.start();
    loop.runUntilIdle();
    assertThat(seen).startsWith("work", "last", "flush");
  }

  @Test
  void aTaskThatThrowsEndsTheLoopAndIsReported() {
    loop.start();
    RuntimeException bug = new IllegalStateException("bug");
    loop.execute(() -> {
      throw bug;
    });
    loop.runUntilIdle();
    assertThat(!broken.isEmpty()).isTrue();
    assertThat(broken).containsExactly(bug);
  }

  @Test
  @Tag("system")
  void itsOwnThreadWakesForTasksAndTimers() {
    ScheduledExecutorService own =
        Executors.newSingleThreadScheduledExecutor(SystemPlatform.daemons("frontend-loop"));
    try (FrontendLoop real = new FrontendLoop(new SystemPlatform(own), 10, broken::add)) {
      real.start();
      for (int i = 0; i < 100; i++) {
        CompletableFuture<String> thread = new CompletableFuture<>();
        real.execute(() -> real.after(1, () -> thread.complete(Thread.currentThread().getName())));
        assertThat(thread.join()).isEqualTo("frontend-loop");
      }
    } finally {
      own.shutdown();
    }
  }
}
