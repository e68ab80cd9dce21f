package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.FakeCluster;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;

/** Apps edit posts, and learn of edits while they look. */
class EditsTest extends MastodonTest {
  private static final String STATUSES = " /api/v1/statuses/";

  EditsTest() {
    super(withTime());
  }

  /** An edit without a time would leave no mark. */
  private static FakeCluster withTime() {
    FakeCluster cluster = new FakeCluster();
    cluster.store().setTime(1_800_000_000_000L);
    return cluster;
  }

  private JsonObject edit(String id, String... fields) throws Exception {
    return json(alice, "PUT" + STATUSES + id, fields).getAsJsonObject();
  }

  private static List<String> descriptions(JsonObject status) {
    return fieldsOfEach(status.get("media_attachments"), "description");
  }

  @Test
  void anEditedPostKeepsItsIdItsLikesAndItsLanguage() throws Exception {
    String id =
        fields(
            json(
                alice,
                "POST /api/v1/statuses",
                "status",
                "Tae",
                "spoiler_text",
                "w",
                "language",
                "en",
                "visibility",
                "unlisted"),
            "id");
    json(bob, "POST" + STATUSES + id + "/favourite");
    assertThat(fields(json(bob, "GET" + STATUSES + id), "edited_at")).isEqualTo("null");

    JsonObject edited = edit(id, "status", "#Tea, @bob?");

    assertThat(fields(edited, "id", "text", "favourites_count", "language", "visibility"))
        .isEqualTo(id + " #Tea, @bob? 1 en unlisted");
    assertThat(fields(edited, "spoiler_text")).isEmpty();
    assertThat(fieldsOfEach(edited.get("mentions"), "acct")).containsExactly("bob");
    assertThat(fields(edited, "edited_at")).matches("[\\d-]+T[\\d:.]+Z");
    assertThat(json("", "GET" + STATUSES + id)).isEqualTo(edited);
    assertThat(fields(json(alice, "GET" + STATUSES + id + "/source"), "text"))
        .isEqualTo("#Tea, @bob?");
    assertThat(
            fieldsOfEach(
                json("", "GET" + STATUSES + id + "/history"),
                "content",
                "created_at",
                "account.acct"))
        .containsExactly(
            "<p>The earlier text was erased when this post was edited.</p> "
                + fields(edited, "created_at", "account.acct"),
            fields(edited, "content", "edited_at", "account.acct"));
  }

  @ParameterizedTest
  @CsvSource({"public, unlisted", "unlisted, public"})
  void anEditWithAnotherVisibilityIsRefused(String present, String other) throws Exception {
    String id = fields(json(alice, "POST /api/v1/statuses?status=Tae&visibility=" + present), "id");
    assertThat(refusal(as(alice, "PUT" + STATUSES + id, "status", "Tea", "visibility", other)))
        .startsWith("422 This post is %s, and an edit can't change that.".formatted(present));
    assertThat(fields(edit(id, "status", "Tea", "visibility", present), "text")).isEqualTo("Tea");
  }

  @Test
  void anEditThatAsksForFewerReadersIsRefused() throws Exception {
    String id = post(alice, "Tea");
    for (String visibility : List.of("direct", "private")) {
      assertThat(
              refusal(
                  as(
                      alice,
                      "PUT" + STATUSES + id,
                      "status",
                      "@bob A secret",
                      "visibility",
                      visibility)))
          .startsWith("422")
          .contains("This post is public, and an edit can't change that.");
    }
    assertThat(fields(json("", "GET" + STATUSES + id), "text")).isEqualTo("Tea");
  }

  @Test
  void picturesKeepTheirDescriptionsUnlessTheAppSendsNewOnes() throws Exception {
    String one = Long.toString(cluster.store().addPicture("alice", "As uploaded"));
    String two = Long.toString(cluster.store().addPicture("alice", "A dog"));
    String id =
        fields(
            json(
                alice,
                "POST /api/v1/statuses",
                "media_ids[]",
                one,
                "media_attributes[0][id]",
                one,
                "media_attributes[0][description]",
                "A cat"),
            "id");

    assertThat(descriptions(edit(id, "media_ids[]", two, "media_ids[]", one)))
        .containsExactly("A dog", "A cat");

    String phanpys =
        """
        {"status": "Pets", "spoiler_text": "", "language": "en", "sensitive": true, "media_ids": ["%s", "%s"],
         "media_attributes": [{"id": "%1$s", "description": null}, {"id": "%2$s", "description": "A wolf"}]}
        """
            .formatted(one, two);
    JsonObject edited =
        http.json(
            "PUT" + STATUSES + id,
            phanpys,
            "authorization",
            "Bearer " + alice,
            "content-type",
            "application/json");
    assertThat(descriptions(edited)).containsExactly("A cat", "A wolf");
    assertThat(fields(edited, "sensitive")).isEqualTo("true");

    String rails =
        "PUT%s%s?%s"
            .formatted(
                STATUSES,
                id,
                form(
                    "media_ids",
                    one,
                    "media_ids",
                    two,
                    "media_attributes%5B%5D%5Bid%5D",
                    one,
                    "media_attributes%5B%5D%5Bid%5D",
                    two,
                    "media_attributes%5B%5D%5Bdescription%5D",
                    "1"));
    assertThat(refusal(as(alice, rails))).startsWith("422 Send the same fields");
    assertThat(
            descriptions(
                json(alice, rails, "media_attributes[][description]", "2").getAsJsonObject()))
        .containsExactly("1", "2");

    assertThat(descriptions(edit(id, "status", "No pets"))).isEmpty();
  }

