package parley.frontend.hw2;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.failure;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.TestClient;
import parley.frontend.fake.TestClient.ChatStream;
import parley.proto.hw2.Message;
import parley.proto.hw2.MessengerServerGrpc;

/**
 * Each row and sentence of the messenger interface, at one frontend. Each test has its own users.
 */
class MessengerInterfaceTest {
  @AutoClose private static final FakeCluster CLUSTER = new FakeCluster();

  private static TestClient loggedIn(String... names) {
    TestClient client = CLUSTER.client(1);
    for (String name : names) {
      client.login(name);
    }
    return client;
  }

  @Test
  void aLoginHasAReplyForEachKindOfName() {
    String name = "n".repeat(64);
    try (TestClient client = CLUSTER.client(1)) {
      assertThat(client.login(name)).isEqualTo("Login Successful!");
      assertThat(CLUSTER.client(1).login(name)).isEqualTo("Invalid Username");
      ChatStream chat = client.chat(name);
      chat.halfClose();
      assertThat(chat.end().isOk()).isTrue();
      assertThat(client.login(name)).isEqualTo("Welcome Back " + name);
    }
  }

  @Test
  void listNamesAllUsersInOrderOfCreationAndThoseFollowedInOrderOfFollowing() {
    TestClient client = loggedIn("list-c", "list-a", "list-b");
    client.join("list-a", "list-b");
    client.join("list-a", "list-c");
    assertThat(client.list("list-a").getAllRoomsList())
        .containsSubsequence("list-c", "list-a", "list-b");
    assertThat(client.list("list-a").getJoinedRoomsList()).containsExactly("list-b", "list-c");
    client.leave("list-a", "list-b");
    client.join("list-a", "list-b");
    assertThat(client.list("list-a").getJoinedRoomsList()).containsExactly("list-c", "list-b");
  }

  @Test
  void listShowsWhatAnotherFrontendHasJustDone() {
    TestClient client = loggedIn("list-me");
    for (int i = 0; i < 20; i++) {
      CLUSTER.store().createUsers("list-other-" + i);
      assertThat(client.list("list-me").getAllRoomsList()).contains("list-other-" + i);
    }
  }

  @Test
  void joinAndLeaveHaveAReplyForEachOutcome() {
    TestClient client = loggedIn("join-a", "join-b");
    for (String wrong : List.of("join-a", "nobody")) {
      assertThat(client.join("join-a", wrong)).isEqualTo("Join Failed -- Invalid Username");
      assertThat(client.leave("join-a", wrong)).isEqualTo("Leave Failed -- Invalid Username");
    }
    assertThat(client.leave("join-a", "join-b")).isEqualTo("Leave Failed -- Not Following User");
    assertThat(client.join("join-a", "join-b")).isEqualTo("Join Successful");
    assertThat(client.list("join-a").getJoinedRoomsList()).containsExactly("join-b");
    assertThat(client.join("join-a", "join-b")).isEqualTo("Join Failed -- Already Following User");
    assertThat(client.leave("join-a", "join-b")).isEqualTo("Leave Successful");
    assertThat(client.list("join-a").getJoinedRoomsList()).isEmpty();
  }

  @Test
  void chatBeginsWithTheNewestTwentyPostsMadeSinceTheFollowOldestFirst() {
    TestClient client = loggedIn("hist-reader", "hist-author", "hist-left");
    client.join("hist-reader", "hist-left");
    CLUSTER.store().post("hist-left", "no longer followed");
    client.leave("hist-reader", "hist-left");
    CLUSTER.store().post("hist-author", "before the follow");
    client.join("hist-reader", "hist-author");
    ChatStream author = client.chat("hist-author");
    IntStream.range(0, 25).forEach(i -> author.post("hist-author", "post " + i));
    author.halfClose();
    author.end();

    ChatStream chat = client.chat("hist-reader");
    runUntil(() -> chat.received().size() >= 20);
    List<Message> expected =
        IntStream.range(5, 25)
            .mapToObj(i ->
                Message.newBuilder()
                    .setMsg("2024-01-01T00:00:00Z :: hist-author:post " + i)
                    .build())
            .toList();
    assertThat(chat.received()).isEqualTo(expected);
  }

