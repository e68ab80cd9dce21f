package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Browser.fields;
import static parley.frontend.fake.FakeStore.PASSWORD;

import com.google.common.base.Strings;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.PlainObject;
import com.nimbusds.jose.crypto.MACSigner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Identity;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.signon.FindRequest;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.testing.Sampled;

/** Single sign-on for the web UI and for apps, in a closed community that needs invitations. */
@Tag("exhaustive")
class SignInFlowTest {
  private static final String START = "/oidc/start";
  private static final String BACK = "https://app.example/back";

  private final FakeProvider provider = new FakeProvider();

  @AutoClose
  private final FakeCluster cluster =
      provider.cluster("oidc.members=groups=staff", "oidc.administrators=groups=heads");

  private final FakeStore store = cluster.store();
  private final Visitor ann = visitor("ann");

  @BeforeEach
  void closeTheCommunity() throws Exception {
    store.setCommunity(true, Joiners.INVITED);
    assertThat(fields(cluster.browser(1).get("/v1/community"), "signOnProvider"))
        .isEqualTo("id.example");
  }

  private Visitor visitor(String name) {
    provider.put(
        "sub-" + name,
        Map.of(
            "groups",
            List.of("staff"),
            "preferred_username",
            name + "@school.example",
            "email",
            "office@school.example",
            "name",
            "Dr. " + name));
    return new Visitor(cluster, provider, "sub-" + name);
  }

  private HttpResponse<String> account(String token) throws Exception {
    return cluster
        .browser(2)
        .get("/api/v1/accounts/verify_credentials", "authorization", "Bearer " + token);
  }

  private static void assertRefused(Visitor visitor, int status, String text) {
    assertThat(visitor.page.body()).contains(text).doesNotContain("parley-token", "ticket");
    assertThat(visitor.page.statusCode()).isEqualTo(status);
  }

  private ByteString lastSession() {
    return ((Command.AddToken) store.command(store.index())).token().session();
  }

  @Test
  @Sampled
  void aNewPersonChoosesANameAndLaterNeedsNoForm() throws Exception {
    assertThat(ann.signOn().attribute("name=\"username\" value")).isEqualTo("ann");
    String first = ann.submit("annie", "").token();
    assertThat(lastSession()).isEqualTo(Identity.session(provider.lastSession()));
    assertThat(ann.header("cache-control")).isEqualTo("no-store");
    assertThat(ann.header("content-security-policy")).contains("frame-ancestors 'none'");
    assertThat(ann.header("set-cookie")).startsWith("parley-sign-on=used;");
    assertThat(fields(account(first), "acct", "display_name")).isEqualTo("annie Dr. ann");

    assertThat(ann.at(3).signOn().token()).isNotEqualTo(first);
    assertThat(fields(account(ann.token()), "acct")).isEqualTo("annie");
  }

  @Test
  void linkingEndsThePasswordAndTheOldTokens() throws Exception {
    String old = "Bearer " + store.signUp("annie");
    assertThat(cluster.browser(1).get("/v1/users", "authorization", old).statusCode())
        .isEqualTo(200);
    assertThat(ann.signOn().submit("annie", "").page.body()).contains("is taken");
    assertThat(ann.submit("annie", "wrong").page.body()).contains("Wrong name or password");
    assertThat(ann.submit(" @Annie", PASSWORD).user()).isEqualTo("annie");

    assertThat(account(ann.token()).statusCode()).isEqualTo(200);
    assertThat(cluster.browser(1).get("/v1/users", "authorization", old).statusCode())
        .isEqualTo(401);
    for (String password : List.of(PASSWORD, "!")) {
      assertThat(visitor("bob").signOn().submit("annie", password).page.statusCode())
          .isEqualTo(403);
    }
    assertThat(ann.signOn().user()).isEqualTo("annie");
  }

