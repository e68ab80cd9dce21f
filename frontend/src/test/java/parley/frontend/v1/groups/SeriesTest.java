package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParsedCalendar;
import parley.frontend.fake.Simulation;
import parley.frontend.v1.steps.PlannedSeries;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Poll;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.SheetReply;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.Notification;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Series;

/** Bob trains on five Tuesdays at 17:30 in Berlin, whose clocks change on March 28. Ann manages. */
@Tag("exhaustive")
class SeriesTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private Person cy;
  private long id;

  @BeforeEach
  void createGroup() {
    store.setTime(seconds("03-12T09:00") * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    store.createGroup("class5b", "ann", "bob", "cy");
  }

  private static long seconds(String local) {
    return LocalDateTime.parse("2027-" + local).atZone(BERLIN).toEpochSecond();
  }

  private static String time(String local) {
    return "{ seconds: %d }".formatted(seconds(local));
  }

  private static String request() {
    return """
    post { author: ME text: 'Training' request_id: 'a' poll { options: ['Yes', 'No'] sheet { names: READERS places: [2, 0]
    end_time %s event { start_time %s end_time %s location: 'Gym' time_zone: 'Europe/Berlin' } } } }
    every_weeks: 1 last_day: '2027-04-13'
    """
        .formatted(time("03-16T12:00"), time("03-16T17:30"), time("03-16T19:00"));
  }

  private void create() {
    id = bob.inClass(ParleyGrpc.getCreateSeriesMethod(), request()).getId();
    settle();
  }

  private static void settle() {
    Simulation.advance(Duration.ofSeconds(3));
  }

  private void reach(String local) {
    store.setTime(seconds(local) * 1_000);
    settle();
  }

  private Series update(Person user, String fields) {
    Series changed =
        user.call(ParleyGrpc.getUpdateSeriesMethod(), "user: ME id: %d %s".formatted(id, fields));
    settle();
    return changed;
  }

  private List<Entry> entries(Person user, String fields) {
    return user.call(ParleyGrpc.getListUpcomingMethod(), "user: ME " + fields).getEntriesList();
  }

  /** A date that is posted has a star. */
  private List<String> upcoming(Person user) {
    return entries(user, "with_series: true").stream()
        .map(it ->
            local(it.getEvent().getStartTime().getSeconds())
                + " "
                + it.getEvent().getLocation()
                + (it.getIndex() == 0 ? "" : "*")
                + (it.getCancelled() ? " off" : ""))
        .toList();
  }

  private static String local(long seconds) {
    return LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), BERLIN)
        .toString()
        .substring("2027-".length());
  }

  @Test
  void aTokenGetsItsDatesWithoutTheHeaderForGroups() throws Exception {
    create();
    reach("03-12T10:00");
    String token = "Bearer " + store.signIn("ann");
    ParleyClient plain = cluster.parleyClient(1, token);
    assertThat(
            plain
                .call(ParleyGrpc.getListUpcomingMethod(), "user: 'ann' with_series: true")
                .getEntriesList())
        .hasSize(5)
        .isEqualTo(entries(ann, "with_series: true"));
    assertThat(
            cluster
                .browser(1)
                .json("GET /v1/users/ann/upcoming", "", "authorization", token)
                .getAsJsonArray("entries"))
        .hasSize(entries(ann, "").size())
        .isNotEmpty();
    assertThat(plain.call(ParleyGrpc.getGetSeriesMethod(), "user: 'ann' id: " + id).getId())
        .isEqualTo(id);
    Person.assertRefused(
        ErrorReason.GROUPS_HEADER_REQUIRED,
        () -> plain.call(ParleyGrpc.getListPinnedPostsMethod(), "owner: 'class5b'"));
  }

  private List<Integer> postedNumbers() {
    return LongStream.rangeClosed(1, store.index())
        .mapToObj(store::command)
        .flatMap(command -> Poll.in(command).stream())
        .map(poll -> poll.sheet().orElseThrow().getSeries().getNumber())
        .toList();
  }

  @Test
  void eachDateIsPostedSixDaysAheadAtTheSameLocalTime() {
    create();
    assertThat(bob.inClass(ParleyGrpc.getCreateSeriesMethod(), request()).getId())
        .as("a retry")
        .isEqualTo(id);
    assertThat(upcoming(cy))
        .containsExactly(
            "03-16T17:30 Gym*",
            "03-23T17:30 Gym",
            "03-30T17:30 Gym",
            "04-06T17:30 Gym",
            "04-13T17:30 Gym");
    assertThat(entries(cy, "")).as("a released client").hasSize(1);

    reach("03-17T17:29");
    assertThat(postedNumbers()).containsExactly(0);
    reach("03-17T17:30");
    reach("03-24T17:30");

    assertThat(postedNumbers()).containsExactly(0, 1, 2);
    Entry afterTheChange = entries(cy, "with_polls: true").get(1);
    assertThat(local(afterTheChange.getPoll().getEndTime().getSeconds())).isEqualTo("03-30T12:00");
    assertThat(local(afterTheChange.getEvent().getEndTime().getSeconds())).isEqualTo("03-30T19:00");
    assertThat(afterTheChange.getPoll().getSheet().getReminds()).isTrue();
    assertThat(entries(cy, "group: 'class5b' past: true"))
        .map(it -> it.getSeries().getNumber())
        .containsExactly(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aDateAppearsOnceWhicheverWriteAFailoverInterrupts(int writes) {
    create();
    PlannedSeries series =
        PlannedSeries.of(
                SheetReply.Series.newBuilder()
                    .setAuthor("bob")
                    .setKey(id)
                    .setIndex(Command.RecordWrite.ANY)
                    .setValue(store.records("bob", RecordKind.SERIES).get(0))
                    .build())
            .orElseThrow();
    store.stopTails(1, 2, 3);
    if (writes > 0) {
      store.commit(series.with(it -> it.putPosts(1, 0)).put());
    }
    if (writes > 1) {
      store.commitIn(
          series.group(), Deed.NONE, series.post(series.planned(1), 0).at(store.timeMs()));
    }
    store.killPrimary(2, true);
    store.resumeTails();
    reach("03-17T17:30");
    Simulation.advance(Duration.ofSeconds(10));

    assertThat(postedNumbers()).containsExactly(0, 1);
    long index =
        cy.call(ParleyGrpc.getGetSeriesMethod(), "user: ME id: " + id).getDates(0).getIndex();
    assertThat(store.command(index)).isInstanceOf(Command.Post.class);
  }

  @Test
  void skippingCancelsNoDateThatWasPostedMeanwhile() {
    create();
    update(bob, "number: 2 skipped: true if_not_posted: true");
    update(bob, "number: 2 skipped: true if_not_posted: true");
    reach("03-18T09:00");

    Person.assertRefused(
        ErrorReason.STATE_CHANGED,
        () -> update(bob, "number: 1 skipped: true if_not_posted: true"));
    assertThat(upcoming(cy)).contains("03-23T17:30 Gym*", "03-30T17:30 Gym off");
  }

  @Test
  void organizersSkipChangeOneOrChangeAllFollowing() {
    create();
    long first = entries(cy, "").get(0).getIndex();
    cy.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 0 index: " + first);

    update(ann, "number: 1 skipped: true");
    update(bob, "number: 3 start_time " + time("04-07T16:00"));
    update(ann, "number: 0 following: true location: 'Pitch' options { places: 3 }");
    assertThat(upcoming(cy))
        .containsExactly(
            "03-16T17:30 Pitch*",
            "03-23T17:30 Pitch off",
            "03-30T17:30 Pitch",
            "04-07T16:00 Pitch",
            "04-13T17:30 Pitch");
    assertThat(
            cy.call(ParleyGrpc.getListNotificationsMethod(), "user: ME with_sheets: true")
                .getNotificationsList())
        .map(Notification::getKind)
        .containsExactly(Notification.Kind.SHEET_CHANGED);
    assertThat(store.records("bob", RecordKind.SERIES).get(0).toStringUtf8()).doesNotContain("Gym");

    update(bob, "number: 0 following: true start_time " + time("03-18T18:00"));
    update(bob, "number: 0 skipped: true");
    assertThat(upcoming(cy))
        .containsExactly(
            "03-18T18:00 Pitch* off",
            "03-25T18:00 Pitch off",
            "04-01T18:00 Pitch",
            "04-08T18:00 Pitch");
    reach("03-20T09:00");
    reach("03-27T09:00");
    assertThat(postedNumbers()).containsExactly(0, 2);

    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> update(cy, "number: 3 skipped: true"));
    assertRefused(ErrorReason.SHEET_AUTHOR_ONLY, () -> update(ann, "number: 3 text: 'Mine'"));
    assertRefused(
        ErrorReason.EDIT_CONFLICT, () -> update(ann, "number: 3 skipped: true replaces: 1"));
    ann.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + id);
    assertThat(upcoming(cy)).containsExactly("04-01T18:00 Pitch*");
    assertRefused(ErrorReason.SERIES_NOT_FOUND, () -> update(bob, "resume: true"));
  }

  @Test
  void itStopsWhenItsAuthorCannotPostAndTellsTheManagers() {
    create();
    store.setStanding("bob", Standing.SUSPENDED);
    reach("03-18T09:00");

    String stopped = "user: ME known_kinds: 'SERIES_STOPPED' kinds: SERIES_STOPPED";
    assertThat(ann.call(ParleyGrpc.getListNotificationsMethod(), stopped).getNotificationsList())
        .map(it -> it.getUser() + " " + it.getGroup())
        .containsExactly("bob class5b");
    assertThat(cy.call(ParleyGrpc.getListNotificationsMethod(), stopped).getNotificationsList())
        .isEmpty();
    assertThat(upcoming(cy)).isEmpty();
    assertThat(upcoming(ann)).hasSize(4);

    store.setStanding("bob", Standing.MEMBER);
    update(ann, "resume: true");
    assertThat(postedNumbers()).containsExactly(0, 1);
  }

  @Test
  void anOutagePostsNoDateThatHasPassedAndAWrongClockLosesNone() {
    create();
    reach("12-01T09:00");
    assertThat(postedNumbers()).containsExactly(0);
    assertThat(store.records("bob", RecordKind.SERIES)).hasSize(1);

    Simulation.platform().skip(Duration.ofHours(6));
    store.setTime(store.timeMs() + Duration.ofHours(6).toMillis());
    settle();
    assertThat(store.records("bob", RecordKind.SERIES)).isEmpty();
  }

  @Test
  void anEventKeepsItsIdentityInACalendar() throws Exception {
    create();
    String token =
        cy.call(ParleyGrpc.getCreateScriptTokenMethod(), "user: ME label: 'x' access: CALENDAR")
            .getToken();
    Callable<Map<String, String>> second =
        () ->
            ParsedCalendar.events(
                    cluster.browser(2).get("/hooks/" + token + "/calendar.ics").body())
                .get(1);
    List<Map<String, String>> versions = new ArrayList<>(List.of(second.call()));
    update(bob, "number: 1 following: true location: 'Pitch'");
    versions.add(second.call());
    reach("03-17T17:30");
    versions.add(second.call());

    assertThat(versions).map(it -> it.get("UID")).containsOnly(versions.get(0).get("UID"));
    assertThat(versions).map(it -> it.get("LOCATION")).containsExactly("Gym", "Pitch", "Pitch");
    assertThat(versions).map(it -> it.get("SEQUENCE")).containsExactly("0", "1", "1000");
    assertThat(versions).map(it -> it.get("DTSTAMP")).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void outsidersAndBlockedMembersSeeNoDate() {
    create();
    Person dee = Person.signUp(cluster, "dee", 1);
    store.commit(new Command.Block("bob", "cy", false));

    for (Person user : List.of(cy, dee)) {
      assertThat(upcoming(user)).isEmpty();
      assertRefused(
          ErrorReason.SERIES_NOT_FOUND,
          () -> user.call(ParleyGrpc.getGetSeriesMethod(), "user: ME id: " + id));
    }
    assertRefused(
        ErrorReason.NOT_GROUP_MEMBER,
        () -> dee.inClass(ParleyGrpc.getCreateSeriesMethod(), request()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          every_weeks: 1 | every_weeks: 3
          every_weeks: 1 | every_weeks: 1 days_ahead: 29
          2027-04-13     | 2027-03-15
          2027-04-13     | 2028-04-13
          2027-04-13     | soon
          Europe/Berlin  | Mars/Olympus
          request_id     | announce: true request_id
          """)
  void aWrongSeriesIsRefused(String right, String wrong) {
    assertThatThrownBy(
            () -> bob.inClass(ParleyGrpc.getCreateSeriesMethod(), request().replace(right, wrong)))
        .hasMessageStartingWith("INVALID_ARGUMENT");
    assertThat(store.records("bob", RecordKind.SERIES)).isEmpty();
  }
}
