package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A crowd at one address waits in line, and others do not wait behind it. */
class PasswordQueueTest {
  private final Queue<Runnable> started = new ArrayDeque<>();
  private final PasswordQueue queue = new PasswordQueue(Runnable::run, started::add, 1);
  private final List<String> done = new ArrayList<>();

  @BeforeEach
  void occupyTheWorker() {
    offer("first", true);
  }

  private boolean offer(String address, boolean mayStart) {
    return queue.offer(
        address, new PasswordQueue.Job(() -> mayStart, () -> () -> done.add(address)));
  }

  private void runAll() {
    while (!started.isEmpty()) {
      assertThat(started).hasSize(1);
      started.remove().run();
    }
  }

  @Test
  void addressesTakeTurns() {
    assertThat(IntStream.range(0, 400).filter(i -> offer("school", true)))
        .hasSize(PasswordQueue.WAITING_PER_ADDRESS_MAX);
    assertThat(offer("home", true)).isTrue();
    runAll();
    assertThat(done)
        .startsWith("first", "school", "home", "school")
        .hasSize(PasswordQueue.WAITING_PER_ADDRESS_MAX + 2);
  }

  @Test
  void theQueueIsBoundedAndRecovers() {
    assertThat(IntStream.range(0, 2_000).filter(i -> offer("address" + i, true)))
        .hasSize(PasswordQueue.WAITING_MAX);
    runAll();
    assertThat(offer("late", true)).isTrue();
  }

  @Test
  void aJobThatIsNoLongerWantedCostsNoWork() {
    offer("gone", false);
    offer("home", true);
    runAll();
    assertThat(done).containsExactly("first", "home");
  }
}
