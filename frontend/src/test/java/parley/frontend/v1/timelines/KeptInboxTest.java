package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.log.PostCommands.React.Kind.LIKE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.WatchHomeTimelineResponse.Inbox;
import parley.testing.Sampled;

/** A stream that keeps its inbox is counted at once only if its user has had news. */
class KeptInboxTest {
  private static final String OPTIONS =
      "with_inbox: true keeps_inbox: true with_post_alerts: true count_announcements: true";

  /** Longer than a count takes, and shorter than the wait for time to spare. */
  private static final Duration AT_ONCE = Duration.ofSeconds(3);

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private String token;
  private GroupRef choir;
  private long post;
  private long reply;

  /** What gives Ann something unread. */
  private enum News {
    LIKE,
    MENTION,
    MESSAGE,
    POST_WITH_ALERT,
    ANNOUNCEMENT,
    ANNOUNCEMENT_IN_HER_GROUP
  }

  @BeforeEach
  void annHasOneUnreadReply() {
    store.setTime(1_893_456_000_000L);
    token = "Bearer " + store.signUp("ann");
    List.of("bob", "head", "star").forEach(store::signUp);
    store.setStanding("head", Standing.ADMINISTRATOR);
    store.follow("ann", "bob");
    store.follow("ann", "star");
    choir = store.createGroup("choir", "bob", "ann");
    at(1).call(ParleyGrpc.getUpdateRelationshipMethod(), "user: 'ann' other: 'star' notify: true");
    post = store.post("ann", "Tea?");
    reply = store.reply("bob", "Green", post);
    at(1).call(ParleyGrpc.getMarkReadMethod(), "user: 'ann' notifications_index: " + (reply - 1));
    Simulation.advance(AT_ONCE);
  }

  private ParleyClient at(int host) {
    return cluster.groupClient(host, token);
  }

  private String cursor() {
    return ResumeToken.CURSOR.of(store.identity(), store.index());
  }

  private WatchStream resume(int host, String cursor, String more) {
    WatchStream stream =
        at(host).watch("user: 'ann' cursor: '%s' %s %s".formatted(cursor, OPTIONS, more));
    runUntil(() -> !stream.received().isEmpty());
    return stream;
  }

  private void commit(News news) {
    switch (news) {
      case LIKE -> store.react("bob", LIKE, post);
      case MENTION -> store.reply("head", "@ann", 0, "ann");
      case MESSAGE ->
          store.commit(
              new Command.TalkMessage(
                  "bob", 0, List.of("ann"), "Hi", More.NONE, Command.PostKey.NONE));
      case POST_WITH_ALERT -> store.post("star", "Hello");
      case ANNOUNCEMENT -> announce(GroupRef.NONE, "head");
      case ANNOUNCEMENT_IN_HER_GROUP -> announce(choir, "bob");
    }
  }

  private void announce(GroupRef group, String author) {
    store.commitIn(
        group,
        new Deed(author, 0),
        new Command.Post(author, "Tuesday", 0, 0, false).at(store.timeMs()));
  }

  private static void assertCountsTwoAtOnce(WatchStream stream) {
    Simulation.advance(AT_ONCE);
    assertThat(stream.inboxes())
        .map(inbox -> inbox.getUnread() + inbox.getUnreadTalks())
        .containsExactly(2);
  }

  /** Host 1 has applied the news, and host 2 starts after it. */
  static Stream<Arguments> newsAndHosts() {
    return Stream.of(News.values())
        .flatMap(news -> Stream.of(2, 1).map(host -> Arguments.of(news, host)));
  }

  @ParameterizedTest
  @MethodSource("newsAndHosts")
  @Sampled
  void missedNewsIsCountedAtOnce(News news, int host) {
    String cursor = cursor();
    commit(news);
    store.post("bob", "later");

    assertCountsTwoAtOnce(resume(host, cursor, "with_messages: true"));
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void laterNewsIsCountedAtOnce(News news) {
    WatchStream stream = resume(2, cursor(), "with_messages: true");
    Simulation.advance(Duration.ofSeconds(1));
    commit(news);

    assertCountsTwoAtOnce(stream);
  }

  @Test
  void whatWasReadOnAnotherDeviceIsCountedAtOnce() {
    String cursor = cursor();
    at(1).call(ParleyGrpc.getMarkReadMethod(), "user: 'ann' notifications_index: " + reply);
    WatchStream stream = resume(2, cursor, "");
    Simulation.advance(AT_ONCE);

    assertThat(stream.inboxes()).map(Inbox::getUnread).containsExactly(0);
  }

  @Test
  void withoutNewsTheCountComesLaterAndFindsADeletion() {
    String cursor = cursor();
    store.post("bob", "missed");
    store.react("head", LIKE, store.index());
    announce(store.createGroup("band", "head"), "head");
    store.commit(new Command.RemovePost("bob", reply));
    WatchStream stream = resume(2, cursor, "with_messages: true");
    Simulation.advance(AT_ONCE);

    assertThat(stream.texts()).containsExactly("missed");
    assertThat(stream.inboxes()).isEmpty();
    Simulation.advance(Duration.ofSeconds(25));
    assertThat(stream.inboxes()).map(Inbox::getUnread).containsExactly(0);
  }

  @Test
  void aCrowdWaitsForTwoMinutes() {
    List<String> users = IntStream.range(0, 101).mapToObj(i -> "parent" + i).toList();
    List<String> tokens = users.stream().map(user -> "Bearer " + store.signUp(user)).toList();
    Simulation.advance(AT_ONCE);
    List<WatchStream> streams = new ArrayList<>();
    for (int i = 0; i < users.size(); i++) {
      String request = "user: '%s' cursor: '%s' %s".formatted(users.get(i), cursor(), OPTIONS);
      streams.add(cluster.groupClient(2, tokens.get(i)).watch(request));
    }

    Simulation.advance(Duration.ofSeconds(110));
    assertThat(streams).allSatisfy(stream -> assertThat(stream.inboxes()).isEmpty());
    Simulation.advance(Duration.ofSeconds(20));
    assertThat(streams).allSatisfy(stream -> assertThat(stream.inboxes()).hasSize(1));
  }

  @Test
  void aStreamWithoutMessagesCannotTellThatOneHasCome() {
    String cursor = cursor();
    commit(News.MESSAGE);
    WatchStream stream = resume(2, cursor, "");
    Simulation.advance(AT_ONCE);

    assertThat(stream.inboxes()).isEmpty();
  }

  @Test
  void aNewStreamOfTheSameUserDoesNotWait() {
    WatchStream kept = resume(2, cursor(), "");
    WatchStream fresh = resume(2, "", "");
    Simulation.advance(AT_ONCE);

    assertThat(List.of(kept, fresh)).allSatisfy(one -> assertThat(one.inboxes()).hasSize(1));
  }
}