  @Test
  void everyFollowerWithAnOpenChatReceivesThatSameMessageAndTheAuthorDoesNot() {
    TestClient client = loggedIn("live-author", "live-1", "live-2", "live-stranger");
    client.join("live-1", "live-author");
    client.join("live-2", "live-author");
    ChatStream author = client.chat("live-author");
    ChatStream stranger = client.chat("live-stranger");
    List<ChatStream> followers = List.of(client.chat("live-1"), client.chat("live-2"));
    Message post =
        Message.newBuilder()
            .setUsername("live-author")
            .setMsg("exactly this ü\n")
            .setTimestamp(Timestamp.newBuilder().setSeconds(99).setNanos(7))
            .build();
    Message untimed = Message.newBuilder().setUsername("live-author").setMsg("").build();
    awaitOpen(client, "live-author", "live-1", "live-2", "live-stranger");
    author.send(post);
    author.send(untimed);
    for (ChatStream follower : followers) {
      runUntil(() -> follower.received().size() >= 2);
      assertThat(follower.received()).containsExactly(post, untimed);
    }
    assertThat(author.received()).isEmpty();
    assertThat(stranger.received()).isEmpty();
  }

  @Test
  void aTimeThatNoCalendarHasBecomesTheNearestOne() {
    TestClient client = loggedIn("time-author", "time-reader");
    client.join("time-reader", "time-author");
    ChatStream author = client.chat("time-author");
    ChatStream reader = client.chat("time-reader");
    awaitOpen(client, "time-author", "time-reader");
    Message.Builder post = Message.newBuilder().setUsername("time-author").setMsg("when?");
    Timestamp.Builder time = Timestamp.newBuilder();
    author.send(post.setTimestamp(time.setSeconds((long) 9e18)).build());
    author.send(post.setTimestamp(time.setSeconds(Long.MIN_VALUE).setNanos(-1)).build());
    runUntil(() -> reader.received().size() == 2);
    assertThat(reader.received().stream().map(Message::getTimestamp))
        .containsExactly(
            time.setSeconds(253_402_300_799L).setNanos(0).build(),
            time.setSeconds(-62_135_596_800L).build());
    ChatStream later = client.chat("time-reader");
    runUntil(() -> later.received().size() == 2);
    assertThat(later.texts())
        .containsExactly(
            "9999-12-31T23:59:59Z :: time-author:when?",
            "0001-01-01T00:00:00Z :: time-author:when?");
  }

  @Test
  void anEndlessRequestIsRefusedAndNotDecoded() {
    TestClient client = loggedIn("endless");
    String[] arguments = new String[50_000];
    Arrays.fill(arguments, "x");
    assertInvalid(
        failure(() -> client.join("endless", arguments)),
        "the request can't be read: it must be valid UTF-8, and smaller than 128 KB");
  }

  /** Opens a Chat of another user, and sees a post through it: those opened before are open. */
  private static void awaitOpen(TestClient client, String... names) {
    for (String name : names) {
      runUntil(() -> CLUSTER.store().isHeld(name));
    }
    String probe = names[0] + "-probe";
    client.login(probe);
    client.chat(probe).halfClose();
    runUntil(() -> !CLUSTER.store().isHeld(probe));
  }

  @Test
  void aTextCannotForgeALineOfSomebodyElseInHistory() {
    CLUSTER.store().createUsers("forger", "victim", "forgers-reader");
    CLUSTER.store().follow("forgers-reader", "forger");
    CLUSTER.store().post("forger", "hi\n2026-11-22T10:00:00Z :: victim:I quit\u2028\u001b[A\ttab");
    TestClient.ChatStream chat = CLUSTER.client(1).chat("forgers-reader");
    runUntil(() -> chat.texts().size() == 1);
    assertThat(chat.texts())
        .containsExactly(
            "1970-01-01T00:00:00Z :: forger:"
                + "hi\\n2026-11-22T10:00:00Z :: victim:I quit\\u2028\\u001b[A\ttab");
  }

  @Test
  void historyAndLiveDeliveryMeetWithoutASeam() {
    TestClient client = loggedIn("seam-reader", "seam-author");
    client.join("seam-reader", "seam-author");
    ChatStream author = client.chat("seam-author");
    int posts = 5_000;
    for (int i = 0; i < posts; i++) {
      author.post("seam-author", Integer.toString(i));
      if (i == posts / 2) {
        runUntil(() -> !CLUSTER.store().posts("seam-author").isEmpty());
      }
    }
    ChatStream reader = client.chat("seam-reader");
    String last = Integer.toString(posts - 1);
    runUntil(() -> endsWith(reader, last));
    List<Integer> numbers =
        reader.texts().stream()
            .map(t -> t.substring(t.lastIndexOf(':') + 1))
            .map(Integer::valueOf)
            .toList();
    assertThat(numbers).isEqualTo(IntStream.range(numbers.get(0), posts).boxed().toList());
  }

