package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getRemindSheetMethod;
import static parley.proto.v1.ParleyGrpc.getSetPushMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateSheetMethod;
import static parley.proto.v1.ParleyGrpc.getVoteMethod;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.Notification;
import parley.proto.v1.Notification.Kind;
import parley.testing.Sampled;

/** A sheet's reminders, changes and deletion reach each user whom they concern, once. */
@Tag("exhaustive")
class SheetNotificationsTest {
  private static final long START_S = 1_800_000_000L;
  private static final String SATURDAY = "start_time { seconds: %d }".formatted(START_S + 500_000);

  @AutoClose private final FakePushService service = FakePushService.inMemory();
  @AutoClose private final FakeCluster cluster = service.cluster();
  private final FakeStore store = cluster.store();
  private Classmate ann;
  private Classmate bob;
  private Classmate cy;
  private long sheet;

  @BeforeEach
  void postSheet() {
    store.setTime(START_S * 1_000);
    ann = Classmate.signUp(cluster, "ann");
    store.createGroup("class5b", "ann");
    bob = member("bob");
    cy = member("cy");
    String poll =
        "poll { options: ['Yes', 'No'] duration_seconds: 3600 sheet { names: AUTHOR event { %s } }"
            + " }";
    sheet = ann.post("Match", poll.formatted(SATURDAY));
    answer(bob);
  }

  private Classmate member(String name) {
    Classmate member = Classmate.signUp(cluster, name);
    ann.add(member);
    member.clearNotifications();
    return member;
  }

  private void answer(Classmate user) {
    user.call(getVoteMethod(), "choices: 0 index: " + sheet);
  }

  private void begin(Kind kind) {
    String request = "'ann' index: " + sheet;
    String moved = " event { location: 'Gym' %s }".formatted(SATURDAY);
    switch (kind) {
      case SHEET_REMINDER -> ann.client().call(getRemindSheetMethod(), "user: " + request);
      case SHEET_CHANGED -> ann.client().call(getUpdateSheetMethod(), "user: " + request + moved);
      case SHEET_CANCELLED ->
          ann.client().call(getUpdateSheetMethod(), "cancel: true user: " + request);
      default -> ann.client().call(getDeletePostMethod(), "author: " + request);
    }
  }

  private void cause(Kind... kinds) {
    for (Kind kind : kinds) {
      begin(kind);
      pass(1);
    }
  }

  private void pass(int minutes) {
    store.setTime(store.timeMs() + Duration.ofMinutes(minutes).toMillis());
    advance(Duration.ofSeconds(3));
  }

  private static List<Kind> kinds(Classmate user) {
    var page = user.call(getListNotificationsMethod(), "with_sheets: true");
    assertThat(page.getUnread()).isEqualTo(page.getNotificationsCount());
    return page.getNotificationsList().stream().map(Notification::getKind).toList();
  }

  @Test
  void aClientGetsOnlyTheKindsThatItNames() {
    cause(Kind.SHEET_CHANGED, Kind.SHEET_REMINDER);
    String known = "known_kinds: ['SHEET_CHANGED', 'OF_A_LATER_RELEASE']";
    var changed = bob.call(getListNotificationsMethod(), known);
    assertThat(changed.getNotificationsList())
        .extracting(Notification::getKind)
        .containsExactly(Kind.SHEET_CHANGED);
    assertThat(changed.getUnread()).isOne();
    var reminded = cy.call(getListNotificationsMethod(), known);
    assertThat(reminded.getNotificationsList()).isEmpty();
    assertThat(reminded.getUnread()).isZero();
  }

  @Test
  void aReleasedClientGetsACancellationAsAChange() {
    ann.call(getUpdateSheetMethod(), "cancel: true index: " + sheet);
    pass(1);

    assertThat(kinds(bob)).containsExactly(Kind.SHEET_CHANGED);
    assertThat(bob.call(getListNotificationsMethod(), "").getNotificationsList()).isEmpty();
    assertThat(
            bob.call(getListNotificationsMethod(), "known_kinds: 'SHEET_CANCELLED'")
                .getNotificationsList())
        .extracting(Notification::getKind)
        .containsExactly(Kind.SHEET_CANCELLED);
  }

  @Test
  void theEndIsPushedAsThatOfASignUp() {
    FakePhone phone = service.phone();
    bob.client()
        .call(
            getSetPushMethod(),
            phone.request("bob") + " origin: 'https://talk.example.org' alerts: 'poll'");
    ann.call(getUpdateSheetMethod(), "end: true index: " + sheet);
    pass(1);

    assertThat(phone.runUntilRung(1).get(0).text("title")).isEqualTo("A sign-up has ended");
  }

  private long batches() {
    return LongStream.rangeClosed(sheet, store.index())
        .filter(
            index -> store.command(index) instanceof Command.Step step && !step.told().isEmpty())
        .count();
  }

