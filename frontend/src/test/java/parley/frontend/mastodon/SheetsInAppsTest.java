package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;

/** Apps show a sign-up sheet as a poll, answer it, and keep it through an edit or a redraft. */
class SheetsInAppsTest extends MastodonTest {
  private static final String POLL =
      """
      'poll': {'options': ['Drive', 'No'], 'durationSeconds': 3600, 'sheet': {
        'names': 'READERS', 'places': [1, 0], 'event': {'location': '<Gym>; [2]', 'timeZone': 'Europe/Berlin',
          'startTime': '2027-01-23T09:00:00Z', 'endTime': '2027-01-23T11:30:00Z'}}}
      """;
  private static final String LINE =
      "[parley:sign-up readers; places 1 0; from 2027-01-23T10:00 to 2027-01-23T12:30"
          + " Europe/Berlin; at <Gym>; [2]]";

  @AutoClose private static final FakePushService SERVICE = FakePushService.inMemory();

  SheetsInAppsTest() {
    super(SERVICE.cluster());
  }

  @BeforeEach
  void createTeam() {
    cluster.store().setTime(1_800_000_000_000L);
    cluster.store().createGroup("team", "alice", "bob");
  }

  private String create(String text, String rest) throws Exception {
    String post = "{'text': '%s', 'requestId': '1', %s}".formatted(text, rest);
    return fields(v1Json(alice, "POST /v1/users/alice/posts", post), "index");
  }

  private HttpResponse<String> draft(String text, String query) throws Exception {
    return draft(alice, text, query);
  }

  private HttpResponse<String> draft(String token, String text, String query) throws Exception {
    return as(
        token,
        "POST /api/v1/statuses" + query,
        "status",
        text,
        "poll[options][]",
        "Drive",
        "poll[options][]",
        "No",
        "poll[expires_in]",
        "3600");
  }

  private JsonElement schedule(String text, String time) throws Exception {
    return JsonParser.parseString(draft(text, "?scheduled_at=" + time).body());
  }

  private HttpResponse<String> vote(String token, String id, String choice) throws Exception {
    return as(token, "POST /api/v1/polls/%s/votes".formatted(id), "choices[]", choice);
  }

  private String sheetOf(String id) throws Exception {
    return fields(
        v1Json(alice, "GET /v1/posts/%s/poll?viewer=alice".formatted(id), ""), "sheet", "options");
  }

  @Test
  void theContentHasWhatAPollLacksInThePostsLanguage() throws Exception {
    String id = create("Spiel", "'language': 'de', " + POLL);
    String link = "/posts/%s/sheet".formatted(id);

    assertThat(fields(json(bob, "GET /api/v1/statuses/" + id), "content"))
        .containsSubsequence(
            "<p>Spiel</p><p>Wann: Samstag, 23. Januar 2027",
            "10:00 – 12:30 (Europe/Berlin)",
            "Wo: &lt;Gym&gt;",
            ": Drive (1)<br />",
            link)
        .containsOnlyOnce("Nicht anonym");
    assertThat(as("", "GET " + link).headers().firstValue("location")).contains("/posts/" + id);
  }

  @Test
  void aRefusedAnswerSaysWhatToDo() throws Exception {
    String id = create("Match", POLL);

    assertThat(fields(vote(bob, id, "0"), "voters_count", "own_votes")).isEqualTo("1 [0]");
    assertThat(refusal(vote(alice, id, "0")))
        .startsWith("422 No place is free there any more.")
        .endsWith("open the link in the post to join the waiting list.");
    assertThat(refusal(vote(bob, id, "1"))).startsWith("422 You have already answered. To change");
  }