  private static boolean endsWith(ChatStream chat, String text) {
    List<String> texts = chat.texts();
    String last = texts.isEmpty() ? "" : texts.get(texts.size() - 1);
    return last.equals(text) || last.endsWith(":" + text);
  }

  @Test
  void streamsEndWithOkOnlyWhenEveryPostIsCommitted() {
    TestClient client = loggedIn("half-author");
    ChatStream chat = client.chat("half-author");
    awaitOpen(client, "half-author");
    CLUSTER.store().hold();
    try {
      IntStream.range(0, 700).forEach(i -> chat.post("half-author", "post " + i));
      chat.halfClose();
      runUntil(() -> CLUSTER.store().waiting() > 0);
      assertThat(chat.hasEnded()).isFalse();
      assertThat(CLUSTER.store().posts("half-author")).isEmpty();
    } finally {
      CLUSTER.store().release();
    }
    assertThat(chat.end().isOk()).isTrue();
    assertThat(CLUSTER.store().posts("half-author")).hasSize(700);
    assertThat(CLUSTER.store().isHeld("half-author")).isFalse();
  }

  @Test
  void chatThatIsHalfClosedAtOnceStillShowsTheHistoryItAskedFor() {
    TestClient client = loggedIn("brief-reader", "brief-author");
    CLUSTER.store().post("brief-author", "before the follow");
    client.join("brief-reader", "brief-author");
    CLUSTER.store().post("brief-author", "x");
    ChatStream chat = client.chat("brief-reader");
    chat.halfClose();
    assertThat(chat.end().isOk()).isTrue();
    assertThat(chat.texts()).containsExactly("1970-01-01T00:00:00Z :: brief-author:x");
  }

  @Test
  void chatWithoutAnyMessageEndsWithOk() {
    ChatStream chat = CLUSTER.client(1).openChat();
    chat.halfClose();
    assertThat(chat.end().isOk()).isTrue();
  }

  @Test
  void afterTheHalfCloseNothingMoreIsDelivered() {
    TestClient client = loggedIn("deaf-reader", "deaf-author");
    client.join("deaf-reader", "deaf-author");
    ChatStream chat = client.chat("deaf-reader");
    awaitOpen(client, "deaf-reader");
    CLUSTER.store().hold();
    try {
      chat.post("deaf-reader", "keeps the stream from ending");
      chat.halfClose();
      client.awaitTaken();
      runUntil(() -> CLUSTER.store().waiting() > 0);
      long index = CLUSTER.store().index();
      CLUSTER.store().post("deaf-author", "too late");
      assertThat(CLUSTER.store().index()).isEqualTo(index + 1);
    } finally {
      CLUSTER.store().release();
    }
    assertThat(chat.end().isOk()).isTrue();
    assertThat(chat.received()).isEmpty();
  }

  @Test
  void aNameThatNeverLoggedInIsNotFound() {
    TestClient client = loggedIn("found");
    String text = "no user named 'stranger' has ever logged in";
    for (Status status :
        List.of(
            failure(() -> client.list("stranger")),
            failure(() -> client.join("stranger", "found")),
            failure(() -> client.leave("stranger", "found")),
            client.chat("stranger").end())) {
      assertThat(status.getCode()).isEqualTo(Status.Code.NOT_FOUND);
      assertThat(status.getDescription()).isEqualTo(text);
    }
  }

  @Test
  void joinOrLeaveWithoutAnArgumentIsInvalid() {
    TestClient client = loggedIn("arg");
    assertInvalid(
        failure(() -> client.join("arg")), "Join needs the name of a user as its argument");
    assertInvalid(
        failure(() -> client.leave("arg")), "Leave needs the name of a user as its argument");
  }

  @ParameterizedTest
  @ValueSource(strings = {"user name", "argument of Join"})
  void badNamesAreInvalid(String what) {
    TestClient client = loggedIn("rules");
    String tooLong = "ü".repeat(33);
    Function<String, Status> call =
        what.equals("user name")
            ? name -> failure(() -> client.login(name))
            : name -> failure(() -> client.join("rules", name));
    assertInvalid(call.apply(""), "the " + what + " is empty");
    assertInvalid(
        call.apply(tooLong),
        "the " + what + " '" + tooLong + "' is too long: it has 66 bytes, and the limit is 64");
    assertInvalid(
        call.apply("a\tb"),
        "the "
            + what
            + " 'a\\u0009b' can't contain '\\u0009' (U+0009): use a-z, digits, '_', '-' and '.'");
  }

