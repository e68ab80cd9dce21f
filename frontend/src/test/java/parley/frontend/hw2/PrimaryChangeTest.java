package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.proto.hw2.Reply;

/** When the primary changes, streams go on, calls wait, and nothing is lost. */
class PrimaryChangeTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final TestClient client = cluster.client(2);

  @Test
  void nothingIsLostDoubledOrReorderedWhilePrimariesComeAndGo() {
    client.login("author");
    client.login("reader");
    client.join("reader", "author");
    ChatStream reader = client.chat("reader");
    ChatStream author = client.chat("author");
    runUntil(() -> store.isHeld("reader") && store.isHeld("author"));
    author.post("author", "0");
    runUntil(() -> !reader.received().isEmpty());
    int posts = 12_000;
    int sent = 1;
    for (int fault = 0; fault < 12; fault++) {
      for (int next = sent + posts / 12; sent < next; sent++) {
        author.post("author", Integer.toString(sent));
      }
      store.fail(fault);
    }
    author.halfClose();
    assertThat(author.end().isOk()).isTrue();
    List<String> all = IntStream.range(0, sent).mapToObj(Integer::toString).toList();
    assertThat(store.posts("author")).isEqualTo(all);
    runUntil(() -> reader.received().size() >= all.size());
    assertThat(reader.texts().stream().map(text -> text.substring(text.lastIndexOf(':') + 1)))
        .isEqualTo(all);
    assertThat(reader.hasEnded()).isFalse();
  }

  @Test
  void callsWaitWhileThereIsNoPrimary() throws Exception {
    client.login("waiting");
    client.login("other");
    store.dethrone();
    ListenableFuture<Reply> login = client.later().login(TestClient.request("new"));
    ListenableFuture<Reply> join = client.later().join(TestClient.request("waiting", "other"));
    ListenableFuture<?> list = client.later().list(TestClient.request("waiting"));
    ChatStream chat = client.chat("waiting");
    chat.post("waiting", "taken meanwhile");
    chat.halfClose();
    client.awaitTaken();
    assertThat(List.of(login.isDone(), join.isDone(), list.isDone(), chat.hasEnded()))
        .containsOnly(false);
    store.changePrimary(3);
    assertThat(finished(login).get().getMsg()).isEqualTo("Login Successful!");
    assertThat(finished(join).get().getMsg()).isEqualTo("Join Successful");
    assertThat(finished(list).get()).isNotNull();
    assertThat(chat.end().isOk()).isTrue();
    assertThat(store.posts("waiting")).containsExactly("taken meanwhile");
  }

  @Test
  void namesThatAreConnectedStaySoUnderTheNewPrimary() {
    client.login("stays");
    store.changePrimary(3);
    // A stream through the former primary would be replaced soon.
    runUntil(() -> store.isHeldThrough(3, "stays"));
    assertThat(cluster.client(1).login("stays")).isEqualTo("Invalid Username");
  }

  @Test
  void aStreamThatIsSilentIsLeft() {
    try (FakeCluster hasty = FakeCluster.with("primarySilentMs", 1_000)) {
      TestClient user = hasty.client(2);
      user.login("someone");
      int opened = hasty.store().calls("Connect");
      hasty.store().silenceStreams();
      runUntil(() -> hasty.store().calls("Connect") > opened);
      assertThat(user.join("someone", "nobody")).isEqualTo("Join Failed -- Invalid Username");
    }
  }

  @Test
  void theStreamGoesAroundAPrimaryOutOfReachAndBackToItLater() {
    client.login("someone");
    store.refuseStreamsAt(1);
    client.login("another");
    assertThat(store.streamsThrough(1)).isZero();
    store.refuseStreamsAt(0);
    runUntil(() -> store.streamsThrough(1) == 1 && store.streamsThrough(0) == 1);
    assertThat(client.login("a-third")).isEqualTo("Login Successful!");
    assertThat(store.isHeld("someone")).isTrue();
  }

  @Test
  void theStreamGoesToTheWinnerItselfThoughTheDeadPrimaryWasTriedInItsEpoch() {
    client.login("someone");
    store.killPrimary(3, true);
    runUntil(() -> store.streamsThrough(0) > 0);
    runUntil(() -> store.streamsThrough(0) == 1 && store.streamsThrough(3) == 1);
    assertThat(client.login("another")).isEqualTo("Login Successful!");
  }

  @Test
  void aStreamThatIsNotAnsweredIsLeftForAWinner() {
    client.login("someone");
    store.killPrimary(2, false);
    runUntil(() -> store.streamsThrough(2) == 1);
    assertThat(client.login("another")).isEqualTo("Login Successful!");
  }

  @Test
  void thePrimaryIsFoundThoughACandidateNamesItInAHigherEpoch() {
    client.login("someone");
    store.misleadByCandidate(3);
    runUntil(() -> store.streamsThrough(0) == 1);
    assertThat(client.login("another")).isEqualTo("Login Successful!");
  }

  @Test
  void aFrontendWhosePlaceWasTakenEnds() {
    client.login("someone");
    store.replaceFrontend(2, 4711);
    client.later().join(TestClient.request("someone", "nobody"));
    runUntil(() -> !cluster.ends().isEmpty());
    assertThat(cluster.ends().get(0)).contains("has taken this one's place");
    cluster.ends().clear();
  }

  @Test
  void aFrontendTakesThePlaceOfItsPredecessor() {
    store.replaceFrontend(3, 4712);
    assertThat(cluster.client(3).login("later")).isEqualTo("Login Successful!");
  }

  /** Waits until the frontend knows that the primary is gone: before that it still sends. */
  private void awaitNotServing() {
    HealthGrpc.HealthBlockingStub health = HealthGrpc.newBlockingStub(client.channel());
    HealthCheckRequest question = HealthCheckRequest.getDefaultInstance();
    runUntil(() -> health.check(question).getStatus() == ServingStatus.NOT_SERVING);
  }

  @Test
  void unaryCallsThatGaveUpDoNotTakeEffectLater() {
    client.login("quitter");
    client.login("other");
    store.dethrone();
    awaitNotServing();
    ListenableFuture<Reply> join = client.later().join(TestClient.request("quitter", "other"));
    client.awaitTaken();
    join.cancel(true);
    client.awaitTaken();
    store.changePrimary(2);
    assertThat(client.list("quitter").getJoinedRoomsList()).isEmpty();
  }
}
