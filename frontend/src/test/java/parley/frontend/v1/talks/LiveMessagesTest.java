package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.Comparator;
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
import parley.frontend.fake.TestClient.ChatStream;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.More;
import parley.log.PostCommands.PostKey;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.testing.Sampled;

/** WatchHomeTimeline brings the messages of a user's talks once, and to nobody else. */
@Tag("exhaustive")
class LiveMessagesTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person carol;

  @BeforeEach
  void createUsers() {
    store.setTime(1_797_622_200_000L);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 1);
    carol = Person.signUp(cluster, "carol", 1);
    store.createUsers("news");
    List.of("ann", "bob", "carol").forEach(user -> store.follow(user, "news"));
  }

  private Person at(int host, Person person) {
    String token = "Bearer " + store.signIn(person.name());
    return new Person(person.name(), cluster.parleyClient(host, token));
  }

  private String now() {
    return ResumeToken.CURSOR.of(0, store.index());
  }

  private static WatchStream open(ParleyClient client, String fields) {
    WatchStream watch = client.watch(fields);
    runUntil(() -> !watch.received().isEmpty());
    return watch;
  }

  private static WatchStream watch(Person person, String cursor) {
    return open(
        person.client(),
        "user: '%s' with_messages: true cursor: '%s'".formatted(person.name(), cursor));
  }

  private static List<TalkMessage> messages(WatchStream watch) {
    return watch.received().stream()
        .filter(WatchHomeTimelineResponse::hasMessage)
        .map(WatchHomeTimelineResponse::getMessage)
        .toList();
  }

  /** Waits until a stream has come to the end of the timeline, and returns its messages. */
  private List<TalkMessage> all(WatchStream watch) {
    long last = store.post("news", "");
    runUntil(() -> watch.posts().stream().anyMatch(post -> post.getIndex() == last));
    return messages(watch);
  }

  /** Does the same, with each message as its text, or else its kind and its author. */
  private List<String> lines(WatchStream watch) {
    return all(watch).stream()
        .map(m -> m.getText().isEmpty() ? m.getKind() + " " + m.getAuthor() : m.getText())
        .toList();
  }

  private void commit(String text, long talk, String author, String... others) {
    store.commit(
        new Command.TalkMessage(author, talk, List.of(others), text, More.NONE, PostKey.NONE));
  }

  @Test
  @Sampled
  void aMessageComesToItsPeopleAsItsAuthorHasSentIt() {
    WatchStream anns = watch(ann, "");
    WatchStream bobs = watch(at(2, bob), "");
    WatchStream carols = watch(carol, "");
    String fields = "people: 'bob' text: 'Hi @carol' warning: 'w' request_id: '1' reply_to: %d";
    TalkMessage sent =
        ann.send(
            fields.formatted(store.post("carol", "Tea?"))
                + " pictures { id: %d }".formatted(store.addPicture("ann", "a cat")));
    assertThat(all(anns)).containsExactly(sent);
    assertThat(all(bobs)).containsExactly(sent);
    assertThat(all(carols)).isEmpty();
  }

  @Test
  void peopleLearnOfDeletionsAndOfThoseWhoLeave() {
    WatchStream bobs = watch(bob, "");
    WatchStream carols = watch(carol, "");
    long talk = ann.write("one", "bob", "carol").getTalk();
    TalkMessage two = ann.write("two", talk);
    assertThat(lines(bobs)).isEqualTo(lines(carols)).containsExactly("one", "two");
    carol.leave(talk);
    ann.delete(two);
    // An administrator's deletion names all people of the message.
    store.commitDeed(new Command.RemoveMessage("ann", talk, talk, List.of("bob", "carol")), 0);
    bob.write("three", talk);

    assertThat(lines(bobs))
        .containsExactly("one", "two", "LEFT carol", "DELETED ann", "DELETED ann", "three");
    assertThat(messages(bobs).get(3))
        .extracting(TalkMessage::getTalk, TalkMessage::getIndex)
        .containsExactly(talk, two.getIndex());
    assertThat(lines(carols)).containsExactly("one", "two", "LEFT carol");
  }

  @Test
  void anOldCursorOpensNothingThatWasLeftOrDeleted() {
    Person zoe = Person.signUp(cluster, "zoe", 1);
    WatchStream live = watch(carol, "");
    String cursor = now();
    long left = ann.write("left", "bob", "carol").getTalk();
    long kept = bob.write("kept", "carol").getTalk();
    TalkMessage deleted = bob.write("deleted", kept);
    zoe.write("by a deleted user", "carol");
    assertThat(all(live)).hasSize(4);
    bob.delete(deleted);
    bob.leave(left);
    carol.leave(left);
    store.commit(new Command.RemoveUser("zoe"));
    all(live);

    // The first frontend has the messages in memory. The second one starts now, and reads the log.
    for (int host : List.of(1, 2)) {
      WatchStream resumed = watch(at(host, carol), cursor);
      assertThat(lines(resumed)).containsExactly("kept", "DELETED bob", "LEFT carol");
      assertThat(messages(resumed).get(2).getPeopleList()).isEmpty();
    }
  }

  @Test
  void mutedPeopleDoNotComeAndBlockedOnesAreNotEvenNamed() {
    long talk = ann.write("first", "bob", "carol").getTalk();
    WatchStream live = watch(bob, "");
    String cursor = now();
    store.commit(new Command.Mute("bob", "ann", false));
    ann.delete(ann.write("muted", talk));
    store.commit(new Command.Mute("bob", "ann", true));
    store.commit(new Command.Block("carol", "bob", false));
    carol.delete(carol.write("blocked", talk));
    ann.write("heard", talk);
    carol.leave(talk);
    for (WatchStream watch : List.of(live, watch(at(2, bob), cursor))) {
      assertThat(lines(watch)).containsExactly("DELETED ann", "heard");
      assertThat(messages(watch).get(1).getPeopleList()).containsExactly("bob");
    }
  }

  @Test
  void onlyATokenOfTheUserOpensAStreamWithMessages() {
    String bobs = "user: 'bob' with_messages: true";
    ParleyClient nobody = cluster.parleyClient(1);
    assertRefused(Code.UNAUTHENTICATED, "sign in as 'bob'", nobody.watch(bobs).end());
    assertRefused(Code.PERMISSION_DENIED, "sign in as 'bob'", ann.client().watch(bobs).end());
    assertRefused(Code.PERMISSION_DENIED, "operator's key", cluster.operator(1).watch(bobs).end());
    store.commit(new Command.SetPassword("bob", ""));
    for (String cursor : List.of("", now())) {
      WatchStream watch = nobody.watch(bobs + " cursor: '%s'".formatted(cursor));
      assertRefused(Code.FAILED_PRECONDITION, "password", watch.end());
    }
  }

  @Test
  void aStreamWithMessagesEndsAtTheIndexAtWhichItsTokenEnds() {
    long talk = ann.write("first", "bob", "carol").getTalk();
    WatchStream bobs = watch(bob, "");
    WatchStream carols = watch(carol, "");
    WatchStream withoutMessages = open(carol.client(), "user: 'carol'");
    // Each time, the frontend gets the change of an account and the next message together.
    store.stopTails(1, 2, 3);
    store.signIn("bob");
    commit("still in", talk, "ann", "bob", "carol");
    store.resumeTails();
    assertThat(lines(bobs)).isEqualTo(lines(carols)).containsExactly("still in");

    store.stopTails(1, 2, 3);
    store.commit(new Command.RemoveToken("bob", ByteString.EMPTY));
    store.commit(new Command.SetPassword("carol", ""));
    commit("secret", talk, "ann", "bob", "carol");
    store.resumeTails();
    for (WatchStream watch : List.of(bobs, carols)) {
      assertRefused(Code.UNAUTHENTICATED, "no longer valid", watch.end());
      assertThat(messages(watch)).hasSize(1);
    }
    assertThat(all(withoutMessages)).isEmpty();
  }

  @Test
  void streamsWithoutMessagesAndChatsGetNothingOfATalk() {
    store.follow("bob", "ann");
    String token = "Bearer " + store.signIn("bob");
    ChatStream chat = cluster.client(1, token).chat("bob");
    store.post("news", "first");
    runUntil(() -> !chat.received().isEmpty());
    String plain = "user: 'bob' with_boosts: true with_own: true cursor: '%s'".formatted(now());
    WatchStream live = open(bob.client(), plain);
    WatchStream beside = watch(bob, "");
    TalkMessage message = ann.write("secret", "bob");
    bob.write("too", message.getTalk());
    ann.delete(message);
    ann.leave(message.getTalk());
    assertThat(lines(beside)).endsWith("LEFT ann");

    for (WatchStream watch : List.of(live, open(at(2, bob).client(), plain))) {
      all(watch);
      assertThat(watch.received())
          .allMatch(one ->
              one.getPost().getAuthor().equals("news")
                  || one.toBuilder().clearCursor().build().getSerializedSize() == 0);
    }
    store.post("news", "last");
    runUntil(() -> chat.texts().contains("last"));
    assertThat(chat.received().stream().skip(1)).allMatch(one -> one.getUsername().equals("news"));
  }

  @Test
  void eachMessageComesOnceWhileThePrimaryChanges() throws Exception {
    long talk = ann.write("first", "bob").getTalk();
    WatchStream watch = watch(at(2, bob), "");
    List<ListenableFuture<TalkMessage>> calls = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      String request = "author: 'ann' talk: %d text: '%d' request_id: '%2$d'".formatted(talk, i);
      calls.add(ann.client().begin(getSendMessageMethod(), request));
      if (i % 10 == 0) {
        store.fail(i / 10);
        finished(calls.get(i - 5)).get();
      }
    }
    finished(Futures.allAsList(calls)).get();
    assertThat(all(watch))
        .isSortedAccordingTo(Comparator.comparingLong(TalkMessage::getIndex))
        .extracting(TalkMessage::getText)
        .containsExactlyInAnyOrderElementsOf(numbers(1, 101));
  }

  private static List<String> numbers(int from, int to) {
    return IntStream.range(from, to).mapToObj(Integer::toString).toList();
  }

  @Test
  void postsAndMessagesGoOnBehindOneCursorWhileFrontendsAreReplaced() {
    long withAnn = ann.write("first", "bob").getTalk();
    long withCarol = carol.write("first", "bob").getTalk();
    List<String> received = new ArrayList<>();
    String cursor = now();
    for (int round = 0; round < 3; round++) {
      Person reader = at(2, bob);
      WatchStream watch = watch(reader, cursor);
      for (int i = 300 * round; i < 300 * round + 300; i += 3) {
        commit(Integer.toString(i), withAnn, "ann", "bob");
        store.post("news", Integer.toString(i + 1));
        commit(Integer.toString(i + 2), withCarol, "carol", "bob");
      }
      runUntil(() -> texts(watch).size() >= 100);
      watch.cancel();
      watch.end();
      cluster.stop(2);
      received.addAll(texts(watch));
      cursor = watch.cursor();
    }
    WatchStream last = watch(at(2, bob), cursor);
    runUntil(() -> received.size() + texts(last).size() >= 900);
    received.addAll(texts(last));
    assertThat(received).isEqualTo(numbers(0, 900));
  }

  /** Returns the texts of posts and messages, in their order. */
  private static List<String> texts(WatchStream watch) {
    return watch.received().stream()
        .map(one -> one.getPost().getText() + one.getMessage().getText())
        .filter(text -> !text.isEmpty())
        .toList();
  }
}
