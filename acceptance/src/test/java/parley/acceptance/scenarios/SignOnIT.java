package parley.acceptance.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.SignOnClient.value;

import com.google.common.hash.Hashing;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;
import parley.acceptance.scenarios.OidcProvider.Flaw;
import parley.frontend.fake.FakePhone;
import parley.frontend.fake.FakePushService;

/** People enter and leave a closed community through a real OpenID provider. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SignOnIT implements Operated {
  private static final int CHECK_S = 2;
  private static final String SETTINGS =
      """

      oidc.issuer=%s
      oidc.client.id=parley
      oidc.client.secret=%s
      oidc.members=groups=staff,pupils
      oidc.administrators=groups=staff
      oidc.groups=groups=5b:class5b
      oidc.scopes=email
      oidc.check.seconds=%d
      push.local=%s
      """;
  private static final String BUTTON = "[data-action=sign-on]";
  private static final String SUBMIT = "form[action='/oidc/finish'] button";
  private static final String ME = "/api/v1/accounts/verify_credentials";

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  @AutoClose private FakePushService push;
  @AutoClose private LocalCluster hosts;
  @AutoClose private OidcProvider provider;
  private String head;

  @Override
  public LocalCluster hosts() {
    return hosts;
  }

  @BeforeAll
  void start() throws Exception {
    push = new FakePushService();
    hosts = LocalCluster.create(RealHosts.home());
    provider = new OidcProvider(List.of(origin(1), origin(2), origin(3)));
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        SETTINGS.formatted(provider.issuer(), OidcProvider.SECRET, CHECK_S, push.origin()),
        StandardOpenOption.APPEND);
    hosts.start();
    for (int host : List.of(1, 2, 3)) {
      PATIENCE.await(
          "host " + host + " offers sign-on",
          () -> send(request(host, "/oidc/start")).statusCode() / 100 == 3);
    }
    head = join("head", "staff");
    call(
        head,
        "PATCH",
        "/v1/community",
        "{'readers': 'MEMBERS', 'joiners': 'INVITED', 'name': 'Hill School'}");
  }

  @AfterAll
  void stop() {
    Browser.quitIdle();
  }

  @Test
  @Tag("system")
  void newPersonChoosesANameAndReturnsToTheViewOfTheirGroup() throws Exception {
    createGroup("class5b");
    call(
        head,
        "POST",
        "/v1/groups/class5b/posts",
        "{'post': {'author': 'head', 'text': 'Zoo today', 'requestId': 'zoo'}}");
    provider.enable("uma", "pupils", "5b");
    try (Reader uma = Reader.open(hosts.web(1), PATIENCE)) {
      uma.usePhone();
      uma.goTo("/groups/class5b");
      uma.await(BUTTON);
      uma.assertAccessible();
      logIn(uma, BUTTON, "uma");
      uma.await("[name=username][value=uma]");
      uma.assertAccessible();
      uma.click(SUBMIT);
      uma.awaitShown("Zoo today");
      assertThat(uma.run("return location.href")).isEqualTo(origin(1) + "/groups/class5b");

      uma.goTo("/settings?show=security");
      uma.awaitShown("You sign in with 127.0.0.1.");
      assertThat(uma.run("return document.querySelector('[type=password]')")).isNull();
      uma.click("main [href='/settings']");
      uma.click("[data-action=sign-out]");
      logIn(uma, BUTTON, "uma");
      uma.click("main [href$=security]");
      uma.awaitShown("You sign in with 127.0.0.1.");
    }
  }

  @Test
  @Tag("operations")
  void invitationToAGroupSurvivesSignOn() throws Exception {
    createGroup("choir");
    provider.enable("ivo", "pupils");
    try (Reader ivo = Reader.open(hosts.web(1), PATIENCE)) {
      ivo.goTo("/invite/" + invite("{'groups': ['choir']}"));
      logIn(ivo, BUTTON, "ivo");
      ivo.click(SUBMIT);
      ivo.awaitShown("You’re signed in as ivo.");
      ivo.click("main form button");
      ivo.await("[data-composer]");
      assertThat(ivo.run("return location.pathname")).isEqualTo("/groups/choir");
    }
  }

  @Test
  @Tag("operations")
  void linkingAnAccountNeedsItsPasswordAndEndsIt() throws Exception {
    String password = "{'password': 'correct horse'}";
    operate(
        "POST",
        "/v1/users",
        "{'name': 'olga', 'password': 'correct horse', 'invitation': '%s'}"
            .formatted(invite("{}")));
    String old =
        json(send(request(1, "/v1/users/olga/tokens").POST(body(password))))
            .get("token")
            .getAsString();
    provider.enable("olga", "pupils");
    try (Reader olga = Reader.open(hosts.web(1), PATIENCE)) {
      olga.goTo("/signup");
      logIn(olga, BUTTON, "olga");
      olga.click(SUBMIT);
      olga.awaitShown("is taken");
      olga.type("[name=password]", "correct horse" + Keys.ENTER);
      olga.await("#you[href='/@olga']");
    }
    awaitSignedOut(1, old);
    assertThat(send(request(1, "/v1/users/olga/tokens").POST(body(password))).statusCode())
        .isEqualTo(401);
  }

  @Test
  @Tag("operations")
  void twoPeopleWithOneEmailAddressStayTwo() throws Exception {
    assertThat(owner(1, join("mother", "pupils"))).isEqualTo("mother");
    assertThat(owner(1, join("father", "pupils"))).isEqualTo("father");
    for (String login : List.of("mother", "father")) {
      assertThat(owner(2, value(new SignOnClient().signOn(origin(2), login), "parley-token")))
          .isEqualTo(login);
    }
  }

  @ParameterizedTest
  @Tag("operations")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void flawedIdTokenIsRefused(Flaw flaw) throws Exception {
    provider.enable("fay", "pupils");
    provider.setFlaw("fay", flaw);
    assertRefused(new SignOnClient().signOn(origin(1), "fay"), "is not valid");

    provider.setFlaw("fay", Flaw.NONE);
    assertThat(value(new SignOnClient().signOn(origin(1), "fay"), "ticket")).isNotEmpty();
  }

  @Test
  @Tag("operations")
  void callbackNeedsItsStateCookieAndIssuerAndWorksOnce() throws Exception {
    provider.enable("sam", "pupils");
    SignOnClient sam = new SignOnClient();
    String callback = origin(1) + sam.logIn(origin(1), "sam");

    assertRefused(sam.get(callback.replace("state=", "state=x")), "has expired");
    assertRefused(sam.get(callback.replaceFirst("&state=[^&]*", "")), "has expired");
    assertRefused(new SignOnClient().get(callback), "has expired");
    assertRefused(sam.get(callback.replace("iss=", "iss=x")), "is not valid");
    assertThat(value(sam.get(callback), "ticket")).isNotEmpty();
    assertRefused(sam.get(callback), "has expired");
  }

  @Test
  @Tag("operations")
  void onlyPeopleWithTheClaimOfMembersEnterAndStay() throws Exception {
    String token = join("alum", "pupils");
    provider.enable("alum", "alumni");
    awaitSignedOut(1, token);
    assertRefused(new SignOnClient().signOn(origin(1), "alum"), "has no access");
  }

  @Test
  @Tag("operations")
  void leaverLosesPageAppStreamAndPush() throws Exception {
    provider.enable("lea", "pupils");
    FakePhone control = subscribe("stan", join("stan", "pupils"));
    try (Reader lea = Reader.open(hosts.web(1), PATIENCE)) {
      String app = authorizeApp(lea, "lea");
      FakePhone phone = subscribe("lea", app);
      lea.goTo("/");
      logIn(lea, BUTTON, "lea");
      lea.await("#connection[data-state=live]");
      CompletableFuture<Long> stream = openStream(app);
      mention("@lea @stan before", List.of(control, phone));
      provider.awaitCheck("lea"); // the worst moment to leave
      assertThat(stream).isNotDone();

      long startNanos = System.nanoTime();
      provider.disable("lea");
      stream.get();
      for (int host : List.of(1, 2, 3)) {
        awaitSignedOut(host, app);
      }
      long appMs = msSince(startNanos);
      lea.await(BUTTON);
      System.out.printf(
          "With a check every %d s, a leaver lost app and stream after %d ms, and the page after %d"
              + " ms%n",
          CHECK_S, appMs, msSince(startNanos));

      mention("@lea @stan after", List.of(control));
      logIn(lea, BUTTON, "lea");
      lea.awaitShown("did not sign you in");
      lea.assertAccessible();
      mention("@lea @stan later", List.of(control));
      assertThat(phone.attempts())
          .extracting(ring -> ring.text("body"))
          .containsOnly("@lea @stan before");
    }
  }

  @Test
  @Tag("operations")
  void tokenForAScriptFollowsAFreshSignOnAndEndsWithItsLeaver() throws Exception {
    join("tom", "pupils");
    try (Reader tom = Reader.open(hosts.web(1), PATIENCE)) {
      tom.goTo("/settings?show=security");
      logIn(tom, BUTTON, "tom");
      tom.click("[data-action=create-token]");
      // Until the next page loads, this stands in for waiting ten minutes.
      tom.run(
          """
          const real = fetch;
          window.fetch = async (url, options) => url.endsWith('/script-tokens')
              ? Response.json({ reason: 'FRESH_SIGN_IN_REQUIRED' }, { status: 403 })
              : real(url, options);
          """);
      tom.type("dialog [name=label]", "Backup" + Keys.ENTER);
      logIn(tom, "dialog + dialog [data-action=confirm]", "tom");
      tom.click("[data-action=create-token]");
      tom.type("dialog [name=label]", "Backup" + Keys.ENTER);
      String token = tom.await("[data-secret=token]").getText();
      assertThat(owner(2, token)).isEqualTo("tom");

      provider.disable("tom");
      awaitSignedOut(2, token);
    }
  }

  @Test
  @Tag("operations")
  void logoutAtTheProviderEndsThePageButNotTheApp() throws Exception {
    join("lou", "pupils");
    try (Reader lou = Reader.open(hosts.web(1), PATIENCE)) {
      String app = authorizeApp(lou, "lou");
      lou.goTo("/");
      logIn(lou, BUTTON, "lou");
      lou.await("body.signed-in");

      lou.run("location.assign(arguments[0])", provider.issuer() + "/session/end");
      lou.click("button[name=logout]");
      lou.awaitShown("Logged out");

      lou.goTo("/");
      lou.await(BUTTON);
      provider.awaitCheck("lou");
      assertThat(owner(1, app)).isEqualTo("lou");
    }
  }

  @Test
  @Tag("operations")
  void providerThatIsDownSignsNobodyOut() throws Exception {
    provider.setDown(true);
    try {
      provider.awaitCheck("head");
      assertThat(owner(1, head)).isEqualTo("head");
    } finally {
      provider.setDown(false);
    }
    provider.awaitCheck("head");
    assertThat(owner(1, head)).isEqualTo("head");
  }

  @Test
  @Tag("operations")
  void statusNamesAWrongSecretWhichSignsNobodyOut() throws Exception {
    provider.setSecret("another");
    try {
      provider.awaitCheck("head");
      PATIENCE.await(
          "the status names the secret in one line",
          () ->
              status()
                  .lines()
                  .anyMatch(line -> line.matches("(?i).*host.*refuses oidc.client.secret.*")));
      assertThat(send(request(hosts.awaitPrimary(), "/readyz")).statusCode()).isEqualTo(200);
    } finally {
      provider.setSecret(OidcProvider.SECRET);
    }
    PATIENCE.await("the problem has ended", () -> !status().contains("oidc.client.secret"));
    assertThat(owner(1, head)).isEqualTo("head");
  }

  @Test
  @Tag("operations")
  @Order(Integer.MAX_VALUE) // the host stays down
  void signInAndChecksContinueAtOtherHostsAfterThePrimaryHasDied() throws Exception {
    int first = hosts.awaitPrimary();
    int second = first % LocalCluster.COUNT + 1;
    int third = second % LocalCluster.COUNT + 1;
    provider.enable("finn", "pupils");
    SignOnClient finn = new SignOnClient();
    String callback = finn.logIn(origin(first), "finn");

    hosts.powerOff(Set.of(first));
    HttpResponse<String> form = finn.get(origin(second) + callback);
    String token = value(finn.finish(origin(third), form, "finn"), "parley-token");
    assertThat(owner(second, token)).isEqualTo("finn");

    provider.disable("finn");
    awaitSignedOut(second, token);
  }

  private static void logIn(Reader reader, String button, String login) {
    reader.click(button);
    reader.type("[name=login]", login + Keys.ENTER);
  }

  /** Signs a new person up, and returns the token. */
  private String join(String login, String group) throws Exception {
    provider.enable(login, group);
    SignOnClient client = new SignOnClient();
    return value(client.finish(origin(1), client.signOn(origin(1), login), login), "parley-token");
  }

  /** Runs a Mastodon app's authorization code flow with PKCE, and returns its token. */
  private String authorizeApp(Reader reader, String login) throws Exception {
    String redirect = origin(3) + "/style.css"; // any document at another origin
    String verifier = "v".repeat(43);
    String challenge =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(Hashing.sha256().hashString(verifier, UTF_8).asBytes());
    SignOnClient client = new SignOnClient();
    JsonObject app =
        json(
            client.post(
                origin(2) + "/api/v1/apps",
                Map.of("client_name", "Pocket", "redirect_uris", redirect)));
    String id = app.get("client_id").getAsString();

    reader.goTo(
        "/oauth/authorize?response_type=code&state=own&code_challenge_method=S256&"
            + SignOnClient.encode(
                Map.of("client_id", id, "redirect_uri", redirect, "code_challenge", challenge)));
    reader.assertAccessible();
    logIn(reader, "a[href^='/oidc/start']", login);
    reader.await(SUBMIT);
    reader.awaitShown("Pocket wants to access your account");
    reader.assertAccessible();
    reader.click(SUBMIT);
    Pattern back = Pattern.compile(Pattern.quote(redirect) + "\\?code=(.+)&state=own");
    String code =
        PATIENCE
            .awaitPresent(
                "the browser returns to the app",
                () ->
                    back.matcher((String) reader.run("return location.href")).results().findFirst())
            .group(1);

    Map<String, String> grant =
        Map.of(
            "grant_type",
            "authorization_code",
            "code",
            code,
            "code_verifier",
            verifier,
            "redirect_uri",
            redirect,
            "client_id",
            id,
            "client_secret",
            app.get("client_secret").getAsString());
    String token =
        json(client.post(origin(2) + "/oauth/token", grant)).get("access_token").getAsString();
    assertThat(owner(2, token)).isEqualTo(login);
    return token;
  }

  /** Opens an app's stream. The result completes when the host ends it. */
  private CompletableFuture<Long> openStream(String token) throws Exception {
    HttpResponse<Stream<String>> response =
        http.send(
            authorized(2, "/api/v1/streaming/user", token).build(),
            HttpResponse.BodyHandlers.ofLines());
    assertThat(response.statusCode()).isEqualTo(200);
    return CompletableFuture.supplyAsync(response.body()::count);
  }

  private FakePhone subscribe(String user, String token) throws Exception {
    FakePhone phone = push.phone();
    call(
        token,
        "PUT",
        "/v1/users/" + user + "/push",
        "{'endpoint': '%s', 'p256dh': '%s', 'auth': '%s', 'alerts': ['mention']}"
            .formatted(phone.endpoint(), phone.p256dh(), phone.auth()));
    return phone;
  }

  private void mention(String text, List<FakePhone> notified) throws Exception {
    call(
        head,
        "POST",
        "/v1/users/head/posts",
        "{'text': '%s', 'requestId': '%s'}".formatted(text, UUID.randomUUID()));
    for (FakePhone phone : notified) {
      PATIENCE.await(
          "a phone gets " + text,
          () -> phone.rings().stream().anyMatch(ring -> ring.text("body").equals(text)));
    }
  }

  private void createGroup(String name) throws Exception {
    call(
        head,
        "POST",
        "/v1/groups",
        "{'user': 'head', 'group': '%s', 'closed': true}".formatted(name));
  }

  private String invite(String json) throws Exception {
    return call(head, "POST", "/v1/invitations", json).getAsJsonArray("codes").get(0).getAsString();
  }

  private String status() throws Exception {
    return hosts
        .script("parley", "status", "--server", hosts.frontends())
        .await(Duration.ofMinutes(2))
        .output();
  }

  private static void assertRefused(HttpResponse<String> page, String reason) {
    assertThat(page.body()).contains(reason).doesNotContain("parley-token", "ticket");
    assertThat(page.statusCode()).isIn(400, 403);
  }

  private String owner(int host, String token) throws Exception {
    return json(send(authorized(host, ME, token))).get("username").getAsString();
  }

  private void awaitSignedOut(int host, String token) {
    PATIENCE.await(
        "host " + host + " refuses the token",
        () -> send(authorized(host, ME, token)).statusCode() == 401);
  }

  private JsonObject call(String token, String method, String path, String json) throws Exception {
    return json(
        send(
            authorized(1, path, token)
                .header("parley-features", "groups")
                .method(method, body(json))));
  }

  @Override
  public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder authorized(int host, String path, String token) {
    return request(host, path).header("authorization", "Bearer " + token);
  }

  private static HttpRequest.BodyPublisher body(String json) {
    return HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'));
  }

  private static JsonObject json(HttpResponse<String> response) {
    assertThat(response.statusCode()).as("%s: %s", response.uri(), response.body()).isEqualTo(200);
    return JsonParser.parseString(response.body()).getAsJsonObject();
  }

  private String origin(int host) {
    return "http://" + hosts.web(host);
  }

  private static long msSince(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
  }
}
