package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getAnswerSheetMethod;
import static parley.proto.v1.ParleyGrpc.getCreateGroupMethod;
import static parley.proto.v1.ParleyGrpc.getGetPollMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateSheetMethod;
import static parley.proto.v1.ParleyGrpc.getVoteMethod;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.proto.v1.Poll;
import parley.proto.v1.WatchHomeTimelineResponse;
import parley.proto.v1.WatchHomeTimelineResponse.WatchedPoll;
import parley.testing.Sampled;

/** A stream brings the changes of the polls that its token has read, as GetPoll would show them. */
@Tag("exhaustive")
class LivePollsTest {
  private static final String TAB = "with_boosts: true fewer_notices: true";
  private static final String POLL = "poll { options: ['Yes', 'No'] duration_seconds: 3600 %s }";
  private static final Duration PERIOD = Duration.ofSeconds(2);

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Classmate ann;
  private Classmate bob;
  private Classmate cy;
  private long sheet;
  private WatchStream stream;

  @BeforeEach
  void postSheet() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = Classmate.signUp(cluster, "ann").at(2);
    bob = Classmate.signUp(cluster, "bob");
    cy = Classmate.signUp(cluster, "cy").at(3);
    ann.inClass(getCreateGroupMethod(), "closed: true");
    ann.add(bob);
    ann.add(cy);
    sheet = ann.post("Match", POLL.formatted("sheet { names: AUTHOR places: [1, 0] }"));
    advance(PERIOD);
    stream = bob.watch(TAB);
  }

  private static Poll read(Classmate user, long post) {
    return user.client()
        .call(getGetPollMethod(), "viewer: '%s' index: %d".formatted(user.name(), post));
  }

  private void answer(Classmate user, String fields) {
    user.call(getAnswerSheetMethod(), "index: %d %s".formatted(sheet, fields));
  }

  private static List<WatchedPoll> polls(WatchStream stream) {
    settle();
    return stream.received().stream()
        .filter(WatchHomeTimelineResponse::hasWatchedPoll)
        .map(WatchHomeTimelineResponse::getWatchedPoll)
        .toList();
  }

  private WatchedPoll afterPeriod() {
    advance(PERIOD);
    return Iterables.getLast(polls(stream));
  }

  @Test
  @Sampled
  void aStreamConfirmsTheWatchAndBringsSeveralAnswersAsOneMessage() {
    Poll first = read(bob, sheet);
    assertThat(polls(stream)).extracting(WatchedPoll::getPoll).containsExactly(first);
    assertThat(polls(stream).get(0).getRemainingMs()).isBetween(59_000, 60_000);

    answer(ann, "choices: 0");
    answer(cy, "choices: 1");

    assertThat(afterPeriod().getPoll()).isEqualTo(read(bob.at(2), sheet));
    assertThat(polls(stream)).extracting(it -> it.getPoll().getVoterCount()).containsExactly(0, 2);
    assertThat(stream.received()).allMatch(message -> !message.getCursor().isEmpty());
  }

  @Test
  void aReaderWhoWaitsLearnsOfHisPlace() {
    answer(ann, "choices: 0");
    answer(bob, "people { choices: 0 may_wait: true }");
    assertThat(read(bob, sheet).getOwnChoicesList()).isEmpty();
    answer(ann, "replaces: " + read(ann, sheet).getSheet().getOwnAnswer());
    assertThat(afterPeriod().getPoll().getOwnChoicesList()).containsExactly(0);
  }

  @Test
  void aQuietPollCostsNoQuestionAndOtherWritesNoMessage() {
    advance(Duration.ofSeconds(10));
    read(bob, sheet);
    int asked = store.roundTrips();
    advance(Duration.ofSeconds(20));
    int whileWatched = store.roundTrips() - asked;
    ann.post("Something else");
    advance(Duration.ofSeconds(50));
    asked = store.roundTrips();
    advance(Duration.ofSeconds(20));

    assertThat(whileWatched).isLessThanOrEqualTo(store.roundTrips() - asked + 2);
    assertThat(polls(stream)).hasSize(1);
  }

  @Test
  void aWatchCoversItsMinuteAndEndsUnlessItIsRenewed() {
    read(bob, sheet);
    advance(Duration.ofMillis(59_900));
    answer(ann, "choices: 0");
    assertThat(afterPeriod().getPoll().getVoterCount()).isOne();
    advance(PERIOD);
    answer(cy, "choices: 1");
    assertThat(afterPeriod().getPoll().getVoterCount()).isOne();
    read(bob, sheet);
    answer(bob, "choices: 1");
    assertThat(afterPeriod().getPoll().getVoterCount()).isEqualTo(3);
  }

  @Test
  void aRemovedMemberLearnsNoLaterAnswer() {
    read(bob, sheet);
    ann.remove(bob);
    answer(cy, "choices: 0");
    assertThat(afterPeriod()).isEqualTo(WatchedPoll.newBuilder().setIndex(sheet).build());
    answer(ann, "choices: 1");
    advance(PERIOD);
    assertThat(polls(stream)).extracting(it -> it.getPoll().getVoterCount()).containsExactly(0, 0);
  }

  @Test
  void hiddenTotalsStayHiddenUntilThePollEnds() {
    long poll = ann.post("Secret", POLL.formatted("hide_totals: true"));
    cy.call(getVoteMethod(), "choices: 0 index: " + poll);
    read(bob, poll);
    ann.call(getVoteMethod(), "choices: 0 index: " + poll);
    assertThat(afterPeriod().getPoll().getOptions(0).getVoteCount()).isZero();
    store.setTime(store.timeMs() + Duration.ofHours(2).toMillis());
    advance(PERIOD);
    assertThat(afterPeriod().getPoll().getOptions(0).getVoteCount()).isEqualTo(2);
  }

  @Test
  void onlyStreamsWithTheSameTokenAndHostAndTheOptionGetIt() {
    String otherToken = "Bearer " + store.signIn("bob");
    List<WatchStream> others =
        List.of(
            new Classmate(cluster, "bob", otherToken, cluster.groupClient(1, otherToken))
                .watch(TAB),
            bob.at(2).watch(TAB),
            bob.watch("with_boosts: true"),
            bob.withoutHeader().watch(TAB),
            cy.at(1).watch(TAB));
    read(bob, sheet);
    answer(ann, "choices: 0");
    assertThat(afterPeriod().getPoll().getVoterCount()).isOne();
    assertThat(others).allMatch(other -> polls(other).isEmpty());
  }

  @Test
  void aTokenHasEightWatchesAndAnEndedStreamFreesItsOwn() {
    for (int i = 0; i < 8; i++) {
      read(bob, ann.post("Poll", POLL.formatted("")));
    }
    read(bob, sheet);
    assertThat(polls(stream)).hasSize(8).noneMatch(it -> it.getIndex() == sheet);

    stream.cancel();
    WatchStream next = bob.watch(TAB);
    read(bob, sheet);
    assertThat(polls(next)).hasSize(1);
  }

  @Test
  void theInboxTellsNotificationsAboutSheetsFromOthers() {
    answer(bob, "choices: 0");
    bob.clearNotifications();
    WatchStream inbox =
        bob.watch("with_inbox: true with_sheets: true known_kinds: 'SHEET_CANCELLED'");
    ann.post("Hello @bob");
    var mentioned = runUntil(() -> Iterables.getLast(inbox.inboxes()), it -> it.getUnread() == 1);
    assertThat(mentioned.getUpcomingIndex()).isZero();

    ann.call(getUpdateSheetMethod(), "cancel: true index: " + sheet);
    var cancelled = runUntil(() -> Iterables.getLast(inbox.inboxes()), it -> it.getUnread() == 2);
    assertThat(cancelled.getUpcomingIndex()).isEqualTo(cancelled.getNewestIndex());
  }
}
