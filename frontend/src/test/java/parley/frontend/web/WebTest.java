package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.grpc.Attributes;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.RawHttp;
import parley.frontend.resources.WebSources;
import parley.testing.Sampled;

/** The page's files, and {@code parley.v1} in JSON. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("exhaustive")
class WebTest {
  private static final String BROWSERS_ACCEPT =
      "text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,*/*;q=0.8";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final Browser browser = cluster.browser(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/@alice",
        "/@alice/17",
        "/tags/caf%C3%A9",
        "/notifications",
        "/documents/17/0/file",
        "/messages",
        "/messages/17",
        "/messages/new?to=bob",
        "/cluster",
        "/community",
        "/invite/3f9a"
      })
  @Sampled
  void thePageStandsAtItsAddresses(String path) throws Exception {
    HttpResponse<String> page = browser.get(path);
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
    assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
        .containsPattern("^default-src 'none'; script-src 'self' 'sha256-[^' ]+';")
        .endsWith(" http://localhost:8055");
    assertThat(page.body()).containsIgnoringCase("<!doctype html>");
  }

  @Test
  void wrongPasswordsBehindAProxyCountForEachClient() throws Exception {
    cluster.store().signUp("ann");
    int status = 401;
    for (int i = 0; i < 50 && status == 401; i++) {
      status = signInThroughProxy("wrong horse", "198.51.100.%d, 192.0.2.1".formatted(i));
    }
    assertThat(status).isEqualTo(429);
    assertThat(signInThroughProxy(FakeStore.PASSWORD, "192.0.2.2")).isEqualTo(200);
  }

  private int signInThroughProxy(String password, String forwardedFor) throws Exception {
    String body = "{\"password\":\"%s\"}".formatted(password);
    return browser
        .send("POST /v1/users/ann/tokens", body, "x-forwarded-for", forwardedFor)
        .statusCode();
  }

  @Test
  void scriptsOfOtherPagesLearnHowToSignInAndHowLongToWait() throws Exception {
    HttpResponse<String> answer = browser.get("/v1/users");
    assertThat(answer.headers().firstValue("access-control-allow-origin")).contains("*");
    assertThat(answer.headers().firstValue("access-control-expose-headers").orElseThrow())
        .contains("link", "www-authenticate", "retry-after", "date")
        .contains("x-ratelimit-limit", "x-ratelimit-remaining", "x-ratelimit-reset");
  }

  /** Otherwise a browser hides from a script why its request has failed. */
  @ParameterizedTest
  @ValueSource(strings = {"/v1/users", "/api/v1/nothing", "/nothing", "/icon.svg", "/v1/users/x/"})
  void scriptsOfOtherPagesMaySendAnyRequest(String path) throws Exception {
    HttpResponse<String> permission =
        browser.send(
            "OPTIONS " + path,
            "",
            "access-control-request-method",
            "PATCH",
            "access-control-request-headers",
            "authorization,x-other");
    assertThat(permission.statusCode()).isEqualTo(204);
    assertThat(permission.headers().firstValue("access-control-allow-methods"))
        .contains("GET, POST, PUT, PATCH, DELETE");
    assertThat(permission.headers().firstValue("access-control-allow-headers"))
        .contains("authorization,x-other");
    assertThat(
            browser.send("PATCH " + path, "").headers().firstValue("access-control-allow-origin"))
        .contains("*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/livez", "/nothing", "/icon.svg"})
  void eachAnswerHasTheClustersTime(String path) throws Exception {
    cluster.store().setTime(784_111_777_000L);
    runUntilAsserted(() ->
        assertThat(browser.get(path).headers().firstValue("date").orElse(""))
            .startsWith("Sun, 06 Nov 1994 08:49:"));
  }

  @Test
  void theDescriptionOfTheInterfaceAsksNobodyElse() throws Exception {
    HttpResponse<String> page = browser.get("/api");
    assertThat(page.headers().allValues("content-security-policy"))
        .singleElement()
        .asString()
        .startsWith("default-src 'none'; script-src 'self';")
        .endsWith("connect-src 'self'");
    assertThat(page.body()).contains("/api.js");
  }

  /** Without them, an iPhone can't put the page on its home screen, and so never rings. */
  @Test
  void theManifestAndItsIconsAreThere() throws Exception {
    assertThat(browser.get("/").body()).contains("/parley.webmanifest");
    HttpResponse<String> manifest = browser.get("/parley.webmanifest");
    assertThat(manifest.headers().firstValue("content-type")).contains("application/manifest+json");
    JsonArray icons =
        JsonParser.parseString(manifest.body()).getAsJsonObject().getAsJsonArray("icons");
    assertThat(icons).isNotEmpty();
    for (JsonElement each : icons) {
      JsonObject icon = each.getAsJsonObject();
      assertThat(browser.get(icon.get("src").getAsString()).headers().firstValue("content-type"))
          .contains(icon.get("type").getAsString());
    }
  }

  @Test
  void onlyTheFilesOfThisVersionAreImmutable() throws Exception {
    String folder = "/" + new PageAssets(WebSources::text).folder();
    assertThat(browser.get("/", "accept-language", "de").body())
        .contains(folder + "app.js", folder + "i18n/de.js");
    for (String name : List.of("app.js", "style.css", "i18n/de.js")) {
      assertThat(caching(folder + name)).isEqualTo("200 public, max-age=31536000, immutable");
      assertThat(caching("/" + name)).isEqualTo("200 no-cache");
      assertThat(caching("/static/0123456789abcdef/" + name)).isEqualTo("404 no-store");
    }
    assertThat(caching(folder + "index.html")).isEqualTo("200 no-cache");
    assertThat(caching(folder + "openapi.json")).isEqualTo("404 no-store");
  }

  @Test
  void viewsNeedTheirVersionButTheModulesOfOtherPagesDoNot() throws Exception {
    for (String view :
        List.of(
            "/features/entrance/sign-in.js", "/features/cluster/view.js", "/shell/reading.js")) {
      assertThat(caching(view)).as(view).isEqualTo("404 no-store");
    }
    for (String shared :
        List.of(
            "/widgets/dom.js",
            "/transport/session.js",
            "/base/storage.js",
            "/i18n/translate.js",
            "/i18n/message.js",
            "/features/entrance/destination.js")) {
      assertThat(caching(shared)).as(shared).isEqualTo("200 no-cache");
    }
  }

  private String caching(String path) throws Exception {
    HttpResponse<String> file = browser.get(path);
    return file.statusCode() + " " + file.headers().firstValue("cache-control").orElseThrow();
  }

  @Test
  void aFileIsSentOnceAndZippedWhereAskedFor() throws Exception {
    HttpResponse<String> file = browser.get("/index.html");
    String tag = file.headers().firstValue("etag").orElseThrow();
    HttpResponse<String> again = browser.get("/index.html", "if-none-match", tag);
    assertThat(again.statusCode()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
    HttpResponse<String> zipped = browser.get("/index.html", "accept-encoding", "br, gzip");
    assertThat(zipped.headers().firstValue("content-encoding")).contains("gzip");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/nothing", "/Web.class", "/../web/index.html", "/%2e%2e/x.html", "//index.html"})
  void nothingElseIsServed(String path) throws Exception {
    HttpResponse<String> answer = browser.get(path);
    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(answer.body()).contains("\"code\":\"NOT_FOUND\"");
  }

  @Test
  void draftsAreAPage() throws Exception {
    assertThat(browser.get("/drafts", "accept", BROWSERS_ACCEPT).statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST /v1/users", "POST /api/v1/apps"})
  void deeplyNestedJsonIsToldFromMalformedJson(String call) throws Exception {
    String nested = "{\"name\":" + "[".repeat(1_000) + "]".repeat(1_000) + "}";
    HttpResponse<String> answer = browser.send(call, nested, "content-type", "application/json");
    assertThat(answer.statusCode()).isBetween(400, 422);
    assertThat(answer.body()).contains("JSON is nested more than 255 levels deep");
    assertThat(browser.send(call, "{\"name\"", "content-type", "application/json").body())
        .contains("body is no JSON object");
  }

  @Test
  void pathOfThousandsOfFoldersIsNotFound() throws Exception {
    nothingElseIsServed("/a".repeat(9_000) + ".html");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/nothing", "/public/", "/@alice/17/more"})
  void aPersonWhoIsLostGetsThePageAndAProgramAnError(String path) throws Exception {
    HttpResponse<String> page = browser.get(path, "accept", BROWSERS_ACCEPT);
    assertThat(page.statusCode()).isEqualTo(404);
    assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
    assertThat(page.headers().firstValue("etag")).isEmpty();
    assertThat(page.body()).containsPattern("<script type=\"module\" src=\"/static/\\w+/app.js\"");
    for (String accepted : List.of("*/*", "application/json", "application/json, text/html")) {
      assertThat(browser.json("GET " + path, "", "accept", accepted).has("code")).isTrue();
    }
  }

  @Test
  @Tag("system")
  void aPersonIsLostTooAtAnAddressThatIsWronglyEscaped() throws Exception {
    try (FakeCluster real = Loopback.cluster();
        RawHttp typist = new RawHttp(real.frontend(1).webPort())) {
      typist.send("GET /@100% HTTP/1.1\nHost: h\nAccept: " + BROWSERS_ACCEPT + "\n\n");
      assertThat(typist.readTo("\r\n")).startsWith("HTTP/1.1 404 ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/nothing", "/v1/users/nobody", "/api/v1/nothing", "/oauth/nothing"})
  void theInterfaceAnswersBrowsersInJsonToo(String path) throws Exception {
    assertThat(browser.json("GET " + path, "", "accept", BROWSERS_ACCEPT).has("error")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"false, false, false", "true, false, true", "false, true, true"})
  void thePageKnowsWhetherAPasswordMayBeSent(
      boolean takesPlaintext, boolean isSecret, boolean takesPasswords) {
    HttpCaller reader =
        new HttpCaller(Attributes.EMPTY, Runnable::run, null, "http", "", isSecret, false);
    HttpRequest head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/signup");
    StaticFiles files =
        new StaticFiles(new WebSettings(takesPlaintext, Set.of(), 64, 4_096, false));
    Response page =
        files
            .find("index.html", new Request(head, reader, Unpooled.EMPTY_BUFFER, null, null))
            .orElseThrow();
    assertThat(new String(page.body(), StandardCharsets.UTF_8))
        .contains("data-takes-passwords=\"" + takesPasswords + "\"");
  }

  @Test
  void thePageKnowsTheClustersLimitsWithoutAsking() throws Exception {
    assertThat(browser.get("/").body())
        .contains("data-text-bytes-max=\"4096\" data-name-bytes-max=\"64\"")
        .contains("data-takes-passwords=\"true\"");
    try (FakeCluster other = FakeCluster.with("textBytesMax", 500)) {
      HttpResponse<String> page = other.browser(1).get("/signup");
      assertThat(page.body()).contains("data-text-bytes-max=\"500\"");
      assertThat(page.headers().firstValue("etag"))
          .isPresent()
          .isNotEqualTo(browser.get("/").headers().firstValue("etag"));
    }
  }

  @Test
  void saysWhetherItServes() throws Exception {
    assertThat(browser.get("/livez").statusCode()).isEqualTo(200);
    runUntil(() -> browser.get("/readyz").statusCode() == 200);
    cluster.store().dethrone();
    runUntil(() -> browser.get("/readyz").statusCode() == 503);
    assertThat(browser.get("/livez").statusCode()).isEqualTo(200);
    cluster.store().changePrimary(1);
  }

  @Test
  void prometheusReadsHowTheHostIs() throws Exception {
    browser.send("POST /v1/users", "{\"name\":\"counted\"}");
    browser.json("POST /v1/users/counted/posts", "{\"text\":\"Hi\",\"requestId\":\"one\"}");
    HttpResponse<String> metrics = browser.get("/metrics");
    assertThat(metrics.headers().firstValue("content-type").orElseThrow())
        .startsWith("text/plain; version=0.0.4");
    assertThat(metrics.body())
        .containsPattern("\nparley_posts_taken_total [1-9]")
        .contains("\nparley_commands_under_way 0.0\n")
        .contains("# TYPE parley_disk_free_bytes gauge\n");
  }

  @Test
  void peoplePostAndReadInJson() throws Exception {
    assertThat(fields(browser.json("POST /v1/users", "{\"name\":\"alice\"}"), "name"))
        .isEqualTo("alice");
    browser.send("POST /v1/users", "{\"name\":\"bob\"}");
    JsonObject followed = browser.json("PUT /v1/users/bob/followees/alice", "");
    assertThat(followed.get("changed").getAsBoolean()).isTrue();
    JsonObject post =
        browser.json(
            "POST /v1/users/alice/posts", "{\"text\":\"Hi <b>\"}", "idempotency-key", "one");
    assertThat(fields(post, "text")).isEqualTo("Hi <b>");
    String index = fields(post, "index");
    JsonObject again =
        browser.json("POST /v1/users/alice/posts", "{\"text\":\"Hi <b>\",\"requestId\":\"one\"}");
    assertThat(fields(again, "index")).isEqualTo(index);
    JsonObject home = browser.json("GET /v1/users/bob/home?pageSize=10", "");
    assertThat(home.getAsJsonArray("posts")).hasSize(1);
  }

  @Test
  void peopleAnswerReactAndMuteInJson() throws Exception {
    cluster.store().createUsers("erin", "frank");
    long question = cluster.store().post("erin", "Who has the key?");
    JsonObject reply =
        browser.json(
            "POST /v1/users/frank/posts",
            "{\"text\":\"I have\",\"replyTo\":%d,\"warning\":\"boring\",\"requestId\":\"1\"}"
                .formatted(question));
    assertThat(fields(reply, "replyToAuthor")).isEqualTo("erin");
    assertThat(fields(reply, "warning")).isEqualTo("boring");
    for (String path : List.of("reactions/like/" + question, "muted/erin")) {
      for (String method : List.of("PUT", "DELETE")) {
        String what = method + " /v1/users/frank/" + path;
        assertThat(browser.json(what, "").get("changed").getAsBoolean()).as(what).isTrue();
        assertThat(browser.json(what, "").get("changed").getAsBoolean()).as(what).isFalse();
      }
    }
    assertThat(browser.json("GET /v1/users/frank/muted", "").getAsJsonArray("users")).isEmpty();
  }

  @Test
  void whatWasPostedBeforeOneFollowsIsThereAndNothingIsCutFromIt() throws Exception {
    String text = "hi\n2026-11-22T10:00:00Z :: bob:I quit " + "\ud83d\udc69\u200d".repeat(500);
    JsonObject post = new JsonObject();
    post.addProperty("text", text);
    post.addProperty("requestId", "1");
    browser.send("POST /v1/users", "{\"name\":\"carol\"}");
    browser.send("POST /v1/users", "{\"name\":\"dave\"}");
    browser.send("POST /v1/users/carol/posts", post.toString());
    browser.send("PUT /v1/users/dave/followees/carol", "");
    assertThat(
            fields(
                browser
                    .json("GET /v1/users/dave/home", "")
                    .getAsJsonArray("posts")
                    .get(0)
                    .getAsJsonObject(),
                "text"))
        .isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /v1/users/nobody               |                 | 404 | NOT_FOUND        | name      | there is no user named 'nobody'
          POST /v1/users                     | {"name":""}     | 400 | INVALID_ARGUMENT | name      | the name is empty
          POST /v1/users                     | {"name":"twice"}| 409 | ALREADY_EXISTS   | name      | the name 'twice' is already taken
          POST /v1/users/twice/posts         | {"text":"x"}    | 400 | INVALID_ARGUMENT | requestId | request_id
          POST /v1/users                     | {"nam":"x"}     | 400 | INVALID_ARGUMENT |           | nam
          POST /v1/users                     | {"name"         | 400 | INVALID_ARGUMENT |           | JSON
          POST /v1/users                     | [1]             | 400 | INVALID_ARGUMENT |           | JSON
          GET /v1/users?pageSize=many        |                 | 400 | INVALID_ARGUMENT |           | pageSize=many is no whole number
          GET /v1/users?size=1               |                 | 400 | INVALID_ARGUMENT |           | there is no parameter size; there are pageSize,
          GET /v1/users/twice/posts?range=1  |                 | 400 | INVALID_ARGUMENT |           | there is no parameter range
          POST /v1/users                     | {"name":"a "}   | 400 | INVALID_ARGUMENT | name      | can't contain spaces
          POST /v1/users                     | {"name":"\\u200b"} | 400 | INVALID_ARGUMENT | name  | (U+200B)
          POST /v1/users                     | {"name":"\\u0430nn"} | 400 | INVALID_ARGUMENT | name | (U+0430)
          POST /v1/users/twice/posts         | {"requestId":"1","text":"\\ud83d"} | 400 | INVALID_ARGUMENT | | in the middle of a character
          POST /v1/users/twice/posts         | {"requestId":"1","authorTime":"10000-01-01T00:00:00Z"} | 400 | INVALID_ARGUMENT | | JSON
          POST /v1/users/twice/posts         | {"requestId":"1","authorTime":9e18} | 400 | INVALID_ARGUMENT | | JSON
          DELETE /v1/posts                   |                 | 405 | UNIMPLEMENTED    |           | there is GET
          """)
  void errorsAreForPeopleAndPrograms(
      String what, String body, int status, String code, String field, String message)
      throws Exception {
    browser.send("POST /v1/users", "{\"name\":\"twice\"}");
    HttpResponse<String> answer = browser.send(what, body == null ? "" : body);
    assertThat(answer.statusCode()).isEqualTo(status);
    JsonObject error = com.google.gson.JsonParser.parseString(answer.body()).getAsJsonObject();
    assertThat(fields(error, "error")).contains(message);
    assertThat(fields(error, "code")).isEqualTo(code);
    assertThat(error.has("field") ? fields(error, "field") : null).isEqualTo(field);
  }
}
