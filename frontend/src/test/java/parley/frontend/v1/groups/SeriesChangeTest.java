package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static parley.frontend.v1.groups.Club.local;
import static parley.frontend.v1.groups.Club.settle;
import static parley.frontend.v1.groups.Club.time;
import static parley.frontend.v1.groups.Person.assertRefused;

import com.google.rpc.ErrorInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.error.ApiError;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.SheetCommands.SheetWork;
import parley.log.Standing;
import parley.proto.store.SheetAction;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListSeriesResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Series;

/**
 * Examples of changes to a series. Unless a test says otherwise, it has five Mondays at 18:00 from
 * March 15, of which two are posted. The clocks change on March 28.
 */
@Tag("exhaustive")
class SeriesChangeTest {
  @AutoClose private final Club club = new Club(EntryCodec.FORMAT);
  private final FakeStore store = club.store;
  private final Person ann = club.ann;
  private final Person bob = club.bob;
  private final Person cy = club.cy;

  private static String request(String requestId, String start, String sheet, String event) {
    return """
    post { author: ME text: 'Training' request_id: '%s' poll { options: ['Yes', 'No'] sheet { names: READERS places: [12, 0]
    %s event { start_time %s %s time_zone: 'Europe/Berlin' } } } } every_weeks: 1 days_ahead: 13 last_day: '2027-04-12'
    """
        .formatted(requestId, sheet, time(start), event);
  }

  private static String mondays() {
    return request("a", "03-15T18:00", "", "");
  }

  private void create(String request) {
    club.id = bob.inClass(ParleyGrpc.getCreateSeriesMethod(), request).getId();
    settle();
  }

  private String onPost(int number, String fields) {
    return "user: ME index: %d %s".formatted(club.date(number).getIndex(), fields);
  }

  private void correct(int number, String fields) {
    bob.call(ParleyGrpc.getUpdateSheetMethod(), onPost(number, fields));
  }

  private void answer(Person user, int number, int choice) {
    user.call(ParleyGrpc.getAnswerSheetMethod(), onPost(number, "choices: " + choice));
  }

  private static String move(int number, String start) {
    return "number: %d start_time %s ".formatted(number, time(start));
  }

  private static String event(String start) {
    return "event { start_time %s }".formatted(time(start));
  }

  private static List<String> effects(Series series) {
    return series.getEffectsList().stream().map(it -> it.getKind() + " " + it.getNumber()).toList();
  }

  /** Asserts that a change is refused because of one date, and writes nothing. */
  private void assertRefusedOn(String start, ErrorReason reason, String fields) {
    long index = store.index();
    Throwable error = catchThrowable(() -> club.update(bob, fields));
    assertThat(error).hasMessageContaining(start);
    ErrorInfo info = ApiError.detail(error, ErrorInfo.class).orElseThrow();
    assertThat(info.getReason()).isEqualTo(reason.name());
    assertThat(info.getMetadataMap()).containsEntry("date", Club.instant(start).toString());
    assertThat(store.index()).isEqualTo(index);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOptionForAllFollowingLeavesAnAnswerToAPostsOwnOption(boolean isOnThePost) {
    create(mondays());
    String drive = "options { position: 2 text: 'I can drive' }";
    if (isOnThePost) {
      correct(1, drive);
    } else {
      club.update(bob, "number: 1 " + drive);
    }
    answer(cy, 1, 2);

    club.update(ann, "number: 0 following: true options { position: 2 text: 'Injured' }");
    club.update(ann, "number: 0 following: true options { position: 2 text: 'Ill' }");

    assertThat(club.choice(cy, 1)).isEqualTo("I can drive");
    assertThat(club.options(1)).containsExactly("Yes 12", "No", "I can drive", "Ill");
    assertThat(club.options(2)).containsExactly("Yes 12", "No", "Ill");
  }

  @Test
  void datesThatWereMovedPastEachOtherFollowInTheirPresentOrder() {
    create(mondays());
    club.update(bob, move(3, "03-27T18:00"));

    assertThat(effects(club.update(bob, "number: 2 following: true location: 'Church'")))
        .containsExactly("CHANGED 2", "CHANGED 4");
    assertThat(effects(club.update(bob, "number: 3 following: true location: 'Hall'")))
        .containsExactly("CHANGED 2", "CHANGED 3", "CHANGED 4");
    assertThat(effects(club.update(bob, move(2, "03-29T19:00") + "following: true")))
        .containsExactly("MOVED 2", "MOVED 4");
  }

  @Test
  void aDeletedSeriesCanBeCreatedAgainFromTheSameDraft() {
    create(mondays());
    bob.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + club.id);
    settle();

    create(mondays());

    assertThat(club.series().getDatesList()).hasSize(5);
  }

