package parley.frontend.v1.factors;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.frontend.v1.factors.FactorsFixture.WITH_PASSWORD;
import static parley.frontend.v1.factors.FactorsFixture.assertFails;
import static parley.proto.v1.ErrorReason.SECOND_FACTOR_NEEDS_PASSWORD;
import static parley.proto.v1.ErrorReason.SECOND_FACTOR_REQUIRED;

import com.google.common.collect.Iterables;
import com.google.gson.JsonObject;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/**
 * Lists every way to a token, and tries each with Ann's password but without her second factor. A
 * new way fails {@link #theListIsComplete} until it is listed, and should get a test here.
 */
@AnalyzeClasses(packages = "parley.frontend", importOptions = DoNotIncludeTests.class)
@Tag("exhaustive")
class WaysToATokenTest {
  private static final String[] FORM = {"content-type", "application/x-www-form-urlencoded"};
  private static final String CREDENTIALS = "username=ann&password=" + encode(PASSWORD, UTF_8);

  private final FakeProvider provider = new FakeProvider();
  private final FakeMailServer mail = new FakeMailServer();
  @AutoClose private final FakeCluster cluster = provider.cluster(mail);
  private final FakeStore store = cluster.store();
  private final ParleyClient ann = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
  private final ParleyClient thief = cluster.parleyClient(2);
  private final Browser browser = cluster.browser(2);
  private final FakeAuthenticator app = FakeAuthenticator.setUp(store, ann, "ann");
  private final long protectedFrom = store.index();

  @ArchTest
  @ArchTag("exhaustive")
  static void theListIsComplete(JavaClasses classes) {
    assertThat(callers(classes, to("AddToken", "<init>").or(to("AccessToken", "draw"))))
        .containsExactlyInAnyOrder("SignInMethods.giveToken", "ScriptTokenMethod.create");
    assertThat(callers(classes, to("SignInMethods", "giveToken")))
        .containsExactlyInAnyOrder("SignInMethods.signIn", "LinkedAccountMethods.issueToken");
    assertThat(callers(classes, to("Passwords", "verify")))
        .containsExactlyInAnyOrder(
            "Authentication.verify",
            // These two need a token, too.
            "SignInMethods.checkOldPassword",
            "Passwords.confirm",
            // Only for waiting users, who can't have a second factor.
            "SignUpMethod.isWaitingWithLink");
    assertThat(callers(classes, to("Authentication", "verify")))
        .containsExactlyInAnyOrder(
            "SignInMethods.signIn",
            "SignInMethods.checkOldPassword",
            "LinkedAccountMethods.tryLink",
            "FormerMemberMethods.authorize");
  }

  private static Predicate<JavaAccess<?>> to(String owner, String method) {
    return access ->
        access.getTargetOwner().getSimpleName().equals(owner) && access.getName().equals(method);
  }

  private static Set<String> callers(JavaClasses classes, Predicate<JavaAccess<?>> target) {
    return classes.stream()
        .flatMap(type -> type.getAccessesFromSelf().stream())
        .filter(target)
        .map(access -> access.getOriginOwner().getSimpleName() + "." + access.getOrigin().getName())
        .collect(Collectors.toSet());
  }

  @AfterEach
  void noTokenWasAddedAndTheFactorIsStillOn() {
    assertThat(LongStream.rangeClosed(protectedFrom, store.index()).mapToObj(store::command))
        .noneMatch(it -> it instanceof Command.AddToken && it.user().equals("ann"));
    assertThat(FactorsFixture.factors(cluster.operator(1)).getEnabled()).isTrue();
  }

  private void assertNoSignIn() {
    assertFails(
        SECOND_FACTOR_REQUIRED, () -> thief.call(ParleyGrpc.getSignInMethod(), WITH_PASSWORD));
  }

  private void setPassword(ParleyClient as, String password, String proof) {
    as.call(
        ParleyGrpc.getSetPasswordMethod(),
        "name: 'ann' new_password: '%s' %s".formatted(password, proof));
  }

  private static String find(String regex, String text) {
    Matcher found = Pattern.compile(regex, Pattern.MULTILINE).matcher(text);
    assertThat(found.find()).as("%s in %s", regex, text).isTrue();
    return found.group(1);
  }

  private JsonObject registerApp() throws Exception {
    return browser.json("POST /api/v1/apps", "client_name=App&redirect_uris=app://back", FORM);
  }

  @Test
  @Sampled
  void signInOfTheLibraryAndTheCommandLine() {
    assertNoSignIn();
    assertFails(
        SECOND_FACTOR_REQUIRED,
        () -> cluster.operator(2).call(ParleyGrpc.getSignInMethod(), WITH_PASSWORD));
    assertFails(
        SECOND_FACTOR_REQUIRED, () -> ann.call(ParleyGrpc.getSignInMethod(), WITH_PASSWORD));
  }

  @Test
  void tokenForAScript() {
    for (ParleyClient caller : List.of(thief, cluster.operator(2))) {
      assertThatThrownBy(() ->
              caller.call(
                  ParleyGrpc.getCreateScriptTokenMethod(), "user: 'ann' label: 'x' access: READ"))
          .hasMessageContaining("sign in as 'ann'");
    }
  }

  @Test
  void signInOfTheWebUi() throws Exception {
    String body = "{\"name\": \"ann\", \"password\": \"%s\"}".formatted(PASSWORD);
    assertThat(Browser.fields(browser.send("POST /v1/tokens", body), "reason"))
        .isEqualTo("SECOND_FACTOR_REQUIRED");
    assertThat(
            browser
                .send("POST /v1/users/Ann/tokens", "{\"password\": \"%s\"}".formatted(PASSWORD))
                .body())
        .contains("SECOND_FACTOR_REQUIRED");
  }

