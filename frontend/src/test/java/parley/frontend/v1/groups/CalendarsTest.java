package parley.frontend.v1.groups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;

import com.google.protobuf.ByteString;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;

/** Ann announces a match in her group, and Bob's calendar reads it from another host. */
class CalendarsTest {
  private static final String ENDED = "SUMMARY:Your Parley calendar address has ended";
  private static final String START = "start_time { seconds: 1800086400 } ";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person ann;
  private Person bob;

  @BeforeEach
  void createGroup() {
    store.setTime(1_800_000_000_000L);
    ann = Person.signUp(cluster, "ann", 1);
    bob = Person.signUp(cluster, "bob", 1);
    store.createGroup("class5b", "ann", "bob");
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

  @Test
  void anEventFileHasTheTextAndThePlaceAsWritten() throws Exception {
    String wide = "⚽ مباراة 🚗".repeat(15);
    long post =
        ask(
            "Match @10:30; away, C:\\\\new " + wide + "\\nEND:VEVENT\\nAsk @bob",
            START + "end_time { seconds: 1800090000 } location: 'https://maps.example/@52.5,13.4'");

    String file = event(post, token("READ")).body();

    String title = "Match @10:30\\; away\\, C:\\\\new " + wide;
    assertThat(file.lines()).allMatch(line -> line.getBytes(UTF_8).length <= 75);
    assertThat(file.replace("\r\n ", "").lines())
        .containsOnlyOnce(
            "SUMMARY:" + title,
            "DESCRIPTION:" + title + "\\nEND:VEVENT\\nAsk @bob",
            "LOCATION:https://maps.example/@52.5\\,13.4",
            "DTSTART:20270116T080000Z",
            "DTEND:20270116T090000Z",
            "END:VEVENT");
    assertThat(event(post, store.signUp("eve")).statusCode()).isEqualTo(404);
    assertThat(event(ask("Cake", ""), token("READ")).statusCode()).isEqualTo(404);
  }

  @Test
  void aChangedEventReplacesTheEarlierOne() throws Exception {
    long post = ask("Match", START);
    String uid = "UID:parley-%d-%d\r\n".formatted(post, store.command(post).timeMs());
    String token = token("CALENDAR");
    assertThat(calendar(token)).contains(uid + "SEQUENCE:0");

    ann.call(ParleyGrpc.getUpdateSheetMethod(), "user: ME cancel: true index: " + post);
    Simulation.advance(Duration.ofSeconds(3));

    for (String file : List.of(calendar(token), event(post, token("READ")).body())) {
      assertThat(file).contains(uid + "SEQUENCE:1", "STATUS:CANCELLED", "SUMMARY:Cancelled: Match");
    }
  }

  @Test
  void anAddressGivesOnlyTitlesWithTheOwnAnswer() throws Exception {
    long post = ask("Match\\nDoor code", START);
    ask("Cake", "");
    bob.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 0 index: " + post);
    ann.call(ParleyGrpc.getAnswerSheetMethod(), "user: ME choices: 1 index: " + post);
    String token = token("CALENDAR");

    assertThat(calendar(token) + get("/v1/users/bob/upcoming?forCalendar=true", token).body())
        .contains("SUMMARY:Match (Drive)", "/posts/" + post, "ownChoices")
        .doesNotContain("Door", "Cake", "Bake", "ann", "class5b");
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
    ann.remove("bob");
    assertThat(calendar(token)).contains("VCALENDAR").doesNotContain("VEVENT");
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

    assertThat(calendar(token, tag).body())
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
