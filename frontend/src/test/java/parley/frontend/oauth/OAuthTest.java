package parley.frontend.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.i18n.Language;
import parley.log.TokenRights;
import parley.log.TokenScope;

/** How an app gets a user's token without ever seeing the password. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OAuthTest {
  private static final String BACK = "https://app.example/back?a=b";

  /** From RFC 7636, appendix B. */
  private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";

  private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\">");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final Browser http = cluster.browser(1);
  private JsonObject app;

  @BeforeAll
  void start() throws Exception {
    cluster.store().signUp("alice");
    app =
        http.json(
            "POST /api/v1/apps",
            "{\"client_name\":\"<App>\",\"redirect_uris\":\"%s %s\"}".formatted(App.BY_HAND, BACK),
            "content-type",
            "application/json");
  }

  private Map<String, String> question(String redirect) {
    return new HashMap<>(
        Map.of(
            "client_id", fields(app, "client_id"),
            "redirect_uri", redirect,
            "response_type", "code",
            "scope", "read write",
            "state", "a\"b&c",
            "code_challenge", CHALLENGE,
            "code_challenge_method", "S256"));
  }

  private HttpResponse<String> page(Map<String, String> question) throws Exception {
    return http.get("/oauth/authorize?" + encode(question));
  }

  /** Sends the page's form as a browser does. */
  private HttpResponse<String> fillIn(HttpResponse<String> page, String password) throws Exception {
    Map<String, String> fields = new HashMap<>();
    Matcher hidden = HIDDEN.matcher(page.body());
    while (hidden.find()) {
      fields.put(hidden.group(1), hidden.group(2).replace("&quot;", "\"").replace("&amp;", "&"));
    }
    fields.put("username", " @Alice@talk.example.org"); // phones capitalize the first letter
    fields.put("password", password);
    return send(http, "/oauth/authorize", fields);
  }

  private static HttpResponse<String> send(Browser to, String path, Map<String, String> fields)
      throws Exception {
    return to.send(
        "POST " + path, encode(fields), "content-type", "application/x-www-form-urlencoded");
  }

  private static String encode(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(each ->
            each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  private Map<String, String> exchange(String code) {
    return new HashMap<>(
        Map.of(
            "grant_type",
            "authorization_code",
            "code",
            code,
            "client_id",
            fields(app, "client_id"),
            "client_secret",
            fields(app, "client_secret"),
            "redirect_uri",
            BACK,
            "code_verifier",
            VERIFIER));
  }

  private String code() throws Exception {
    HttpResponse<String> granted = fillIn(page(question(BACK)), PASSWORD);
    assertThat(granted.statusCode()).isEqualTo(303);
    Matcher target =
        Pattern.compile(Pattern.quote(BACK) + "&code=([\\w-]+)&state=a%22b%26c")
            .matcher(granted.headers().firstValue("location").orElseThrow());
    assertThat(target.matches()).isTrue();
    return target.group(1);
  }

  @Test
  void theCodeIsGoodAtEveryHost() throws Exception {
    String code = code();
    assertThat(code).doesNotContain("alice");
    Browser elsewhere = cluster.browser(2);
    JsonObject token =
        JsonParser.parseString(send(elsewhere, "/oauth/token", exchange(code)).body())
            .getAsJsonObject();
    assertThat(fields(token, "scope")).isEqualTo("read write follow push");
    String bearer = "Bearer " + fields(token, "access_token");
    assertThat(
            fields(
                elsewhere.get("/api/v1/accounts/verify_credentials", "authorization", bearer),
                "acct"))
        .isEqualTo("alice");
  }

  @ParameterizedTest
  @CsvSource({
    "client_secret, x, client_secret",
    "code_verifier, x, code_verifier",
    "code_verifier, '', code_verifier",
    "redirect_uri, urn:ietf:wg:oauth:2.0:oob, redirect_uri",
    "code, x, client_secret",
    "grant_type, refresh_token, authorization_code"
  })
  void theCodeIsGoodForNobodyElse(String field, String value, String reason) throws Exception {
    Map<String, String> exchange = exchange(code());
    exchange.put(field, value);
    HttpResponse<String> answer = send(http, "/oauth/token", exchange);
    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(fields(answer, "error_description")).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({
    "read, asked, read, 200 403 403",
    "read+write, asked, read+write, 200 200 403",
    "write:statuses, asked, write:statuses, 403 200 403",
    "admin:read account, asked, '', 403 403 403",
    "read admin:read, asked, read, 200 403 403",
    "read admin:read, account, read write follow push, 200 200 200",
    "read, account, read write follow push, 200 200 200",
    "read, '', read write follow push, 200 200 200",
    "'', asked, read write follow push, 200 200 200"
  })
  void theTokenHasWhatTheFormAllows(String scope, String access, String told, String statuses)
      throws Exception {
    Map<String, String> form = question(BACK);
    form.putAll(
        Map.of("scope", scope, "access", access, "username", "alice", "password", PASSWORD));
    String back =
        send(http, "/oauth/authorize", form).headers().firstValue("location").orElseThrow();
    var token = send(http, "/oauth/token", exchange(back.replaceAll(".*code=|&state.*", "")));
    assertThat(fields(token, "scope")).isEqualTo(told);
    String bearer = "Bearer " + fields(token, "access_token");
    StringJoiner found = new StringJoiner(" ");
    for (String what :
        List.of(
            "GET /api/v1/conversations",
            "POST /api/v1/statuses?status=x&visibility=unlisted",
            "GET /v1/users/alice/email")) {
      found.add("" + cluster.browser(2).send(what, "", "authorization", bearer).statusCode());
    }
    assertThat(found).hasToString(statuses);
  }

  @Test
  void thePageSaysWhatTheAppGetsAndNoLinkPreselectsMore() throws Exception {
    Map<String, String> question = question(BACK);
    question.putAll(Map.of("scope", "read", "access", "account"));
    assertThat(page(question).body())
        .contains("Read your messages", "your groups", "value=\"asked\" checked")
        .doesNotContain("Write and delete", "Change:");
    question.remove("scope");
    assertThat(page(question).body()).contains("your whole account").doesNotContain("radio");
  }

  @Test
  void thePageHasWordsForEachScope() {
    assertThat(TokenScope.OF_APPS)
        .map(scope -> new Consent(TokenRights.parse(scope.word()), Language.ENGLISH).summary(""))
        .noneMatch(words -> words.contains("Username"));
  }

  /** Some libraries send it so, as RFC 6749 wants it. */
  @Test
  void anAppMayIdentifyItselfInAHeader() throws Exception {
    Map<String, String> exchange = exchange(code());
    exchange.keySet().removeAll(List.of("client_id", "client_secret"));
    assertThat(token(exchange, basic("client_secret")).body())
        .contains("\"access_token\":\"alice.");
    assertThat(token(exchange, basic("client_id")).statusCode()).isEqualTo(400);
    assertThat(token(exchange, "Basic *").statusCode()).isEqualTo(422);
  }

  @Test
  void thePasswordGrantTakesAHandle() throws Exception {
    for (String typed : List.of("alice@talk.example.org", "@alice", "Alice ", "ａｌｉｃｅ＠host")) {
      Map<String, String> grant =
          Map.of("grant_type", "password", "username", typed, "password", PASSWORD);
      assertThat(fields(send(http, "/oauth/token", grant), "access_token")).startsWith("alice.");
    }
  }

  private String basic(String secret) {
    String pair = fields(app, "client_id") + ":" + app.get(secret).getAsString();
    return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.US_ASCII));
  }

  private HttpResponse<String> token(Map<String, String> fields, String authorization)
      throws Exception {
    return http.send(
        "POST /oauth/token",
        encode(fields),
        "content-type",
        "application/x-www-form-urlencoded",
        "authorization",
        authorization);
  }

  /** Some apps begin with this, and sign nobody in before it has worked. */
  @Test
  void anAppGetsATokenThatBelongsToNobody() throws Exception {
    Map<String, String> question =
        Map.of("grant_type", "client_credentials", "scope", "read write");
    JsonObject token =
        JsonParser.parseString(token(question, basic("client_secret")).body()).getAsJsonObject();
    assertThat(fields(token, "scope")).isEqualTo("read write");
    String[] bearer = {"authorization", "Bearer " + fields(token, "access_token")};
    Browser elsewhere = cluster.browser(2);
    JsonObject own = elsewhere.json("GET /api/v1/apps/verify_credentials", "", bearer);
    assertThat(fields(own, "name")).isEqualTo("<App>");
    assertThat(elsewhere.get("/api/v1/timelines/public", bearer).body()).isEqualTo("[]");
    assertThat(elsewhere.get("/api/v1/timelines/home", bearer).statusCode()).isEqualTo(401);

    HttpResponse<String> wrong = token(question, basic("client_id"));
    assertThat(wrong.statusCode()).isEqualTo(401);
    assertThat(wrong.body()).contains("\"error\":\"invalid_client\"");
  }

  @Test
  void aUsersTokenNamesTheAppThatHasIt() throws Exception {
    String token = fields(send(http, "/oauth/token", exchange(code())), "access_token");
    String path = "/api/v1/apps/verify_credentials";
    assertThat(http.json("GET " + path, "", "authorization", "Bearer " + token).get("name"))
        .hasToString("\"<App>\"");
    for (String none : List.of("", "x", "alice.x")) {
      assertThat(http.get(path, "authorization", "Bearer " + none).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void peopleMayCarryTheCode() throws Exception {
    HttpResponse<String> page = fillIn(page(question(App.BY_HAND)), PASSWORD);
    Matcher code = Pattern.compile("<code translate=\"no\">([\\w-]+)</code>").matcher(page.body());
    assertThat(code.find()).isTrue();
    Map<String, String> exchange = exchange(code.group(1));
    exchange.put("redirect_uri", App.BY_HAND);
    assertThat(send(http, "/oauth/token", exchange).body()).contains("access_token");
  }

  @Test
  void thePageSaysWhoAsksAndWhatIsWrong() throws Exception {
    HttpResponse<String> page = page(question(BACK));
    assertThat(page.body()).contains("&lt;App&gt;", "https://app.example.").doesNotContain("<App>");
    assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
        .contains("frame-ancestors 'none'")
        .doesNotContain("form-action");
    HttpResponse<String> again = fillIn(page, "a wrong password");
    assertThat(again.statusCode()).isEqualTo(403);
    assertThat(again.body()).contains("Wrong name or password.", "\" @Alice@talk.example.org\"");
    assertThat(fillIn(again, PASSWORD).statusCode()).isEqualTo(303);
  }

  @ParameterizedTest
  @CsvSource({
    "redirect_uri, https://evil.example/, may not send its users to",
    "redirect_uri, https://app.example/back, may not send its users to",
    "client_id, x, client_id",
    "response_type, token, response_type",
    "code_challenge_method, plain, S256"
  })
  void usersAreSentNowhereElse(String field, String value, String reason) throws Exception {
    Map<String, String> question = question(BACK);
    question.put(field, value);
    HttpResponse<String> page = page(question);
    assertThat(page.statusCode()).isEqualTo(400);
    assertThat(page.body()).contains(reason).doesNotContain("<form");
    question.putAll(Map.of("username", "alice", "password", PASSWORD));
    HttpResponse<String> sent = send(http, "/oauth/authorize", question);
    assertThat(sent.statusCode()).isEqualTo(400);
    assertThat(sent.headers().firstValue("location")).isEmpty();
  }

  @Test
  void thePageSumsUpTheRightsAndLetsTheUserDeny() throws Exception {
    assertThat(page(question(BACK)).body())
        .containsSubsequence(
            "private data and to act as you", "<details>", "<li>", "</details>", "</form>", "Deny")
        .contains(BACK + "&amp;error=access_denied&amp;state=a%22b%26c\">Deny</a>");
  }
}