  @Test
  void pageThatAuthorizesAnApp() throws Exception {
    String request =
        "&response_type=code&redirect_uri=app://back&client_id="
            + Browser.fields(registerApp(), "client_id");
    HttpResponse<String> page = browser.send("POST /oauth/authorize", CREDENTIALS + request, FORM);
    assertThat(page.headers().firstValue("location")).isEmpty();
    assertThat(page.body()).contains("code").doesNotContain(PASSWORD);
  }

  @Test
  void passwordGrant() throws Exception {
    JsonObject refusal =
        browser.json("POST /oauth/token", "grant_type=password&" + CREDENTIALS, FORM);
    assertThat(Browser.fields(refusal, "error", "error_description"))
        .startsWith("invalid_grant")
        .contains("browser");
  }

  @Test
  void signingUpAgainInAnApp() throws Exception {
    String appToken = "Bearer " + Browser.fields(registerApp(), "client_id");
    HttpResponse<String> refusal =
        browser.send(
            "POST /api/v1/accounts",
            "agreement=true&" + CREDENTIALS,
            FORM[0],
            FORM[1],
            "authorization",
            appToken);
    assertThat(refusal.body()).contains("ERR_TAKEN");
  }

  @Test
  void linkingToTheThiefsSingleSignOn() throws Exception {
    provider.put("thief", Map.of());
    var started = browser.get("/oidc/start").headers();
    String cookie = started.firstValue("set-cookie").orElseThrow().replaceFirst(";.*", "");
    HttpResponse<String> form =
        browser.get(
            provider.authorize(started.firstValue("location").orElseThrow(), "thief"),
            "cookie",
            cookie);
    cookie = form.headers().firstValue("set-cookie").orElse(cookie).replaceFirst(";.*", "");
    String ticket = encode(find("name=\"ticket\" value=\"([^\"]+)", form.body()), UTF_8);

    HttpResponse<String> page =
        browser.send(
            "POST /oidc/finish",
            CREDENTIALS + "&ticket=" + ticket,
            FORM[0],
            FORM[1],
            "cookie",
            cookie);

    assertThat(page.body()).contains("recovery code").doesNotContain("parley-token");
  }

  @Test
  void resetByEmail() {
    ann.call(
        ParleyGrpc.getSendEmailCodeMethod(),
        "user: 'ann' address: 'ann@example.org' password: '%s'".formatted(PASSWORD));
    ann.call(
        ParleyGrpc.getVerifyEmailMethod(),
        "user: 'ann' code: '%s'".formatted(findInMail("^(\\d{8})$")));
    thief.call(ParleyGrpc.getRequestPasswordResetMethod(), "account: 'ann'");
    setPassword(thief, PASSWORD, "invitation: '%s'".formatted(findInMail("/invite/(\\w+)#reset$")));
    assertNoSignIn();
  }

  private String findInMail(String regex) {
    Simulation.advance(Duration.ofSeconds(3));
    return find(regex, Iterables.getLast(mail.mails()).text());
  }

  @Test
  void administratorsPasswordLink() {
    ParleyClient head = cluster.parleyClient(2, "Bearer " + store.signUp("head"));
    store.setStanding("head", Standing.ADMINISTRATOR);
    String link = head.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'").getCodes(0);
    setPassword(thief, PASSWORD, "invitation: '%s'".formatted(link));
    assertNoSignIn();
  }

  @Test
  void operatorsNewPassword() {
    setPassword(cluster.operator(2), PASSWORD, "");
    assertNoSignIn();
  }

  @Test
  void removingThePasswordSoThatAnybodyMayAct() {
    String old = "old_password: '%s' code: '%s'".formatted(PASSWORD, app.code());
    assertFails(SECOND_FACTOR_NEEDS_PASSWORD, () -> setPassword(thief, "", old));
    assertFails(SECOND_FACTOR_NEEDS_PASSWORD, () -> setPassword(ann, "", old));
    assertFails(SECOND_FACTOR_NEEDS_PASSWORD, () -> setPassword(cluster.operator(2), "", ""));
    assertThat(cluster.client(2).login("ann")).isEqualTo("Invalid Username");
  }

  @Test
  void formerMembersDownload() throws Exception {
    store.commitDeed(new Command.SetStanding("ann", Standing.SUSPENDED, true), 0);
    assertThat(
            browser
                .send("POST /v1/users/ann/archive", "password=" + encode(PASSWORD, UTF_8), FORM)
                .body())
        .contains("SECOND_FACTOR_REQUIRED");
    store.setStanding("ann", Standing.MEMBER);
  }

  @Test
  void passwordThatWasVerifiedJustBeforeTheFactorWasAdded() {
    store.signUp("bob");
    store.holdCommits();
    var signIn = thief.begin(ParleyGrpc.getSignInMethod(), WITH_PASSWORD.replace("ann", "bob"));
    Simulation.runUntil(() -> store.waiting() == 1);
    Command.SetSecondFactors anns = (Command.SetSecondFactors) store.command(protectedFrom);
    store.commit(
        new Command.SetSecondFactors(
            "bob", anns.factors(), anns.codeSecret(), false, 0, anns.usage()));
    store.release();
    assertThat(FactorsFixture.result(signIn)).isEqualTo(ErrorReason.SIGN_IN_EXPIRED.name());
  }
}
