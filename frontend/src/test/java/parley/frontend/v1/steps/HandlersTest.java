package parley.frontend.v1.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.proto.v1.ParleyGrpc;

class HandlersTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final ParleyClient client = cluster.parleyClient(1);

  @Test
  void waitingWritesDoNotDelayReadsAndFreeTheirThreadsWhenCancelled() {
    cluster.store().createUsers("ann", "bob");
    client.follow("ann", "bob");
    cluster.store().holdCommits();
    var waiting =
        Stream.generate(() ->
                client.begin(ParleyGrpc.getFollowUserMethod(), "follower: 'bob' followee: 'ann'"))
            .limit(150)
            .toList();
    Future<?> invalid = client.begin(ParleyGrpc.getFollowUserMethod(), "");
    assertThat(client.call(ParleyGrpc.getGetUserMethod(), "name: 'bob'").getFollowerCount())
        .isOne();
    assertThat(invalid).isNotDone();
    waiting.forEach(call -> call.cancel(true));
    Simulation.settle();
    assertThat(invalid).isDone();
  }

  @Test
  void aThrownErrorReachesHttpWithItsReasonAndValues() throws Exception {
    Browser browser = cluster.browser(1);
    assertThat(browser.get("/v1/users/zoe").body())
        .contains("\"reason\":\"USER_NOT_FOUND\",\"metadata\":{\"name\":\"zoe\"}");
    assertThat(browser.get("/v1/users/" + "z".repeat(70)).body())
        .contains("TOO_MANY_BYTES", "{\"limit\":\"64\",\"size\":\"70\"}");
    assertThat(browser.get("/v1/users?new=1").body()).contains("UNKNOWN_FIELD");
    assertThat(browser.get("/v1/new").body()).contains("UNKNOWN_PATH");
  }
}
