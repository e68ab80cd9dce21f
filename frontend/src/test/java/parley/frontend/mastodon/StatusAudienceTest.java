package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.advance;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.log.CommunitySettings.Joiners;
import parley.testing.Sampled;

/** No status gets more readers than its fields, or its author's default, allow. */
@Tag("exhaustive")
class StatusAudienceTest extends MastodonTest {
  private static final String UPDATE = "PATCH /api/v1/accounts/update_credentials";
  private static final String POST = "POST /api/v1/statuses";
  private static final String LATER = "2027-01-16T12:00:00.000Z";
  private static final String OWN = "GET /api/v1/accounts/1/statuses";
  private static final String PREFERENCES = " /v1/users/alice/preferences";

  @BeforeEach
  void setTime() {
    cluster.store().setTime(Instant.parse(LATER).minusSeconds(3_600).toEpochMilli());
    advance(Duration.ofSeconds(3));
  }

  private void lockWithDefault() throws Exception {
    assertThat(
            fields(
                json(alice, UPDATE, "locked", "true", "source[privacy]", "private"),
                "source.privacy"))
        .isEqualTo("private");
  }

  private JsonElement v1(String what, String body) throws Exception {
    return http.json(
        what, body, "authorization", "Bearer " + alice, "content-type", "application/json");
  }

  private String visibility(String... status) throws Exception {
    return fields(json(alice, POST, status), "visibility");
  }

  @Test
  @Sampled
  void theDefaultAppliesToAStatusWithoutVisibility() throws Exception {
    lockWithDefault();
    assertThat(fields(json(alice, "GET /api/v1/preferences"), "posting:default:visibility"))
        .isEqualTo("private");
    assertThat(fields(json(alice, "GET /v1/community"), "followersOnlyDefault")).isEqualTo("true");
    assertThat(visibility("status", "Friends")).isEqualTo("private");
    assertThat(
            fields(
                json(alice, POST, "status", "Later", "scheduled_at", LATER), "params.visibility"))
        .isEqualTo("private");
    assertThat(ids(bob, OWN)).isEmpty();
    assertThat(refusal(as(alice, POST, "status", "Yes", "in_reply_to_id", post(bob, "Tea?"))))
        .contains("422", "a reply keeps its audience");
    assertThat(visibility("status", "All", "visibility", "public")).isEqualTo("public");
  }

  @Test
  void unlockingKeepsTheDefaultUntilTheUserChangesIt() throws Exception {
    lockWithDefault();
    assertThat(fields(json(alice, UPDATE, "locked", "false"), "locked", "source.privacy"))
        .isEqualTo("false private");
    assertThat(refusal(as(alice, POST, "status", "Friends"))).contains("422", "lock your account");
    assertThat(ids(alice, OWN)).isEmpty();

    json(alice, UPDATE, "source[privacy]", "public");
    assertThat(visibility("status", "All")).isEqualTo("public");
  }

  /** Clients of release 1.0 know only {@code unlisted}. */
  @Test
  void olderReadersOfTheDefaultSeeUnlistedAndCannotClearIt() throws Exception {
    v1("PATCH" + PREFERENCES, "{\"followersOnly\": true}");
    assertThat(
            fields(v1("PATCH" + PREFERENCES, "{\"unlisted\": false}"), "followersOnly", "unlisted"))
        .isEqualTo("true true");
    assertThat(
            fields(
                v1("POST /v1/users/alice/posts", "{\"text\": \"Hi\", \"requestId\": \"1\"}"),
                "unlisted"))
        .isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource({
    "visibility, list:7",
    "visibility, circle",
    "visibility, limited",
    "visibility, mutual",
    "visibility, mutuals_only",
    "visibility, personal",
    "circle_id, 7",
    "group_id, 7",
    "in_reply_to_conversation_id, 7",
    "expires_in, 3600",
    "expires_at, 2030-01-01T00:00:00Z",
    "scheduled_in, 3600",
    "preview, true"
  })
  void anUnknownLimitIsRefusedEverywhere(String field, String value) throws Exception {
    json(alice, UPDATE, "locked", "true");
    v1("POST /v1/groups", "{\"user\": \"alice\", \"group\": \"choir\"}");
    String open = post(alice, "Hi");
    String thread = fields(json(alice, POST, "status", "Hi", "visibility", "private"), "id");
    String message = fields(json(alice, POST, "status", "@bob Hi", "visibility", "direct"), "id");
    String later = fields(json(alice, POST, "status", "Hi", "scheduled_at", LATER), "id");
    List<String> before = ids(alice, "GET /api/v1/timelines/home");

    for (String what :
        List.of(
            POST + "?status=x",
            POST + "?status=@choir+x",
            POST + "?status=x&in_reply_to_id=" + thread,
            POST + "?status=x&in_reply_to_id=" + message,
            POST + "?status=x&scheduled_at=" + LATER,
            POST + "/" + open + "/reblog",
            "PUT /api/v1/statuses/" + open + "?status=x",
            "PUT /api/v1/scheduled_statuses/" + later)) {
      assertThat(refusal(as(alice, what, field, value)))
          .as(what)
          .contains("422", "the option " + field);
    }
    assertThat(ids(alice, "GET /api/v1/timelines/home")).isEqualTo(before);
  }

  @Test
  void aScheduledStatusCannotSeemToBecomePrivate() throws Exception {
    String id = fields(json(alice, POST, "status", "Hi", "scheduled_at", LATER), "id");
    String change = "PUT /api/v1/scheduled_statuses/" + id;
    assertThat(refusal(as(alice, change, "visibility", "private"))).contains("This post is public");
    assertThat(fields(json(alice, change, "visibility", "public"), "id")).isEqualTo(id);
  }

  @ParameterizedTest
  @CsvSource({"local_only, true", "federated, false", "visibility, local"})
  void localOnlyNeedsAClosedCommunity(String field, String value) throws Exception {
    String id = post(alice, "Hi");
    for (String what : List.of(POST, POST + "/" + id + "/reblog", "PUT /api/v1/statuses/" + id)) {
      assertThat(refusal(as(alice, what, "status", "x", field, value)))
          .contains("422", "local-only");
    }
    setCommunity(true, Joiners.INVITED);
    assertThat(visibility("status", "x", field, value)).isEqualTo("public");
    json(alice, "PUT /api/v1/statuses/" + id, "status", "x", field, value);
  }

  @Test
  void localOnlyHoldsForFollowers() throws Exception {
    lockWithDefault();
    assertThat(visibility("status", "x", "local_only", "true")).isEqualTo("private");
  }

  @ParameterizedTest
  @CsvSource({
    "local_only, false",
    "expires_in, 0",
    "circle_id, ''",
    "preview, false",
    "to[], bob",
    "quote_approval_policy, nobody",
    "interaction_policy[can_reply][always][], author",
    "searchability, private"
  })
  void aFieldThatExcludesNoReaderIsIgnored(String field, String value) throws Exception {
    assertThat(visibility("status", "Hi", field, value)).isEqualTo("public");
  }

  @Test
  void aMessageReachesOnlyThoseInTo() throws Exception {
    newUser("carol");
    assertThat(
            refusal(
                as(alice, POST, "status", "@bob @carol Hi", "visibility", "direct", "to[]", "bob")))
        .contains("422", "unexpected accounts: @carol");
    assertThat(visibility("status", "@bob Hi", "visibility", "direct", "to[]", "Bob"))
        .isEqualTo("direct");
  }
}