  @Test
  void badNamesAreInvalidInEveryCall() {
    TestClient client = CLUSTER.client(1);
    String text = "the user name is empty";
    assertInvalid(failure(() -> client.list("")), text);
    assertInvalid(failure(() -> client.join("", "x")), text);
    assertInvalid(failure(() -> client.leave("", "x")), text);
    assertInvalid(client.chat("").end(), text);
  }

  @Test
  void textsMayBeEmptyOrSaySetStreamAndHaveUpTo4096Bytes() {
    TestClient client = loggedIn("text-author");
    ChatStream chat = client.chat("text-author");
    List<String> texts = List.of("", "Set Stream", "x".repeat(4_096));
    texts.forEach(text -> chat.post("text-author", text));
    chat.post("text-author", "ü".repeat(2_049));
    assertInvalid(
        chat.end(),
        "the text '" + "ü".repeat(40) + "…' is too long: it has 4098 bytes, and the limit is 4096");
    runUntil(() -> CLUSTER.store().posts("text-author").equals(texts));
  }

  @Test
  void messagesOfAnotherAuthorAreInvalid() {
    TestClient client = loggedIn("own-author");
    ChatStream chat = client.chat("own-author");
    chat.post("own-author", "mine");
    chat.post("other", "not mine");
    assertInvalid(
        chat.end(), "this Chat belongs to 'own-author', but a message names 'other' as its author");
    runUntil(() -> CLUSTER.store().posts("own-author").equals(List.of("mine")));
  }

  @Test
  void theFirstMessageMustSaySetStream() {
    TestClient client = loggedIn("hasty");
    ChatStream chat = client.openChat();
    chat.post("hasty", "hello");
    assertInvalid(
        chat.end(), "the first message of a Chat must have the text 'Set Stream', not 'hello'");
  }

  @Test
  void textThatIsNotUtf8IsInvalid() {
    TestClient client = loggedIn("latin");
    byte[] latin1 = {0x0a, 0x01, (byte) 0xe4};
    assertInvalid(
        failure(() ->
            ClientCalls.blockingUnaryCall(
                client.channel(),
                MessengerServerGrpc.getLoginMethod().toBuilder(
                        new EncodedMarshaller(), new EncodedMarshaller())
                    .build(),
                CallOptions.DEFAULT,
                latin1)),
        "the request can't be read: it must be valid UTF-8, and smaller than 128 KB");
    assertThat(ByteString.copyFrom(latin1).isValidUtf8()).isFalse();
  }

  @Test
  void aSecondChatReplacesTheFirstAsReceiverAndBothMayPost() {
    TestClient client = loggedIn("second-user", "second-author");
    client.join("second-user", "second-author");
    ChatStream first = client.chat("second-user");
    awaitOpen(client, "second-user");
    CLUSTER.store().post("second-author", "one");
    runUntil(() -> first.texts().contains("one"));

    ChatStream second = client.chat("second-user");
    runUntil(() -> second.received().size() == 1);
    CLUSTER.store().post("second-author", "two");
    runUntil(() -> second.texts().contains("two"));
    assertThat(first.texts()).containsExactly("one");

    first.post("second-user", "by the first");
    runUntil(() -> CLUSTER.store().posts("second-user").size() == 1);
    second.post("second-user", "by the second");
    first.halfClose();
    assertThat(first.end().isOk()).isTrue();
    CLUSTER.store().post("second-author", "three");
    runUntil(() -> second.texts().contains("three"));
    second.halfClose();
    assertThat(second.end().isOk()).isTrue();
    assertThat(CLUSTER.store().posts("second-user"))
        .containsExactly("by the first", "by the second");
  }

  @Test
  void postsThatWereTakenAreCommittedEvenIfTheirClientIsGone() {
    TestClient client = loggedIn("gone-author");
    ChatStream chat = client.chat("gone-author");
    awaitOpen(client, "gone-author");
    CLUSTER.store().hold();
    try {
      IntStream.range(0, 50).forEach(i -> chat.post("gone-author", "post " + i));
      runUntil(() -> CLUSTER.store().waiting() > 0);
      client.close();
    } finally {
      CLUSTER.store().release();
    }
    runUntil(() -> CLUSTER.store().posts("gone-author").size() > 0);
  }

  private static void assertInvalid(Status status, String text) {
    assertThat(status.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(status.getDescription()).isEqualTo(text);
  }
}
