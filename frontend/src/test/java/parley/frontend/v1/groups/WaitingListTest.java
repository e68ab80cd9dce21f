package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;

import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.proto.v1.AnswerName;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;

/** Bob asks who drives, in a group that Ann manages. The first option has two places. */
@Tag("exhaustive")
class WaitingListTest {
  private static final long START_S = 1_800_000_000L;
  private static final long HOUR_S = 3_600;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private Person dee;
  private GroupRef group;
  private long post;

  private void createGroup() {
    store.setTime(START_S * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    dee = Person.signUp(cluster, "dee", 3);
    group = store.createGroup("class5b", "ann", "bob", "cy", "dee");
  }

  /** Answers end after 72 hours. */
  private void ask(String more) {
    if (bob == null) {
      createGroup();
    }
    String poll =
        "poll { options: ['Drive', 'No'] duration_seconds: 259200 sheet { names: READERS places:"
            + " [2, 0] %s } }";
    post = bob.post("Match " + store.index(), poll.formatted(more)).getIndex();
    settle();
  }

  private static void settle() {
    Simulation.advance(Duration.ofSeconds(2));
  }

  private void reach(int hour) {
    store.setTime((START_S + hour * HOUR_S + 120) * 1_000);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private <R> R call(Person user, MethodDescriptor<?, R> method, String rest) {
    return user.call(method, "user: ME index: %d %s".formatted(post, rest));
  }

  private Poll read(Person user) {
    return user.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post);
  }

  private Poll answer(Person user, String fields) {
    return call(
        user,
        ParleyGrpc.getAnswerSheetMethod(),
        fields + " replaces: " + read(user).getSheet().getOwnAnswer());
  }

  private Poll drive(Person user) {
    return answer(user, "people { choices: 0 may_wait: true }");
  }

  /** Lists each person with her member, and her place or her position. */
  private List<String> names() {
    return call(ann, ParleyGrpc.getListSheetAnswersMethod(), "").getAnswersList().stream()
        .flatMap(answer ->
            answer.getPeopleList().stream()
                .map(it ->
                    answer.getUser()
                        + (it.getId() == 0 ? "" : ":" + it.getName())
                        + (it.getWaitingCount() == 0
                            ? " " + it.getChoicesList()
                            : " waits " + it.getWaiting(0).getPosition())))
        .toList();
  }

  private long notices(Person user, Notification.Kind kind) {
    settle();
    return user.call(
            ParleyGrpc.getListNotificationsMethod(),
            "user: ME known_kinds: '%s' kinds: %s".formatted(kind, kind))
        .getNotificationsCount();
  }

  @Test
  void aFreePlaceGoesToTheFirstWhoWaitsAndNobodyPassesHer() {
    ask("");
    List.of(ann, bob, cy).forEach(this::drive);
    Poll full = drive(dee);
    assertThat(full.getOptions(0))
        .returns(2, Poll.Option::getVoteCount)
        .returns(2, Poll.Option::getWaitingCount);
    assertThat(full.getOwnChoicesList()).as("what an older client shows").isEmpty();
    assertThat(names()).containsExactly("ann [0]", "bob [0]", "cy waits 1", "dee waits 2");

    answer(ann, "choices: 1");
    assertThat(names()).containsExactlyInAnyOrder("ann [1]", "bob [0]", "cy [0]", "dee waits 1");
    assertRefused(ErrorReason.OPTION_FULL, () -> answer(ann, "choices: 0"));
    answer(ann, "");
    assertRefused(
        ErrorReason.OPTION_FULL, () -> call(ann, ParleyGrpc.getVoteMethod(), "choices: 0"));
    store.changePrimary(2);

    assertThat(notices(cy, Notification.Kind.SHEET_PLACE_GIVEN)).isOne();
    assertThat(notices(dee, Notification.Kind.SHEET_PLACE_GIVEN)).isZero();
    assertThat(notices(bob, Notification.Kind.SHEET_PLACE_FREED)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"more places", "removal", "leaving", "block"})
  void everyWayToFreeAPlacePassesItOn(String way) {
    ask("");
    long anns = drive(ann).getSheet().getOwnAnswer();
    List.of(dee, cy).forEach(this::drive);

    switch (way) {
      case "more places" -> call(bob, ParleyGrpc.getUpdateSheetMethod(), "options { places: 3 }");
      case "removal" -> call(bob, ParleyGrpc.getRemoveSheetAnswerMethod(), "answer: " + anns);
      case "leaving" -> dee.remove("dee");
      default -> store.commit(new Command.Block("bob", "dee", false));
    }

    assertThat(read(cy).getOwnChoicesList()).containsExactly(0);
    store.setTime(store.timeMs() + 61_000);
    assertThat(notices(cy, Notification.Kind.SHEET_PLACE_GIVEN)).isOne();
  }

  @Test
  void aPlaceIsPassedOnAfterTheClocksWereAhead() {
    ask("");
    List.of(ann, dee, cy).forEach(this::drive);
    reach(10);
    reach(0);

    dee.remove("dee");

    store.setTime(store.timeMs() + 61_000);
    assertThat(notices(cy, Notification.Kind.SHEET_PLACE_GIVEN)).isOne();
  }

  @Test
  void aPlaceIsKeptOnRequestOnlyIfSomebodyWaitsForIt() {
    ask("");
    List.of(ann, bob, cy).forEach(this::drive);
    assertRefused(ErrorReason.STATE_CHANGED, () -> answer(ann, "keep_if_others_wait: true"));
    assertRefused(
        ErrorReason.STATE_CHANGED, () -> answer(ann, "choices: 1 keep_if_others_wait: true"));

    answer(cy, "");
    answer(ann, "choices: 1 keep_if_others_wait: true");
    assertThat(names()).containsExactlyInAnyOrder("ann [1]", "bob [0]");
  }

  @Test
  void aPlaceIsKeptIfSomebodyBeginsToWaitDuringTheCall() {
    ask("");
    long own = drive(ann).getSheet().getOwnAnswer();
    drive(bob);
    store.holdCommits();
    Future<Poll> waiting =
        cy.client()
            .begin(
                ParleyGrpc.getAnswerSheetMethod(),
                "user: 'cy' index: %d people { choices: 0 may_wait: true }".formatted(post));
    Simulation.runUntil(() -> store.waiting() == 1);
    Future<Poll> withdrawal =
        ann.client()
            .begin(
                ParleyGrpc.getAnswerSheetMethod(),
                "user: 'ann' index: %d replaces: %d keep_if_others_wait: true"
                    .formatted(post, own));
    Simulation.runUntil(() -> store.waiting() == 2);
    store.release();

    assertThat(Simulation.finished(waiting)).isDone();
    assertThatThrownBy(() -> Simulation.finished(withdrawal).get())
        .hasMessageContaining("somebody waits for option 0");
    assertThat(names()).containsExactly("ann [0]", "bob [0]", "cy waits 1");
  }

  @Test
  void eachChildHasHerOwnChoiceAndKeepsHerPosition() {
    ask("several_people: true");
    drive(ann);
    answer(
        cy,
        "people { name: ' Mia ' choices: 0 may_wait: true } people { name: 'Leo' choices: 0"
            + " may_wait: true }");
    drive(dee);
    answer(
        cy,
        "people { choices: 1 } people { name: 'Leo' choices: 0 } people { name: 'Mia' choices: 0"
            + " }");
    assertThat(names())
        .containsExactly("ann [0]", "dee waits 2", "cy [1]", "cy:Leo waits 1", "cy:Mia [0]");

    answer(cy, "people { name: 'Leo' choices: 0 } people { name: 'Mia' choices: 1 }");
    assertThat(names()).containsExactly("ann [0]", "dee waits 1", "cy:Leo [0]", "cy:Mia [1]");
    assertThat(notices(cy, Notification.Kind.SHEET_PLACE_GIVEN)).isOne();

    answer(cy, "choices: 0");
    assertThat(names())
        .as("after an older client")
        .containsExactly("ann [0]", "dee waits 1", "cy:Leo [0]");
  }

  @Test
  void aRemovedNameIsErasedAndItsPlaceStays() {
    ask("several_people: true");
    answer(cy, "people { name: 'Mia' choices: 0 } people { name: 'leo' choices: 1 }");
    var offered = cy.call(ParleyGrpc.getListAnswerNamesMethod(), "user: ME").getNamesList();
    assertThat(offered).map(AnswerName::getName).containsExactly("leo", "Mia");

    long mia = offered.get(1).getId();
    cy.call(ParleyGrpc.getRemoveAnswerNameMethod(), "user: ME id: " + mia);
    answer(cy, "people { id: %d choices: 0 }".formatted(mia));

    assertThat(names()).containsExactly("cy: [0]");
    assertThat(store.records("cy", RecordKind.ANSWER_NAME)).hasSize(1);
    store.commit(new Command.SetPassword("cy", ""));
    assertThat(store.records("cy", RecordKind.ANSWER_NAME))
        .as("once anybody can claim her name")
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          false | people { name: 'Mia' choices: 0 }
          true  | people { name: '  ' choices: 0 }
          true  | people { name: 'Mia\\nLeo' choices: 0 }
          true  | people { name: 'Mia' choices: 0 } people { name: 'Mia' choices: 1 }
          true  | people { name: 'Mia' choices: [0, 1] }
          true  | people { name: 'Mia' choices: 2 }
          true  | people { id: 7 choices: 0 }
          true  | people { choices: 0 } choices: 0
          """)
  void aWrongAnswerStoresNothing(boolean forSeveral, String fields) {
    ask("several_people: " + forSeveral);
    long before = store.index();

    assertThatThrownBy(() -> answer(cy, fields)).hasMessageStartingWith("INVALID_ARGUMENT");
    assertThat(store.index()).isEqualTo(before);
  }

  private void askForEventAt(int hour) {
    ask("event { start_time { seconds: %d } }".formatted(START_S + hour * HOUR_S));
  }

  @Test
  void nobodyIsToldOfAPlaceAfterTheEventHasBegun() {
    askForEventAt(80);
    long noShow = drive(cy).getSheet().getOwnAnswer();
    List.of(bob, dee).forEach(this::drive);
    reach(83);

    call(ann, ParleyGrpc.getRemoveSheetAnswerMethod(), "answer: " + noShow);

    assertThat(notices(dee, Notification.Kind.SHEET_PLACE_GIVEN)).isZero();
    assertThat(notices(bob, Notification.Kind.SHEET_PLACE_FREED)).isZero();
  }

  @Test
  void theAuthorLearnsOfALateDropoutAlthoughSomebodyMovesUp() {
    askForEventAt(80);
    List.of(ann, cy, dee).forEach(this::drive);
    reach(73);

    answer(cy, "");

    assertThat(notices(dee, Notification.Kind.SHEET_PLACE_GIVEN)).isOne();
    assertThat(notices(bob, Notification.Kind.SHEET_PLACE_FREED)).isOne();
    Notification told =
        bob.call(
                ParleyGrpc.getListNotificationsMethod(),
                "user: ME known_kinds: 'SHEET_PLACE_FREED' kinds: SHEET_PLACE_FREED")
            .getNotifications(0);
    assertThat(SheetText.withSubjects(SheetText.vacancy(told), told).in(Language.ENGLISH))
        .isEqualTo("Somebody withdrew an answer from your sign-up · Drive");
  }

  @ParameterizedTest
  @CsvSource({"36, 0", "39, 1"})
  void aRefusedVoterIsToldOnceTheLogHasTheFormat(int format, int expected) {
    store.setFormat(format);
    ask("");
    List.of(ann, bob).forEach(this::drive);

    assertThatThrownBy(() -> call(cy, ParleyGrpc.getVoteMethod(), "choices: 0"))
        .hasMessageContaining("join its waiting list");
    assertThat(notices(cy, Notification.Kind.SHEET_REMINDER)).isEqualTo(expected);
  }

  @Test
  void aFinalSheetStillTellsWhoHadAPlace() {
    ask("");
    List.of(ann, bob, cy, dee).forEach(this::drive);
    answer(ann, "");
    call(bob, ParleyGrpc.getUpdateSheetMethod(), "end: true");
    reach(1);

    assertThat(read(dee).getSheet().getIsFinal()).isTrue();
    assertThat(read(dee).getOptions(0))
        .returns(2, Poll.Option::getVoteCount)
        .returns(1, Poll.Option::getWaitingCount);
    assertThat(names()).containsExactly("bob [0]", "cy [0]", "dee waits 0");
  }

  @Test
  void membersWhoHaveNotAnsweredGetOneReminderADayBeforeTheEnd() {
    ask("");
    drive(cy);
    reach(47);
    assertThat(notices(dee, Notification.Kind.SHEET_REMINDER)).isZero();

    reach(48);
    store.changePrimary(2);
    reach(71);

    assertThat(List.of(ann, bob, cy, dee))
        .map(user -> notices(user, Notification.Kind.SHEET_REMINDER))
        .containsExactly(1L, 0L, 0L, 1L);
  }

  @Test
  void theAuthorTurnsTheReminderOff() {
    ask("no_reminder: true");
    ask("");
    drive(cy);
    assertThat(
            call(bob, ParleyGrpc.getUpdateSheetMethod(), "reminds: false").getSheet().getReminds())
        .isFalse();
    reach(60);

    assertThat(notices(dee, Notification.Kind.SHEET_REMINDER)).isZero();
    assertThat(notices(cy, Notification.Kind.SHEET_CHANGED)).isZero();
  }

  @Test
  void aSheetOfAnEarlierFormatKeepsItsRules() {
    ask("no_reminder: true");
    post = store.commitOlderSheet(group, store.command(post));
    settle();
    List.of(ann, bob).forEach(this::drive);

    reach(60);

    assertRefused(ErrorReason.OPTION_FULL, () -> drive(cy));
    assertThat(notices(dee, Notification.Kind.SHEET_REMINDER)).isZero();
    answer(ann, "");
    assertThat(notices(bob, Notification.Kind.SHEET_PLACE_FREED)).isOne();
  }
}