  @Test
  void wrongPasswordsAreLimited() throws Exception {
    store.signUp("bob");
    ann.signOn();
    for (int i = 0; i < 30 && ann.page.statusCode() != 429; i++) {
      ann.submit("bob", "wrong");
    }
    assertThat(ann.submit("bob", PASSWORD).page.statusCode()).isEqualTo(429);
  }

  @Test
  void eachStepWorksAtAnotherHostAfterTheLastOneDied() throws Exception {
    String callback = ann.leave(START);
    cluster.stop(1);
    ann.at(2).open(callback);
    cluster.stop(2);
    assertThat(fields(account(ann.at(3).submit("ann", "").token()), "acct")).isEqualTo("ann");
  }

  @Test
  void oneIdentityAtTwoHostsAtOnceGetsOneAccount() throws Exception {
    Visitor phone = visitor("ann").at(2).signOn();
    ann.signOn();
    store.holdCommits();
    var first = ann.send(ann.ticket(), "one", "");
    var second = phone.send(phone.ticket(), "two", "");
    Simulation.runUntil(() -> store.waiting() >= 2);
    store.release();

    assertThat(ann.show(Simulation.finished(first).join()).user())
        .isEqualTo(phone.show(Simulation.finished(second).join()).user());
    assertThat(
            cluster
                .browser(1)
                .json("GET /v1/users", "", "authorization", FakeCluster.OPERATOR)
                .getAsJsonArray("users"))
        .hasSize(1);
  }

  @Test
  void twoPeopleWithOneEmailAddressStayTwo() throws Exception {
    ann.signOn().submit("ann", "");
    Visitor bob = visitor("bob").signOn();
    assertThat(bob.submit("ann", "").page.statusCode()).isEqualTo(409);
    assertThat(bob.submit("bob", "").user()).isEqualTo("bob");
    assertThat(ann.signOn().user()).isEqualTo("ann");
  }

  private JsonObject registerApp() throws Exception {
    return cluster
        .browser(1)
        .json("POST /api/v1/apps?client_name=%3CApp%3E&redirect_uris=" + BACK, "");
  }

  @Test
  void theOfferOfSingleSignOnIsTranslated() throws Exception {
    String form =
        "/oauth/authorize?response_type=code&redirect_uri=%s&client_id=%s"
            .formatted(BACK, fields(registerApp(), "client_id"));
    assertThat(cluster.browser(1).get(form, "accept-language", "en-XA").body())
        .contains("⟦Sign in with ", "⟦or⟧");
  }

  private String linkFor(JsonObject app) throws Exception {
    return ann.open(
            "/oauth/authorize?response_type=code&state=a%26b&redirect_uri="
                + BACK
                + "&client_id="
                + fields(app, "client_id"))
        .attribute("class=\"button primary\" href");
  }

  @ParameterizedTest
  @ValueSource(strings = {"new", "linking", "known"})
  void anAppGetsItsCodeOnlyAfterConsent(String kind) throws Exception {
    if (kind.equals("linking")) {
      store.signUp("ann");
    } else if (kind.equals("known")) {
      ann.signOn().submit("ann", "");
    }
    JsonObject app = registerApp();
    long before = store.index();
    ann.open(ann.leave(linkFor(app)));
    assertThat(ann.page.body())
        .contains("&lt;App&gt;", "You will return to https://app.example.")
        .doesNotContain("parley-token");
    assertThat(store.index()).isEqualTo(before);

    cluster.stop(1);
    String back =
        ann.at(2)
            .submit(kind.equals("known") ? "" : "ann", kind.equals("linking") ? PASSWORD : "")
            .header("location");
    assertThat(back).startsWith(BACK + "?code=").endsWith("&state=a%26b");
    assertThat(lastSession()).isEmpty();
    JsonObject issued =
        cluster
            .browser(3)
            .json(
                "POST /oauth/token?grant_type=authorization_code&redirect_uri=%s&client_secret=%s&%s"
                    .formatted(BACK, fields(app, "client_secret"), URI.create(back).getRawQuery()),
                "");
    assertThat(fields(account(fields(issued, "access_token")), "acct")).isEqualTo("ann");
  }

