package parley.frontend.v1.talks;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;
import static parley.proto.v1.ParleyGrpc.getGetThreadMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.gson.JsonObject;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.TalkMessage;

/** A message reaches the people who have a seat, once, or its author learns why not. */
class SendMessageTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Person alice = Person.signUp(cluster, "alice", 1);
  private final Person bob = Person.signUp(cluster, "bob", 1);
  private final Person carol = Person.signUp(cluster, "carol", 1);

  @Test
  void theSamePeopleGoOnInTheSameTalk() {
    TalkMessage first = alice.write("Coming?", "Bob", "carol", "alice", "bob");
    assertThat(first.getTalk()).isEqualTo(first.getIndex());
    assertThat(first.getPeopleList()).containsExactly("bob", "carol");
    TalkMessage second = bob.write("Yes", "carol", "alice");
    assertThat(second.getTalk()).isEqualTo(first.getTalk());
    assertThat(carol.write("No", second.getIndex()).getTalk()).isEqualTo(first.getTalk());
    assertThat(alice.write("Just us", "bob").getTalk()).isNotEqualTo(first.getTalk());
    assertThat(alice.texts(second.getIndex())).containsExactly("No", "Yes", "Coming?");
  }

  @Test
  void aMessageHasAWarningPicturesAndAPostThatDoesNotCountIt() {
    store.setTime(5_000);
    long post = store.post("carol", "Tea");
    long picture = store.addPicture("alice", "A cat");
    TalkMessage sent =
        alice.send(
            """
            people: 'bob' request_id: '1' text: 'Look' warning: 'Cats' language: 'en' reply_to: %d
            sensitive: true pictures { id: %d description: 'My cat' }
            """
                .formatted(post, picture));
    assertThat(bob.read(sent.getTalk()).getMessagesList()).containsExactly(sent);
    assertThat(sent.getWarning()).isEqualTo("Cats");
    assertThat(sent.getLanguage()).isEqualTo("en");
    assertThat(sent.getSensitive()).isTrue();
    assertThat(sent.getCreateTime().getSeconds()).isEqualTo(5);
    assertThat(sent.getReplyTo()).isEqualTo(post);
    assertThat(sent.getReplyToAuthor()).isEqualTo("carol");
    assertThat(sent.getPictures(0).getDescription()).isEqualTo("My cat");
    assertThat(carol.client().call(getGetThreadMethod(), "index: " + post).getRepliesList())
        .isEmpty();
    assertRefused(
        Code.NOT_FOUND,
        "there is no post at index",
        () -> alice.send("people: 'bob' request_id: '2' reply_to: " + sent.getIndex()));
    assertRefused(
        Code.NOT_FOUND,
        "has no picture",
        () -> bob.send("people: 'alice' request_id: '2' pictures { id: %d }".formatted(picture)));
  }

  @Test
  void aRepeatedRequestGetsTheFirstMessageWhateverHasHappenedSince() {
    alice.client().post("alice", "A post with the same request_id", "Hi");
    TalkMessage first = alice.write("Hi", "bob", "carol");
    assertThat(alice.write("Hi", "bob", "carol")).isEqualTo(first);
    store.commit(new Command.RemoveUser("carol"));
    assertThat(alice.write("Hi", "bob", "carol")).isEqualTo(first);
    bob.leave(first.getTalk());
    assertThat(alice.write("Hi", first.getTalk())).isEqualTo(first);
    assertThat(alice.texts(first.getTalk())).containsExactly("", "Hi");
  }

  @Test
  void aMessageGoesToThoseWhoAreLeft() throws Exception {
    long talk = alice.write("Hi", "bob", "carol").getTalk();
    store.holdCommits();
    ListenableFuture<TalkMessage> sent =
        alice
            .client()
            .begin(getSendMessageMethod(), "author: 'alice' request_id: '2' talk: " + talk);
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.LeaveTalk("carol", talk, List.of("alice", "bob"), 0));
    store.release();
    assertThat(finished(sent).get().getPeopleList()).containsExactly("bob");
    assertThat(bob.read(talk).getMessages(0)).isEqualTo(finished(sent).get());

    bob.leave(talk);
    assertRefused(Code.FAILED_PRECONDITION, "Nobody else", () -> alice.write("Hello?", talk));
  }

  @Test
  void everybodyNeedsAPasswordAndTheAuthorAToken() {
    store.createUsers("dora");
    assertRefused(
        Code.FAILED_PRECONDITION,
        "dora has no password, so anybody could read this. Ask an administrator for a link",
        () -> alice.write("Hi", "bob", "dora"));
    assertRefused(
        Code.FAILED_PRECONDITION,
        "Messages need a password, because anybody can use the name dora now.",
        () -> new Person("dora", cluster.parleyClient(1)).write("Hi", "bob"));
    assertRefused(
        Code.UNAUTHENTICATED,
        "sign in as 'alice'",
        () -> new Person("alice", cluster.parleyClient(1)).write("Hi", "bob"));
    assertRefused(
        Code.PERMISSION_DENIED,
        "sign in as 'alice'",
        () -> new Person("alice", carol.client()).write("Hi", "bob"));
    assertRefused(
        Code.PERMISSION_DENIED,
        "an operator's key opens no messages",
        () -> new Person("alice", cluster.operator(1)).write("Hi", "bob"));
  }

  @Test
  void aBlockStopsNewTalksAndThoseOfTwo() {
    long two = alice.write("Hi", "bob").getTalk();
    long three = alice.write("Hi all", "bob", "carol").getTalk();
    store.commit(new Command.Block("bob", "alice", false));
    store.signUp("dora");
    assertRefused(
        Code.NOT_FOUND, "bob can't get your messages.", () -> alice.write("1", "bob", "dora"));
    assertRefused(Code.FAILED_PRECONDITION, "Nobody else", () -> alice.write("1", "bob"));
    assertRefused(Code.NOT_FOUND, "no user named 'zoe'", () -> alice.write("1", "zoe"));
    assertRefused(Code.FAILED_PRECONDITION, "unblock", () -> bob.write("1", "alice"));
    assertRefused(Code.FAILED_PRECONDITION, "Nobody else", () -> alice.write("1", two));
    assertThat(alice.write("Carol?", three).getPeopleList()).containsExactly("carol");
    assertThat(bob.texts(three)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMessageThatNobodyCouldReadIsRefusedWithoutTheReason(boolean membershipEnded) {
    TalkMessage two = alice.write("Hi", "bob");
    long three = alice.write("Hi all", "bob", "carol").getTalk();
    store.signUp("dora");
    store.commitDeed(new Command.SetStanding("bob", Standing.SUSPENDED, membershipEnded), 0);

    assertRefused(Code.FAILED_PRECONDITION, "Nobody else", () -> alice.write("1", "bob"));
    assertRefused(Code.FAILED_PRECONDITION, "Nobody else", () -> alice.write("1", two.getTalk()));
    assertRefused(
        Code.NOT_FOUND, "bob can't get your messages.", () -> alice.write("1", "dora", "bob"));
    assertThat(alice.write("Hi", "bob")).as("a retry").isEqualTo(two);
    alice.write("Carol?", three);
    assertThat(carol.texts(three)).startsWith("Carol?");

    store.setStanding("bob", Standing.MEMBER);
    assertThat(alice.write("Welcome back", "bob").getTalk()).isEqualTo(two.getTalk());
  }

  @Test
  void wrongRequestsAreRefused() {
    String twenty =
        IntStream.range(0, 20).mapToObj("people: 'u%d' "::formatted).collect(Collectors.joining());
    Map.of(
            "request_id: '1'",
            "either the people",
            "request_id: '1' people: 'bob' talk: 1",
            "either the people",
            "request_id: '1' people: 'alice'",
            "to yourself",
            "request_id: '1' people: ''",
            "is empty",
            "request_id: '1' talk: -1",
            "indexes start at 1",
            "request_id: '1' " + twenty,
            "you can write to 19",
            "people: 'bob'",
            "the request_id is empty",
            "request_id: '1' people: 'bob' language: '?'",
            "ISO 639",
            "request_id: '1' people: 'bob' text: '%s'".formatted("x".repeat(70_000)),
            "too long")
        .forEach((request, words) ->
            assertRefused(Code.INVALID_ARGUMENT, words, () -> alice.send(request)));
  }

  @Test
  void aFullClusterRefusesOnlyNewTalks() {
    TalkMessage first = alice.write("Hi", "bob");
    store.fill();
    runUntilAsserted(() ->
        assertRefused(
            Code.FAILED_PRECONDITION,
            "memory is full",
            () -> alice.client().createUsers("new" + store.index())));
    assertRefused(Code.FAILED_PRECONDITION, "memory is full", () -> alice.write("New", "carol"));
    assertThat(alice.write("Again", "bob").getTalk()).isEqualTo(first.getTalk());
  }

  @Test
  void aFloodOfMessagesGivesWayToAModestAuthor() {
    try (FakeCluster small = FakeCluster.with("sharePosts", 1)) {
      Person ann = Person.signUp(small, "ann", 1);
      small.store().signUp("ben");
      ann.write("First", "ben");
      runUntilAsserted(
          () -> assertRefused(Code.RESOURCE_EXHAUSTED, "posts", () -> flood(small, ann)));
    }
  }

  /** Lets a new user post once, and then sends many messages at once. Throws the first error. */
  private static void flood(FakeCluster cluster, Person author) {
    String modest = "modest" + cluster.store().index();
    cluster.store().createUsers(modest);
    cluster.store().post(modest, "Tea");
    String request = "author: '%s' people: 'ben' request_id: '%s-%d'";
    List<ListenableFuture<TalkMessage>> sent =
        IntStream.range(0, 10)
            .mapToObj(i -> request.formatted(author.name(), modest, i))
            .map(text -> author.client().begin(getSendMessageMethod(), text))
            .toList();
    try {
      for (ListenableFuture<TalkMessage> one : sent) {
        Uninterruptibles.getUninterruptibly(finished(one));
      }
    } catch (ExecutionException e) {
      throw Status.fromThrowable(e).asRuntimeException();
    }
  }

  @Test
  void overHttpAHeaderMayNameTheMessage() throws Exception {
    String[] headers = {"authorization", "Bearer " + store.signIn("alice"), "idempotency-key", "k"};
    Browser browser = cluster.browser(1);
    String message = "{\"people\":[\"bob\"],\"text\":\"Hi\"}";
    JsonObject sent = browser.json("POST /v1/users/alice/messages", message, headers);
    assertThat(browser.json("POST /v1/users/alice/messages", message, headers)).isEqualTo(sent);
    JsonObject talk =
        browser.json("GET /v1/users/alice/talks/" + sent.get("talk").getAsString(), "", headers);
    assertThat(talk.getAsJsonArray("messages")).containsExactly(sent);
  }
}
