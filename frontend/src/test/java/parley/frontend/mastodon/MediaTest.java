package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.host.PictureFormats;
import parley.frontend.call.AccessToken;
import parley.frontend.error.ApiError;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeConverter;
import parley.frontend.fake.Photos;
import parley.frontend.fake.Simulation;
import parley.frontend.pictures.RedraftKey;
import parley.log.Command;
import parley.proto.v1.ErrorReason;
import parley.testing.Sampled;

/** Apps upload pictures and clips, and show them in posts and as avatars. */
@Tag("exhaustive")
class MediaTest extends MastodonTest {
  private static final String LINE = "\r\n";
  private static final String BOUNDARY = "--------------------------9051914041544843365972754266";

  private static final String MULTIPART = "multipart/form-data; boundary=" + BOUNDARY;

  private static final String ATTACHMENT =
      """
      {"id": "ID", "type": "image", "url": "URL", "preview_url": "URL/small", "remote_url": null,
       "preview_remote_url": null, "text_url": null, "meta": {
         "original": {"width": 1000, "height": 500, "size": "1000x500", "aspect": 2.0},
         "small": {"width": 640, "height": 320, "size": "640x320", "aspect": 2.0}},
       "description": "A night", "blurhash": "L00000fQfQfQfQfQfQfQfQfQfQfQ"}
      """;

  /** A form as apps send it, with fields in front of a file or behind it. */
  private static final class Form {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Form field(String name, String value) {
      return part("name=\"%s\"".formatted(name), value.getBytes(StandardCharsets.UTF_8));
    }

    Form file(String name, byte[] content) {
      return part(
          "name=\"%s\"; filename=\"photo.jpg\"%sContent-Type: image/jpeg".formatted(name, LINE),
          content);
    }

    /** A field for a file that nobody has touched, as browsers send it. */
    Form untouched(String name) {
      return part(
          "name=\"%s\"; filename=\"\"%sContent-Type: application/octet-stream"
              .formatted(name, LINE),
          new byte[0]);
    }

    private Form part(String head, byte[] content) {
      String start =
          "--" + BOUNDARY + LINE + "Content-Disposition: form-data; " + head + LINE + LINE;
      bytes.writeBytes(start.getBytes(StandardCharsets.UTF_8));
      bytes.writeBytes(content);
      bytes.writeBytes(LINE.getBytes(StandardCharsets.UTF_8));
      return this;
    }

    byte[] end() {
      bytes.writeBytes(("--" + BOUNDARY + "--" + LINE).getBytes(StandardCharsets.UTF_8));
      return bytes.toByteArray();
    }
  }

  private HttpResponse<String> send(String what, Form form) throws Exception {
    return send(what, "boundary=" + BOUNDARY, form);
  }

  private HttpResponse<String> send(String what, String ofType, Form form) throws Exception {
    return sendAs(what, "multipart/form-data; " + ofType, form);
  }

  private HttpResponse<String> sendAs(String what, String type, Form form) throws Exception {
    return Simulation.finished(begin(what, type, BodyPublishers.ofByteArray(form.end()))).join();
  }

  private CompletableFuture<HttpResponse<String>> begin(
      String what, String type, BodyPublisher body) {
    String[] words = what.split(" ");
    return http.client()
        .sendAsync(
            http.request(words[1])
                .header("authorization", "Bearer " + alice)
                .header("content-type", type)
                .method(words[0], body)
                .build(),
            BodyHandlers.ofString());
  }

  /** Returns the path at which the app polls. The form claims that the file is a photo. */
  private String uploadClip(byte[] file) throws Exception {
    Form form = new Form().file("file", file).field("description", "A cat");
    HttpResponse<String> answer = send("POST /api/v2/media", form);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
    assertThat(fields(answer, "url")).isEqualTo("null");
    return "/api/v1/media/" + fields(answer, "id");
  }

  private JsonObject upload(Form form) throws Exception {
    HttpResponse<String> answer = send("POST /api/v2/media", form);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JsonParser.parseString(answer.body()).getAsJsonObject();
  }

  private static JsonArray attachments(JsonObject status) {
    return status.getAsJsonArray("media_attachments");
  }

