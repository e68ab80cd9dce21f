package parley.frontend.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;

/** Ann has a second factor, and authorizes an app. Each step reaches another host than the last. */
class SecondStepTest {
  private static final String BACK = "https://app.example/back";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final Pattern HIDDEN =
      Pattern.compile("<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\">");

  @AutoClose private final FakeCluster cluster = FakeCluster.with("webAddress", FakePasskey.ORIGIN);
  private final FakeStore store = cluster.store();
  private ParleyClient ann;
  private FakeAuthenticator authenticator;
  private JsonObject app;
  private int host = 1;

  @BeforeEach
  void start() throws Exception {
    store.setTime(Duration.ofDays(20_000).toMillis());
    ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    authenticator = FakeAuthenticator.setUp(store, ann, "ann");
    app = json(post("/api/v1/apps", Map.of("client_name", "App", "redirect_uris", BACK)));
  }

  private static JsonObject json(HttpResponse<String> response) {
    return JsonParser.parseString(response.body()).getAsJsonObject();
  }

  private static String encode(Map<String, String> fields) {
    return fields.entrySet().stream()
        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(Collectors.joining("&"));
  }

  private HttpResponse<String> post(String path, Map<String, String> fields) throws Exception {
    host = 3 - host;
    return cluster.browser(host).send("POST " + path, encode(fields), "content-type", FORM);
  }

  private HttpResponse<String> firstPage() throws Exception {
    var question =
        Map.of(
            "client_id", fields(app, "client_id"), "redirect_uri", BACK, "response_type", "code");
    return cluster.browser(host).get("/oauth/authorize?" + encode(question));
  }

  private HttpResponse<String> submit(HttpResponse<String> page, Map<String, String> typed)
      throws Exception {
    Map<String, String> fields = new HashMap<>(typed);
    HIDDEN.matcher(page.body()).results().forEach(it -> fields.put(it.group(1), it.group(2)));
    return post("/oauth/authorize", fields);
  }

  private HttpResponse<String> secondPage() throws Exception {
    return submit(firstPage(), Map.of("username", "@Ann", "password", PASSWORD));
  }

  private void assertGivesAnnsToken(HttpResponse<String> granted) throws Exception {
    assertThat(granted.statusCode()).as(granted.body()).isEqualTo(303);
    var exchange =
        Map.of(
            "grant_type", "authorization_code",
            "code",
                granted.headers().firstValue("location").orElseThrow().replace(BACK + "?code=", ""),
            "client_id", fields(app, "client_id"),
            "client_secret", fields(app, "client_secret"),
            "redirect_uri", BACK);
    String bearer = "Bearer " + fields(json(post("/oauth/token", exchange)), "access_token");
    var account =
        cluster.browser(host).get("/api/v1/accounts/verify_credentials", "authorization", bearer);
    assertThat(fields(account, "acct")).isEqualTo("ann");
  }

  @Test
  void pageAsksForTheCodeWithoutScriptsAndWithoutRepeatingThePassword() throws Exception {
    HttpResponse<String> page = secondPage();
    assertThat(page.body())
        .contains("One-time code", "Lost access?", "role=\"alert\"></p>")
        .doesNotContain(PASSWORD, "<script");
    assertThat(page.headers().firstValue("cache-control")).hasValue("no-store");

    page = submit(page, Map.of("code", authenticator.wrongCode()));
    assertThat(page.body()).contains("Wrong code.");
    assertGivesAnnsToken(submit(page, Map.of("code", authenticator.code())));
    page = submit(page, Map.of("code", authenticator.code()));
    assertThat(page.body()).contains("already used");
    assertGivesAnnsToken(submit(page, Map.of("code", authenticator.recoveryCodes().get(0))));
  }

  @Test
  void limitNamesTheWaitAndWhatStillWorks() throws Exception {
    HttpResponse<String> page = secondPage();
    for (int i = 0; i < 5; i++) {
      page = submit(page, Map.of("code", authenticator.wrongCode()));
    }
    page = submit(page, Map.of("code", authenticator.code()));
    assertThat(page.body()).contains("Try again in 1 min.", "somebody may know your password");
    assertGivesAnnsToken(submit(page, Map.of("code", authenticator.recoveryCodes().get(0))));
  }

  @Test
  void expiredTicketLeadsBackToThePassword() throws Exception {
    HttpResponse<String> page = secondPage();
    store.setTime(store.timeMs() + Duration.ofMinutes(11).toMillis());
    Simulation.advance(Duration.ofSeconds(1));

    assertThat(submit(page, Map.of("code", authenticator.code())).body())
        .contains("took too long", "name=\"password\"", "value=\"ann\"")
        .doesNotContain(SecondStep.TICKET);
  }

  @Test
  void passkeySignsInByItself() throws Exception {
    FakePasskey phone = new FakePasskey();
    phone.addTo(ann, "ann");
    HttpResponse<String> page = firstPage();
    assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
        .contains("script-src 'self'", "frame-ancestors 'none'");

    assertGivesAnnsToken(submit(page, Map.of("passkey", phone.get(ann))));
  }

  @Test
  void securityKeyWithoutAPinNeedsThePassword() throws Exception {
    FakePasskey key = new FakePasskey().verifyingUser(false);
    key.addTo(ann, "ann");

    assertThat(submit(firstPage(), Map.of("passkey", key.get(ann))).body())
        .contains("only together with your password");
    assertGivesAnnsToken(submit(secondPage(), Map.of("passkey", key.get(ann))));
  }

  @Test
  void passwordGrantSaysWhatToDo() throws Exception {
    HttpResponse<String> refused =
        post(
            "/oauth/token",
            Map.of("grant_type", "password", "username", "ann", "password", PASSWORD));

    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(json(refused).keySet()).containsExactly("error", "error_description");
    assertThat(fields(json(refused), "error")).isEqualTo("invalid_grant");
    assertThat(fields(json(refused), "error_description")).contains("in the browser");
  }

  @Test
  void signingUpAgainGivesNoToken() throws Exception {
    var signUp = Map.of("username", "ann", "password", PASSWORD, "agreement", "true");
    String bearer = "Bearer " + fields(app, "client_id");

    assertThat(
            cluster
                .browser(1)
                .send(
                    "POST /api/v1/accounts",
                    encode(signUp),
                    "content-type",
                    FORM,
                    "authorization",
                    bearer)
                .body())
        .contains("ERR_TAKEN")
        .doesNotContain("token", "ticket");
  }
}
