package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamAdmissionTest {

  private static final int MAX = StreamAdmission.OPENING_MAX;

  private final StreamAdmission admission = new StreamAdmission();
  private final EmbeddedChannel thread = new EmbeddedChannel();
  private final List<CompletableFuture<Void>> ended = new ArrayList<>();
  private final Map<Integer, CompletableFuture<Void>> begun = new LinkedHashMap<>();

  @BeforeEach
  void aCrowdArrives() {
    thread.freezeTime();

    for (int i = 0; i < 3 * MAX; i++) {
      int stream = i;
      ended.add(new CompletableFuture<>());
      admission.admit(
          "crowd",
          thread.eventLoop(),
          ended.get(i),
          () -> begun.computeIfAbsent(stream, key -> new CompletableFuture<>()));
    }
    thread.runPendingTasks();
    assertThat(begun).hasSize(MAX);
  }

  @Test
  void eachFinishedOpeningAdmitsTheNextClientThatIsStillThere() {
    ended.get(MAX).complete(null);
    begun.get(0).complete(null);
    ended.get(0).complete(null);
    begun.get(1).completeExceptionally(new IllegalStateException("refused"));
    ended.get(2).complete(null);
    thread.runPendingTasks();

    assertThat(begun.keySet().stream().skip(MAX)).containsExactly(MAX + 1, MAX + 2, MAX + 3);
  }

  @Test
  void stalledOpeningsLoseTheirTurn() {
    thread.advanceTimeBy(StreamAdmission.TURN_MS, TimeUnit.MILLISECONDS);
    thread.runScheduledPendingTasks();
    thread.runPendingTasks();

    assertThat(begun).hasSize(2 * MAX);
  }

  @Test
  void anotherOwnerDoesNotWaitForAllStreamsOfTheFirst() {
    admission.admit(
        "other",
        thread.eventLoop(),
        new CompletableFuture<>(),
        () -> begun.computeIfAbsent(-1, key -> new CompletableFuture<>()));
    begun.get(0).complete(null);
    begun.get(1).complete(null);
    thread.runPendingTasks();

    assertThat(begun.keySet().stream().skip(MAX)).containsExactly(MAX, -1);
  }
}
