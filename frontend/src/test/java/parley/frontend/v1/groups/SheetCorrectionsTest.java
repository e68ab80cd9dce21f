package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.frontend.v1.groups.PollMethodsTest.outcome;
import static parley.frontend.v1.groups.PollMethodsTest.read;
import static parley.frontend.v1.groups.PollMethodsTest.results;

import com.google.common.collect.Lists;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.SheetText;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.SheetCommands.Step;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.testing.Sampled;

/** A sheet survives a change of plans. Bob asks in a group that Ann manages. */
@Tag("exhaustive")
class SheetCorrectionsTest {
  private static final long START_S = 1_800_000_000L;
  private static final long DAY_S = 86_400;

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private Person dee;
  private long post;

  @BeforeEach
  void createGroup() {
    store.setTime(START_S * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    dee = Person.signUp(cluster, "dee", 3);
    store.createGroup("class5b", "ann", "bob", "cy", "dee");
  }

  /** Answers end on day 3. */
  private void ask(String text, String names, int day) {
    post =
        bob.post(
                text,
                "poll { options: ['Drive', 'Come'] duration_seconds: 259200 sheet { names: %s places: [2, 0] %s } }"
                    .formatted(names, event(day)))
            .getIndex();
    settle();
  }

  private void ask() {
    ask("Match at 10", "ORGANIZERS", 5);
  }

  private static String time(int day) {
    return "{ seconds: %d }".formatted(START_S + day * DAY_S);
  }

  private static String event(int day) {
    return "event { start_time %s }".formatted(time(day));
  }

  private static void settle() {
    Simulation.advance(Duration.ofSeconds(1));
  }

  private void reach(int day) {
    store.setTime((START_S + day * DAY_S + 120) * 1_000);
    Simulation.advance(Duration.ofSeconds(3));
  }

  private <R> R call(Person user, MethodDescriptor<?, R> method, String rest) {
    return user.call(method, "user: ME index: %d %s".formatted(post, rest));
  }

  private Poll update(Person user, String fields) {
    return call(user, ParleyGrpc.getUpdateSheetMethod(), fields);
  }

  private Poll answer(Person user, Integer... choices) {
    return call(
        user,
        ParleyGrpc.getAnswerSheetMethod(),
        "choices: %s replaces: %d"
            .formatted(List.of(choices), read(user, post).getSheet().getOwnAnswer()));
  }

  private List<String> told(KindCase kind) {
    settle();
    return LongStream.rangeClosed(post, store.index())
        .mapToObj(store::command)
        .flatMap(
            it -> it instanceof Step step && step.is(kind) ? step.told().stream() : Stream.of())
        .toList();
  }

  private static List<String> upcoming(Person user) {
    return user.call(ParleyGrpc.getListUpcomingMethod(), "user: ME").getEntriesList().stream()
        .map(it -> it.getTitle() + it.getOwnChoicesList())
        .toList();
  }

  @Test
  @Sampled
  void aMoveNotifiesOnceAndMarksAnswersUntilTheyAreConfirmed() {
    ask();
    answer(cy, 0);
    String move = "text: 'Match at 11' replaces: 0 " + event(6);

    Poll moved = update(bob, move);

    assertThat(update(bob, move)).as("a retry").isEqualTo(moved);
    assertThat(moved.getSheet().getChangesList())
        .map(it -> it.getBy() + " " + it.getKind())
        .containsExactly("bob TEXT_REWORDED", "bob TIME");
    assertThat(told(KindCase.CHANGED)).containsExactly("cy");
    assertThat(read(cy, post).getSheet().getOwnAnswerOutdated()).isTrue();
    assertThat(answer(cy, 0).getSheet().getOwnAnswerOutdated()).isFalse();
    bob.call(ParleyGrpc.getUpdatePostMethod(), "author: ME text: 'Match at 12' index: " + post);
    assertThat(read(cy, post).getSheet().getOwnAnswerOutdated()).isTrue();
  }

  @Test
  void aManagerCorrectsEverythingButTheText() {
    ask();
    answer(cy, 0);
    answer(dee, 1);

    update(ann, "options { text: 'Drive a van' places: 1 } options { position: 2 text: 'Bake' }");

    assertThat(call(ann, ParleyGrpc.getListSheetAnswersMethod(), "").getAnswersList())
        .map(it -> it.getOutdated())
        .containsExactly(true, false);
    assertThat(told(KindCase.CHANGED)).containsExactly("bob", "cy", "dee");
    assertThat(answer(dee, 2).getSheet().getChangesList())
        .hasSize(3)
        .allMatch(it -> it.getBy().equals("ann"));
    assertRefused(ErrorReason.OPTION_FULL, () -> answer(dee, 0));
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> update(ann, "text: 'Mine'"));
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> update(cy, "cancel: true"));
  }

  @Test
  void invalidCorrectionsChangeNothing() {
    ask();
    for (String fields :
        List.of(
            "options { position: 3 text: 'Gap' }",
            "options { position: -1 }",
            "options { position: 2 }",
            "options { text: 'Come' }",
            "options { places: -1 }",
            "end_time " + time(0),
            "end_time " + time(367))) {
      assertRefused(ErrorReason.INVALID_POLL, () -> update(bob, fields));
    }
    store.commitDeed(new Command.SetRetention(40, 0, 0, 0), 0);
    assertRefused(ErrorReason.SHEET_TOO_LONG, () -> update(bob, "end_time " + time(41)));
    assertThat(read(bob, post).getSheet().getRevision()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, OK PLACES_TAKEN", "false, OK OPTION_FULL"})
  void fewerPlacesRaceTheLastOneWhileThePrimaryDies(boolean answersFirst, String outcomes)
      throws Exception {
    ask();
    answer(cy, 0);
    settle();
    List<Supplier<Future<Poll>>> calls =
        List.of(
            () ->
                dee.client()
                    .begin(
                        ParleyGrpc.getAnswerSheetMethod(), "user: 'dee' choices: 0 index: " + post),
            () ->
                bob.client()
                    .begin(
                        ParleyGrpc.getUpdateSheetMethod(),
                        "user: 'bob' options { places: 1 } index: " + post));
    List<Future<Poll>> results = new ArrayList<>();
    store.holdCommits();
    for (Supplier<Future<Poll>> call : answersFirst ? calls : Lists.reverse(calls)) {
      results.add(call.get());
      Simulation.runUntil(() -> store.waiting() == results.size());
    }

    store.loseReplies(2);
    store.release();
    store.killPrimary(2, true);

    assertThat(outcome(results.get(0)) + " " + outcome(results.get(1))).isEqualTo(outcomes);
    Poll.Option drive = read(bob, post).getOptions(0);
    assertThat(drive.getVoteCount()).isEqualTo(drive.getPlaces());
  }

  @Test
  void aLaterEndIsNotReportedEarly() {
    ask();
    update(ann, "end_time " + time(4));
    reach(3);

    assertThat(answer(cy, 0).getEnded()).isFalse();
    assertThat(LongStream.rangeClosed(post, store.index()).mapToObj(store::command))
        .noneMatch(Command.EndPoll.class::isInstance);
    reach(4);
    assertThat(LongStream.rangeClosed(post, store.index()).mapToObj(store::command))
        .anyMatch(Command.EndPoll.class::isInstance);
  }

  @Test
  void aCancellationEndsTheSheetAndNotifiesOnce() {
    ask();
    answer(cy, 0);

    Poll cancelled = update(ann, "cancel: true");
    store.changePrimary(2);

    assertThat(cancelled.getEnded() && cancelled.getSheet().getCancelled()).isTrue();
    assertThat(update(ann, "cancel: true")).isEqualTo(cancelled);
    reach(0);
    assertThat(told(KindCase.CANCELLED)).containsExactly("bob", "cy");
    assertThat(told(KindCase.CHANGED)).isEmpty();
    assertThat(upcoming(cy)).containsExactly("Match at 10[Drive]");
    assertRefused(ErrorReason.POLL_ENDED, () -> update(bob, event(9)));
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(cy));
  }

  @Test
  void aFinalSheetStaysAsItIs() {
    ask();
    long answer = answer(cy, 0).getSheet().getOwnAnswer();
    reach(6);

    assertRefused(ErrorReason.POLL_ENDED, () -> update(bob, "end_time " + time(9)));
    assertRefused(ErrorReason.POLL_ENDED, () -> update(bob, "cancel: true"));
    assertRefused(
        ErrorReason.POLL_ENDED,
        () -> call(bob, ParleyGrpc.getRemoveSheetAnswerMethod(), "answer: " + answer));
    assertRefused(
        ErrorReason.POLL_HAS_VOTES,
        () ->
            bob.call(ParleyGrpc.getUpdatePostMethod(), "author: ME text: 'Other' index: " + post));
  }

  @Test
  void aRemovalTellsItsOwnerAndSparesHerNextAnswer() {
    ask();
    String first = "answer: " + answer(cy, 0).getSheet().getOwnAnswer();

    assertThat(call(ann, ParleyGrpc.getRemoveSheetAnswerMethod(), first).getVoterCount()).isZero();
    answer(cy, 1);

    assertThat(call(ann, ParleyGrpc.getRemoveSheetAnswerMethod(), first).getVoterCount()).isOne();
    assertThat(told(KindCase.REMOVE)).containsExactly("cy");
  }

  @Test
  void aManagerSeesNoNamesThatWereOnlyForTheAuthor() {
    ask("Match", "AUTHOR", 5);
    long answer = answer(cy, 0).getSheet().getOwnAnswer();

    for (String part : List.of("", "unanswered: true")) {
      assertRefused(
          ErrorReason.SHEET_AUTHOR_ONLY,
          () -> call(ann, ParleyGrpc.getListSheetAnswersMethod(), part));
    }
    assertRefused(
        ErrorReason.SHEET_AUTHOR_ONLY,
        () -> call(ann, ParleyGrpc.getRemoveSheetAnswerMethod(), "answer: " + answer));
    call(ann, ParleyGrpc.getRemindSheetMethod(), "");
    assertThat(told(KindCase.REMIND)).containsExactly("dee");
  }

  @Test
  void aPlaceCanBeGivenUpUntilTheEvent() {
    ask();
    answer(cy, 0);
    answer(dee, 0);
    answer(ann, 1);
    answer(ann);
    assertThat(told(KindCase.FREED)).as("an unlimited option").isEmpty();
    reach(4);

    assertRefused(ErrorReason.POLL_ENDED, () -> answer(cy, 1));
    answer(cy);
    assertThat(told(KindCase.FREED)).containsExactly("bob");
    reach(5);
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(dee));
  }

  @Test
  void afterTheEndAMemberCanDropOutAndTheAuthorLearnsFromWhat() {
    ask();
    update(bob, "options { position: 2 text: 'No' }");
    answer(cy, 1);
    answer(dee, 0);
    settle();
    reach(3);

    assertThat(answer(cy, 2).getOwnChoicesList()).containsExactly(2);
    settle();
    answer(dee);
    settle();

    assertThat(
            bob.call(
                    ParleyGrpc.getListNotificationsMethod(),
                    "user: ME known_kinds: 'SHEET_PLACE_FREED' kinds: SHEET_PLACE_FREED")
                .getNotificationsList())
        .map(it -> SheetText.withSubjects(SheetText.vacancy(it), it).in(Language.ENGLISH))
        .containsExactly(
            "Somebody withdrew an answer from your sign-up · Drive",
            "Somebody withdrew an answer from your sign-up · Come");
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(cy, 1));
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(ann, 2));
  }

  @Test
  void onlyAPlainNoDeclines() {
    assertThat(List.of("No", "no!", "Nein, leider nicht", "Non – désolé", "Hayır", "لا"))
        .allMatch(SheetText::declines);
    assertThat(List.of("Yes", "No meat", "Noon", "No. 5", "Non-member"))
        .noneMatch(SheetText::declines);
  }

  @ParameterizedTest
  @CsvSource({"4, 2, 1", "5, 1, 1", "5, 4, 3", "4, 9, 3", "2, 1, 3"})
  void theEndMovesAlongWithAnEventThatWouldPrecedeIt(int day, int newDay, int endDay) {
    ask("Match", "AUTHOR", day);

    assertThat((update(bob, event(newDay)).getEndTime().getSeconds() - START_S) / DAY_S)
        .isEqualTo(endDay);
  }

  @Test
  void anEndThatTheOrganizerNamesStaysAfterTheEvent() {
    ask();
    assertThat(update(bob, event(1) + " end_time " + time(2)).getEndTime().getSeconds())
        .isEqualTo(START_S + 2 * DAY_S);
  }

  @Test
  void anotherTimeOrLocationMarksAnswersInUpcomingAndAmongTheNames() {
    ask();
    for (String event :
        List.of(event(6), "event { location: 'Gym' start_time %s }".formatted(time(6)))) {
      assertThat(answer(cy, 1).getSheet().getOwnAnswerOutdated()).isFalse();
      update(bob, event);

      assertThat(
              cy.call(ParleyGrpc.getListUpcomingMethod(), "user: ME")
                  .getEntries(0)
                  .getOwnAnswerOutdated())
          .isTrue();
      assertThat(call(bob, ParleyGrpc.getListSheetAnswersMethod(), "").getAnswers(0).getOutdated())
          .isTrue();
    }
  }

  @Test
  void theAuthorHearsOfADriverWhoLeavesTheGroup() {
    ask();
    answer(cy, 0);
    settle();

    cy.remove("cy");
    reach(0);

    assertThat(told(KindCase.FREED)).containsExactly("bob");
    assertThat(upcoming(cy)).isEmpty();
  }

  @Test
  void upcomingIsOrderedByDateAndDropsWhatIsOver() {
    ask("Final", "AUTHOR", 9);
    ask("Training\\nBring water", "AUTHOR", 5);
    answer(cy, 1);
    assertThat(upcoming(cy)).containsExactly("Training[Come]", "Final[]");

    update(bob, event(12));
    assertThat(upcoming(dee)).containsExactly("Final[]", "Training[]");
    reach(10);
    assertThat(upcoming(dee)).containsExactly("Training[]");
  }

  @Test
  void anOlderSheetGetsTheNewRulesWithTheNewFormat() {
    ask("Match", "AUTHOR", 5);
    try (FakeCluster older = new FakeCluster()) {
      older.store().setFormat(EntryCodec.SHEET_FORMAT);
      older.store().setTime(START_S * 1_000);
      bob = Person.signUp(older, "bob", 1);
      GroupRef group = older.store().createGroup("class5b", "bob");
      post = older.store().commitOlderSheet(group, store.command(post));

      older.store().setFormat(EntryCodec.FLOOR_FORMAT);
      bob.post("The store raises its format with the next write");
      older.store().setTime((START_S + 120) * 1_000);
      Simulation.advance(Duration.ofSeconds(3));

      assertThat(upcoming(bob)).containsExactly("Match[]");
      assertThat(update(bob, "cancel: true").getSheet().getCancelled()).isTrue();
    }
  }

  @Test
  void oneOptionAFixedEndAndALongAddressAreKept() {
    String map = "https://maps.example/" + "x".repeat(500);
    Poll poll =
        bob.post(
                "Help?",
                "poll { options: 'Yes' duration_seconds: 259200 sheet { names: AUTHOR end_time %s event { location: '%s' } } }"
                    .formatted(time(2), map))
            .getPoll();

    assertThat(poll.getEndTime().getSeconds()).isEqualTo(START_S + 2 * DAY_S);
    assertThat(poll.getSheet().getEvent().getLocation()).isEqualTo(map);
  }
}
