package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.advance;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.frontend.v1.groups.PollMethodsTest.outcome;
import static parley.frontend.v1.groups.PollMethodsTest.read;
import static parley.frontend.v1.groups.PollMethodsTest.results;

import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.SheetCommands.SheetStep;
import parley.log.SheetCommands.Step;
import parley.log.Standing;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** A sign-up sheet gives each place once, and shows names only to those whom its author chose. */
@Tag("exhaustive")
class SheetsTest {
  private static final long START_MS = 1_800_000_000_000L;
  private static final String SHEET =
      "poll { options: ['Drive', 'Come'] duration_seconds: 259200 sheet { %s } }";
  private static final String SHARED = "names: READERS places: [1, 0]";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private GroupRef group;
  private long post;

  @BeforeEach
  void postASheet() {
    store.setTime(START_MS);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    group = store.createGroup("class5b", "ann", "bob", "cy");
    post = ann.post("Saturday?", SHEET.formatted(SHARED)).getIndex();
  }

  private String request(Person user, Integer... choices) {
    return "user: '%s' index: %d choices: %s replaces: %d"
        .formatted(user.name(), post, List.of(choices), read(user, post).getSheet().getOwnAnswer());
  }

  private String answer(Person user, Integer... choices) {
    return results(user.call(ParleyGrpc.getAnswerSheetMethod(), request(user, choices)));
  }

  private Future<Poll> heldAnswer(Person user, int choice) {
    String request = request(user, choice);
    int before = store.waiting();
    store.holdCommits();
    Future<Poll> answer = user.client().begin(ParleyGrpc.getAnswerSheetMethod(), request);
    runUntil(() -> store.waiting() > before);
    return answer;
  }

  private <R> R call(Person user, MethodDescriptor<?, R> method, String rest) {
    return user.call(method, "user: ME index: %d %s".formatted(post, rest));
  }

  private List<String> names(Person reader, String rest) {
    List<String> names = new ArrayList<>();
    String token = "";
    do {
      var page =
          call(
              reader,
              ParleyGrpc.getListSheetAnswersMethod(),
              "page_size: 1 page_token: '%s' %s".formatted(token, rest));
      page.getAnswersList().forEach(it -> names.add(it.getUser() + it.getChoicesList()));
      token = page.getNextPageToken();
    } while (!token.isEmpty());
    return names;
  }

  private void passDays(int days) {
    store.setTime(START_MS + Duration.ofDays(days).plusMinutes(1).toMillis());
    advance(Duration.ofSeconds(3));
  }

  @Test
  @Sampled
  void aRefusedChangeKeepsTheOldPlaceAndAWithdrawalFreesIt() {
    answer(bob, 0);
    answer(cy, 1);
    assertRefused(ErrorReason.OPTION_FULL, () -> answer(cy, 0));
    assertRefused(
        ErrorReason.OPTION_FULL, () -> call(ann, ParleyGrpc.getVoteMethod(), "choices: 0"));
    assertThat(names(cy, "")).containsExactly("bob[0]", "cy[1]");

    assertThat(answer(bob)).isEqualTo("[0, 1] by 1, own []");
    assertThat(answer(cy, 0)).isEqualTo("[1, 0] by 1, own [0]");
    assertThat(names(ann, "unanswered: true")).containsExactly("bob[]");
  }

