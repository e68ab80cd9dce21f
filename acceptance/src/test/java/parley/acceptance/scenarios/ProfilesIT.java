package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Profiles, follow requests, the pages of Settings, and the names of a conversation. */
@Tag("system")
class ProfilesIT extends SingleHost {
  private static final String STAGE = ".crop-stage";
  private static final String BIO = "I row on Sundays, and bake on Mondays.";

  /** Returns the strongest of red, green and blue in two opposite corners of a picture. */
  private static final String CORNERS =
      """
      const image = await createImageBitmap(await (await fetch(document.querySelector(arguments[0]).src)).blob());
      const context = new OffscreenCanvas(10, 10).getContext('2d');
      context.drawImage(image, 0, 0, 10, 10);
      const colours = [1, 8].map(at => [...context.getImageData(at, at, 1, 1).data.slice(0, 3)]);
      return colours.map(rgb => ['red', 'green', 'blue'][rgb.indexOf(Math.max(...rgb))]).join();
      """;

  /** Posts one picture, and then a text without one. */
  private static final String POST_PICTURE_AND_TEXT =
      """
      const { call } = await import('/transport/call.js');
      const { upload } = await import('/transport/upload.js');
      const file = await (await fetch('/icon-192.png')).blob();
      const { id } = await upload('/v1/users/ben/pictures', file, { progress() {}, signal: new AbortController().signal });
      const pictures = [{ id, description: 'A logo' }];
      await call('POST', '/v1/users/ben/posts', { body: { text: 'Our logo', pictures, requestId: 'logo' } });
      await call('POST', '/v1/users/ben/posts', { body: { text: 'No picture here', requestId: 'text' } });
      """;

  @TempDir private Path folder;
  private Phone ben;
  private Phone ann;

  @Test
  void membersEditProfilesAndDealWithEachOther() throws Exception {
    ben = member("ben");
    editSurvivesLeaving();
    cropAndSave();
    ann = member("ann");
    changeSettings();
    decideRequests();
    visitAProfile();
    nameAConversation();
    signOutWithADraft();
  }

  private void editSurvivesLeaving() {
    ben.open("/@ben").act("edit-profile").lacks(".unsaved");
    ben.fill("[name=displayName]", "Ben Okafor").fill("[name=about]", BIO).has(".unsaved");
    ben.tap("#navigation [href='/']").lacks(".profile-editor");
    ben.load("/settings?show=profile").has(".unsaved");
    assertThat(ben.strings("[document.querySelector('[name=about]').value]")).containsExactly(BIO);
  }

  private void cropAndSave() throws Exception {
    Reader reader = ben.reader();
    String portrait = portrait().toString();
    reader.type(".own-header [type=file]", portrait);
    ben.has(STAGE).checkBothWidths("crop-header");
    reader.drag(STAGE, 0, 170);
    ben.confirm().has(".own-header img");
    assertThat(reader.runAsync(CORNERS, ".own-header img")).isEqualTo("red,red");

    reader.type(".own-picture [type=file]", portrait);
    ben.has(STAGE + ":focus");
    double y = ((Number) reader.run("return innerHeight / 2")).doubleValue() - 50;
    reader.touch("touchStart", List.of(List.of(160, y), List.of(200, y)));
    reader.touch("touchMove", List.of(List.of(120, y), List.of(240, y)));
    reader.touch("touchEnd", List.of());
    ben.until("document.querySelector('[name=zoom]').value === '3'");
    reader.press(Keys.ARROW_UP.toString().repeat(30));
    ben.checkDocument("crop-avatar").confirm().has(".own-picture img");
    assertThat(reader.runAsync(CORNERS, ".own-picture img")).isEqualTo("blue,blue");

    ben.checkBothWidths("edit-profile");
    assertThat(operate("GET", "/v1/users/ben", "")).doesNotContain("header", "picture", BIO);
    ben.submit().says("#said", "Profile saved").lacks(".unsaved");
    assertThat(operate("GET", "/v1/users/ben", "")).contains("header", "picture", BIO);
  }

  /** Draws a portrait whose top is red, whose middle is green, and whose bottom is blue. */
  private Path portrait() throws IOException {
    BufferedImage image = new BufferedImage(600, 900, BufferedImage.TYPE_INT_RGB);
    Graphics2D graphics = image.createGraphics();
    List<Integer> colours = List.of(0xb5523b, 0x4d8b57, 0x3b66b5);
    for (int i = 0; i < colours.size(); i++) {
      graphics.setColor(new Color(colours.get(i)));
      graphics.fillRect(0, 300 * i, 600, 300);
    }
    Path file = folder.resolve("portrait.png");
    ImageIO.write(image, "png", file.toFile());
    return file;
  }