  @Test
  @Sampled
  void aPictureIsUploadedDescribedAndPosted() throws Exception {
    byte[] photo = Photos.jpeg(1_000, 500);
    JsonObject first = upload(new Form().field("description", "A night").file("file", photo));
    String id = fields(first, "id");
    String url = fields(first, "url");
    assertThat(url).startsWith("http://127.0.0.1:%d/media/".formatted(http.port()));
    assertThat(first)
        .isEqualTo(JsonParser.parseString(ATTACHMENT.replace("ID", id).replace("URL", url)));

    // Tusky puts the description behind the file.
    JsonObject second = upload(new Form().file("file", photo).field("description", "Another"));
    assertThat(fields(second, "description")).isEqualTo("Another");
    String other = fields(second, "id");
    json(alice, "PUT /api/v1/media/" + other, "description", "The next one");
    assertThat(json(alice, "GET /api/v1/media/" + other).toString()).contains("The next one");
    assertThat(as(bob, "GET /api/v1/media/" + other).statusCode()).isEqualTo(404);

    JsonObject status =
        http.json(
            "POST /api/v1/statuses",
            """
            {"media_ids": ["%s", "%s"], "media_attributes": [{"id": "%s", "description": "Stars", "focus": null}]}
            """
                .formatted(id, other, other),
            "authorization",
            "Bearer " + alice,
            "content-type",
            "application/json");
    assertThat(attachments(status)).hasSize(2).first().isEqualTo(first);
    assertThat(attachments(status).get(1).getAsJsonObject().get("description").getAsString())
        .isEqualTo("Stars");

    post(alice, "without");
    String album = "GET /api/v1/accounts/1/statuses?only_media=true&limit=1";
    assertThat(ids("", album)).containsExactly(fields(status, "id"));
  }

  @Test
  void anAlbumSkipsPostsWithoutPicturesInBothDirectionsAndReportsItsLimit() throws Exception {
    post(alice, "without");
    List<String> shown = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      String id = upload(new Form().file("file", Photos.jpeg(9, 9))).get("id").getAsString();
      shown.add(fields(json(alice, "POST /api/v1/statuses", "media_ids[]", id), "id"));
    }
    long first = cluster.store().post("alice", "without");
    String album = "/api/v1/accounts/1/statuses?only_media=true&limit=1";

    assertThat(ids("", "GET " + album + "&min_id=1")).containsExactly(shown.get(0));
    assertThat(ids("", "GET " + album)).containsExactly(shown.get(1));
    assertThat(http.get(album).headers().firstValue("link").orElseThrow())
        .contains("max_id=" + shown.get(1));

    for (int i = 0; i < 10_000; i++) {
      cluster.store().post("alice", "without");
    }
    assertThat(ids("", "GET " + album)).containsExactly(shown.get(1));

