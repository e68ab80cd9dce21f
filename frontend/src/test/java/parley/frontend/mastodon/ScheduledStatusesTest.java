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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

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

  private String scheduleOnTheWeb(String post) {
    String time = "publish_time { seconds: %d }".formatted(Instant.parse(NOON).getEpochSecond());
    return Long.toString(
        cluster
            .groupClient(1, "Bearer " + alice)
            .call(
                ParleyGrpc.getSchedulePostMethod(),
                "post { author: 'alice' request_id: 'web' text: 'tirp' %s } %s"
                    .formatted(post, time))
            .getId());
  }

  private Post published() {
    return cluster
        .groupClient(1, "Bearer " + alice)
        .call(ParleyGrpc.getListPostsMethod(), "author: 'alice'")
        .getPosts(0);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void aResentAnnouncementKeepsItsFlagAndFiles(boolean cancelsFirst, boolean postsNow)
      throws Exception {
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
    long picture = cluster.store().addPicture("alice", "");
    long document = cluster.store().addDocument("alice", "PDF").upload();
    String one =
        LIST
            + "/"
            + scheduleOnTheWeb(
                "announce: true pictures { id: %d description: 'a bus' } documents { id: %d name: 'Form [1].pdf' }"
                    .formatted(picture, document));
    cluster.store().setTime(cluster.store().timeMs() + 1_000);
    String text =
        fields(json(alice, "GET " + one), "params.text").replace("tirp", "trip") + "\nBring boots";

    if (cancelsFirst) {
      json(alice, "DELETE " + one);
    }
    json(alice, CREATE, "status", text, "media_ids[]", "" + picture, AT, postsNow ? "" : NOON);
    if (!cancelsFirst) {
      json(alice, "DELETE " + one);
    }
    pass("12:01");

    Post post = published();
    assertThat(post.getText()).isEqualTo("trip\nBring boots");
    assertThat(post.getAnnouncement()).isTrue();
    assertThat(post.getPictures(0).getDescription()).isEqualTo("a bus");
    assertThat(post.getDocuments(0).getName()).isEqualTo("Form [1].pdf");
    assertThat(as(bob, "GET /v1/posts/" + post.getIndex() + "/documents/0").statusCode())
        .isEqualTo(200);
  }

  @Test
  void aRedraftKeepsTheFlagAndIsRefusedWhileItNamesALostDocument() throws Exception {
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
    String line =
        "\n[parley:document %d Form.pdf]"
            .formatted(cluster.store().addDocument("alice", "PDF").upload());
    String first = post(alice, "Trip\n[parley:announcement]" + line);

    String text = fields(json(alice, "DELETE /api/v1/statuses/" + first), "text");

    assertThat(text).isEqualTo("Trip\n[parley:announcement]" + line);
    assertThat(refusal(as(alice, CREATE, "status", text)))
        .startsWith("422 A document is no longer available");
    post(alice, text.replace(line, ""));
    assertThat(published().getText()).isEqualTo("Trip");
    assertThat(published().getAnnouncement()).isTrue();
  }

  @Test
  void theLinesForAFlagOrADocumentGrantNothing() throws Exception {
    long alices = cluster.store().addDocument("alice", "PDF").upload();

    assertThat(as(bob, CREATE, "status", "hi\n[parley:announcement]").statusCode()).isEqualTo(403);
    assertThat(as(bob, CREATE, "status", "[parley:document " + alices + " a.pdf]").statusCode())
        .isEqualTo(422);
  }

  @Test
  void aPictureIsDescribedUntilItsPostAppears() throws Exception {
    long picture = cluster.store().addPicture("alice", "a car");
    String one =
        LIST
            + "/"
            + scheduleOnTheWeb("pictures { id: %d description: 'a bus' }".formatted(picture));
    String describe = "PUT /api/v1/media/" + picture;

    json(alice, describe, "description", "a car");
    assertThat(json(alice, "GET " + one).toString()).contains("a car").doesNotContain("a bus");
    pass("12:01");

    assertThat(published().getPictures(0).getDescription()).isEqualTo("a car");
    assertThat(as(alice, describe, "description", "a van").statusCode()).isEqualTo(422);
  }

  @Test
  void aDraftWaitsWithoutHoldingUpOtherPosts() throws Exception {
    String far = "9999-01-03T00:00:00.000Z";
    JsonElement draft =
        json(
            alice,
            CREATE,
            "status",
            "draft",
            AT,
            far,
            "poll[options][]",
            "a",
            "poll[options][]",
            "b",
            "poll[expires_in]",
            "600");
    String one = LIST + "/" + fields(draft, "id");
    schedule("soon", "public");
    pass("12:01");

    assertThat(fields(draft, AT, "params.poll.expires_in")).isEqualTo(far + " 600");
    assertThat(json(alice, "GET " + LIST).getAsJsonArray()).containsExactly(draft);
    assertThat(as(alice, "GET /v1/users/alice/scheduled").body()).contains("9999-01-03T00:10:00");
    assertThat(refusal(as(alice, "PUT " + one, AT, "9999-12-31T23:59:00Z")))
        .startsWith("422 The poll would end after the year 9999");
    assertThat(refusal(as(alice, "PUT " + one, AT, "+999999999-01-01T00:00:00Z")))
        .contains("before the year 10000");

    json(alice, "PUT " + one, AT, "2027-01-16T13:00:00Z");
    pass("13:01");
    assertThat(cluster.store().posts("alice")).containsExactly("soon", "draft");
    assertThat(
            published().getPoll().getEndTime().getSeconds()
                - published().getCreateTime().getSeconds())
        .isBetween(600L, 603L);
  }
}
