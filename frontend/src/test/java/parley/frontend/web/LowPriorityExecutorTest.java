package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LowPriorityExecutorTest {
  private static final Integer RESPONSE = -1;

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final LowPriorityExecutor streams = new LowPriorityExecutor(channel.eventLoop());
  private final List<Integer> ran = new ArrayList<>();

  @Test
  void aResponseWaitsForOneSliceOfAFanOut() {
    channel.freezeTime();
    List<Integer> deliveries = IntStream.range(0, 1_000).boxed().toList();
    deliveries.forEach(n -> streams.execute(() -> ran.add(n)));
    channel.eventLoop().execute(() -> ran.add(RESPONSE));
    channel.runPendingTasks();

    assertThat(ran.remove(LowPriorityExecutor.TASKS_PER_SLICE)).isEqualTo(RESPONSE);
    assertThat(ran).isEqualTo(deliveries);
  }

  @Test
  void aFailedTaskDoesNotStopOtherStreams() {
    streams.execute(() -> {
      throw new IllegalStateException("a bug");
    });
    streams.execute(() -> ran.add(1));
    channel.runPendingTasks();

    assertThatThrownBy(channel::checkException).hasMessage("a bug");
    assertThat(ran).containsExactly(1);
  }
}