    String everybody = "/api/v1/timelines/public?only_media=true&limit=1";
    assertThat(ids("", "GET " + everybody + "&min_id=1")).containsExactly(shown.get(0));
    assertThat(http.get(everybody).body()).contains("continue with max_id=" + first);
    assertThat(ids("", "GET " + everybody + "&max_id=" + first)).containsExactly(shown.get(1));
  }

  @Test
  void aDeletedPostIsWrittenAnewWithItsPictures() throws Exception {
    String id = upload(new Form().file("file", Photos.jpeg(9, 9))).get("id").getAsString();
    JsonObject posted =
        json(alice, "POST /api/v1/statuses", "status", "tpyo", "media_ids[]", id).getAsJsonObject();
    JsonObject deleted =
        json(alice, "DELETE /api/v1/statuses/" + fields(posted, "id")).getAsJsonObject();
    String again = attachments(deleted).get(0).getAsJsonObject().get("id").getAsString();
    JsonObject anew =
        json(alice, "POST /api/v1/statuses", "status", "typo", "media_ids[]", again)
            .getAsJsonObject();
    assertThat(attachments(anew)).isEqualTo(attachments(posted));
  }

  @Test
  void anAppPollsAVideoAtAnyHostPostsItAndRedraftsIt() throws Exception {
    cluster.converter().hold();
    String path = uploadClip(FakeConverter.video(10_000_000));
    Browser other = cluster.browser(2);
    HttpResponse<String> early = other.get(path, "authorization", "Bearer " + alice);
    assertThat(early.statusCode()).isEqualTo(206);
    String id = fields(early, "id");
    assertThat(refusal(as(alice, "POST /api/v1/statuses", "media_ids[]", id)))
        .startsWith("422")
        .contains("not ready yet");
    json(alice, "PUT " + path, "description", "A dog");

    cluster.converter().release();
    Simulation.settle();
    JsonElement ready = json(alice, "GET " + path);
    assertThat(fields(ready, "type", "description", "meta.original.size", "meta.original.duration"))
        .isEqualTo("video A dog 1280x720 2.5");
    assertThat(fields(ready, "url")).endsWith(".mp4");
    assertThat(http.get(URI.create(fields(ready, "preview_url")).getPath()).statusCode())
        .isEqualTo(200);

    String post = fields(json(alice, "POST /api/v1/statuses", "media_ids[]", id), "id");
    json(alice, "DELETE /api/v1/statuses/" + post);
    JsonElement anew = json(alice, "POST /api/v1/statuses", "media_ids[]", id);
    assertThat(attachments(anew.getAsJsonObject())).containsExactly(withoutKeys(ready));
  }

  private static JsonElement withoutKeys(JsonElement attachment) {
    return JsonParser.parseString(attachment.toString().replaceAll("/own/\\w+", ""));
  }

  /** Returns the status codes of an attachment's addresses, at all hosts and without a token. */
  private List<Integer> load(JsonElement attachment) throws Exception {
    List<Integer> codes = new ArrayList<>();
    for (String address : fields(attachment, "url", "preview_url").split(" ")) {
      for (int host = 1; host <= 3; host++) {
        codes.add(
            cluster.browser(host).get(address.replaceFirst(".*/media", "/media")).statusCode());
      }
    }
    return codes;
  }

  @ParameterizedTest
  @CsvSource({
    "picture, Look",
    "video, Look",
    "picture, @choir Look",
    "picture, added by an edit",
    "picture, kept by an edit"
  })
  void aDeletedPostsAddressesEndAtOnceButItsRedraftHasOthers(String file, String text)
      throws Exception {
    cluster.store().createGroup("choir", "alice");
    byte[] bytes = file.equals("video") ? FakeConverter.video(99) : Photos.jpeg(9, 9);
    String id = fields(send("POST /api/v1/media", new Form().file("file", bytes)), "id");
    String[] form = {"status", text, "media_ids[]", id};
    JsonElement post =
        json(
            alice,
            "POST /api/v1/statuses",
            text.startsWith("added") ? Arrays.copyOf(form, 2) : form);
    String path = "/api/v1/statuses/" + fields(post, "id");
    for (int i = 0; i < 5 && text.endsWith("edit"); i++) {
      post = json(alice, "PUT " + path, "status", text + i, "media_ids[]", id);
    }
    JsonElement shown = attachments(post.getAsJsonObject()).get(0);
    assertThat(load(shown)).containsOnly(200);

    JsonElement kept = attachments(json(alice, "DELETE " + path).getAsJsonObject()).get(0);

    assertThat(load(shown)).containsOnly(404);
    assertThat(load(kept)).containsOnly(200);
    assertThat(load(json(alice, "PUT /api/v1/media/" + id, "description", "New")))
        .containsOnly(200);
    assertThat(load(shown)).containsOnly(404);
    JsonElement anew = json(alice, "POST /api/v1/statuses", form);
    assertThat(load(attachments(anew.getAsJsonObject()).get(0))).containsOnly(200);
  }

  @Test
  void aRedraftsKeyOpensOnlyItsPictureAndEndsWithItsToken() throws Exception {
    List<JsonElement> kept = new ArrayList<>();
    for (int width = 8; width <= 9; width++) {
      String id = fields(upload(new Form().file("file", Photos.jpeg(width, 9))), "id");
      String post = fields(json(alice, "POST /api/v1/statuses", "media_ids[]", id), "id");
      kept.add(
          attachments(json(alice, "DELETE /api/v1/statuses/" + post).getAsJsonObject()).get(0));
    }
    String name = fields(kept.get(0), "url").replaceFirst(".*/", "");
    URI withOtherKey = URI.create(fields(kept.get(1), "url")).resolve(name);
    String ofBob = RedraftKey.of(bob, name);

    assertThat(http.get(withOtherKey.getPath()).statusCode()).isEqualTo(404);
    assertThat(http.get(RedraftKey.folder(ofBob) + name).statusCode()).isEqualTo(404);
    assertThat(load(kept.get(0))).containsOnly(200);
    cluster.store().commit(new Command.RemoveToken("alice", new AccessToken(alice).digest()));
    assertThat(load(kept.get(0))).containsOnly(404);
  }

  @Test
  void aPictureStaysWhileAnythingElseShowsItAndNeedsNoPrimary() throws Exception {
    JsonObject picture = upload(new Form().file("file", Photos.jpeg(9, 9)));
    String id = fields(picture, "id");
    String post = fields(json(alice, "POST /api/v1/statuses", "media_ids[]", id), "id");
    json(
        alice,
        "POST /api/v1/statuses",
        "status",
        "@bob",
        "visibility",
        "direct",
        "media_ids[]",
        id);

    json(alice, "DELETE /api/v1/statuses/" + post);

    assertThat(load(picture)).containsOnly(200);
    cluster.store().dethrone();
    assertThat(load(picture)).containsOnly(200);
  }

  @Test
  void aCancelledStatusKeepsItsPicturesOnlyForItsApp() throws Exception {
    JsonObject picture = upload(new Form().file("file", Photos.jpeg(9, 9)));
    String[] form = {"media_ids[]", fields(picture, "id"), "scheduled_at", "2999-01-01T00:00:00Z"};
    JsonObject scheduled = json(alice, "POST /api/v1/statuses", form).getAsJsonObject();
    assertThat(load(picture)).containsOnly(200);

    json(alice, "DELETE /api/v1/scheduled_statuses/" + fields(scheduled, "id"));

    assertThat(load(picture)).containsOnly(404);
    assertThat(load(attachments(scheduled).get(0))).containsOnly(200);
  }

  @Test
  void anOlderAppWaitsForTheConversion() throws Exception {
    cluster.converter().hold();
    byte[] form = new Form().file("file", FakeConverter.sound(99)).end();
    var answer = begin("POST /api/v1/media", MULTIPART, BodyPublishers.ofByteArray(form));
    Simulation.advance(Duration.ofMinutes(2));
    assertThat(answer).isNotDone();

    cluster.converter().release();
    assertThat(Simulation.finished(answer).join().statusCode()).isEqualTo(200);
    assertThat(fields(answer.join(), "type", "meta.original.duration")).isEqualTo("audio 2.5");
  }

  @Test
  void anOutageLooksLikeAConversionAndALostClipLikeAMistake() throws Exception {
    cluster.converter().hold();
    String path = uploadClip(FakeConverter.video(99));
    cluster.store().dethrone();
    assertThat(as(alice, "GET " + path).statusCode()).isEqualTo(206);
    cluster.store().changePrimary(2);

    json(alice, "DELETE " + path);
    Simulation.settle();
    assertThat(refusal(as(alice, "GET " + path))).startsWith("422").contains("upload the file");
    assertThat(cluster.spooled()).isEmpty();
  }

  @Test
  void theContentDecidesEvenIfAFormArrivesByteByByte() throws Exception {
    for (byte[] file : List.of(FakeConverter.video(99), Photos.jpeg(9, 9), new byte[3])) {
      List<byte[]> pieces = List.of(new Form().file("file", file).end());
      var answer = begin("POST /api/v1/media", MULTIPART, BodyPublishers.ofByteArrays(pieces));
      assertThat(Simulation.finished(answer).join().body())
          .contains(file.length == 99 ? "\"video\"" : file.length == 3 ? "error" : "\"image\"");
    }
  }

  @Test
  void aHugeVideoIsRefusedAtItsStart() throws Exception {
    byte[] start = new Form().file("file", FakeConverter.video(99)).end();
    var answer =
        begin(
            "POST /api/v2/media",
            MULTIPART,
            BodyPublishers.fromPublisher(BodyPublishers.ofByteArray(start), 400 << 20));
    assertThat(refusal(Simulation.finished(answer).join()))
        .startsWith("422")
        .contains("more than 300 MB");
  }

  @Test
  void theUploadItselfFailsIfTheProbeRefusesTheFile() throws Exception {
    var tooLong = new ApiError(ErrorReason.CLIP_TOO_LONG, "it is longer than {limit} s", 600);
    cluster.converter().holdProbes().complete(Optional.of(tooLong));

    assertThat(
            refusal(send("POST /api/v2/media", new Form().file("file", FakeConverter.sound(99)))))
        .startsWith("422")
        .contains("longer than 600 s");
  }

  @Test
  void aProfileRefusesAVideo() throws Exception {
    Form form = new Form().file("avatar", FakeConverter.video(99));
    assertThat(refusal(send("PATCH /api/v1/accounts/update_credentials", form))).startsWith("422");
    assertThat(cluster.converter().begun()).isEmpty();
  }

  @Test
  void aProfileShowsAPicture() throws Exception {
    Form form = new Form().field("display_name", "Alice").file("avatar", Photos.jpeg(9, 9));
    HttpResponse<String> answer =
        send("PATCH /api/v1/accounts/update_credentials", form.field("note", "New"));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    JsonObject account = json("", "GET /api/v1/accounts/1").getAsJsonObject();
    String avatar = fields(account, "avatar");
    assertThat(avatar).contains("/media/").endsWith("/small");
    assertThat(fields(account, "display_name")).isEqualTo("Alice");
    assertThat(fields(account, "note")).isEqualTo("<p>New</p>");

    json(alice, "PATCH /api/v1/accounts/update_credentials", "note", "Newer");
    account = json("", "GET /api/v1/accounts/1").getAsJsonObject();
    assertThat(fields(account, "avatar")).isEqualTo(avatar);
    json(alice, "DELETE /api/v1/profile/avatar");
    account = json("", "GET /api/v1/accounts/1").getAsJsonObject();
    assertThat(fields(account, "avatar")).endsWith("/avatars/alice");
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 2_000})
  @Sampled
  void oneFormSetsAvatarHeaderAndFields(int pixels) throws Exception {
    Form form =
        new Form()
            .file("avatar", Photos.jpeg(pixels, pixels))
            .field("fields_attributes[0][name]", "Room")
            .file("header", Photos.jpeg(pixels + 1, pixels))
            .field("fields_attributes[0][value]", "12");
    HttpResponse<String> answer = send("PATCH /api/v1/accounts/update_credentials", form);

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(fields(answer, "header")).contains("/media/");
    assertThat(fields(json(bob, "GET /v1/users/alice"), "picture.width", "header.width"))
        .isEqualTo(pixels + " " + (pixels + 1));

    JsonObject account = json(alice, "DELETE /api/v1/profile/header").getAsJsonObject();
    assertThat(fields(account, "header")).endsWith("/missing.png");
    assertThat(fields(account, "avatar")).contains("/media/");
    assertThat(fieldsOfEach(account.get("fields"), "name", "value")).containsExactly("Room 12");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 30 << 20})
  @Sampled
  void aRefusedAvatarDoesNotLoseTheLockThatFollowsIt(int bytes) throws Exception {
    Form form =
        new Form()
            .file("avatar", new byte[bytes])
            .file("header", Photos.jpeg(600, 600))
            .field("locked", "true")
            .field("source[privacy]", "private");

    assertThat(refusal(send("PATCH /api/v1/accounts/update_credentials", form))).startsWith("422");
    assertThat(
            fields(
                json(alice, "GET /api/v1/accounts/verify_credentials"), "locked", "source.privacy"))
        .isEqualTo("true private");
  }

  @Test
  void fieldsForFilesMayStayUntouched() throws Exception {
    Form form = new Form().untouched("header").untouched("avatar").field("display_name", "Al");
    HttpResponse<String> answer =
        send("PATCH /api/v1/accounts/update_credentials", form.field("locked", ""));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(fields(answer, "display_name", "source.note")).isEqualTo("Al I am\nalice");
    assertThat(send("POST /api/v2/media", new Form().untouched("file")).body())
        .contains("in the field file");
  }

  @Test
  void aPictureIsHiddenWithoutAWarningIfTheAppSaysSo() throws Exception {
    String picture = fields(upload(new Form().file("file", Photos.jpeg(9, 9))), "id");
    String post =
        fields(
            json(alice, "POST /api/v1/statuses", "media_ids[]", picture, "sensitive", "true"),
            "id");
    JsonObject seen = json(bob, "GET /api/v1/statuses/" + post).getAsJsonObject();
    assertThat(seen.get("sensitive").getAsBoolean()).isTrue();
    assertThat(seen.get("spoiler_text").getAsString()).isEmpty();
  }

  @Test
  void whatCannotBeShownIsRefusedWithAReason() throws Exception {
    byte[] heic = "\0\0\0\u0018ftypheic".getBytes(StandardCharsets.UTF_8);
    HttpResponse<String> answer = send("POST /api/v1/media", new Form().file("file", heic));
    assertThat(answer.statusCode()).isEqualTo(422);
    assertThat(answer.body()).contains("Parley cannot read HEIC; send JPEG, PNG or GIF");
    assertThat(send("POST /api/v2/media", new Form().field("description", "x")).body())
        .contains("in the field file");
    Form header = new Form().file("avatar", Photos.jpeg(9, 9)).file("header", heic);
    assertThat(send("PATCH /api/v1/accounts/update_credentials", header).body())
        .contains("Parley cannot read HEIC");
    assertThat(as(alice, "POST /api/v1/statuses", "status", "x", "media_ids[]", "1").statusCode())
        .isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /api/v2/media", "POST /api/v1/statuses"})
  void aFormWithBrokenHeadersIsRefusedWithAReason(String what) throws Exception {
    List<HttpResponse<String>> answers =
        List.of(
            send(what, "boundary=", new Form()),
            send(what, "boundary=\"", new Form()),
            send(what, "charset=unknown; boundary=" + BOUNDARY, new Form()),
            send(what, new Form().part("name=\"file\"; filename", new byte[1])),
            send(
                what, new Form().part("name=\"a\"\r\nContent-Type: multipart/mixed", new byte[1])));

    for (HttpResponse<String> answer : answers) {
      assertThat(answer.body()).contains("The body is no form");
      assertThat(answer.statusCode()).isEqualTo(422);
    }
  }

  @Test
  void anUploadWithoutABoundaryIsRefusedWithAReason() throws Exception {
    Form form = new Form().file("file", Photos.jpeg(9, 9));
    HttpResponse<String> answer = send("POST /api/v2/media", "charset=utf-8", form);

    assertThat(answer.body()).contains("name its boundary");
    assertThat(answer.statusCode()).isEqualTo(422);
  }

  @Test
  void theTypeOfAnUploadMayHaveCapitals() throws Exception {
    Form form = new Form().file("file", Photos.jpeg(9, 9));
    HttpResponse<String> answer =
        sendAs("POST /api/v2/media", "Multipart/Form-Data; boundary=" + BOUNDARY, form);

    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private JsonObject limits() throws Exception {
    return json("", "GET /api/v2/instance")
        .getAsJsonObject()
        .getAsJsonObject("configuration")
        .getAsJsonObject("media_attachments");
  }

  @Test
  void appsLearnWhatClipsMayBe() throws Exception {
    assertThat(limits().get("video_size_limit").getAsInt()).isEqualTo(300 << 20);
    assertThat(limits().get("supported_mime_types").toString())
        .contains("image/jpeg", "video/quicktime", "audio/ogg");
  }

  @Test
  void appsLearnWhatPicturesMayBe() throws Exception {
    cluster.converter().turnOff("ffmpeg is missing");
    JsonObject limits = limits();
    assertThat(limits.get("video_size_limit").getAsInt()).isZero();
    assertThat(limits.get("image_matrix_limit").getAsInt()).isEqualTo(25_000_000);
    assertThat(limits.get("supported_mime_types").toString())
        .isEqualTo("[\"image/jpeg\",\"image/png\",\"image/gif\"]");
  }

  @Test
  void thePageAndTheManualNameTheSameFormats() throws Exception {
    assertThat(http.get("/").body())
        .contains("data-picture-types=\"image/jpeg,image/png,image/gif\"");
    assertThat(Path.of("../design/operators/storage.md"))
        .content(StandardCharsets.UTF_8)
        .contains("Users may send " + PictureFormats.NAMES + " of");
  }
}