  @Test
  void onlyTheAuthorEditsAndOnlyToSomethingThatCouldBePosted() throws Exception {
    String id = post(alice, "Mine");
    String boost = fields(json(alice, "POST" + STATUSES + id + "/reblog"), "id");
    cluster.store().setStanding("bob", Standing.ADMINISTRATOR);
    String put = "PUT" + STATUSES + id;
    assertThat(as(bob, put, "status", "Ours").statusCode()).isEqualTo(404);
    assertThat(as("alice.guessed", put, "status", "Ours").statusCode()).isEqualTo(401);
    assertThat(as(alice, "PUT" + STATUSES + boost, "status", "Ours").statusCode()).isEqualTo(404);
    assertThat(refusal(as(alice, put, "status", " "))).startsWith("422 The post is empty");
    assertThat(refusal(as(alice, put, "status", "x", "poll[options][]", "a")))
        .startsWith("422 An edit can't add or change a poll");
    assertThat(fields(edit(id, "status", "Mine"), "text", "edited_at")).isEqualTo("Mine null");
  }

  @Test
  void anEditComesToTheStreamsThatMayShowThePost() throws Exception {
    String unlisted =
        fields(
            json(alice, "POST /api/v1/statuses", "status", "#tea", "visibility", "unlisted"), "id");
    String plain = post(alice, "Water");
    String tagged = post(alice, "#tea");
    String carol = newUser("carol");
    String dora = newUser("dora");
    json(carol, "POST /api/v1/accounts/1/follow");
    json(dora, "POST /api/v1/accounts/1/mute");
    try (BufferedReader follower = listen(carol, "user");
        BufferedReader stranger = listen(bob, "user");
        BufferedReader all = listen(bob, "public");
        BufferedReader tea = listen(bob, "hashtag?tag=Tea");
        BufferedReader muting = listen(dora, "public")) {
      edit(unlisted, "status", "Green #tea");
      edit(plain, "status", "Hot water");
      edit(tagged, "status", "Black #tea");

      assertEdits(follower, "Green #tea", "Hot water", "Black #tea");
      assertEdits(stranger, "Hot water", "Black #tea");
      assertEdits(all, "Hot water", "Black #tea");
      assertEdits(tea, "Black #tea");
      String marker = post(bob, "Marker");
      assertThat(fields(JsonParser.parseString(next(muting, "update")), "id")).isEqualTo(marker);
    }
  }

  private static void assertEdits(BufferedReader events, String... texts) throws Exception {
    for (String text : texts) {
      JsonElement status = JsonParser.parseString(next(events, "status.update"));
      assertThat(fields(status, "text")).isEqualTo(text);
    }
  }

  @Test
  void aPostedPictureIsDescribedOnlyByAnEdit() throws Exception {
    String posted = Long.toString(cluster.store().addPicture("alice", "A cat"));
    String added = Long.toString(cluster.store().addPicture("alice", "A dog"));
    String id = fields(json(alice, "POST /api/v1/statuses", "media_ids[]", posted), "id");
    edit(id, "media_ids[]", posted, "media_ids[]", added);
    for (String picture : List.of(posted, added)) {
      assertThat(refusal(as(alice, "PUT /api/v1/media/" + picture, "description", "A wolf")))
          .isEqualTo(
              "422 This picture is already posted. Edit the post to change its description.");
    }

    // Neither an open report nor a closed one may show in the answer.
    long closed =
        Long.parseLong(
            fields(json(bob, "POST /api/v1/reports?account_id=1&status_ids=" + id), "id"));
    cluster.operator(1).call(ParleyGrpc.getCloseReportMethod(), "index: " + closed);
    json(bob, "POST /api/v1/reports?account_id=1&status_ids=" + id);
    json(alice, "DELETE" + STATUSES + id);
    for (String picture : List.of(posted, added)) {
      JsonElement redrafted = json(alice, "PUT /api/v1/media/" + picture, "description", "A wolf");
      assertThat(fields(redrafted, "description")).isEqualTo("A wolf");
    }
  }
}
