package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.Timestamp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.log.Command;
import parley.proto.hw2.Message;
import parley.proto.hw2.Reply;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** From the log to followers of all speeds, and from flooding clients to the log. */
class DeliveryTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private TestClient client;

  @BeforeEach
  void login() {
    client = cluster.client(2);
    client.login("reader");
    client.login("author");
    client.join("reader", "author");
  }

  private static List<String> numbers(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }

  private ChatStream openReader(int messages) {
    ChatStream reader = client.openChat(messages);
    reader.send("reader", "Set Stream");
    runUntil(() -> store.isHeld("reader") && store.calls("History") > 0);
    return reader;
  }

  @Test
  void aSlowFollowerHoldsNobodyUpAndGetsEverythingInTheEnd() {
    ChatStream slow = openReader(0);
    client.login("fast");
    client.join("fast", "author");
    ChatStream fast = client.chat("fast");
    runUntil(() -> store.calls("History") > 1);
    String padding = "x".repeat(500);
    int posts = 3_000;
    IntStream.range(0, posts).forEach(i -> store.post("author", i + padding));
    runUntil(() -> fast.received().size() == posts);
    assertThat(slow.received()).isEmpty();
    for (int taken = 0; taken < posts; taken += 500) {
      slow.take(500);
      int expected = taken + 500;
      runUntil(() -> slow.received().size() == expected);
    }
    assertThat(slow.texts().stream().map(text -> text.replace("x", ""))).isEqualTo(numbers(posts));
  }

  @Test
  void aMentionIsFoundAndTheMessageStaysAsItWasSent() {
    ChatStream reader = openReader(Integer.MAX_VALUE);
    ChatStream author = client.chat("author");
    author.post("author", "Hi @reader and @nobody");
    author.post("author", "bye");
    runUntil(() -> reader.received().size() == 2);
    assertThat(reader.received().get(0))
        .isEqualTo(
            Message.newBuilder()
                .setUsername("author")
                .setMsg("Hi @reader and @nobody")
                .setTimestamp(Timestamp.newBuilder().setSeconds(1_704_067_200))
                .build());
    assertThat(
            cluster
                .parleyClient(1)
                .call(ParleyGrpc.getListPostsMethod(), "author: 'author'")
                .getPostsList())
        .flatExtracting(Post::getMentionsList)
        .containsExactly("reader");
  }

  @Test
  void whoFollowsThousandsSeesTheNewestOfAllTheirPosts() {
    int followees = 10_001;
    String[] names = IntStream.range(0, followees).mapToObj(i -> "u" + i).toArray(String[]::new);
    store.createUsers(names);
    for (String name : names) {
      store.follow("reader", name);
    }
    for (int author : List.of(0, 10_000, 7, 9_999, 1)) {
      store.post("u" + author, "hello");
    }
    ChatStream reader = client.chat("reader");
    runUntil(() -> reader.received().size() == 5);
    assertThat(reader.texts().stream().map(text -> text.replaceAll(".* :: |:hello", "")))
        .containsExactly("u0", "u10000", "u7", "u9999", "u1");
  }

  @Test
  void historyThatNobodyTellsIsInNobodysWay() {
    client.login("unlucky");
    client.join("unlucky", "reader");
    store.post("author", "hello");
    store.withholdHistoryOf("unlucky");
    int asked = store.calls("History");
    IntStream.range(0, 100).forEach(i -> client.chat("unlucky"));
    runUntil(() -> store.calls("History") > asked + 100);
    ChatStream reader = client.chat("reader");
    runUntil(() -> !reader.received().isEmpty());
  }

  @Test
  void aFollowerGoesOnWhereItsHostsReplicaIsCutOff() {
    ChatStream reader = openReader(Integer.MAX_VALUE);
    runUntil(() -> store.tailsOf(2) == 1);
    store.cutOff(2);
    IntStream.range(0, 500).forEach(i -> store.post("author", Integer.toString(i)));
    runUntil(() -> reader.received().size() == 500);
    runUntil(() -> store.tailsOf(2) == 0);
    store.heal(2);
    IntStream.range(500, 900).forEach(i -> store.post("author", Integer.toString(i)));
    runUntil(() -> store.tailsOf(2) == 1);
    IntStream.range(900, 1_000).forEach(i -> store.post("author", Integer.toString(i)));
    runUntil(() -> reader.received().size() >= 1_000);
    assertThat(reader.texts()).isEqualTo(numbers(1_000));
  }

  @Test
  void aReplicaThatSaysItIsFineAndSendsNothingIsLeft() {
    ChatStream reader = openReader(Integer.MAX_VALUE);
    runUntil(() -> store.tailsOf(2) == 1);
    store.stopTails(2);
    store.post("author", "hello");
    runUntil(() -> reader.texts().contains("hello"));
    // After a while the frontend tries its own replica again, and stays while nothing is missing.
    runUntil(() -> {
      store.post("author", "more");
      return store.tailsOf(2) == 0;
    });
  }

  @Test
  void aFloodOnOneStreamDoesNotStarveTheCallsOfOthers() throws Exception {
    ChatStream flood = client.chat("author");
    runUntil(() -> store.isHeld("author"));
    store.hold();
    IntStream.range(0, 5_000).forEach(i -> flood.post("author", Integer.toString(i)));
    runUntil(() -> store.waiting() > 0);
    TestClient other = cluster.client(2);
    ListenableFuture<Reply> join = other.later().join(TestClient.request("author", "reader"));
    other.awaitTaken();
    flood.halfClose();
    store.release();
    assertThat(finished(join).get().getMsg()).isEqualTo("Join Successful");
    assertThat(flood.end().isOk()).isTrue();
    assertThat(store.posts("author")).isEqualTo(numbers(5_000));
    long follow = store.index();
    while (!(store.command(follow) instanceof Command.Follow)) {
      follow--;
    }
    assertThat(follow).isLessThan(2_500);
  }

  @Test
  void aFloodingClientIsMadeToWait() {
    ChatStream flood = client.chat("author");
    runUntil(() -> store.isHeld("author"));
    store.hold();
    String text = "x".repeat(1_000);
    int sent = cluster.flood(2, flood, 50_000, post -> flood.post("author", text));
    assertThat(sent).as("flow control stops it").isBetween(1, 49_999);
    store.release();
    flood.halfClose();
    assertThat(flood.end().isOk()).isTrue();
    assertThat(store.posts("author")).hasSize(sent);
  }

  @Test
  void aFrontendThatStartsLaterKnowsWhoFollowsWhom() {
    store.post("author", "seen by all");
    TestClient other = cluster.client(3);
    assertThat(other.list("reader").getJoinedRoomsList()).containsExactly("author");
    ChatStream chat = other.chat("reader");
    runUntil(() -> !chat.received().isEmpty());
    assertThat(chat.texts()).containsExactly("1970-01-01T00:00:00Z :: author:seen by all");
  }
}
