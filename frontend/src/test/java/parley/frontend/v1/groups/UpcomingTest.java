package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParsedCalendar;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.proto.v1.ListUpcomingResponse;
import parley.proto.v1.ListUpcomingResponse.Entry;
import parley.proto.v1.ParleyGrpc;

/** Bob's series begin on day 4 at noon, and Cy follows them in Upcoming and in her calendar. */
@Tag("exhaustive")
class UpcomingTest {
  private static final LocalDate DAY_0 = LocalDate.of(2027, 3, 1);

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Map<String, Map<String, String>> seen = new HashMap<>();
  private Person ann;
  private Person bob;
  private Person cy;
  private String address;
  private String tag = "none";

  @BeforeEach
  void createGroup() {
    store.setTime(noon(0) * 1_000);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 2);
    cy = Person.signUp(cluster, "cy", 3);
    store.createGroup("class5b", "ann", "bob", "cy");
    var token =
        cy.call(
            ParleyGrpc.getCreateScriptTokenMethod(),
            "user: ME label: 'x' access: CALENDAR_WITH_NAMES");
    address = "/hooks/" + token.getToken() + "/calendar.ics";
  }

  private static long noon(int day) {
    return DAY_0.plusDays(day).atTime(12, 0).toEpochSecond(ZoneOffset.UTC);
  }

  private static void settle() {
    Simulation.advance(Duration.ofSeconds(3));
  }

  private void reach(int day) {
    store.setTime(noon(day) * 1_000 + 60_000);
    settle();
  }

  private static String post(String text, int day) {
    return """
    post { author: ME text: '%s' request_id: '%1$s' poll { options: ['Yes', 'No'] duration_seconds: 345600
    sheet { names: READERS several_people: true places: [1, 0] event { start_time { seconds: %d } time_zone: 'UTC' } } } }
    """
        .formatted(text, noon(day));
  }

  private static long series(Person author, String group, String text, int dates) {
    String rest =
        "group: '%s' every_weeks: 1 last_day: '%s'"
            .formatted(group, DAY_0.plusDays(7L * dates - 3));
    return author.call(ParleyGrpc.getCreateSeriesMethod(), post(text, 4) + rest).getId();
  }

  private long series(String text, int dates) {
    long id = series(bob, "class5b", text, dates);
    settle();
    return id;
  }

  private ListUpcomingResponse list(String fields) {
    return cy.call(ParleyGrpc.getListUpcomingMethod(), "user: ME with_series: true " + fields);
  }

  private List<Entry> allPages(String fields, Runnable between) {
    List<Entry> all = new ArrayList<>();
    String token = "";
    do {
      ListUpcomingResponse page = list("%s page_token: '%s'".formatted(fields, token));
      assertThat(page.getIncomplete()).isFalse();
      all.addAll(page.getEntriesList());
      token = page.getNextPageToken();
      between.run();
    } while (!token.isEmpty());
    return all;
  }

  private static String name(Entry entry) {
    return entry.getTitle() + entry.getSeries().getNumber();
  }

  private void away(long id, String person, int day, boolean isAway) {
    cy.call(
        ParleyGrpc.getSetAbsenceMethod(),
        "user: ME id: %d person { %s } first_day: '%s' last_day: '%3$s' away: %s"
            .formatted(id, person, DAY_0.plusDays(day), isAway));
  }

  private static void answer(Person user, long post, String fields) {
    long old =
        user.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post)
            .getSheet()
            .getOwnAnswer();
    user.call(
        ParleyGrpc.getAnswerSheetMethod(),
        "user: ME index: %d replaces: %d %s".formatted(post, old, fields));
  }

  private void removeName(long id) {
    cy.call(ParleyGrpc.getRemoveAnswerNameMethod(), "user: ME id: " + id);
  }

  private int status(String query) throws Exception {
    return cluster.browser(1).get(address + query, "if-none-match", tag).statusCode();
  }

  /** Reads a calendar that must have changed, and checks the versions of its events. */
  private List<Map<String, String>> changed() throws Exception {
    settle();
    HttpResponse<String> file = cluster.browser(2).get(address, "if-none-match", tag);
    assertThat(file.statusCode()).isEqualTo(200);
    tag = file.headers().firstValue("etag").orElseThrow();
    assertThat(status("")).as("at another host").isEqualTo(304);
    List<Map<String, String>> events = ParsedCalendar.events(file.body());
    for (Map<String, String> event : events) {
      Map<String, String> old = seen.getOrDefault(event.get("UID"), event);
      int least =
          old.get("SUMMARY").equals(event.get("SUMMARY")) && old.get("URL").equals(event.get("URL"))
              ? 0
              : 1;
      assertThat(
              List.of(
                  Integer.parseInt(event.get("SEQUENCE")) - Integer.parseInt(old.get("SEQUENCE")),
                  event.get("DTSTAMP").compareTo(old.get("DTSTAMP"))))
          .as("the growth from %s to %s", old, event)
          .allMatch(growth -> growth >= least);
      seen.put(event.get("UID"), event);
    }
    return events;
  }

  /** Returns the title of one event, and whether its time is free. */
  private String changed(int position) throws Exception {
    Map<String, String> event = changed().get(position);
    return event.get("SUMMARY").replace("[class5b] ", "")
        + (event.containsKey("TRANSP") ? " free" : "");
  }

  @Test
  void pagesHaveEachDateOnceWhileDatesArePosted() {
    List.of("A", "B", "C").forEach(text -> series(text, 3));
    reach(4);
    List<String> before = list("").getEntriesList().stream().map(UpcomingTest::name).toList();

    List<Entry> paged = allPages("page_size: 4", () -> reach(5));

    assertThat(paged).map(UpcomingTest::name).hasSize(9).isEqualTo(before);
    assertThat(paged.subList(3, 6))
        .map(it -> it.getIndex() != 0)
        .containsExactly(false, true, true);
    assertThatThrownBy(() -> list("page_token: '1-x'")).hasMessageContaining("page_token");
  }

  @Test
  void aPostponedDateHasOnlyItsPost() {
    long id = series("A", 3);
    long post = list("").getEntries(0).getIndex();
    bob.call(
        ParleyGrpc.getUpdateSheetMethod(),
        "user: ME index: %d event { start_time { seconds: %d } time_zone: 'UTC' }"
            .formatted(post, noon(12)));
    away(id, "name: 'Mia'", 11, true);

    assertThat(allPages("page_size: 1", () -> {}))
        .map(it ->
            name(it) + " " + it.getDay() + " " + it.getOwnAwayCount() + " " + it.getSeriesExists())
        .containsExactly("A1 2027-03-12 1 true", "A0 2027-03-13 0 true", "A2 2027-03-19 0 true");
    bob.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + id);
    assertThat(list("").getEntriesList()).map(Entry::getSeriesExists).containsExactly(false);
  }

  @Test
  void pagesOfPastEventsReachBeyondTheLastHundred() {
    for (int day = 1; day <= 110; day++) {
      reach(day - 1);
      long post =
          bob.inClass(ParleyGrpc.getCreateGroupPostMethod(), post("E" + day, day - 1)).getIndex();
      bob.call(ParleyGrpc.getUpdateSheetMethod(), "user: ME end: true index: " + post);
      settle();
    }
    reach(120);
    String past = "group: 'class5b' past: true ";

    assertThat(allPages(past + "page_size: 20", () -> {}))
        .map(Entry::getTitle)
        .isEqualTo(IntStream.range(0, 110).mapToObj(i -> "E" + (110 - i)).toList());
    assertThat(list(past).getEntriesList()).hasSize(100);
    assertThat(list(past).getIncomplete()).isTrue();
  }

  @Test
  void aCalendarReachesAYearAheadWithAHundredSeries() throws Exception {
    for (int group = 0; group < 5; group++) {
      Person coach = Person.signUp(cluster, "coach" + group, 1);
      store.createGroup("team" + group, coach.name(), "cy");
      for (int i = 0; i < 20; i++) {
        series(coach, "team" + group, "T" + group + "." + i, 53);
      }
    }
    Simulation.advance(Duration.ofSeconds(30));

    assertThat(changed())
        .hasSize(5_300)
        .last()
        .matches(it -> it.get("DTSTART").equals("20280303T120000Z"));
    assertThat(list("page_size: 100").getEntriesList())
        .map(Entry::getTitle)
        .hasSize(100)
        .doesNotHaveDuplicates();
    assertThat(list("").getEntriesList()).hasSize(600);
    assertThat(list("").getIncomplete()).isTrue();
  }

  @Test
  void anEventNamesHerChildrenAndEachChangeIsNewer() throws Exception {
    long id = series("A", 3);
    assertThat(changed(1)).isEqualTo("A");
    away(id, "", 11, true);
    assertThat(changed(1)).isEqualTo("A (Away) free");
    away(id, "", 11, false);
    assertThat(changed(1)).isEqualTo("A");
    away(id, "name: 'Lea'", 11, true);
    assertThat(changed(1)).isEqualTo("A (Lea: Away)");
    long lea = list("").getEntries(1).getOwnAway(0).getId();
    removeName(lea);
    assertThat(changed(1)).isEqualTo("A (…: Away)");
    away(id, "id: " + lea, 11, false);
    assertThat(changed(1)).isEqualTo("A");
    away(id, "name: 'Tom'", 11, true);
    assertThat(changed(1)).isEqualTo("A (Tom: Away)");

    reach(5);
    assertThat(changed(1)).isEqualTo("A (Tom: Away)");
    long post = list("page_size: 1").getEntries(0).getIndex();
    answer(cy, post, "people { name: 'Mia' choices: 1 }");
    assertThat(changed(1)).isEqualTo("A (Mia: No; Tom: Away) free");
    answer(ann, post, "choices: 0");
    answer(
        cy,
        post,
        "people { name: 'Mia' choices: 0 may_wait: true } people { name: 'Max' choices: 0 may_wait:"
            + " true }");
    assertThat(changed(1))
        .isEqualTo("A (Mia: Yes · Waiting list; Max: Yes · Waiting list; Tom: Away)");
    answer(ann, post, "");
    assertThat(changed(1)).isEqualTo("A (Mia: Yes; Max: Yes · Waiting list; Tom: Away)");
    removeName(list("page_size: 1").getEntries(0).getOwnPeople(0).getId());
    assertThat(changed(1)).isEqualTo("A (…: Yes; Max: Yes · Waiting list; Tom: Away)");
    bob.call(ParleyGrpc.getEndSeriesMethod(), "user: ME id: " + id);
    assertThat(changed(1)).isEqualTo("A (…: Yes; Max: Yes · Waiting list)");
  }

  @Test
  void anAddressNamesNoChildUnlessItWasCreatedForThat() throws Exception {
    long id = series("A", 2);
    away(id, "name: 'Tom'", 11, true);
    answer(cy, list("").getEntries(0).getIndex(), "people { name: 'Mia' choices: 0 }");
    String token =
        cy.call(ParleyGrpc.getCreateScriptTokenMethod(), "user: ME label: 'y' access: CALENDAR")
            .getToken();

    assertThat(cluster.browser(2).get("/hooks/" + token + "/calendar.ics").body())
        .contains("A (Yes)", "A (…: Away)")
        .doesNotContain("Mia", "Tom");
    assertThat(
            cluster
                .parleyClient(1, "Bearer " + token)
                .call(
                    ParleyGrpc.getListUpcomingMethod(),
                    "user: 'cy' for_calendar: true with_series: true")
                .toString())
        .contains("own_people", "own_away")
        .doesNotContain("Mia", "Tom");
  }

  @Test
  void theDatesOfAStoppedSeriesAreOnHoldUntilItResumes() throws Exception {
    long id = series("A", 3);
    assertThat(changed(2)).isEqualTo("A");
    ann.remove("bob");
    reach(6);
    assertThat(changed(2)).isEqualTo("On hold: A free");
    ann.add("bob", "");
    ann.call(ParleyGrpc.getUpdateSeriesMethod(), "user: ME resume: true id: " + id);
    assertThat(changed(2)).isEqualTo("A");
  }

  @Test
  void theTagFollowsEachChangeOfTheCalendarAndNoOther() throws Exception {
    long id = series("A", 2);
    bob.call(ParleyGrpc.getUpdateSeriesMethod(), "user: ME number: 1 skipped: true id: " + id);
    long past = ann.inClass(ParleyGrpc.getCreateGroupPostMethod(), post("B", 0)).getIndex();
    ann.call(ParleyGrpc.getUpdateSheetMethod(), "user: ME end: true index: " + past);
    assertThat(changed()).hasSize(3);

    ann.post("Hello");
    answer(
        ann,
        list("").getEntriesList().stream()
            .filter(Entry::hasSeries)
            .findFirst()
            .orElseThrow()
            .getIndex(),
        "choices: 0");
    reach(2);
    assertThat(status("")).isEqualTo(304);
    assertThat(status("?lang=de")).isEqualTo(200);
    ann.call(ParleyGrpc.getUpdatePostMethod(), "author: ME text: 'C' index: " + past);
    assertThat(changed(0)).isEqualTo("C");
    cluster.operator(1).call(ParleyGrpc.getUpdateCommunityMethod(), "name: 'Otters'");
    assertThat(changed()).hasSize(3);
    reach(11);
    assertThat(changed()).as("the skipped date has begun").hasSize(2);
    store.commit(new Command.Block("cy", "ann", false));
    assertThat(changed()).hasSize(1);
    ann.remove("cy");
    assertThat(changed()).isEmpty();
  }
}
