package parley.frontend.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandlerPoolTest {
  private final HandlerPool pool = new HandlerPool(2, 2, 4);
  private final List<String> started = new ArrayList<>();
  private final Map<String, HandlerPool.Task> tasks = new HashMap<>();

  /** The first letter of a name is the client. */
  private boolean offer(String... names) {
    return Stream.of(names)
        .allMatch(name -> {
          tasks.put(name, new HandlerPool.Task(name.substring(0, 1), 1, () -> started.add(name)));
          return pool.offer(tasks.get(name));
        });
  }

  @Test
  void oneClientLeavesThreadsForOthersAndClientsTakeTurns() {
    offer("a1", "a2", "a3", "b1", "c1");
    assertThat(started).containsExactly("a1", "b1");
    Stream.of("a1", "a2", "c1").map(tasks::get).forEach(pool::release);
    assertThat(started).containsExactly("a1", "b1", "a2", "c1", "a3");
  }

  @Test
  void aFullQueueRefusesUntilATaskLeavesIt() {
    assertThat(offer("a1", "a2", "a3")).isTrue();
    assertThat(offer("a4")).isFalse();
    assertThat(offer("b1", "b2", "b3")).isTrue();
    assertThat(offer("c1")).isFalse();
    pool.release(tasks.get("a2"));
    assertThat(offer("c1")).isTrue();
    pool.release(tasks.get("a1"));
    assertThat(started).containsExactly("a1", "b1", "a3");
  }
}