  @ParameterizedTest
  @CsvSource({"asked, read", "account, ''", "'', ''"})
  void anAppGetsTheRightsThatTheMemberChooses(String access, String scope) throws Exception {
    ann.open(ann.leave(linkFor(registerApp()).replace("scope=", "scope=read")));
    assertThat(ann.page.body()).contains("Read your messages", "value=\"asked\" checked");
    ann.at(2).allow("ann", access);
    assertThat(((Command.AddToken) store.command(store.index())).token().rights())
        .isEqualTo(TokenRights.parse(scope));
  }

  @Test
  void anAppNeedsARegisteredAddressAndMustFitIntoTheCookie() throws Exception {
    String link = linkFor(registerApp());
    assertRefused(ann.open(link.replace("app.example", "other.example")), 400, "may not send");
    assertRefused(ann.open(link.replace("a%26b", "x".repeat(4_000))), 400, "too long");
  }

  @Test
  void aCallbackNeedsItsStateAndCookieAndWorksOnce() throws Exception {
    String callback = ann.leave(START);
    assertRefused(ann.open(callback + "x"), 400, "expired");
    assertRefused(ann.open(callback.replace("state", "other")), 400, "expired");
    assertRefused(ann.open(callback + "&iss=https://other.example"), 400, "not valid");
    assertRefused(
        ann.open(callback.replace("code=", "error=invalid_scope&x=")), 403, "invalid_scope");
    Visitor other = visitor("bob");
    assertRefused(other.open(callback), 400, "expired");
    assertRefused(other.open(START).open(callback), 400, "expired");
    for (String cookie :
        List.of(
            ann.cookie.replace("..", "..AAAA"), "parley-sign-on=", "parley-sign-on=bnVsbA....")) {
      other.cookie = cookie;
      assertRefused(other.open(callback), 400, "expired");
    }
    assertThat(ann.open(callback).ticket()).isNotEmpty();
    assertRefused(ann.open(callback), 400, "expired");
  }

  @Test
  void aTicketNeedsItsCookieAndEndsAfterTenMinutes() throws Exception {
    Visitor other = visitor("bob").signOn();
    for (String ticket : List.of(ann.signOn().ticket(), "", other.cookie.replaceFirst(".*=", ""))) {
      assertRefused(
          other.show(Simulation.finished(other.send(ticket, "bob", "")).join()), 400, "expired");
    }
    store.setTime(FakeProvider.START_MS + BrowserState.LIFETIME.plusSeconds(1).toMillis());
    Simulation.advance(Duration.ofSeconds(1));
    assertRefused(ann.submit("ann", ""), 400, "expired");
  }

  @Test
  void overHttpsTheCookieBelongsToOneHostName() throws Exception {
    ann.show(
        cluster
            .browser(1)
            .get(START, "x-forwarded-proto", "https", "x-forwarded-host", "talk.example"));
    assertThat(ann.header("set-cookie"))
        .startsWith("__Host-")
        .endsWith("; Max-Age=600; Path=/; HttpOnly; SameSite=Lax; Secure");
    assertThat(URI.create(ann.header("location")).getQuery())
        .contains("redirect_uri=https://talk.example/oidc/callback");
    assertRefused(
        ann.show(cluster.browser(1).get(START, "x-forwarded-host", "a b")), 400, "at this address");
  }

  @ParameterizedTest
  @CsvSource({
    "nonce,other",
    "nonce,",
    "iss,https://other.example",
    "iss,",
    "aud,other",
    "aud,",
    "azp,other",
    "sub,",
    "sub,''",
    "exp,1499999000",
    "exp,",
    "iat,1500001000",
    "nbf,1500001000"
  })
  void aWrongOrMissingClaimIsRefused(String claim, String value) throws Exception {
    provider.setIdTokens(claims -> {
      claims.compute(
          claim,
          (name, old) -> value != null && value.matches("\\d+") ? Long.valueOf(value) : value);
      return provider.sign(claims);
    });
    assertRefused(ann.signOn(), 400, "not valid");
  }

