package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.Photos;
import parley.frontend.fake.RawHttp;
import parley.log.Command;
import parley.log.Picture;

/** Pictures over HTTP: the file is the body, and every host shows it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PictureRoutesTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final Browser browser = cluster.browser(1);
  private final String token = cluster.store().signUp("ann");

  private HttpResponse<String> upload(String path, byte[] file) throws Exception {
    return upload(path, "image/jpeg", file);
  }

  private HttpResponse<String> upload(String path, String type, byte[] file) throws Exception {
    return browser
        .client()
        .send(
            browser
                .request(path)
                .header("authorization", "Bearer " + token)
                .header("content-type", type)
                .POST(BodyPublishers.ofByteArray(file))
                .build(),
            BodyHandlers.ofString());
  }

  @Test
  void aFullQueueOfAvatarsAsksToTryAgain() {
    Executor full =
        task -> {
          throw new RejectedExecutionException();
        };
    Response answer =
        PictureRoutes.avatar("ann", full).handle((file, why) -> Errors.answer(why)).join();
    assertThat(answer.status()).isEqualTo(429);
  }

  @Test
  void anUploadedFileIsShownAndDescribed() throws Exception {
    HttpResponse<String> answer =
        upload("/v1/users/ann/pictures?description=A%20night", Photos.jpeg(800, 400));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    JsonObject picture = JsonParser.parseString(answer.body()).getAsJsonObject();
    assertThat(fields(picture, "description")).isEqualTo("A night");
    assertThat(picture.get("width").getAsInt()).isEqualTo(800);

    String address = "/media/" + fields(picture, "name");
    HttpResponse<byte[]> large =
        browser.client().send(browser.request(address).build(), BodyHandlers.ofByteArray());
    assertThat(large.headers().map())
        .containsEntry("content-type", List.of("image/jpeg"))
        .containsEntry("x-content-type-options", List.of("nosniff"))
        .containsEntry("cache-control", List.of("private, max-age=3600"))
        .containsEntry("content-security-policy", List.of("default-src 'none'; sandbox"));
    assertThat(ImageIO.read(new ByteArrayInputStream(large.body())).getWidth()).isEqualTo(800);
    byte[] small =
        browser
            .client()
            .send(browser.request(address + "/small").build(), BodyHandlers.ofByteArray())
            .body();
    assertThat(ImageIO.read(new ByteArrayInputStream(small)).getWidth()).isEqualTo(640);

    HttpResponse<String> head = browser.send("HEAD " + address, "");
    assertThat(head.headers().firstValueAsLong("content-length")).hasValue(large.body().length);
    String tag = head.headers().firstValue("etag").orElseThrow();
    assertThat(browser.get(address, "if-none-match", tag).statusCode()).isEqualTo(304);

    String own = "/v1/users/ann/pictures/" + fields(picture, "id");
    browser.json("PATCH " + own, "{\"description\":\"Dark\"}", "authorization", "Bearer " + token);
    assertThat(
            fields(
                browser.json("GET " + own, "", "authorization", "Bearer " + token), "description"))
        .isEqualTo("Dark");
  }

  /** All but apps draw it themselves. */
  @Test
  void aUserWithoutAPictureHasALetterOnAColour() throws Exception {
    List<Integer> corners = new ArrayList<>();
    for (String name : List.of("alice", "Alice", "bob", "-", "_9", ".z")) {
      byte[] avatar =
          browser
              .client()
              .send(browser.request("/avatars/" + name).build(), BodyHandlers.ofByteArray())
              .body();
      BufferedImage shown = ImageIO.read(new ByteArrayInputStream(avatar));
      corners.add(shown.getRGB(0, 0) & 0xffffff);
      int[] pixels = shown.getRGB(0, 0, shown.getWidth(), shown.getHeight(), null, 0, 200);
      assertThat(pixels).as(name).contains(0xffffffff).hasSize(200 * 200);
    }
    assertThat(corners).startsWith(0x5d7016, 0x5d7016, 0x5657b0);
    for (String name : List.of("", "%C3%A4", "a%0d%0ab", "a%20b")) {
      assertThat(browser.get("/avatars/" + name).statusCode()).as(name).isEqualTo(404);
    }
  }

  @Test
  void whatIsNoPictureIsNotThere() throws Exception {
    for (String name : List.of("0".repeat(64), "x", "..%2f..%2fetc%2fpasswd")) {
      HttpResponse<String> answer = browser.get("/media/" + name);
      assertThat(answer.statusCode()).isEqualTo(404);
      assertThat(answer.body()).contains("there is no such picture");
    }
  }

  /** A restore leaves the files of later posts on the disk. */
  @Test
  void aFileThatTheLogDoesNotNameIsNeverServed() throws Exception {
    String name = uploadedName();
    try (FakeCluster restored = new FakeCluster()) {
      byte[] file = cluster.store().pictureFile(2, name).toByteArray();
      List.of(1, 2, 3).forEach(host -> restored.store().putPictureFile(host, file));
      Browser starting = restored.browser(1);
      assertThat(starting.get("/media/" + name).statusCode()).isEqualTo(404);

      restored.store().signUp("ann");
      for (String path : List.of("/media/" + name, "/media/" + name + "/small")) {
        assertThat(starting.get(path).statusCode()).isEqualTo(404);
        assertThat(starting.get(path, "if-none-match", '"' + name + '"').statusCode())
            .isEqualTo(404);
      }
    }
  }

  @Test
  void aLaggingHostCatchesUpBeforeItDeniesAPicture() throws Exception {
    String name = uploadedName();
    byte[] file = cluster.store().pictureFile(2, name).toByteArray();
    try (FakeCluster lagging = new FakeCluster()) {
      FakeStore store = lagging.store();
      store.signUp("ann");
      Browser behind = lagging.browser(1);
      assertThat(behind.get("/media/" + name).statusCode()).isEqualTo(404);
      store.stopTails(1, 2, 3);
      store.putPictureFile(2, file);
      Picture picture = new Picture(0, ByteString.fromHex(name), 9, 9, "", file.length);
      store.commit(new Command.AddPicture("ann", picture, 0));
      assertThat(behind.get("/media/" + name).statusCode()).as("it cannot know").isEqualTo(503);

      store.beforeNext("Lookup", store::resumeTails);
      assertThat(behind.get("/media/" + name).statusCode()).isEqualTo(200);

      store.hold();
      assertThat(behind.get("/media/" + name).statusCode()).as("without a primary").isEqualTo(200);
    }
  }

  private String uploadedName() throws Exception {
    return fields(upload("/v1/users/ann/pictures", Photos.jpeg(9, 9)), "name");
  }

  @Test
  void aFileThatCannotBeReadIsRefusedWithTheReason() throws Exception {
    HttpResponse<String> answer =
        upload("/v1/users/ann/pictures", "GIF88, really".getBytes(StandardCharsets.UTF_8));
    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains("the file is damaged or incomplete");
    assertThat(upload("/v1/users/ann/pictures?text=x", new byte[1]).body())
        .contains("there is no parameter text; there are user, description");
    assertThat(
            upload("/v1/users/ann/pictures", "multipart/form-data; boundary=x", new byte[2_000_000])
                .body())
        .contains("the body must be the picture itself", "curl --data-binary @cat.jpg");
  }

  /** Phones read no answer before they have sent everything. */
  @Test
  @Tag("system")
  void whoIsRefusedWhileTheFileIsOnItsWayHearsIt() throws Exception {
    try (FakeCluster real = Loopback.cluster();
        RawHttp phone = new RawHttp(real.frontend(1).webPort())) {
      real.store().signUp("ann");
      phone.send("POST /v1/users/ann/pictures HTTP/1.1\nHost: x\nContent-Length: 6000000\n\n");
      for (int i = 0; i < 6; i++) {
        phone.sendBytes(new byte[1_000_000]);
      }
      assertThat(phone.readAnswer()).contains("401 Unauthorized");
      assertThat(phone.isEnded()).isTrue();
    }
  }
}
