package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.proto.hw2.Reply;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** Clients that take more than their share have to wait, and lose nothing. */
class GreedyClientsTest {
  private static final String QUESTION = "name: 'modest'";

  @Test
  void callsBeyondTheShareAreToldWhenToTryAgainAndOthersGoOn() {
    try (FakeCluster cluster = FakeCluster.with("shareCalls", 5)) {
      cluster.store().createUsers("modest");
      ParleyClient modest = cluster.parleyClient(1);
      ParleyClient greedy = cluster.parleyClient(1);
      runUntilAsserted(() -> {
        List<Future<User>> answers = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
          answers.add(greedy.begin(ParleyGrpc.getGetUserMethod(), QUESTION));
        }
        assertThat(modest.call(ParleyGrpc.getGetUserMethod(), QUESTION).getName())
            .isEqualTo("modest");
        for (int i = 0; i < 100; i++) {
          answers.add(greedy.begin(ParleyGrpc.getGetUserMethod(), QUESTION));
        }
        assertThat(answers.stream().map(GreedyClientsTest::end))
            .anySatisfy(end -> {
              assertThat(end.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
              assertThat(end.getDescription())
                  .startsWith("too many calls: ")
                  .contains("the limit is 5 per second for a user", "try again in ");
            });
      });
    }
  }

  @Test
  void streamsBeyondTheShareKeepTheirPlaceWhileOthersGoOn() {
    try (FakeCluster cluster = FakeCluster.with("shareCalls", 5)) {
      cluster.store().createUsers("modest", "greedy");
      ParleyClient modest = cluster.parleyClient(1);
      ParleyClient greedy = cluster.parleyClient(1);
      for (int i = 0; i < 10; i++) {
        greedy.call(ParleyGrpc.getGetUserMethod(), QUESTION);
      }
      modest.call(ParleyGrpc.getGetUserMethod(), QUESTION);
      var streams = Stream.generate(() -> greedy.watch("greedy", "")).limit(40).toList();
      Simulation.settle();
      assertThat(streams).anyMatch(stream -> stream.received().isEmpty());

      for (int second = 0; second < 12; second++) {
        modest.call(ParleyGrpc.getGetUserMethod(), QUESTION);
        Simulation.advance(Duration.ofSeconds(1));
      }
      assertThat(streams).noneMatch(stream -> stream.received().isEmpty());
    }
  }

  private static Status end(Future<?> answer) {
    try {
      finished(answer).get();
      return Status.OK;
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    } catch (ExecutionException e) {
      return Status.fromThrowable(e);
    }
  }

  @Test
  void clientsThatNeverTryAgainWait() {
    try (FakeCluster cluster = FakeCluster.with("shareCalls", 5)) {
      cluster.store().createUsers("modest", "greedy");
      TestClient modest = cluster.client(1);
      TestClient greedy = cluster.client(1);
      List<Future<Reply>> answers = new ArrayList<>();
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 10; i++) {
          answers.add(greedy.later().join(TestClient.request("greedy", "modest")));
        }
        modest.list("modest");
      }
      assertThat(answers.stream().map(GreedyClientsTest::end)).allMatch(Status::isOk);
    }
  }

  @Test
  void postsBeyondTheShareComeLaterAndAllOfThemInOrder() {
    try (FakeCluster cluster = FakeCluster.with("sharePosts", 100)) {
      cluster.store().createUsers("modest", "greedy", "reader");
      cluster.store().follow("reader", "greedy");
      TestClient client = cluster.client(1);
      ChatStream reader = client.chat("reader");
      runUntil(() -> cluster.store().calls("History") > 0);
      ChatStream modest = cluster.client(1).chat("modest");
      ChatStream greedy = cluster.client(1).chat("greedy");
      List<String> texts = IntStream.range(0, 600).mapToObj(Integer::toString).toList();
      for (String text : texts) {
        greedy.post("greedy", text);
        if (text.endsWith("00")) {
          modest.post("modest", text);
        }
      }
      greedy.halfClose();
      runUntil(() -> reader.texts().size() == texts.size());
      assertThat(reader.texts()).isEqualTo(texts);
    }
  }
}