  private void answer(String token, String user, String id, String fields) throws Exception {
    v1Json(token, "PUT /v1/posts/%s/sheet/answers/%s".formatted(id, user), "{" + fields + "}");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachPersonWithAPlaceIsAVoter(boolean multiple) throws Exception {
    String poll =
        POLL.replace("[1, 0]", "[3, 0], 'severalPeople': true")
            .replace("'durationSeconds'", "'multiple': %s, 'durationSeconds'".formatted(multiple));
    String id = create("Match", poll);
    answer(
        alice,
        "alice",
        id,
        "'people': [{'name': 'Mia', 'choices': [0]}, {'name': 'Leo', 'choices': [0]}, {'name':"
            + " 'Kim', 'choices': [0]}]");
    answer(bob, "bob", id, "'people': [{'choices': [0], 'mayWait': true}]");

    assertThat(fields(json(bob, "GET /api/v1/polls/" + id), "votes_count", "voters_count"))
        .isEqualTo("3 3");
  }

  @ParameterizedTest
  @CsvSource({"'', ' · Mia: Drive', Match", "Team only, '', Team only"})
  void aPlaceNamesTheChildAndTheOptionUnlessAWarningHidesThem(
      String warning, String subjects, String body) throws Exception {
    FakePhone phone = subscribe(bob);
    String poll = POLL.replace("[1, 0]", "[1, 0], 'severalPeople': true");
    String id = create("Match", "'warning': '%s', %s".formatted(warning, poll));
    vote(alice, id, "0");
    answer(
        bob,
        "bob",
        id,
        "'people': [{'name': 'Mia', 'choices': [0], 'mayWait': true}, {'name': 'Leo', 'choices':"
            + " [1]}]");
    try (BufferedReader events = listen(bob, "user/notification")) {
      removeAnswer(alice, "alice", id);
      assertThat(notified(events, phone, 1))
          .startsWith("mention public You got a place from the waiting list" + subjects + "\n");
    }
    assertThat(phone.rings().get(0).text("body")).isEqualTo(body + subjects);
  }

  @Test
  void aSheetIsNotScheduledForAfterItsEventExceptAsADraft() throws Exception {
    String late = "2027-01-23T09:00:00Z";
    String id = fields(schedule("Match\n" + LINE, "9999-01-20T12:00:00Z"), "id");
    String move = "PUT /api/v1/scheduled_statuses/" + id;

    assertThat(
            List.of(
                refusal(draft("Match\n" + LINE, "?scheduled_at=" + late)),
                refusal(as(alice, move, "scheduled_at", late))))
        .allSatisfy(it -> assertThat(it).startsWith("422").contains("event starts at " + late));
    json(alice, move, "scheduled_at", "2027-01-22T09:00:00Z");
  }

  @Test
  void theContentSaysWhatIsFreeOrFull() throws Exception {
    String id = create("Match", POLL.replace("[1, 0]", "[1, 3]"));
    vote(bob, id, "0");
    vote(alice, id, "1");

    JsonElement status = json(bob, "GET /api/v1/statuses/" + id);
    assertThat(fields(status, "content")).contains("Places left: No (2)<br />Full: Drive<br />");
    assertThat(fields(status, "poll")).contains("\"title\":\"Drive\"");
  }

  @Test
  void eachVoteForAFullOptionBringsAMention() throws Exception {
    String id = create("Match", POLL);
    vote(alice, id, "0");
    vote(bob, id, "0");
    vote(bob, id, "0");

    assertThat(json(bob, "GET /api/v1/notifications").getAsJsonArray())
        .hasSize(2)
        .allSatisfy(each ->
            assertThat(fields(each, "type", "status.poll.voted", "status.content"))
                .startsWith("mention false <p>You are not signed up.")
                .contains("Full: Drive"));
    vote(bob, id, "1");
    assertThat(as(bob, "GET /api/v1/notifications").body()).doesNotContain("not signed up");
  }

  @Test
  void aRefusedVoteLeavesTheAuthorOneReminderADay() throws Exception {
    String id = fields(draft("@team Match\n" + LINE, ""), "id");
    vote(alice, id, "0");
    vote(bob, id, "0");
    assertThat(as(bob, "GET /api/v1/notifications").body())
        .containsOnlyOnce("\"type\":\"mention\"");

    v1Json(alice, "POST /v1/posts/%s/sheet/reminders".formatted(id), "{'user': 'alice'}");
    String reminded = sheetOf(id);
    vote(bob, id, "0");
    assertThat(sheetOf(id)).contains("nextReminderTime").isEqualTo(reminded);
  }

  @Test
  void anEditKeepsTheLargestSheet() throws Exception {
    List<String> slots = IntStream.range(0, 30).mapToObj(i -> "Slot " + i).toList();
    String text = "x".repeat(4_094);
    String id =
        create(
            text,
            "'poll': {'options': ['%s'], 'durationSeconds': 31536000, 'sheet': {'names': 'AUTHOR'}}"
                .formatted(String.join("','", slots)));
    String poll = vote(alice, id, "29").body();
    String source = fields(json(alice, "GET /api/v1/statuses/%s/source".formatted(id)), "text");
    List<String> form =
        new ArrayList<>(List.of("status", source + " y", "poll[expires_in]", "31536000"));
    slots.forEach(slot -> Collections.addAll(form, "poll[options][]", slot));

    JsonElement edited = json(alice, "PUT /api/v1/statuses/" + id, form.toArray(String[]::new));

    assertThat(fields(edited, "text", "poll")).isEqualTo(text + " y " + poll);
    assertThat(fields(edited, "content")).containsOnlyOnce("Not anonymous: the author");
  }

  @Test
  void aRedraftIsTheSameSheet() throws Exception {
    String id = create("Match", POLL);
    String before = sheetOf(id);
    String text = fields(json(alice, "DELETE /api/v1/statuses/" + id), "text");

    assertThat(text).isEqualTo("Match\n" + LINE);
    assertThat(sheetOf(fields(draft(text, ""), "id"))).isEqualTo(before);
    for (String each : List.of(text, "Match\n[parley:sign-up author]")) {
      assertThat(fields(draft(each, "?scheduled_at=9999-01-20T12:00:00Z"), "params.text"))
          .isEqualTo(each);
    }
  }

  @Test
  void aScheduledSheetKeepsItsEndWhetherAnAppMovesItOrSendsItAgain() throws Exception {
    JsonElement first = schedule("Match\n" + LINE, "2027-01-20T12:00:00Z");
    String text = fields(first, "params.text");
    String move = "PUT /api/v1/scheduled_statuses/" + fields(first, "id");
    assertThat(text).contains("; open until 2027-01-20T14:00 Europe/Berlin; at <Gym>");

    assertThat(
            List.of(
                json(alice, move, "scheduled_at", "2027-01-19T13:00:00Z"),
                schedule(text, "2027-01-19T13:00:00Z")))
        .map(moved -> fields(moved, "params.text", "params.poll.expires_in"))
        .containsOnly(text + " 86400");
    assertThat(refusal(as(alice, move, "scheduled_at", "2027-01-21T12:00:00Z")))
        .startsWith("422")
        .contains("ends at 2027-01-20T13:00:00Z");
  }

  @Test
  void aMistypedLinePostsNothing() throws Exception {
    for (String part : List.of("readers", "1 0", "12:30", "Berlin")) {
      assertThat(refusal(draft("Match\n" + LINE.replace(part, "x"), "")))
          .startsWith("422 The sign-up’s line");
    }
    assertThat(cluster.store().posts("alice")).isEmpty();
  }

  @Test
  void filtersMatchTheLocationButNotTheNotice() throws Exception {
    for (String phrase : List.of("anonymous", "gym")) {
      json(bob, "POST /api/v1/filters", "phrase", phrase, "context[]", "home");
    }
    assertThat(fields(json(bob, "GET /api/v1/statuses/" + create("Match", POLL)), "filtered"))
        .contains("gym")
        .doesNotContain("anonymous");
  }

  @Test
  void aRedraftKeepsOrganizersOneOptionAndALongAddress() throws Exception {
    String address = "https://maps.example.org/@52.5,13.4?a=1&b=" + "x".repeat(1_900);
    String text = "@team Match\n[parley:sign-up organizers; places 2; at %s]".formatted(address);
    JsonElement status =
        json(
            alice,
            "POST /api/v1/statuses",
            "status",
            text,
            "poll[options][]",
            "Drive",
            "poll[expires_in]",
            "3600");

    assertThat(fields(status, "content"))
        .contains("Where: <a href=\"%s\"".formatted(address.replace("&", "&amp;")));
    assertThat(fields(json(alice, "DELETE /api/v1/statuses/" + fields(status, "id")), "text"))
        .isEqualTo(text);
  }

  @Test
  void theContentSaysWhatHasChangedSinceAnAnswer() throws Exception {
    String id = create("Match at 10", POLL);
    String status = "/api/v1/statuses/" + id;
    vote(bob, id, "0");
    json(alice, "PUT " + status, "status", "Match at 11");
    correct(id, "'options': [{'position': 1, 'text': '<Walk>'}]");

    assertThat(fields(json(bob, "GET " + status), "content"))
        .contains(
            "Match at 11",
            "Changed by alice: text · “&lt;Walk&gt;” instead of “No”<br />You answered before");
    assertThat(fields(json(alice, "GET " + status), "content"))
        .contains("Changed by alice: text · “")
        .doesNotContain("You answered");
    assertThat(refusal(as(alice, "PUT " + status, "status", "Match", "poll[options][]", "Fly")))
        .startsWith("422 To change the options");
  }

  @Test
  void theAuthorLearnsOfAFreePlaceAndOfWhatAManagerDoes() throws Exception {
    FakePhone phone = subscribe(bob);
    String id = fields(draft(bob, "@team Match\n" + LINE, ""), "id");
    try (BufferedReader events = listen(bob, "user/notification")) {
      vote(bob, id, "1");
      removeAnswer(bob, "bob", id);
      assertThat(notified(events, phone, 1))
          .startsWith("mention private @team alice removed your answer");

      vote(alice, id, "0");
      removeAnswer(alice, "alice", id);
      assertThat(notified(events, phone, 2))
          .startsWith("mention private @team A place became free on your sign-up · Drive");

      correct(id, "'options': [{'position': 0, 'places': 2}]");
      assertThat(notified(events, phone, 3)).isEqualTo("update private @team Match");
      correct(id, "'cancel': true");
      assertThat(notified(events, phone, 4)).isEqualTo("update private @team Match");
    }
    assertThat(phone.rings())
        .extracting(ring -> ring.text("title") + ": " + ring.text("body"))
        .containsExactly(
            "alice removed your answer from a sign-up: Match",
            "A place became free on your sign-up: Match · Drive",
            "alice changed a sign-up: Match · number of places",
            "alice cancelled a sign-up: Match");
    JsonElement newest = json(bob, "GET /api/v1/notifications").getAsJsonArray().get(0);
    assertThat(fields(newest, "account.username", "status.poll.expired", "status.content"))
        .startsWith("alice true <p><strong>Cancelled by alice</strong></p>");
    assertThat(fields(json(bob, "GET /api/v2/notifications"), "accounts")).contains("alice");
  }

  private void correct(String id, String change) throws Exception {
    v1Json(
        alice, "PATCH /v1/posts/%s/sheet".formatted(id), "{'user': 'alice', %s}".formatted(change));
  }

  private void removeAnswer(String token, String owner, String id) throws Exception {
    JsonElement poll = v1Json(token, "GET /v1/posts/%s/poll?viewer=%s".formatted(id, owner), "");
    v1Json(
        alice,
        "POST /v1/posts/%s/sheet/removals".formatted(id),
        "{'user': 'alice', 'answer': %s}".formatted(fields(poll, "sheet.ownAnswer")));
  }

  private FakePhone subscribe(String token) throws Exception {
    FakePhone phone = SERVICE.phone();
    json(
        token,
        "POST /api/v1/push/subscription",
        "subscription[endpoint]",
        phone.endpoint(),
        "subscription[keys][p256dh]",
        phone.p256dh(),
        "subscription[keys][auth]",
        phone.auth(),
        "data[alerts][mention]",
        "1");
    return phone;
  }

  @Test
  void streamsAndSubscriptionsToMentionsGetRemindersChangesAndDeletions() throws Exception {
    FakePhone phone = subscribe(bob);
    String id = fields(draft("@team Match\n" + LINE, ""), "id");
    try (BufferedReader events = listen(bob, "user/notification")) {
      v1Json(alice, "POST /v1/posts/%s/sheet/reminders".formatted(id), "{'user': 'alice'}");
      assertThat(notified(events, phone, 1)).isEqualTo("mention private @team Match");

      vote(bob, id, "0");
      json(alice, "PUT /api/v1/statuses/" + id, "status", "@team Match indoors");
      assertThat(notified(events, phone, 2)).isEqualTo("update private @team Match indoors");

      json(alice, "DELETE /api/v1/statuses/" + id);
      assertThat(notified(events, phone, 3))
          .isEqualTo("mention direct A sign-up by alice that you answered was deleted");
    }
  }

  private String notified(BufferedReader events, FakePhone phone, int number) throws Exception {
    FakePhone.Ring ring = phone.runUntilRung(number).get(number - 1);
    JsonElement found = json(bob, "GET /api/v1/notifications/" + ring.id());
    assertThat(fields(JsonParser.parseString(next(events, "notification")), "id", "type"))
        .isEqualTo(ring.id() + " " + ring.text("notification_type"));
    return fields(found, "type", "status.visibility", "status.text");
  }
}
