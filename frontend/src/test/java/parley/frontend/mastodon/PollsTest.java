package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.settle;

import com.google.common.collect.ObjectArrays;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Apps create polls, vote in them, and edit or redraft their posts. */
class PollsTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private static final String[] DAYS = {
    "status",
    "When?",
    "poll[options][]",
    "Mon ",
    "poll[options][]",
    "<Tue>",
    "poll[options][]",
    "",
    "poll[expires_in]",
    "3600"
  };
  private static final String[] RESULTS = {"poll.voters_count", "poll.voted", "poll.own_votes"};

  private static String[] days(String... more) {
    return ObjectArrays.concat(DAYS, more, String.class);
  }

  private String ask(String... more) throws Exception {
    return fields(json(alice, CREATE, days(more)), "id");
  }

  private HttpResponse<String> vote(String token, String id, String choice) throws Exception {
    return as(token, "POST /api/v1/polls/%s/votes".formatted(id), "choices[]", choice);
  }

  private JsonObject sendJson(String token, String what, String body) throws Exception {
    return http.json(
        what,
        body.replace('\'', '"'),
        "authorization",
        "Bearer " + token,
        "content-type",
        "application/json");
  }

  @Test
  void aFormCreatesAPollWithAllFieldsOfMastodon() throws Exception {
    JsonElement status = json(alice, CREATE, DAYS);
    String id = fields(status, "id");

    assertThat(fields(status, RESULTS)).isEqualTo("0 false []");
    assertThat(JsonParser.parseString(vote(bob, id, "1").body()))
        .isEqualTo(json(bob, "GET /api/v1/polls/" + id))
        .isEqualTo(
            JsonParser.parseString(
                """
                {"id": "%s", "expires_at": "%s", "expired": false, "multiple": false, "votes_count": 1,
                 "voters_count": 1, "voted": true, "own_votes": [1], "emojis": [],
                 "options": [{"title": "Mon", "votes_count": 0}, {"title": "<Tue>", "votes_count": 1}]}
                """
                    .formatted(id, fields(status, "poll.expires_at"))));
  }

  @Test
  void jsonCreatesAPollWhoseTotalsAreNullUntilItEnds() throws Exception {
    String id =
        fields(
            sendJson(
                alice,
                CREATE,
                "{'status': 'When?', 'poll': {'options': ['a', 'b'], 'expires_in': 300, 'multiple':"
                    + " true, 'hide_totals': true}}"),
            "id");
    JsonObject open =
        sendJson(bob, "POST /api/v1/polls/%s/votes".formatted(id), "{'choices': [0, '1']}");
    cluster.store().setTime(Instant.parse(fields(open, "expires_at")).toEpochMilli());
    settle();
    JsonObject ended = json("", "GET /api/v1/polls/" + id).getAsJsonObject();

    assertThat(fields(open, "multiple", "own_votes", "votes_count")).isEqualTo("true [0,1] 1");
    assertThat(fieldsOfEach(open.get("options"), "votes_count")).containsExactly("null", "null");
    assertThat(fields(ended, "expired", "votes_count", "voters_count")).isEqualTo("true 2 1");
    assertThat(fieldsOfEach(ended.get("options"), "votes_count")).containsExactly("1", "1");
    assertThat(refusal(vote(alice, id, "0"))).isEqualTo("422 The poll has ended.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "{}", "{'options': ['', ''], 'expires_in': 300}"})
  void anEmptyPollIsNone(String poll) throws Exception {
    assertThat(
            fields(sendJson(alice, CREATE, "{'status': 'x', 'poll': %s}".formatted(poll)), "poll"))
        .isEqualTo("null");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u00A0", "\u200B \u2060"})
  void anInvisibleOptionIsRefused(String option) throws Exception {
    assertThat(refusal(as(alice, CREATE, days("poll[options][]", option))))
        .startsWith("422 An option is blank");
  }

  @Test
  void aPollWithoutTextIsRefusedForItsMissingQuestion() throws Exception {
    assertThat(
            List.of(
                as(alice, CREATE + "?status=+", DAYS),
                as(alice, "PUT /api/v1/statuses/" + ask(), "status", "")))
        .allSatisfy(it -> assertThat(refusal(it)).startsWith("422 The poll has no question"));
  }

  @Test
  void wrongAndRepeatedVotesAreRefused() throws Exception {
    String id = ask();
    for (String choice : List.of("", "2", "-1", "Mon", "4294967296")) {
      assertThat(refusal(vote(bob, id, choice))).as(choice).startsWith("422");
    }
    vote(bob, id, "0");

    assertThat(refusal(vote(bob, id, "1"))).startsWith("422 You have already voted");
    assertThat(refusal(vote(bob, post(alice, "plain"), "0"))).startsWith("404");
  }

  @Test
  void pagesShowEachReaderTheCurrentTotalsAndOnlyTheirOwnVote() throws Exception {
    String id = ask();
    String page = "GET /api/v1/timelines/public";
    assertThat(fieldsOfEach(json(bob, page), RESULTS)).containsExactly("0 false []");
    vote(bob, id, "1");

    assertThat(fieldsOfEach(json(bob, page), RESULTS)).containsExactly("1 true [1]");
    assertThat(fieldsOfEach(json(alice, page), RESULTS)).containsExactly("1 false []");
  }

  @Test
  void anEditMayResendOrOmitThePollButNotChangeIt() throws Exception {
    cluster.store().setTime(1_800_000_000_000L);
    String id = ask();
    String put = "PUT /api/v1/statuses/" + id;
    String poll = vote(alice, id, "1").body();

    assertThat(fields(json(alice, put, "status", "When? Day?"), "text", "poll"))
        .isEqualTo("When? Day? " + poll);
    assertThat(
            fields(
                sendJson(
                    alice,
                    put,
                    "{'status': 'When? Day? Date?', 'poll': {'options': ['Mon ', '<Tue>'],"
                        + " 'expires_in': -5, 'multiple': false}}"),
                "text",
                "poll"))
        .isEqualTo("When? Day? Date? " + poll);
    for (String field : List.of("poll[options][]", "poll[multiple]", "poll[hide_totals]")) {
      assertThat(refusal(as(alice, put, days(field, "1"))))
          .startsWith("422 An edit can't add or change a poll");
    }
    assertThat(
            fields(
                json(alice, "GET /api/v1/statuses/%s/history".formatted(id))
                    .getAsJsonArray()
                    .get(1),
                "poll"))
        .isEqualTo(poll);
  }

  @Test
  void aDeletionReturnsThePollAndItsRedraftStartsWithoutVotes() throws Exception {
    String id = ask();
    String poll = vote(alice, id, "1").body();

    assertThat(fields(json(alice, "DELETE /api/v1/statuses/" + id), "text", "poll"))
        .isEqualTo("When? " + poll);
    assertThat(refusal(vote(bob, id, "0"))).startsWith("404");
    assertThat(fields(vote(alice, ask(), "0"), "votes_count", "own_votes")).isEqualTo("1 [0]");
  }

  @Test
  void streamsBringNewPollsAndTheResultsOfBoostedAndEditedOnes() throws Exception {
    cluster.store().follow("bob", "alice");
    String id = ask();
    try (BufferedReader events = listen(bob, "user")) {
      ask();
      assertThat(fields(JsonParser.parseString(next(events, "update")), RESULTS))
          .isEqualTo("0 false []");
      String poll = vote(bob, id, "1").body();

      json(bob, "POST /api/v1/statuses/%s/reblog".formatted(id));
      assertThat(fields(JsonParser.parseString(next(events, "update")), "reblog.poll"))
          .isEqualTo(poll);
      json(alice, "PUT /api/v1/statuses/" + id, "status", "When? Day?");
      assertThat(fields(JsonParser.parseString(next(events, "status.update")), "poll"))
          .isEqualTo(poll);
    }
  }

  @Test
  void groupsHavePollsButDirectMessagesDoNot() throws Exception {
    cluster.store().createGroup("class5b", "alice", "bob");
    String id = fields(json(alice, CREATE + "?status=@class5b+When", DAYS), "id");

    assertThat(fields(vote(bob, id, "0"), "own_votes")).isEqualTo("[0]");
    assertThat(refusal(vote(newUser("eve"), id, "0"))).startsWith("404");
    assertThat(refusal(as(alice, CREATE + "?status=@bob+When", days("visibility", "direct"))))
        .startsWith("422 A direct message can't have a poll");
  }

  @Test
  void filtersMatchOptions() throws Exception {
    json(bob, "POST /api/v1/filters", "phrase", "tue", "context[]", "home");

    assertThat(fields(json(bob, "GET /api/v1/statuses/" + ask()), "filtered")).contains("tue");
  }

  @ParameterizedTest
  @ValueSource(strings = {"v1", "v2"})
  void theInstanceAnnouncesTheLimits(String version) throws Exception {
    JsonElement limits =
        JsonParser.parseString(
            fields(json("", "GET /api/%s/instance".formatted(version)), "configuration.polls"));

    assertThat(
            fields(
                limits,
                "max_options",
                "max_characters_per_option",
                "min_expiration",
                "max_expiration"))
        .isEqualTo("10 100 300 2678400");
  }
}