  @Test
  void aChangeOfSeveralChoicesKeepsThePlacesThatItHeld() {
    String slots =
        IntStream.range(0, 30)
            .mapToObj("options: '%d'"::formatted)
            .collect(Collectors.joining(" "));
    post =
        ann.post(
                "Slots",
                "poll { %s multiple: true duration_seconds: 31622400 sheet { names: AUTHOR %s } }"
                    .formatted(slots, "places: 1 ".repeat(30)))
            .getIndex();
    answer(bob, 29, 3);
    answer(bob, 29, 4);
    assertRefused(ErrorReason.OPTION_FULL, () -> answer(cy, 3, 29));
    answer(cy, 3);

    assertThat(names(ann, "")).containsExactly("bob[4, 29]", "cy[3]");
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> names(bob, ""));
  }

  @Test
  void aRetrySucceedsButAnOutdatedDeviceUndoesNothing() {
    String first = request(bob, 0);
    Poll given = bob.call(ParleyGrpc.getAnswerSheetMethod(), first);
    assertThat(bob.call(ParleyGrpc.getAnswerSheetMethod(), first)).isEqualTo(given);

    answer(bob, 1);
    assertRefused(
        ErrorReason.ANSWER_CONFLICT, () -> bob.call(ParleyGrpc.getAnswerSheetMethod(), first));
  }

  @Test
  void twoHostsAskForTheLastPlaceWhileThePrimaryDies() throws Exception {
    Future<Poll> one = heldAnswer(bob, 0);
    Future<Poll> other = heldAnswer(cy, 0);
    store.loseReplies(2);
    store.release();
    store.killPrimary(2, true);

    assertThat(List.of(outcome(one), outcome(other))).containsExactly("OK", "OPTION_FULL");
    assertThat(names(ann, "")).containsExactly("bob[0]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"leaves", "is deleted", "blocks", "is blocked", "is no member"})
  void aMemberWhoLosesTheSheetFreesHerPlace(String how) {
    answer(bob, 0);
    switch (how) {
      case "leaves" -> bob.remove("bob");
      case "is deleted" -> store.commit(new Command.RemoveUser("bob"));
      case "blocks" -> store.commit(new Command.Block("bob", "ann", false));
      case "is blocked" -> store.commit(new Command.Block("ann", "bob", false));
      default -> store.commitDeed(new Command.SetStanding("bob", Standing.SUSPENDED, true), 0);
    }
    assertThat(answer(cy, 0)).isEqualTo("[1, 0] by 1, own [0]");
  }

  @Test
  void aBlockBetweenReadersHidesOnlyTheirNames() {
    answer(bob, 0);
    store.commit(new Command.Block("bob", "cy", false));

    assertThat(answer(cy, 1)).isEqualTo("[1, 1] by 2, own [1]");
    assertThat(names(bob, "")).containsExactly("bob[0]");
    assertThat(names(cy, "")).containsExactly("cy[1]");
  }

  @Test
  void anEarlyEndOvertakesADelayedAnswer() throws Exception {
    More more = More.decode(((Command.Post) store.command(post)).more());
    Future<Poll> delayed = heldAnswer(bob, 0);
    store.commitIn(
        group,
        Deed.NONE,
        new Command.EditPost(
            "ann",
            post,
            "Saturday?",
            more.withPoll(more.poll().orElseThrow().endedAt(START_MS + 60_000)),
            0));
    store.release();

    assertThat(outcome(delayed)).isEqualTo("POLL_ENDED");
  }

  @Test
  void aReleasedSheetGivesNoPlaceAgainWhateverTheClockSays() throws Exception {
    answer(bob, 0);
    Future<Poll> delayed = heldAnswer(cy, 0);
    store.commitIn(
        group,
        Deed.NONE,
        new SheetStep(
            "ann", post, SheetStep.Kind.CLOSE, 0, post, 0, List.of(), List.of(1), 1, "", 0));
    store.commitIn(
        group,
        Deed.NONE,
        new SheetStep(
            "ann", post, SheetStep.Kind.RELEASE, 0, 0, 0, List.of(), List.of(), 0, "", 0));
    store.release();

    assertThat(outcome(delayed)).isEqualTo("POLL_ENDED");
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(cy, 0));
  }

  @Test
  void anEndedSheetKeepsItsAnswersAfterItsRelease() {
    answer(bob, 1);
    answer(bob, 0);
    answer(cy, 1);
    answer(cy);
    assertRefused(
        ErrorReason.SHEET_AUTHOR_ONLY,
        () -> call(bob, ParleyGrpc.getUpdateSheetMethod(), "end: true"));
    assertThat(call(ann, ParleyGrpc.getUpdateSheetMethod(), "end: true").getEnded()).isTrue();
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(bob));
    store.changePrimary(2);
    passDays(0);

    assertThat(isReleased()).isTrue();
    assertThat(results(read(bob, post))).isEqualTo("[1, 0] by 1, own [0]");
    assertThat(names(cy, "")).containsExactly("bob[0]");
    assertThat(names(ann, "unanswered: true")).containsExactly("cy[]");
  }

  @Test
  void anEventCanMoveUntilADayAfterIt() {
    answer(bob, 0);
    String event =
        "event { start_time { seconds: %d } location: '%%s' } replaces: %%d"
            .formatted(START_MS / 1_000 + 5 * 86_400);
    call(ann, ParleyGrpc.getUpdateSheetMethod(), event.formatted("Park", 0));
    passDays(5);
    assertRefused(
        ErrorReason.EDIT_CONFLICT,
        () -> call(ann, ParleyGrpc.getUpdateSheetMethod(), event.formatted("Hall", 0)));
    call(ann, ParleyGrpc.getUpdateSheetMethod(), event.formatted("Hall", 1));
    passDays(6);

    assertRefused(
        ErrorReason.POLL_ENDED,
        () -> call(ann, ParleyGrpc.getUpdateSheetMethod(), event.formatted("Gym", 2)));
    assertThat(read(bob, post).getSheet().getEvent().getLocation()).isEqualTo("Hall");
  }

  @Test
  void onlyTheAuthorRemindsAndOnlyOnceADay() {
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> names(bob, "unanswered: true"));
    assertRefused(
        ErrorReason.SHEET_AUTHOR_ONLY, () -> call(bob, ParleyGrpc.getRemindSheetMethod(), ""));
    call(ann, ParleyGrpc.getRemindSheetMethod(), "");
    passDays(0);
    assertRefused(
        ErrorReason.REMINDED_RECENTLY, () -> call(ann, ParleyGrpc.getRemindSheetMethod(), ""));
    passDays(1);

    assertThat(call(ann, ParleyGrpc.getRemindSheetMethod(), "").getSheet().hasNextReminderTime())
        .isTrue();
  }

  @Test
  void theTextHasTheNoticeOnceWhateverAnEditSends() {
    String notice = read(ann, post).getSheet().getNotice();
    for (String text : List.of("Sunday?", "Sunday?\\n\\n" + notice)) {
      Post edited =
          ann.call(
              ParleyGrpc.getUpdatePostMethod(),
              "author: ME index: %d text: '%s'".formatted(post, text));
      assertThat(edited.getText()).isEqualTo("Sunday?\n\n" + notice).contains("Not anonymous");
    }
  }

  @Test
  void aPollNeverBecomesASheet() {
    post = ann.post("Poll", SHEET.replace("sheet { %s }", "")).getIndex();
    call(bob, ParleyGrpc.getVoteMethod(), "choices: 0");

    assertRefused(ErrorReason.POLL_NOT_FOUND, () -> names(ann, ""));
    assertRefused(ErrorReason.POLL_NOT_FOUND, () -> answer(bob, 1));
    assertRefused(
        ErrorReason.POLL_NOT_FOUND,
        () -> call(ann, ParleyGrpc.getUpdateSheetMethod(), "end: true"));
  }

  @Test
  void invalidSheetsAreRefused() {
    for (String sheet :
        List.of(
            "",
            "names: AUTHOR places: 1",
            "names: AUTHOR places: [1, -1]",
            "names: AUTHOR event { end_time { seconds: 9 } }",
            "names: AUTHOR event { start_time { seconds: 999999999999 } }",
            "names: AUTHOR event { location: '%s' }".formatted("x".repeat(201)))) {
      assertRefused(ErrorReason.INVALID_POLL, () -> ann.post("Invalid", SHEET.formatted(sheet)));
    }
  }

  @Test
  void aClosedThreadLetsTheAuthorOnlyEndHerSheet() {
    post = bob.post("Rota", SHEET.formatted(SHARED)).getIndex();
    ann.call(ParleyGrpc.getCloseThreadMethod(), "index: " + post);

    assertThatBobCanOnlyEnd(ErrorReason.THREAD_CLOSED);
  }

  @Test
  void aMemberWhoMayNoLongerPostCanOnlyEndHerSheet() {
    post = bob.post("Rota", SHEET.formatted(SHARED)).getIndex();
    ann.call(ParleyGrpc.getUpdateGroupMethod(), "user: ME group: 'class5b' managers_only: true");

    assertThatBobCanOnlyEnd(ErrorReason.NOT_GROUP_MANAGER);
  }

  private void assertThatBobCanOnlyEnd(ErrorReason reason) {
    answer(cy, 0);
    assertRefused(reason, () -> call(bob, ParleyGrpc.getRemindSheetMethod(), ""));
    assertRefused(
        reason,
        () -> call(bob, ParleyGrpc.getUpdateSheetMethod(), "event { location: 'Gym' } end: true"));
    assertRefused(
        reason,
        () ->
            bob.call(ParleyGrpc.getUpdatePostMethod(), "author: ME text: 'Rota !' index: " + post));

    assertThat(call(bob, ParleyGrpc.getUpdateSheetMethod(), "end: true").getEnded()).isTrue();
    assertRefused(ErrorReason.POLL_ENDED, () -> answer(ann, 1));
    passDays(0);
    assertThat(isReleased()).isTrue();
  }

  private boolean isReleased() {
    return LongStream.rangeClosed(post, store.index())
        .mapToObj(store::command)
        .anyMatch(it -> it instanceof Step step && step.is(KindCase.RELEASE));
  }

  @Test
  void aClockThatIsBrieflyAheadMakesNoSheetFinalForGood() {
    answer(bob, 0);
    passDays(30);
    advance(Duration.ofMinutes(1));

    assertThat(read(bob, post).getSheet().getIsFinal()).isTrue();
    assertThat(isReleased()).isFalse();
  }

  @Test
  void aClockThatStaysAheadIsBelieved() {
    answer(bob, 0);
    passDays(30);
    Simulation.platform().skip(Duration.ofDays(1));
    passDays(31);

    assertThat(isReleased()).isTrue();
  }
}