  @Test
  void aDialogFromBeforeACorrectionCannotRewordItsNewOption() {
    create(mondays());
    String stale = "number: 0 options { position: 2 text: 'Injured' } replaces: ";
    int revision = club.series().getRevision();
    correct(0, "options { position: 2 text: 'I can drive' }");
    answer(cy, 0, 2);

    assertRefused(ErrorReason.EDIT_CONFLICT, () -> club.update(ann, stale + revision));
    assertThat(club.choice(cy, 0)).isEqualTo("I can drive");
  }

  @Test
  void aPostedDateShowsAndKeepsItsCorrectedText() {
    create(mondays());
    correct(0, "text: 'Training, indoors'");
    assertThat(club.date(0).getText()).isEqualTo("Training, indoors");

    club.update(bob, "number: 0 location: 'Hall'");
    assertThat(club.date(0).getText()).isEqualTo("Training, indoors");
  }

  @Test
  void theOwnPlacesAndOptionsOfADateNeitherSpreadNorVanish() {
    create(mondays());
    club.update(bob, "number: 2 options { places: 4 }");
    club.update(bob, "number: 3 options { position: 2 text: 'Cake' }");

    club.update(
        bob,
        "number: 2 following: true options { position: 1 text: 'No, sorry' }"
            + " options { position: 2 text: 'Late' }");

    assertThat(club.options(2)).containsExactly("Yes 4", "No, sorry", "Late");
    assertThat(club.options(3)).containsExactly("Yes 12", "No, sorry", "Cake", "Late");
    assertThat(club.options(4)).containsExactly("Yes 12", "No, sorry", "Late");
  }

  @Test
  void tooManyAnswersOnTheSecondDateLeaveTheFirstAsItWas() {
    create(mondays());
    answer(ann, 1, 0);
    answer(cy, 1, 0);
    settle();

    assertRefusedOn(
        "03-22T18:00",
        ErrorReason.PLACES_TAKEN,
        move(0, "03-16T18:00") + "following: true options { places: 1 }");
  }

  @Test
  void skippingNeedsANumberAndACancelledDateStaysCancelled() {
    create(mondays());
    assertRefused(ErrorReason.INVALID_FIELD, () -> club.update(bob, "skipped: true"));
    club.update(bob, "number: 0 skipped: true");

    assertRefusedOn("03-15T18:00", ErrorReason.POLL_ENDED, "number: 0 skipped: false");
  }

  @Test
  void aDateThatIsPostponedPastItsPlannedTimeCanStillChange() {
    create(mondays());
    correct(0, event("03-18T18:00"));
    club.reach("03-17T09:00");

    assertThat(effects(club.update(ann, "number: 0 location: 'Hall'")))
        .containsExactly("CHANGED 0");
    assertThat(club.starts()).startsWith("03-18T18:00*");
  }

  @Test
  void aFinishedSeriesCanBeExtended() {
    create(mondays());
    club.reach("05-01T09:00");
    assertThat(club.starts()).isEmpty();

    club.update(ann, "last_day: '2027-05-17'");
    assertThat(club.starts()).containsExactly("05-03T18:00*", "05-10T18:00*", "05-17T18:00");
  }

  @Test
  void aDeadlineKeepsItsLocalTimeAfterTheClocksChange() {
    create(request("a", "03-29T18:00", "end_time " + time("03-26T18:00"), ""));

    assertThat(club.series().getDatesList())
        .map(it -> local(it.getDeadlineTime()))
        .containsExactly("03-26T18:00", "04-02T18:00", "04-09T18:00");
  }

  @Test
  void anEndKeepsItsLocalTimeAfterTheClocksChange() {
    create(request("a", "03-27T18:00", "", "end_time " + time("03-28T09:00")));

    assertThat(club.series().getDatesList())
        .map(it -> local(it.getEvent().getEndTime()))
        .containsExactly("03-28T09:00", "04-04T09:00", "04-11T09:00");
  }

