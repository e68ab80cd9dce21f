package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.map;
import static parley.frontend.v1.groups.Person.assertRefused;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParsedCalendar;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.SheetCommands.SheetStep;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Poll;
import parley.testing.Sampled;

/** Ann announces a match in her group, and Bob's calendar reads it from another host. */
@Tag("exhaustive")
class CalendarsTest {
  private static final String ENDED = "SUMMARY:Your Parley calendar address has ended";
  private static final String START = "start_time { seconds: 1800086400 } ";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;
  private GroupRef group;

  @BeforeEach
  void createGroup() {
    store.setTime(1_800_000_000_000L);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 1);
    group = store.createGroup("class5b", "ann", "bob");
  }

  private long ask(String text, String event) {
    String request =
        """
        post { author: ME text: '%s' request_id: '%d' poll { options: ['Drive', 'Bake']
        duration_seconds: 3600 sheet { names: READERS event { %s } } } }
        """
            .formatted(text, store.index(), event);
    long index = ann.inClass(ParleyGrpc.getCreateGroupPostMethod(), request).getIndex();
    Simulation.advance(Duration.ofSeconds(1));
    return index;
  }

  private String token(String access) {
    return bob.call(
            ParleyGrpc.getCreateScriptTokenMethod(), "user: ME label: 'x' access: " + access)
        .getToken();
  }

  private HttpResponse<String> calendar(String token, String tag) throws Exception {
    return cluster.browser(2).get("/hooks/" + token + "/calendar.ics", "if-none-match", tag);
  }

  private String calendar(String token) throws Exception {
    return calendar(token, "none").body();
  }

  private HttpResponse<String> get(String path, String token) throws Exception {
    return cluster
        .browser(2)
        .get(path, "authorization", "Bearer " + token, "parley-features", "groups");
  }

  private HttpResponse<String> event(long post, String token) throws Exception {
    return get("/v1/posts/" + post + "/event.ics", token);
  }

  private void turnOff(boolean isOff) {
    cluster.operator(1).call(ParleyGrpc.getUpdateCommunityMethod(), "calendars_off: " + isOff);
  }

  private void update(long post, String fields) {
    ann.call(ParleyGrpc.getUpdateSheetMethod(), "user: ME index: %d %s".formatted(post, fields));
  }

  /** Replaces Bob's answer, and returns the index of the new one. */
  private long answer(long post, Integer... choices) {
    Poll poll = bob.call(ParleyGrpc.getGetPollMethod(), "viewer: ME index: " + post);
    String request =
        "user: ME index: %d choices: %s replaces: %d"
            .formatted(post, List.of(choices), poll.getSheet().getOwnAnswer());
    return bob.call(ParleyGrpc.getAnswerSheetMethod(), request).getSheet().getOwnAnswer();
  }

  /** Bob's app, which follows one event, and checks the rule for versions at each read. */
  private final class Subscriber {
    private static final List<String> SHARED =
        List.of("UID", "DTSTART", "DTEND", "LOCATION", "STATUS");

    private final String address = token("CALENDAR");
    private final String reader = token("READ");
    private long post;
    private Map<String, String> lastOfFeed;
    private Map<String, String> lastOfFile;

    /** Begins with what release 1.4 served for a new event. */
    void follow(long post) {
      this.post = post;
      String uid = "parley-%d-%d".formatted(post, store.command(post).timeMs());
      lastOfFeed = Map.of("UID", uid, "SEQUENCE", "0", "DTSTAMP", "20270115T080000Z");
      lastOfFile = lastOfFeed;
    }

    String summary() throws Exception {
      return sync().get(0).get("SUMMARY");
    }

    List<Map<String, String>> sync() throws Exception {
      List<Map<String, String>> events = read(1);
      assertThat(List.of(read(2), read(3))).as("the other hosts").containsOnly(events);
      for (Map<String, String> feed : events) {
        Map<String, String> file = ParsedCalendar.events(event(post, reader).body()).get(0);
        assertSucceeds(lastOfFeed, feed);
        assertSucceeds(lastOfFile, file);
        assertThat(shared(file)).isEqualTo(shared(feed));
        assertThat(feed.get("SUMMARY")).startsWith(file.get("SUMMARY"));
        assertThat(sequence(file)).isLessThanOrEqualTo(sequence(feed));
        if (!shared(file).equals(shared(lastOfFeed))) {
          assertThat(sequence(file)).isGreaterThan(sequence(lastOfFeed));
        }
        lastOfFeed = feed;
        lastOfFile = file;
      }
      return events;
    }

    private List<Map<String, String>> read(int host) throws Exception {
      String file = cluster.browser(host).get("/hooks/" + address + "/calendar.ics").body();
      // Links lead to the host that was asked.
      return ParsedCalendar.events(file.replaceAll(":\\d+/posts/", "/posts/"));
    }

    private static void assertSucceeds(Map<String, String> old, Map<String, String> event) {
      int least = text(event).equals(text(old)) ? 0 : 1;
      assertThat(event)
          .containsEntry("UID", old.get("UID"))
          .containsEntry("LAST-MODIFIED", event.get("DTSTAMP"));
      assertThat(
              List.of(
                  sequence(event) - sequence(old),
                  event.get("DTSTAMP").compareTo(old.get("DTSTAMP"))))
          .as("the growth of SEQUENCE and DTSTAMP from %s to %s", old, event)
          .allMatch(growth -> growth >= least);
    }

    private static Map<String, String> text(Map<String, String> event) {
      return Maps.filterKeys(event, name -> !name.matches("SEQUENCE|DTSTAMP|LAST-MODIFIED"));
    }

    private static Map<String, String> shared(Map<String, String> event) {
      return Maps.filterKeys(event, SHARED::contains);
    }

    private static int sequence(Map<String, String> event) {
      return Integer.parseInt(event.get("SEQUENCE"));
    }
  }

  @Test
  void anEventFileHasTheTextAndThePlaceAsWritten() throws Exception {
    String wide = "⚽ مباراة 🚗".repeat(15);
    long post =
        ask(
            "Match @10:30; away, C:\\\\new " + wide + "\\nEND:VEVENT\\nAsk @bob",
            START + "end_time { seconds: 1800090000 } location: 'https://maps.example/@52.5,13.4'");

    String title = "Match @10:30; away, C:\\new " + wide;
    assertThat(ParsedCalendar.events(event(post, token("READ")).body()))
        .singleElement(map(String.class, String.class))
        .containsEntry("SUMMARY", "[class5b] " + title)
        .containsEntry("DESCRIPTION", title + "\nEND:VEVENT\nAsk @bob")
        .containsEntry("LOCATION", "https://maps.example/@52.5,13.4")
        .containsEntry("DTSTART", "20270116T080000Z")
        .containsEntry("DTEND", "20270116T090000Z");
    assertThat(event(post, store.signUp("eve")).statusCode()).isEqualTo(404);
    assertThat(event(ask("Cake", ""), token("READ")).statusCode()).isEqualTo(404);
  }

  @Test
  @Sampled
  void eachChangeInTheLifeOfAnEventIsNewer() throws Exception {
    Subscriber app = new Subscriber();
    assertThat(app.sync()).isEmpty();

    long post = ask("Match", START);
    app.follow(post);
    assertThat(app.summary()).isEqualTo("[class5b] Match");
    answer(post, 0);
    assertThat(app.summary()).isEqualTo("[class5b] Match (Drive)");
    answer(post, 1);
    assertThat(app.summary()).isEqualTo("[class5b] Match (Bake)");
    answer(post);
    assertThat(app.summary()).isEqualTo("[class5b] Match");
    long answer = answer(post, 0);
    assertThat(app.summary()).isEqualTo("[class5b] Match (Drive)");
    update(post, "options { position: 0 text: 'Car' }");
    assertThat(app.summary()).isEqualTo("[class5b] Match (Car)");
    ann.call(
        ParleyGrpc.getRemoveSheetAnswerMethod(),
        "user: ME index: %d answer: %d".formatted(post, answer));
    assertThat(app.summary()).isEqualTo("[class5b] Match");

    answer(post, 1);
    assertThat(app.summary()).isEqualTo("[class5b] Match (Bake)");
    ann.remove("bob");
    assertThat(app.sync()).isEmpty();
    ann.add("bob", "");
    assertThat(app.summary()).isEqualTo("[class5b] Match");

    ann.call(ParleyGrpc.getUpdatePostMethod(), "author: ME text: 'Final' index: " + post);
    assertThat(app.summary()).isEqualTo("[class5b] Final");
    ann.inClass(ParleyGrpc.getUpdateGroupMethod(), "user: ME display_name: 'Otters'");
    assertThat(app.summary()).isEqualTo("[class5b] Final");
    update(post, "event { start_time { seconds: 1800090000 } location: 'Gym' }");
    assertThat(app.sync().get(0))
        .containsEntry("DTSTART", "20270116T090000Z")
        .containsEntry("LOCATION", "Gym");
    update(post, "end: true");
    assertThat(app.sync().get(0)).doesNotContainKeys("STATUS", "TRANSP");
    update(post, "cancel: true");
    assertThat(app.sync().get(0))
        .containsEntry("SUMMARY", "Cancelled: [class5b] Final")
        .containsEntry("STATUS", "CANCELLED")
        .containsEntry("TRANSP", "TRANSPARENT");

    ann.call(ParleyGrpc.getDeletePostMethod(), "author: ME index: " + post);
    assertThat(app.sync()).isEmpty();
    assertThat(event(post, token("READ")).statusCode()).isEqualTo(404);
  }

  @Test
  void aPastEventLeavesUpcomingAndStaysInTheCalendarUnchanged() throws Exception {
    Subscriber app = new Subscriber();
    long post = ask("Match", START);
    app.follow(post);
    answer(post, 0);
    List<Map<String, String>> before = app.sync();

    reach(3);
    assertThat(bob.call(ParleyGrpc.getListUpcomingMethod(), "user: ME").getEntriesList()).isEmpty();
    assertThat(app.sync()).hasSize(1).isEqualTo(before);
    // Hosts would first wait six hours for a steady clock.
    store.commitIn(
        group,
        Deed.NONE,
        new SheetStep(
            "ann",
            post,
            SheetStep.Kind.CLOSE,
            0,
            store.index(),
            0,
            List.of(),
            List.of(1),
            1,
            "",
            store.timeMs()));
    assertThat(app.sync()).isEqualTo(before);
    store.commitIn(
        group,
        Deed.NONE,
        new SheetStep(
            "ann", post, SheetStep.Kind.RELEASE, 0, 0, 0, List.of(), List.of(), 0, "", 0));
    reach(62);
    assertThat(app.sync()).isEqualTo(before);
    reach(64);
    assertThat(app.sync()).isEmpty();
  }

  private void reach(int day) {
    store.setTime(1_800_000_000_000L + Duration.ofDays(day).toMillis());
    Simulation.advance(Duration.ofSeconds(3));
  }

  @ParameterizedTest
  @CsvSource({"No, true", "nein, true", "لا, true", "Maybe, false", "No car, false"})
  void onlyAPlainNoIsFreeTime(String option, boolean isFree) throws Exception {
    long post = ask("Match", START);
    update(post, "options { position: 0 text: '%s' }".formatted(option));
    answer(post, 0);

    assertThat(ParsedCalendar.events(calendar(token("CALENDAR"))).get(0).get("TRANSP"))
        .isEqualTo(isFree ? "TRANSPARENT" : null);
  }

  @Test
  void anAddressGivesOnlyTitlesWithTheOwnAnswer() throws Exception {
    long post = ask("Match\\nDoor code", START);
    ask("Cake", "");
    bob.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 0 index: " + post);
    ann.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 1 index: " + post);
    String token = token("CALENDAR");

    assertThat(calendar(token) + get("/v1/users/bob/upcoming?forCalendar=true", token).body())
        .contains("SUMMARY:[class5b] Match (Drive)", "/posts/" + post, "ownChoices")
        .doesNotContain("Door", "Cake", "Bake", "ann");
    assertThat(
            List.of(
                "/v1/users/bob/upcoming",
                "/v1/users/ann/upcoming?forCalendar=true",
                "/v1/community",
                "/v1/posts/" + post + "/event.ics",
                "/api/v1/timelines/home"))
        .map(path -> get(path, token).statusCode())
        .containsOnly(403);
    assertThat(calendar(token("READ"))).contains(ENDED).doesNotContain("Match");
  }

  @ParameterizedTest
  @ValueSource(strings = {"signed out", "suspended", "deleted", "off"})
  void anUnchangedCalendarAnswers304UntilItsAddressEnds(String end) throws Exception {
    ask("Match", START);
    String token = token("CALENDAR");
    String tag = calendar(token, "none").headers().firstValue("etag").orElseThrow();
    assertThat(calendar(token, tag).statusCode()).isEqualTo(304);

    switch (end) {
      case "signed out" -> store.commit(new Command.RemoveToken("bob", ByteString.EMPTY));
      case "suspended" -> store.setStanding("bob", Standing.SUSPENDED);
      case "deleted" -> store.commit(new Command.RemoveUser("bob"));
      default -> turnOff(true);
    }

    String notice = calendar(token, tag).body();
    assertThat(ParsedCalendar.events(notice)).hasSize(1);
    assertThat(notice)
        .contains(end.contains("off") ? "addresses are turned off" : ENDED, "DATE:20270115")
        .doesNotContain("Match", token);
  }

  @Test
  void administratorsTurnAddressesOffAndOnAgain() throws Exception {
    ask("Match", START);
    String token = token("CALENDAR");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    turnOff(true);
    assertRefused(ErrorReason.CALENDARS_OFF, () -> token("CALENDAR"));
    assertThat(ann.deeds()).anyMatch(it -> it.endsWith("calendar addresses are off"));
    turnOff(false);
    assertThat(calendar(token)).contains("Match");
  }
}
