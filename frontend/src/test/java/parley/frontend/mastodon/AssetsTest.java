package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Photos;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/** Alice administers a closed community, whose logo and notices strangers see. */
class AssetsTest extends MastodonTest {
  private static final String UPDATE = "PATCH /v1/community/notices";
  private static final String PRIVACY = "GET /api/v1/instance/privacy_policy";
  private static final String TERMS = "GET /api/v1/instance/terms_of_service";

  @BeforeEach
  void closeTheCommunity() {
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
    setCommunity(true, Joiners.INVITED);
  }

  private String setLogo(byte[] file) throws Exception {
    HttpResponse<String> upload =
        http.client()
            .send(
                http.request("/v1/users/alice/pictures")
                    .header("authorization", "Bearer " + alice)
                    .header("content-type", "image/png")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(file))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    return fields(
        v1Json(
            alice,
            "PUT /v1/community/logo",
            "{'user': 'alice', 'picture': %s}".formatted(fields(upload, "id"))),
        "path");
  }

  private BufferedImage download(String path) throws Exception {
    return ImageIO.read(
        new ByteArrayInputStream(
            http.client()
                .send(http.request(path).build(), HttpResponse.BodyHandlers.ofByteArray())
                .body()));
  }

  @Test
  void strangersReadTheNoticesAsText() throws Exception {
    v1Json(
        alice, UPDATE, "{'privacy': '<b>Little</b>', 'legal': '%s'}".formatted("校".repeat(20_000)));
    v1Json(alice, UPDATE, "{'legal': 'Hill School'}");

    assertThat(fields(json("", PRIVACY), "content")).isEqualTo("<p>&lt;b&gt;Little&lt;/b&gt;</p>");
    String date = fields(json("", TERMS), "effective_date");
    assertThat(fields(json("", TERMS + "/" + date), "content")).isEqualTo("<p>Hill School</p>");
    assertThat(fields(json("", "GET /api/v2/instance"), "configuration.urls.privacy_policy"))
        .endsWith("/privacy-policy");

    v1Json(alice, UPDATE, "{'privacy': ' '}");
    assertThat(as("", PRIVACY).statusCode()).isEqualTo(404);
    assertThat(
            v1Json(alice, "GET /v1/community/deeds", "")
                .toString()
                .split("changed the \\w+ notice", -1))
        .hasSize(5)
        .noneMatch(part -> part.contains("Little"));
  }

  @Test
  void theLogoIsTheIconAndOutlastsItsUploader() throws Exception {
    String path = setLogo(Photos.jpeg(900, 300));
    cluster.store().commit(new Command.RemoveUser("alice"));

    BufferedImage logo = download(path);
    assertThat(List.of(logo.getWidth(), logo.getHeight(), logo.getRGB(5, 5), logo.getRGB(5, 256)))
        .containsExactly(512, 512, 0xffffffff, 0xff000000);
    assertThat(http.get("/parley.webmanifest").body())
        .contains(path, "512x512")
        .doesNotContain("icon.svg");
    assertThat(fields(json("", "GET /api/v2/instance"), "icon", "thumbnail.url"))
        .contains("512x512")
        .endsWith(path);
  }

  @Test
  @Tag("exhaustive")
  void evenNoiseFitsAndARemovedLogoGivesWayToParleysIcon() throws Exception {
    BufferedImage noise = new BufferedImage(512, 512, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 512, 512, new Random(1).ints(512 * 512).toArray(), 0, 512);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(noise, "png", file);
    assertThat(download(setLogo(file.toByteArray())).getWidth()).isBetween(192, 256);

    v1Json(alice, "PUT /v1/community/logo", "{}");
    assertThat(http.get("/logo.png").headers().firstValue("location")).contains("/icon-192.png");
    assertThat(http.get("/parley.webmanifest").body()).contains("icon.svg");
  }
}
