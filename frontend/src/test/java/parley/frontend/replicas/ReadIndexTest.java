package parley.frontend.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.error.Requester;

/** Each read runs after a question of its own time, whatever the clients of other reads do. */
class ReadIndexTest {
  private final AppliedTimeline timeline = new AppliedTimeline(null);
  private final ReadIndex reads = new ReadIndex(timeline);
  private final List<Long> questions = new ArrayList<>();

  @BeforeEach
  void connect() {
    timeline.start(1, 0);
    reads.onPrimaryConnected(questions::add);
  }

  @Test
  void readsOfAPauseShareOneQuestionAndASecondPauseDoesNotProlongIt() {
    Runnable resume = reads.pause();
    List<Client> clients = List.of(read(), read());
    reads.pause();
    assertThat(questions).isEmpty();
    resume.run();
    answer(0);
    assertThat(clients).allMatch(client -> client.hasRead);
    assertThat(questions).hasSize(1);
  }

  @Test
  void aReadWaitsForTheNextQuestion() {
    Client first = read();
    Client second = read();

    answer(0);
    assertThat(first.hasRead).isTrue();
    assertThat(second.hasRead).isFalse();

    answer(1);
    assertThat(second.hasRead).isTrue();
  }

  @Test
  void aReadGoesOnIfTheClientBeforeItHasLeft() {
    Client first = read();
    Client second = read();
    first.hasLeft = true;
    reads.dropUnwanted();

    answer(0);
    assertThat(second.hasRead).isFalse();
    assertThat(questions).hasSize(2);

    answer(1);
    assertThat(second.hasRead).isTrue();
    assertThat(first.hasRead).isFalse();
  }

  private Client read() {
    Client client = new Client();
    reads.whenCurrent(Requester.essential(() -> !client.hasLeft), () -> client.hasRead = true);
    return client;
  }

  private void answer(int question) {
    reads.onConfirmed(questions.get(question), 0);
  }

  private static final class Client {
    boolean hasLeft;
    boolean hasRead;
  }
}