  @Test
  void onlyTheProvidersSignatureCounts() throws Exception {
    FakeProvider other = new FakeProvider();
    other.setKey(FakeProvider.newKey("first"));
    List<Function<Map<String, Object>, String>> encoders =
        List.of(
            other::sign,
            claims -> new PlainObject(new Payload(claims)).serialize(),
            SignInFlowTest::signWithSecret,
            claims -> null,
            claims -> "a.b.c");
    for (var encoder : encoders) {
      provider.setIdTokens(encoder);
      assertRefused(ann.signOn(), 400, "not valid");
    }
  }

  private static String signWithSecret(Map<String, Object> claims) {
    try {
      JWSObject token = new JWSObject(new JWSHeader(JWSAlgorithm.HS256), new Payload(claims));
      // HMAC pads its key with zeros anyway.
      token.sign(new MACSigner(Strings.padEnd(FakeProvider.SECRET, 32, '\0')));
      return token.serialize();
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void claimsDecideWhoJoinsAndAdministersButLiftNoSuspension() throws Exception {
    provider.put("sub-ann", Map.of("groups", List.of("guests")));
    assertRefused(ann.signOn(), 403, "no access");
    provider.put("sub-ann", Map.of());
    assertRefused(ann.signOn(), 403, "no access");
    provider.put("sub-ann", Map.of("groups", List.of("staff", "heads")));
    String token = ann.signOn().submit("ann", "").token();
    assertThat(fields(cluster.browser(1).get("/v1/community?access_token=" + token), "standing"))
        .isEqualTo("ADMINISTRATOR");
    store.setStanding("ann", Standing.SUSPENDED);
    assertRefused(ann.signOn(), 403, "suspended");
  }

  @Test
  void oddNamesAreEscapedAndShortened() throws Exception {
    provider.put(
        "sub-ann",
        Map.of(
            "groups",
            "staff",
            "preferred_username",
            "\"><Zoë>",
            "name",
            "\0\n" + "😀".repeat(500)));
    assertThat(ann.signOn().attribute("name=\"username\" value")).isEqualTo("Zoe");
    for (String name : List.of("", "..", "\"><script>", "a\0b", "x".repeat(5_000))) {
      for (String password : List.of("", "wrong", "x".repeat(100))) {
        assertThat(ann.submit(name, password).page.statusCode()).isIn(400, 403);
        assertThat(ann.page.body()).doesNotContain("<script>");
      }
    }
    assertThat(fields(account(ann.submit("zoe", "").token()), "display_name"))
        .isEqualTo("😀".repeat(48));
  }

  @Test
  void aHangingProviderHoldsFewThreadsAndDelaysNobodyElse() throws Exception {
    store.signUp("bob");
    String callback = ann.leave(START);
    CompletableFuture<Void> timeout = new CompletableFuture<>();
    AtomicInteger calls = new AtomicInteger();
    provider.override(
        "token",
        request -> {
          calls.incrementAndGet();
          Simulation.platform().await(timeout);
          throw new IOException("no answer");
        });
    Browser http = cluster.browser(1);
    var waiting =
        Stream.generate(() ->
                http.client()
                    .sendAsync(
                        http.request(callback).header("cookie", ann.cookie).build(),
                        BodyHandlers.ofString()))
            .limit(40)
            .toList();
    Simulation.settle();

    assertThat(calls).hasValue(8);
    assertThat(
            http.send(
                    "POST /oauth/token?grant_type=password&username=bob&password="
                        + PASSWORD.replace(' ', '+'),
                    "")
                .statusCode())
        .isEqualTo(200);
    assertThat(http.get("/readyz").statusCode()).isEqualTo(200);
    timeout.complete(null);
    waiting.forEach(page ->
        assertRefused(ann.show(Simulation.finished(page).join()), 503, "does not work right now"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /oidc/start", "GET /oidc/callback", "POST /oidc/finish"})
  void anotherMachineNeedsHttps(String route) {
    EmbeddedChannel connection =
        new EmbeddedChannel() {
          @Override
          protected SocketAddress remoteAddress0() {
            return new InetSocketAddress("192.0.2.1", 50_000);
          }

          @Override
          protected SocketAddress localAddress0() {
            return new InetSocketAddress("192.0.2.2", 8_055);
          }
        };
    connection.freezeTime();
    cluster.frontend(1).serveHttp(connection);
    connection.writeInbound(
        Unpooled.copiedBuffer(
            route + " HTTP/1.1\r\nhost: talk.example\r\n\r\n", StandardCharsets.UTF_8));
    Simulation.runUntil(() -> !connection.flushOutbound().outboundMessages().isEmpty());
    assertThat(
            connection.outboundMessages().stream()
                .map(part -> ((ByteBuf) part).toString(StandardCharsets.UTF_8))
                .collect(Collectors.joining()))
        .startsWith("HTTP/1.1 403")
        .contains("web.plaintext=yes")
        .doesNotContain("set-cookie");
    connection.finishAndReleaseAll();
  }

  @Test
  void theGrpcPortDoesNotServeTheInternalService() {
    var stub = LinkedAccountsGrpc.newBlockingStub(cluster.operator(1).channel());
    assertThatThrownBy(() -> stub.find(FindRequest.getDefaultInstance()))
        .hasMessageStartingWith("UNIMPLEMENTED");
  }

  @Test
  void browserThatWasUsedMustLogInEvenAfterAnAbandonedAttempt() throws Exception {
    assertThat(ann.open(START).header("location")).doesNotContain("login");
    ann.signOn().submit("ann", "");
    assertThat(ann.open(START).open(START).header("location")).contains("prompt=login");
    assertThat(ann.header("set-cookie")).doesNotContain("Max-Age=600;");
  }

  @Test
  void appsAndRefusedPeopleCanChooseAnotherAccount() throws Exception {
    String link = linkFor(registerApp());
    assertThat(ann.open(link).header("location")).doesNotContain("login");
    String form =
        link.replace(START, "/oauth/authorize").replace("force_login=", "force_login=true");
    assertThat(
            ann.open(ann.open(form).attribute("class=\"button primary\" href")).header("location"))
        .contains("prompt=login");

    Visitor bob = visitor("bob");
    provider.put("sub-bob", Map.of());
    assertRefused(bob.signOn(), 403, "Use another account");
    assertThat(visitor("cy").open(bob.attribute("<p><a href")).header("location"))
        .contains("prompt=login");
    assertThat(bob.open(START).header("location")).contains("prompt=login");
  }

  @Test
  void signOutLeadsToTheProvidersLogoutIfItHasOne() throws Exception {
    assertThat(ann.open("/oidc/sign-out").page.body()).contains("sign out there");
    provider.advertise("end_session_endpoint", FakeProvider.ISSUER + "/end");
    assertThat(ann.at(3).open("/oidc/sign-out").header("location"))
        .isEqualTo(FakeProvider.ISSUER + "/end?client_id=parley");
  }

  @ParameterizedTest
  @CsvSource({
    "jürgen.groß,jurgen.gross",
    "ışıl.yıldız,isil.yildiz",
    "łukasz.sørensen,lukasz.sorensen"
  })
  void suggestedNameKeepsAllLatinLetters(String name, String suggested) throws Exception {
    assertThat(visitor(name).signOn().attribute("name=\"username\" value")).isEqualTo(suggested);
  }

  @Test
  void nameOfALinkedAccountIsNotSuggested() throws Exception {
    ann.signOn().submit("Mia", "");
    Visitor mia = visitor("mia").signOn();
    assertThat(mia.attribute("name=\"username\" value")).isEqualTo("mia2");
    assertThat(mia.submit("mia", "").page.body())
        .contains("ask an administrator to restore")
        .doesNotContain("if it is yours");
    assertThat(mia.submit("mia2", "").user()).isEqualTo("mia2");
  }
}
