package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.advance;

import com.google.gson.JsonElement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;

/** Apps schedule statuses, and learn when polls end. */
class ScheduledStatusesTest extends MastodonTest {
  private static final String CREATE = "POST /api/v1/statuses";
  private static final String LIST = "/api/v1/scheduled_statuses";
  private static final String AT = "scheduled_at";
  private static final String NOON = "2027-01-16T12:00:00.000Z";

  @BeforeEach
  void setClock() {
    pass("08:00");
  }

  private void pass(String time) {
    cluster.store().setTime(Instant.parse("2027-01-16T" + time + ":00Z").toEpochMilli());
    advance(Duration.ofSeconds(3));
  }

  private String schedule(String text, String visibility) throws Exception {
    return fields(
        json(alice, CREATE, "status", text, "visibility", visibility, AT, NOON),
        "params.visibility",
        "params.text");
  }

  @Test
  void aStatusIsListedMovedAndCancelled() throws Exception {
    JsonElement created = json(alice, CREATE, "status", "later", AT, NOON);
    String one = LIST + "/" + fields(created, "id");

    assertThat(fields(created, AT, "params.text", "media_attachments"))
        .isEqualTo(NOON + " later []");
    assertThat(json(alice, "GET " + LIST).getAsJsonArray()).containsExactly(created);
    assertThat(as(bob, "GET " + one).statusCode()).isEqualTo(404);
    assertThat(fields(json(alice, "PUT " + one, AT, "2027-01-16T15:00:00+02:00"), AT))
        .isEqualTo("2027-01-16T13:00:00.000Z");
    assertThat(as(alice, "PUT " + one, AT, "2020-01-01T00:00:00").statusCode()).isEqualTo(422);
    assertThat(as(alice, "DELETE " + one).body()).isEqualTo("{}");
    assertThat(as(alice, "GET " + one).statusCode()).isEqualTo(404);
  }

  @Test
  void aStatusKeepsItsAudience() throws Exception {
    for (String visibility : List.of("direct", "private")) {
      assertThat(
              as(alice, CREATE, "status", "@bob hi", "visibility", visibility, AT, NOON)
                  .statusCode())
          .isEqualTo(422);
    }
    cluster.store().createGroup("class5b", "alice");
    cluster.store().commit(new Command.SetLocked("alice", true));

    assertThat(schedule("@class5b trip", "public")).isEqualTo("private @class5b trip");
    assertThat(schedule("friends", "private")).isEqualTo("private friends");
    pass("12:01");
    assertThat(json(alice, "GET " + LIST).getAsJsonArray()).isEmpty();
    assertThat(json(bob, "GET /api/v1/timelines/public").getAsJsonArray()).isEmpty();
  }

  @Test
  void theAuthorLearnsOfARefusal() throws Exception {
    cluster.store().commit(new Command.SetLocked("alice", true));
    schedule("friends", "private");
    cluster.store().commit(new Command.SetLocked("alice", false));
    pass("12:01");

    JsonElement told =
        json(alice, "GET /api/v1/notifications?types=mention").getAsJsonArray().get(0);
    assertThat(fields(told, "type", "status.visibility", "status.content"))
        .isEqualTo("mention direct <p>A scheduled post was not published</p>");
    assertThat(json(alice, "GET /api/v1/notifications/" + fields(told, "id"))).isEqualTo(told);
    assertThat(json(bob, "GET /api/v1/notifications").getAsJsonArray()).isEmpty();
  }

  @Test
  void aScheduledPollEndsWithANotification() throws Exception {
    JsonElement created =
        json(
            alice,
            CREATE,
            "status",
            "When?",
            AT,
            NOON,
            "poll[options][]",
            "Mon",
            "poll[options][]",
            "Tue",
            "poll[expires_in]",
            "600");
    assertThat(fields(created, "params.poll.expires_in")).isEqualTo("600");
    pass("12:01");
    pass("12:12");

    assertThat(json(alice, "GET /api/v1/notifications").getAsJsonArray())
        .extracting(one -> fields(one, "type", "status.poll.expired"))
        .containsExactly("poll true");
  }

  @Test
  void anAppEditsAStatusWithAPictureByDeletingAndResendingIt() throws Exception {
    String picture = Long.toString(cluster.store().addPicture("alice", "a bus"));
    String id =
        fields(json(alice, CREATE, "status", "tirp", "media_ids[]", picture, AT, NOON), "id");

    json(alice, "DELETE " + LIST + "/" + id);
    JsonElement edited = json(alice, CREATE, "status", "trip", "media_ids[]", picture, AT, NOON);

    assertThat(fields(edited, "params.media_ids")).contains(picture);
    assertThat(json(alice, "GET " + LIST).getAsJsonArray()).containsExactly(edited);
  }
}