  @Test
  @Sampled
  void remindersAndChangesVanishWithTheirPost() {
    WatchStream inbox = cy.watch("with_inbox: true with_sheets: true");
    cause(Kind.SHEET_CHANGED, Kind.SHEET_REMINDER);
    assertThat(kinds(bob)).containsExactly(Kind.SHEET_CHANGED);
    assertThat(kinds(cy)).containsExactly(Kind.SHEET_REMINDER);
    assertThat(kinds(cy.withoutHeader())).isEmpty();
    assertThat(Iterables.getLast(inbox.inboxes()).getUnread()).isOne();

    cause(Kind.SHEET_DELETED);

    assertThat(kinds(bob)).containsExactly(Kind.SHEET_DELETED);
    assertThat(kinds(cy)).isEmpty();
    assertThat(kinds(ann)).isEmpty();
    assertThat(Iterables.getLast(inbox.inboxes()).getUnread()).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"SHEET_REMINDER", "SHEET_CHANGED", "SHEET_DELETED"})
  void releasedClientsSeeNoNewKind(Kind kind) {
    Classmate user = kind == Kind.SHEET_REMINDER ? cy : bob;
    WatchStream inbox = user.watch("with_inbox: true with_timed_events: true");
    cause(kind);

    var page = user.call(getListNotificationsMethod(), "with_timed_events: true");
    assertThat(page.getNotificationsList()).isEmpty();
    assertThat(page.getUnread()).isZero();
    assertThat(inbox.inboxes()).singleElement().matches(one -> one.getUnread() == 0);
    assertThat(kinds(user)).containsExactly(kind);
  }

  @ParameterizedTest
  @EnumSource(names = {"SHEET_REMINDER", "SHEET_CHANGED", "SHEET_DELETED"})
  void aNewPrimaryContinuesAfterTheLastBatch(Kind kind) {
    cluster.frontend(2);
    List<Classmate> team = IntStream.range(0, 45).mapToObj(i -> member("player" + i)).toList();
    if (kind != Kind.SHEET_REMINDER) {
      team.forEach(this::answer);
    }
    begin(kind);
    store.holdCommits();
    runUntil(() -> store.waiting() > 0);
    store.release();
    store.holdCommits();
    pass(1);
    assertThat(batches()).isOne();
    assertThat(store.waiting()).isPositive();

    store.changePrimary(2);
    pass(1);
    store.release();
    pass(1);
    store.changePrimary(1);
    pass(1);

    assertThat(batches()).isEqualTo(3);
    assertThat(team).allSatisfy(player -> assertThat(kinds(player)).containsExactly(kind));
  }

  @ParameterizedTest
  @EnumSource(names = {"SHEET_CHANGED", "SHEET_CANCELLED"})
  void aMoveOrACancellationTakesThePlaceOfAReminder(Kind kind) {
    cluster.frontend(2);
    List<Classmate> team = IntStream.range(0, 45).mapToObj(i -> member("player" + i)).toList();
    WatchStream inbox = cy.watch("with_inbox: true with_sheets: true");
    cause(Kind.SHEET_REMINDER);

    begin(kind);
    ann.client()
        .call(getUpdatePostMethod(), "author: 'ann' text: 'Match!' index: %d".formatted(sheet));
    store.changePrimary(2);
    pass(1);
    pass(1);

    assertThat(team)
        .allSatisfy(player -> assertThat(kinds(player)).containsExactly(Kind.SHEET_CHANGED));
    assertThat(Iterables.getLast(inbox.inboxes()).getUnread()).isOne();
    assertThat(kinds(bob)).as("the change and the edit").hasSize(2);
  }

  @Test
  void eachChangeSaysWhatItWasAndOnlyAMoveReachesTheReminded() {
    cause(Kind.SHEET_CHANGED, Kind.SHEET_REMINDER);
    ann.call(getUpdateSheetMethod(), "options { position: 1 text: 'Later' } index: " + sheet);
    pass(1);

    assertThat(bob.call(getListNotificationsMethod(), "with_sheets: true").getNotificationsList())
        .map(it ->
            it.getSheetChangesList().stream()
                .map(one -> one.getKind() + " " + one.getOption())
                .toList())
        .containsExactly(List.of("OPTION_REWORDED 1"), List.of("LOCATION 0"));
    assertThat(kinds(cy)).containsExactly(Kind.SHEET_REMINDER);
  }

  @Test
  void aDeletionNotifiesAfterTheAnswersHaveEnded() {
    pass(48 * 60);
    cause(Kind.SHEET_DELETED);
    assertThat(kinds(bob)).containsExactly(Kind.SHEET_DELETED);
  }

  @Test
  void aDeletionLongAfterTheEventNotifiesNobody() {
    pass(8 * 24 * 60);
    Simulation.platform().skip(Duration.ofDays(1));
    pass(24 * 60);
    cause(Kind.SHEET_DELETED);
    assertThat(kinds(bob)).isEmpty();
  }

  @Test
  void aBlockHidesEarlierNotificationsAndPreventsLaterOnes() {
    cause(Kind.SHEET_CHANGED);
    store.commit(new Command.Block("bob", "ann", false));
    store.commit(new Command.Block("ann", "cy", false));
    for (Kind kind : List.of(Kind.SHEET_REMINDER, Kind.SHEET_DELETED)) {
      cause(kind);
      assertThat(kinds(bob)).isEmpty();
      assertThat(kinds(cy)).isEmpty();
    }
  }

  @Test
  void aChangeAndADeletionArePushedWithoutAFollow() {
    FakePhone phone = service.phone();
    bob.client()
        .call(
            getSetPushMethod(),
            phone.request("bob")
                + " origin: 'https://talk.example.org' alerts: 'mention' policy: 'followed'");
    cause(Kind.SHEET_CHANGED, Kind.SHEET_DELETED);

    assertThat(phone.rings())
        .extracting(ring -> ring.text("title") + ": " + ring.text("body"))
        .containsExactly(
            "ann changed a sign-up: Match · location",
            "A sign-up by ann that you answered was deleted: class5b");
  }
}