  @Test
  void aPostInTheSkippedHourDoesNotMoveToTheSameInstant() {
    create(request("a", "03-21T02:30", "", ""));
    club.reach("03-16T09:00");
    assertThat(club.starts()).startsWith("03-21T02:30*", "03-28T03:30*", "04-04T02:30");

    assertThat(effects(club.update(bob, move(0, "03-21T02:30") + "following: true"))).isEmpty();
  }

  @Test
  void endingAtADateKeepsTheEarlierOnesAndCanBeTakenBack() {
    create(mondays());
    assertThat(effects(club.update(ann, "last_day: '2027-04-04' validate_only: true")))
        .containsExactly("REMOVED 3", "REMOVED 4");
    assertThat(club.starts()).hasSize(5);

    club.update(ann, "last_day: '2027-03-21'");
    assertThat(club.starts()).containsExactly("03-15T18:00*", "03-22T18:00* off");
    assertThat(effects(club.update(ann, "last_day: '2027-04-05'")))
        .containsExactly("ADDED 2", "ADDED 3");
  }

  @Test
  void aSeriesCanEndBeforeAFirstDateThatWasBroughtForward() {
    create(request("a", "04-05T18:00", "", ""));
    club.update(bob, move(0, "04-01T18:00"));

    club.update(bob, "last_day: '2027-03-31'");
    assertThat(club.starts()).isEmpty();
  }

  @Test
  void anotherWeekdayLeavesNoDateAfterTheLastDay() {
    create(mondays());

    assertThat(effects(club.update(bob, move(2, "04-01T18:00") + "following: true")))
        .containsExactly("MOVED 2", "MOVED 3", "REMOVED 4");
    assertThat(club.series().getLastDay()).isEqualTo("2027-04-12");
  }

  @Test
  void theLastDayMovesAlongWithTheNamedDateUnlessTheRequestSetsIt() {
    create(mondays());
    assertRefusedOn(
        "03-22T18:00",
        ErrorReason.DATE_AFTER_LAST_DAY,
        move(1, "04-13T18:00") + "last_day: '2027-04-12'");

    assertThat(club.update(bob, move(4, "04-20T18:00")).getLastDay()).isEqualTo("2027-04-20");
    correct(1, event("04-27T18:00"));
    assertThat(club.series().getLastDay()).isEqualTo("2027-04-27");
    assertThat(club.starts()).hasSize(5);
  }

  @Test
  void aMoveAndAnEarlierLastDayAtOnceLeaveNoDateAfterIt() {
    create(mondays());
    String move = onPost(1, event("04-08T18:00")).replace("ME", "'bob'");
    store.holdCommits();
    Future<?> moved = bob.client().begin(ParleyGrpc.getUpdateSheetMethod(), move);
    Simulation.settle();
    String end = "user: 'ann' last_day: '2027-03-31' id: " + club.id;
    Future<?> ended = ann.client().begin(ParleyGrpc.getUpdateSeriesMethod(), end);
    Simulation.settle();
    store.release();
    Simulation.runUntil(() -> moved.isDone() && ended.isDone());

    assertThat(club.starts()).containsExactly("03-15T18:00*", "04-08T18:00* off", "03-29T18:00");
  }

  @Test
  void twoDatesCannotMoveToOneTime() {
    create(mondays());

    assertRefusedOn(
        "04-05T18:00", ErrorReason.DATE_TAKEN, move(3, "03-29T18:00") + "following: true");
    assertRefused(ErrorReason.DATE_TAKEN, () -> correct(0, event("03-29T18:00")));
  }

  @Test
  void aPostedDateCannotMoveIntoThePast() {
    create(mondays());

    assertRefused(ErrorReason.DATE_IN_PAST, () -> correct(0, event("01-15T18:00")));
  }

  @ParameterizedTest
  @CsvSource({"Europe/Berlin, 60", "Mars/Olympus, 120"})
  void aZoneThatTheHostLacksOrKnowsDifferentlyIsNamed(String zone, int offsetInSummer) {
    String offsets = "utc_offsets_minutes: [60, 60, %d]";
    String wrong = mondays().replace("Europe/Berlin", zone) + offsets.formatted(offsetInSummer);

    assertRefused(ErrorReason.TIME_ZONE_MISMATCH, () -> create(wrong));
    assertThat(catchThrowable(() -> create(wrong))).hasMessageContaining(zone);
    create(mondays() + offsets.formatted(120));
  }

