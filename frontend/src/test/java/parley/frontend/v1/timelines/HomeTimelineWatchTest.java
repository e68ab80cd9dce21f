package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.log.PostCommands.React.Kind.BOOST;

import com.google.protobuf.Timestamp;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.proto.hw2.Message;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.testing.Sampled;

/** WatchHomeTimeline: from a cursor on, everything once, in order, at any frontend. */
@Tag("exhaustive")
class HomeTimelineWatchTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  @BeforeEach
  void createUsers() {
    store.createUsers("reader", "ann", "bob");
    store.follow("reader", "ann");
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  private void post(String author, int from, int to) {
    IntStream.range(from, to).forEach(i -> store.post(author, Integer.toString(i)));
  }

  /** A watch that has begun. */
  private static WatchStream open(ParleyClient client, String user, String cursor) {
    WatchStream watch = client.watch(user, cursor);
    runUntil(() -> !watch.received().isEmpty());
    return watch;
  }

  private static void awaitTexts(WatchStream watch, List<String> texts) {
    runUntil(() -> watch.texts().size() >= texts.size());
    assertThat(watch.texts()).isEqualTo(texts);
  }

  @Test
  @Sampled
  void withoutACursorOnlyWhatIsPostedFromNowOnComes() {
    store.post("ann", "before");
    WatchStream watch = open(client, "reader", "");
    store.post("ann", "now");
    store.post("bob", "not followed");
    store.post("ann", "then");
    awaitTexts(watch, List.of("now", "then"));
    assertThat(watch.received())
        .startsWith(message("cursor: 'c1.0.5'"))
        .endsWith(message("post { author: 'ann' text: 'then' index: 8 } cursor: 'c1.0.8'"));
  }

  private static WatchHomeTimelineResponse message(String text) {
    return (WatchHomeTimelineResponse)
        ParleyClient.message(WatchHomeTimelineResponse.newBuilder(), text);
  }

  @Test
  void aPostHasOneTimeWhereverItIsShown() {
    store.setTime(1_797_622_200_123L);
    WatchStream watch = open(client, "reader", "");
    Post post = client.post("ann", "x", "id");
    assertThat(post.getCreateTime())
        .isEqualTo(Timestamp.newBuilder().setSeconds(1_797_622_200).setNanos(123_000_000).build());
    store.setTime(1_797_622_300_000L);
    runUntil(() -> !watch.posts().isEmpty());
    assertThat(watch.posts()).containsExactly(post);
    assertThat(client.call(ParleyGrpc.getGetPostMethod(), "index: 5")).isEqualTo(post);
    assertThat(client.post("ann", "x", "id")).as("sent again").isEqualTo(post);
  }

  @Test
  void aReplyIsTheSameWhereverItIsShownAndAnOrdinaryPostForExistingClients() {
    long question = store.post("bob", "Tea?");
    ChatStream chat = cluster.client(1).chat("reader");
    runUntil(() -> store.isHeld("reader"));
    WatchStream watch = open(client, "reader", "");
    long reply = store.reply("ann", "@bob Green #Tea", question, "bob");
    awaitTexts(watch, List.of("@bob Green #Tea"));
    assertThat(watch.posts().get(0).getReplyToAuthor()).isEqualTo("bob");
    assertThat(watch.posts())
        .containsExactly(client.call(ParleyGrpc.getGetPostMethod(), "index: " + reply));
    runUntil(() -> !chat.received().isEmpty());
    assertThat(chat.received())
        .containsExactly(Message.newBuilder().setUsername("ann").setMsg("@bob Green #Tea").build());
  }

  @Test
  void itGoesOnFromTheLogWhereThisFrontendHasForgotten() {
    String cursor = open(client, "reader", "").cursor();
    post("ann", 0, 1_000);
    // This frontend starts now, so earlier posts are only in the log.
    ParleyClient later = cluster.parleyClient(2);
    open(later, "reader", "").cancel();
    int follows = store.calls("Follow");
    WatchStream watch = open(later, "reader", cursor);
    post("ann", 1_000, 1_100);
    awaitTexts(watch, numbers(0, 1_100));
    assertThat(store.calls("Follow")).as("one reading of the log").isGreaterThan(follows);
  }

  @Test
  void aBrokenWatchGoesOnAtAnotherFrontendWithoutGapOrDouble() {
    List<String> received = new ArrayList<>();
    String cursor = open(client, "reader", "").cursor();
    for (int round = 0; round < 6; round++) {
      WatchStream watch = open(cluster.parleyClient(1 + round % 3), "reader", cursor);
      post("ann", 100 * round, 100 * round + 100);
      int enough = received.size() + 50;
      runUntil(() -> watch.texts().size() + received.size() >= enough);
      watch.cancel();
      assertThat(watch.end().getCode()).isEqualTo(Status.Code.CANCELLED);
      received.addAll(watch.texts());
      cursor = watch.cursor();
    }
    WatchStream last = open(client, "reader", cursor);
    runUntil(() -> received.size() + last.texts().size() >= 600);
    received.addAll(last.texts());
    assertThat(received).isEqualTo(numbers(0, 600));
  }

  @Test
  void aCursorThatIsAheadOfThisFrontendIsWaitedFor() {
    ParleyClient behind = cluster.parleyClient(2);
    open(behind, "reader", "").cancel();
    store.stopTails(1, 2, 3);
    post("ann", 0, 3);
    WatchStream watch = behind.watch("reader", ResumeToken.CURSOR.of(0, store.index()));
    behind.awaitTaken();
    assertThat(watch.received()).isEmpty();
    store.post("ann", "next");
    store.resumeTails();
    awaitTexts(watch, List.of("next"));
  }

  @Test
  void severalWatchesAndAChatOfOneUserReceiveBesideOneAnother() {
    TestClient old = cluster.client(1);
    ChatStream chat = old.chat("reader");
    runUntil(() -> store.isHeld("reader"));
    WatchStream one = open(client, "reader", "");
    WatchStream other = open(client, "reader", "");
    store.post("ann", "to all");
    awaitTexts(one, List.of("to all"));
    awaitTexts(other, List.of("to all"));
    runUntil(() -> chat.received().size() == 1);
    one.cancel();
    ChatStream second = old.chat("reader");
    runUntil(() -> second.received().size() == 1);
    store.post("ann", "to those who are left");
    awaitTexts(other, List.of("to all", "to those who are left"));
    runUntil(() -> second.texts().contains("to those who are left"));
    assertThat(chat.texts()).as("replaced by the second Chat").containsExactly("to all");
    assertThat(one.texts()).containsExactly("to all");
  }

  @Test
  void postsByEitherInterfaceAreShownInBoth() {
    TestClient old = cluster.client(1);
    ChatStream reading = old.chat("reader");
    ChatStream writing = old.chat("ann");
    runUntil(() -> store.isHeld("reader") && store.isHeld("ann"));
    WatchStream watch = open(client, "reader", "");
    writing.post("ann", "old");
    runUntil(() -> watch.texts().contains("old"));
    client.post("ann", "new", "id");
    awaitTexts(watch, List.of("old", "new"));
    runUntil(() -> reading.received().size() == 2);
    assertThat(reading.texts()).containsExactly("old", "new");
  }

  @Test
  void followsAndUnfollowsTakeEffectAtTheirPlace() {
    WatchStream watch = open(client, "reader", "");
    WatchStream other = open(cluster.parleyClient(2), "reader", "");
    store.post("bob", "not yet");
    client.follow("reader", "bob");
    store.post("bob", "now");
    client.unfollow("reader", "bob");
    store.post("bob", "no more");
    client.follow("reader", "bob");
    store.post("bob", "again");
    awaitTexts(watch, List.of("now", "again"));
    awaitTexts(other, List.of("now", "again"));
  }

  @Test
  void mutesTakeEffectAtTheirPlaceAndNeverForExistingClients() {
    ChatStream chat = cluster.client(1).chat("reader");
    runUntil(() -> store.isHeld("reader"));
    WatchStream watch = open(client, "reader", "");
    store.post("ann", "heard");
    String cursor = ResumeToken.CURSOR.of(0, store.index());
    store.commit(new Command.Mute("reader", "ann", false));
    store.post("ann", "muted");
    WatchStream later = open(client, "reader", "");
    store.post("ann", "still muted");
    store.commit(new Command.Mute("reader", "ann", true));
    store.post("ann", "heard again");
    awaitTexts(watch, List.of("heard", "heard again"));
    awaitTexts(later, List.of("heard again"));
    awaitTexts(open(cluster.parleyClient(2), "reader", cursor), List.of("heard again"));
    runUntil(() -> chat.received().size() == 4);
  }

  @Test
  void aMuteHidesWhatComesBeforeItsEnd() {
    store.commit(new Command.Mute("reader", "ann", false, 500));
    WatchStream watch = open(client, "reader", "");
    post("muted", 499);
    post("heard", 500);
    store.commit(new Command.Mute("reader", "ann", false, 600));
    post("muted again", 599);
    post("heard again", 600);
    awaitTexts(watch, List.of("heard", "heard again"));
  }

  private void post(String text, long timeMs) {
    store.commit(new Command.Post("ann", text, 0, 0, false).at(timeMs));
  }

  @Test
  void withFewerRepliesOnlyThoseComeThatAnswerTheReaderOrSomebodyFollowed() {
    store.createUsers("carol");
    store.follow("reader", "carol");
    WatchStream all = open(client, "reader", "");
    WatchStream fewer = client.watch("user: 'reader' fewer_replies: true");
    runUntil(() -> !fewer.received().isEmpty());
    for (String answered : List.of("bob", "reader", "ann", "carol")) {
      store.reply("ann", "to " + answered, store.post(answered, "?"));
    }
    List<String> texts = List.of("to reader", "?", "to ann", "?", "to carol");
    awaitTexts(fewer, texts);
    runUntil(() -> all.texts().size() == texts.size() + 1);
    assertThat(all.texts()).startsWith("to bob");
  }

  @Test
  void aBoostBringsThePostToThoseWhoAskForBoosts() {
    long old = store.post("bob", "old");
    // A frontend that starts now has nothing of it.
    ParleyClient later = cluster.parleyClient(2);
    WatchStream plain = open(later, "reader", "");
    WatchStream watch = later.watch("user: 'reader' with_boosts: true");
    runUntil(() -> !watch.received().isEmpty());
    long boost = store.react("ann", BOOST, old);
    // The frontend fetches the post only now, and would find none if it were removed by then.
    runUntil(() -> !watch.posts().isEmpty());
    store.post("ann", "next");
    store.endReaction(boost);
    client.deletePost("bob", old);
    runUntil(() -> news(watch).size() == 4);
    assertThat(news(watch))
        .containsExactly(
            message(
                "post { author: 'bob' text: 'old' index: 5 boost { user: 'ann' index: 6 } }"
                    + " cursor: 'c1.0.6'"),
            message("post { author: 'ann' text: 'next' index: 7 } cursor: 'c1.0.7'"),
            message("removed { author: 'ann' index: 6 } cursor: 'c1.0.8'"),
            message("removed { author: 'bob' index: 5 } cursor: 'c1.0.9'"));
    awaitTexts(plain, List.of("next"));
    assertThat(plain.received()).noneMatch(WatchHomeTimelineResponse::hasRemoved);
  }

  /** Returns all messages but those that only move the cursor. */
  private static List<WatchHomeTimelineResponse> news(WatchStream watch) {
    return watch.received().stream()
        .filter(message -> message.hasPost() || message.hasRemoved())
        .toList();
  }

  @Test
  void followsBehindTheCursorTakeEffectAtTheirPlaceToo() {
    String cursor = open(client, "reader", "").cursor();
    store.post("bob", "not yet");
    client.follow("reader", "bob");
    store.post("bob", "now");
    client.unfollow("reader", "ann");
    store.post("ann", "no more");
    store.post("bob", "then");
    awaitTexts(open(client, "reader", cursor), List.of("now", "then"));
    awaitTexts(open(cluster.parleyClient(2), "reader", cursor), List.of("now", "then"));
  }

  @Test
  void aSlowReaderHoldsNobodyUpAndGetsEverythingInTheEnd() {
    WatchStream slow = client.watch("user: 'reader'", 1);
    runUntil(() -> slow.received().size() == 1);
    WatchStream fast = open(client, "reader", "");
    String padding = "x".repeat(500);
    int posts = 3_000;
    IntStream.range(0, posts).forEach(i -> store.post("ann", i + padding));
    runUntil(() -> fast.posts().size() == posts);
    assertThat(slow.posts()).isEmpty();
    slow.take(Integer.MAX_VALUE);
    runUntil(() -> slow.posts().size() >= posts);
    assertThat(slow.texts().stream().map(text -> text.replace("x", "")))
        .isEqualTo(numbers(0, posts));
  }

  @Test
  void theCursorOfAQuietWatchMovesOn() {
    WatchStream watch = open(client, "reader", "");
    post("bob", 0, 100);
    String newest = ResumeToken.CURSOR.of(0, store.index());
    runUntil(() -> watch.cursor().equals(newest));
    assertThat(watch.posts()).isEmpty();
  }

  @Test
  void nothingIsLostOrDoubledWhilePrimariesAndReplicasComeAndGo() {
    WatchStream watch = open(client, "reader", "");
    for (int round = 0; round < 8; round++) {
      post("ann", 500 * round, 500 * round + 500);
      switch (round % 4) {
        case 0 -> store.changePrimary(1 + round % 3);
        case 1 -> store.cutOff(1);
        case 2 -> store.dethrone();
        default -> {
          store.changePrimary(2);
          store.heal(1);
        }
      }
    }
    awaitTexts(watch, numbers(0, 4_000));
    assertThat(watch.hasEnded()).isFalse();
  }

  @Test
  void aWatchGoesOnFromItsCursorWithoutAPrimary() {
    WatchStream first = open(client, "reader", "");
    store.post("ann", "seen");
    awaitTexts(first, List.of("seen"));
    store.dethrone();
    store.post("ann", "not seen yet");
    awaitTexts(open(client, "reader", first.cursor()), List.of("not seen yet"));
  }
}