  private void changeSettings() throws Exception {
    ann.open("/settings").has(".settings-index").checkBothWidths("settings");
    assertThat(bottomOf(ann, "[data-action=sign-out]")).isLessThan(200);
    ann.tap("[href$=privacy]").tap("[name=locked]").says("#said", "Saved");
    ann.tap("[name=followersOnly]").has("[name=unlisted]:checked:disabled");
    ann.tap("[name=followersOnly]").tap("[name=unlisted]").has("[type=checkbox]:checked", 1);
    ann.load("/settings?show=privacy")
        .has("[name=locked]:checked")
        .has("[type=checkbox]:checked", 1);
    ann.checkDocument("settings-privacy").tap(".up").tap("[href$=security]");
    ann.has("[data-token]").checkDocument("settings-security");

    ann.open("/settings?show=filters").act("add-filter");
    ann.reader().type("[name=title]", "Spoilers" + Keys.ESCAPE);
    ann.says("dialog", "Discard your changes?").tap("dialog + dialog [data-action=confirm]");
    ann.lacks("dialog");
  }

  private void decideRequests() throws Exception {
    operate("POST", "/v1/users", "{'name': 'carla', 'password': '%s'}".formatted(PASSWORD));
    operate("PATCH", "/v1/users/carla", "{'displayName': 'Carla Diaz'}");
    for (String name : List.of("ben", "carla")) {
      operate("PUT", "/v1/users/" + name + "/followees/ann?allowRequest=true", "");
    }
    ann.open("/@ann").shows(".button[href='/follow-requests']", "2 follow requests");
    ann.checkDocument("own-profile").open("/notifications").has(".requester .avatar", 2);
    ann.checkBothWidths("follow-request-rows");
    ann.tap("[data-user=ben] [data-action=approve]").says("[data-user=ben]", "Approved");
    ann.tap("[data-user=carla] [data-action=decline]").says("[data-user=carla]", "Declined");
    assertThat(operate("GET", "/v1/users/ann/followers", ""))
        .contains("ben")
        .doesNotContain("carla");
  }

  private void visitAProfile() throws Exception {
    assertThat(ben.reader().runAsync(POST_PICTURE_AND_TEXT)).isNull();
    ann.open("/@ben").has("[data-post]", 2).lacks("[data-action=notify]").tap("[data-follow]");
    ann.act("notify").has("[data-action=notify][aria-pressed=true]");
    ann.act("note").fill("dialog [name=note]", "Met at the regatta").confirm();
    ann.load("/@ben")
        .has("[aria-pressed=true][data-action=notify]")
        .shows(".private-note", "regatta");
    ann.checkBothWidths("profile");
    assertThat(bottomOf(ann, "[data-post]")).isLessThan(680);

    ann.tap("[href$=media]").shows("[data-post]", "Our logo").has("[data-post]", 1);
    ann.tap(".profile [data-menu]").checkDocument("profile-menu");
    ann.tap("[data-mute]").shows("#said", "You won’t see posts by");
    ann.open("/settings?show=muted").has("[data-user=ben]").checkDocument("settings-muted");
    ann.tap("[data-mute=ben]").shows("#said", "You unmuted");
  }

  private void nameAConversation() throws Exception {
    operate("POST", "/v1/users", "{'name': 'mallory', 'password': '%s'}".formatted(PASSWORD));
    operate("PATCH", "/v1/users/mallory", "{'displayName': 'Carla Diaz'}");
    for (String third : List.of("carla", "mallory")) {
      ann.call(
          "POST",
          "/v1/users/ann/messages",
          "{'people': ['ben', '%1$s'], 'text': 'Sunday?', 'requestId': '%1$s'}".formatted(third));
    }
    ann.open("/messages").has(".talk-row", 2).checkDocument("conversations");
    assertThat(ann.strings("[...document.querySelectorAll('.others')].map(a => a.textContent)"))
        .containsExactly("Ben, Carla@mallory", "Ben, Carla");
  }

  private void signOutWithADraft() {
    String stored = "Object.values(localStorage).join().includes('unsaved secret')";
    ben.open("/settings?show=profile").fill("[name=about]", "unsaved secret").until(stored);
    ben.act("discard").until("!" + stored).fill("[name=about]", "unsaved secret").until(stored);
    ben.tap(".up").act("sign-out").has("body:not(.signed-in)").until("!" + stored);
  }

  private static double bottomOf(Phone phone, String selector) {
    String script = "return document.querySelector(arguments[0]).getBoundingClientRect().bottom";
    return ((Number) phone.reader().run(script, selector)).doubleValue();
  }
}