  @ParameterizedTest
  @CsvSource({
    "deadline_time, 03-29T18:01, DEADLINE_AFTER_START",
    "deadline_time, 03-16T18:00, DEADLINE_BEFORE_POST",
    "start_time,    03-12T08:00, DATE_IN_PAST",
    "start_time,    04-26T18:01, DATE_TOO_FAR"
  })
  void eachWrongTimeHasItsOwnReason(String field, String local, ErrorReason reason) {
    create(mondays());

    assertRefusedOn("03-29T18:00", reason, "number: 2 %s %s".formatted(field, time(local)));
  }

  @Test
  void aClockThatWasAheadPostsTheDatesThatItPassedOver() {
    create(mondays());
    club.reach("05-01T09:00");
    club.reach("03-17T09:00");

    assertThat(club.starts()).startsWith("03-22T18:00*", "03-29T18:00*", "04-05T18:00");
  }

  private void setRole(String user, GroupRole role) {
    store.commitIn(club.group, Deed.NONE, new Command.SetMembership("ann", user, role));
  }

  @Test
  void resumingIsRefusedWhileTheAuthorIsOut() {
    create(mondays());
    ann.remove("bob");
    club.reach("03-17T09:00");
    assertThat(notices(cy)).containsExactly("+0 ~0 -3 03-29T18:00");

    assertRefused(ErrorReason.AUTHOR_CANNOT_POST, () -> club.update(ann, "resume: true"));
    setRole("bob", GroupRole.MEMBER);
    assertThat(club.update(ann, "resume: true").getStopped()).isFalse();
    assertThat(club.starts()).contains("03-29T18:00*");
    assertThat(notices(cy)).first().isEqualTo("+3 ~0 -0 03-29T18:00");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aManagerChangesThePostsOfAnAuthorWhoIsOut(boolean isSuspended) {
    create(mondays());
    if (isSuspended) {
      store.setStanding("bob", Standing.SUSPENDED);
    } else {
      ann.remove("bob");
    }

    assertThat(effects(club.update(ann, "number: 0 following: true location: 'Hall'"))).hasSize(5);
    assertThat(effects(club.update(ann, "last_day: '2027-03-21'"))).startsWith("REMOVED 1");
  }

  @Test
  void aManagerFromWhomABlockHidesThePostsChangesNothing() {
    create(mondays());
    store.commit(new Command.Block("ann", "bob", false));

    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> club.update(ann, "last_day: '2027-03-21'"));
    assertThat(club.starts()).hasSize(5);
  }

  @Test
  void anAuthorWhoMayNoLongerPostCanStillCancel() {
    create(mondays());
    ann.inClass(ParleyGrpc.getUpdateGroupMethod(), "user: ME managers_only: true");

    assertThat(effects(club.update(bob, "number: 1 skipped: true"))).containsExactly("REMOVED 1");
  }

  @Test
  void eachDateOfAYearCanHaveATextOfItsOwn() {
    create(mondays().replace("2027-04-12", "2028-03-15"));
    List<String> texts = IntStream.range(100, 153).mapToObj(it -> (it + "x").repeat(100)).toList();

    for (int number = 0; number < texts.size(); number++) {
      String request = "user: ME id: %d number: %d text: '%s'";
      bob.call(
          ParleyGrpc.getUpdateSeriesMethod(),
          request.formatted(club.id, number, texts.get(number)));
    }
    assertThat(club.series().getDatesList()).map(Series.Date::getText).isEqualTo(texts);
  }

  /** Returns how many dates were added, moved and removed, and the first; the newest first. */
  private static List<String> notices(Person user) {
    String request = "user: ME known_kinds: 'SERIES_CHANGED' kinds: SERIES_CHANGED";
    return user
        .call(ParleyGrpc.getListNotificationsMethod(), request)
        .getNotificationsList()
        .stream()
        .map(it -> it.getDates())
        .map(it ->
            "+%d ~%d -%d %s"
                .formatted(it.getAdded(), it.getMoved(), it.getRemoved(), local(it.getFirstTime())))
        .toList();
  }

  @Test
  void membersHearOfOtherDatesButNotOfOtherWords() {
    create(mondays());
    club.update(bob, "number: 2 following: true text: 'Match' options { text: 'Sure' }");
    assertThat(notices(cy)).isEmpty();

    club.update(ann, move(2, "03-30T18:00"));
    club.update(ann, "number: 3 skipped: true");
    club.update(ann, "last_day: '2027-04-26'");
    ann.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + club.id);
    settle();

