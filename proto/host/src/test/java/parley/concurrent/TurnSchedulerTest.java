package parley.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class TurnSchedulerTest {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void stop() {
    thread.shutdownNow();
  }

  @Test
  void noWakeUpIsLostWhileATurnEnds() throws Exception {
    Queue<CompletableFuture<Integer>> inputs = new ConcurrentLinkedQueue<>();
    AtomicInteger taken = new AtomicInteger();
    try (TurnScheduler turns =
        new TurnScheduler(() -> {
          Optional.ofNullable(inputs.poll())
              .ifPresent(input -> input.complete(taken.incrementAndGet()));
          return false;
        })) {
      turns.start(thread);
      for (int i = 1; i <= 5_000; i++) {
        CompletableFuture<Integer> input = new CompletableFuture<>();
        inputs.add(input);
        turns.wake();
        assertThat(input.get(1, TimeUnit.MINUTES)).isEqualTo(i);
      }
    }
  }

  @Test
  void endlessWorkLeavesRoomForOtherTasksAndEndsWithClose() throws Exception {
    AtomicInteger taken = new AtomicInteger();
    TurnScheduler turns = new TurnScheduler(() -> taken.incrementAndGet() > 0);
    turns.wake();
    assertThat(taken).hasValue(0);
    turns.start(thread);
    assertThat(thread.submit(taken::get).get()).isPositive();
    turns.close();
    int atClose = taken.get();
    turns.wake();
    assertThat(thread.submit(taken::get).get()).isEqualTo(atClose);
  }
}
