package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import com.sun.net.httpserver.HttpServer;
import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Link previews on the page, from a loopback site of this test. */
@Tag("system")
class LinkPreviewsIT extends SingleHost {
  private static final String TITLE = "How to brew <b>green</b> tea without making it bitter";
  private static final String PAGE =
      """
      <title>%s</title><meta property=og:image content=/tea.png>
      <meta name=description content="Water at 70 degrees, two minutes, and fresh leaves. \
      A short guide for people who have tried it once and did not like it.">
      """
          .formatted(TITLE);

  /** Delays the page's reads of changed posts until {@code releasePosts()}. */
  private static final String HOLD_POSTS =
      """
      const [send, released] = [fetch, new Promise(resolve => (window.releasePosts = resolve))];
      window.fetch = (url, options) =>
        String(url).includes('/v1/posts:batchGet') ? released.then(() => send(url, options)) : send(url, options);
      """;

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final String site = "http://127.0.0.1:" + server.getAddress().getPort();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  LinkPreviewsIT() throws IOException {
    byte[] picture = picture();
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          requests.add(path + " " + exchange.getRequestHeaders().getFirst("User-Agent"));
          String page = path.equals("/plain") ? "<title>مواعيد المكتبة</title>" : PAGE;
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(path.endsWith(".png") ? picture : page.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
  }

  private static byte[] picture() throws IOException {
    BufferedImage pixels = new BufferedImage(1_200, 630, BufferedImage.TYPE_INT_ARGB);
    Graphics2D graphics = pixels.createGraphics();
    graphics.setPaint(new GradientPaint(0, 0, new Color(0x9ccc65), 900, 630, new Color(0x1b5e20)));
    graphics.fillRect(0, 0, 1_200, 630);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageIO.write(pixels, "png", file);
    return file.toByteArray();
  }

  @AfterEach
  void stopSite() {
    server.stop(0);
  }

  private static String article(String post) {
    return "[data-post='%s'] ".formatted(post);
  }

  private static String card(String post) {
    return article(post) + ".link-preview";
  }

  private void awaitCard(String post) {
    PATIENCE.await(
        "post " + post + " has a preview",
        () -> operate("GET", "/v1/posts/" + post, "").contains("linkPreview"));
  }

  private static Phone awaitRead(Phone phone, String post) {
    return phone.until(
        "phone.isIdle() && performance.getEntriesByType('resource').some(({ name }) =>"
            + " new URL(name).searchParams.getAll('indexes').includes(arguments[0]))",
        post);
  }

  @Test
  void cardsAppearWithoutMovingThePageAndGoWithTheirPosts() throws Exception {
    createUsers("ann");
    post("ann", "'text': 'From before the setting: %s/old'".formatted(site));
    Files.writeString(
        hosts().conf().resolve("parley.conf"),
        "\nlink.previews=yes\nlink.previews.local=%s\n".formatted(site),
        StandardOpenOption.APPEND);
    hosts().killFrontend(1);
    hosts().start(1);
    Phone mia = member("mia");
    operate("PUT", "/v1/users/mia/followees/ann", "");
    for (int i = 0; i < 12; i++) {
      post("ann", "'text': 'An older post'");
    }
    String warned = post("ann", "'text': '%s/warned', 'warning': 'Caffeine'".formatted(site));
    String plain = post("ann", "'text': 'No picture here: %s/plain'".formatted(site));
    String tea = post("ann", "'text': 'This worked for me: %s/tea'".formatted(site));
    awaitCard(tea);

    mia.load("/").shows(card(tea), TITLE).shows(card(tea), site.replace("http://", ""));
    mia.until("document.querySelector(arguments[0]).naturalWidth > 0", card(tea) + " img");
    mia.has(card(plain)).lacks(card(plain) + " img").lacks(card(warned));
    mia.checkBothWidths("link-previews");
    mia.tap(article(warned) + "[data-action=unfold]").has(card(warned));

    mia.reader().run("scrollTo(0, 0)");
    String live = post("ann", "'text': '%s/live'".formatted(site));
    awaitRead(mia, live).tap("[data-new-posts='1']").has(card(live));

    mia.reader().run(HOLD_POSTS);
    String late = post("ann", "'text': '%s/late'".formatted(site));
    mia.tap("[data-new-posts='1']").has(article(late));
    String distance =
        "[document.querySelector(arguments[0]).offsetTop -"
            + " document.querySelector(arguments[1]).offsetTop]";
    List<String> before = mia.strings(distance, article(live), article(late));
    mia.reader().run("releasePosts()");
    awaitRead(mia, late).lacks(card(late));
    assertThat(mia.strings(distance, article(live), article(late))).isEqualTo(before);
    mia.reader().run("document.querySelector(arguments[0]).scrollIntoView()", article(warned));
    mia.has(card(late)).lacks(article(late) + ".edited time");

    mia.reader().run("scrollTo(0, 0)");
    mia.write("Mine: " + site + "/own").tap("dialog button.primary");
    mia.has("[data-author=mia] .link-preview");
    assertThat(requests)
        .allMatch(request -> request.matches(".* Parley/[1-9][\\d.]+ \\(link preview bot\\)"))
        .noneMatch(request -> request.startsWith("/old"));

    String file =
        mia.strings(
                "[new URL(document.querySelector(arguments[0]).src).pathname]", card(tea) + " img")
            .get(0);
    operate("DELETE", "/v1/users/ann/posts/" + tea, "");
    PATIENCE.await("the picture is deleted", () -> send(request(1, file)).statusCode() == 404);
    filterCards(mia, live, plain);
  }

  /** Only the cards say "bitter". The page has loaded one of them before the filter exists. */
  private void filterCards(Phone mia, String earlier, String plain) throws Exception {
    mia.open("/settings?show=filters").has("[data-action=add-filter]");
    mia.call(
        "POST",
        "/v1/users/mia/filters",
        "{'requestId': 'r', 'change': {'title': 'Tea', 'contexts': ['HOME', 'PUBLIC', 'ACCOUNT'],"
            + " 'action': 'HIDE', 'keywords': [{'text': 'bitter'}]}}");
    mia.open("/@ann").has(article(plain)).lacks(article(earlier));

    // New posts wait behind the button only while she reads further down.
    mia.load("/").has(article(plain)).until("(scrollTo(0, 400), scrollY === 400)");
    String other = post("ann", "'text': 'No link'");
    mia.has("[data-new-posts='1']");
    String waiting = post("ann", "'text': '%s/waiting'".formatted(site));
    awaitRead(mia, waiting).tap("[data-new-posts='2']").has(article(other)).lacks(article(waiting));
  }
}