    assertThat(notices(cy))
        .containsExactly(
            "+0 ~0 -4 03-30T18:00",
            "+2 ~0 -0 04-19T18:00",
            "+0 ~0 -1 04-05T18:00",
            "+0 ~1 -0 03-29T18:00")
        .isEqualTo(notices(bob));
    assertThat(notices(ann)).as("the organizer").isEmpty();
  }

  private List<String> told() {
    return LongStream.rangeClosed(1, store.index())
        .mapToObj(store::command)
        .filter(it -> it instanceof SheetWork step && step.is(SheetAction.KindCase.SERIES_CHANGED))
        .flatMap(it -> ((SheetWork) it).told().stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "frontend", "primary"})
  void eachOf450MembersIsToldOnce(String killed) {
    List<String> members = new ArrayList<>(List.of("ann", "cy"));
    while (members.size() < 450) {
      String name = "member" + members.size();
      store.signUp(name);
      setRole(name, GroupRole.MEMBER);
      members.add(name);
    }
    create(mondays());

    long index = store.index();
    String skip = "user: 'bob' number: 3 skipped: true id: " + club.id;
    Future<?> call = bob.client().begin(ParleyGrpc.getUpdateSeriesMethod(), skip);
    Simulation.stepUntil(() -> store.index() > index + 1);
    assertThat(told()).isNotEmpty().hasSizeLessThan(450);
    if (killed.equals("frontend")) {
      club.cluster.stop(1);
      club.cluster.frontend(1);
    } else if (killed.equals("primary")) {
      store.killPrimary(2, true);
    }
    Simulation.advance(Duration.ofSeconds(15));

    assertThat(call).isDone();
    assertThat(told()).containsExactlyInAnyOrderElementsOf(members);
    assertThat(notices(cy)).hasSize(1);
  }

  private static long createIn(String group, Person author, String requestId, String lastDay) {
    String request = request(requestId, "03-29T18:00", "", "").replace("2027-04-12", lastDay);
    return author
        .call(ParleyGrpc.getCreateSeriesMethod(), "group: '%s' %s".formatted(group, request))
        .getId();
  }

  @Test
  void aMemberAndAGroupEachHaveTwentySeriesWhoseLastDayIsToCome() {
    store.createGroup("choir", "ann", "bob");
    for (int i = 0; i < 20; i++) {
      club.id = createIn("class5b", bob, "r" + i, "2027-04-12");
    }
    assertRefused(ErrorReason.LIMIT_REACHED, () -> createIn("choir", bob, "x", "2027-04-12"));
    assertRefused(ErrorReason.LIMIT_REACHED, () -> createIn("class5b", cy, "x", "2027-04-12"));
    assertThat(createIn("class5b", bob, "r19", "2027-04-12")).as("a retry").isEqualTo(club.id);

    club.update(bob, "last_day: '2027-03-11'");
    createIn("choir", bob, "x", "2027-04-12");
    createIn("class5b", cy, "x", "2027-04-12");
  }

  @Test
  void theListOfSeriesHasPages() {
    store.createGroup("choir", "ann", "bob", "cy");
    store.createGroup("board", "ann", "bob");
    List<Long> ids = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      ids.add(createIn(i < 3 ? "class5b" : "choir", bob, "r" + i, "2027-04-12"));
    }
    createIn("board", bob, "secret", "2027-04-12");

    List<Series> listed = new ArrayList<>();
    String token = "";
    do {
      ListSeriesResponse page =
          cy.call(
              ParleyGrpc.getListSeriesMethod(),
              "user: ME page_size: 2 page_token: '%s'".formatted(token));
      assertThat(page.getSeriesList()).hasSizeLessThanOrEqualTo(2);
      listed.addAll(page.getSeriesList());
      token = page.getNextPageToken();
    } while (!token.isEmpty());

    assertThat(listed).map(Series::getId).isSorted().containsExactlyInAnyOrderElementsOf(ids);
    assertThat(listed).allMatch(it -> it.getDatesCount() == 0 && it.getTitle().equals("Training"));
    assertThat(cy.call(ParleyGrpc.getListSeriesMethod(), "user: ME group: 'choir'").getSeriesList())
        .hasSize(2);
  }
}
