package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Status;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Malformed requests, unusual providers, and sign-ins that overlap with leaving. */
@Tag("exhaustive")
class SignOnEdgeCasesTest extends SignOnFixture {
  private static final String FORM = "application/x-www-form-urlencoded";

  private Visitor visitor(String subject) {
    setGroups(subject, "staff");
    return new Visitor(cluster, provider, subject);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Sampled
  void leaverCannotReturnWithAnOpenForm(boolean isDisabled) throws Exception {
    start("oidc.members=groups=staff", "oidc.check.seconds=60");
    Visitor open = visitor("ann").signOn();
    String token = join("ann", "staff");
    if (isDisabled) {
      provider.disable("ann");
    } else {
      setGroups("ann", "alumni");
    }
    pass(MINUTE);
    assertThat(works(token)).isFalse();

    assertThat(open.submit("ann", "").page.statusCode()).isEqualTo(isDisabled ? 400 : 403);
  }

  @Test
  void personWhoIsEnabledAgainCanUseAnOpenForm() throws Exception {
    start("oidc.check.seconds=60");
    Visitor open = visitor("ann").signOn();
    String session = provider.lastSession();
    join("ann");
    provider.disable("ann");
    pass(MINUTE);
    setGroups("ann");

    String token = open.submit("ann", "").token();
    assertThat(((Command.AddToken) store.command(store.index())).token().session())
        .isEqualTo(Identity.session(session));
    pass(MINUTE);
    assertThat(works(token)).isTrue();
  }

  @Test
  void tokenThatIsIssuedDuringTheSignOutEndsToo() throws Exception {
    start();
    join("ann");
    provider.disable("ann");
    store.holdCommits();
    pass(HOUR);
    String late = store.signIn("ann");
    store.release();
    pass(MINUTE);

    assertThat(works(late)).isFalse();
  }

  @Test
  void signInFailsIfACheckHasAlreadyRefusedItsRefreshToken() throws Exception {
    start("oidc.refresh.rotates=no");
    Visitor ann = visitor("ann").signOn();
    join("ann");
    long before = store.index();
    var page = ann.send(ann.ticket(), "ann", "");
    Simulation.stepUntil(() -> store.index() > before);
    store.commit(RecordKind.REFRESH_TOKEN.drop("ann", 0, before + 1));

    assertThat(Simulation.finished(page).join().statusCode()).isEqualTo(400);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void passwordResetWinsAgainstLinkingWithTheOldPassword(int commitsBeforeReset) throws Exception {
    start();
    store.signUp("ann");
    Visitor other = visitor("other").signOn();
    long resetAfter = store.index() + commitsBeforeReset;
    var page = other.send(other.ticket(), "ann", FakeStore.PASSWORD);
    Simulation.stepUntil(() -> store.index() == resetAfter);
    store.holdCommits();
    Simulation.runUntil(() -> store.waiting() > 0);
    store.commit(new Command.SetPassword("ann", "new hash"));
    String owner = store.signIn("ann");
    store.release();

    assertThat(Simulation.finished(page).join().body()).contains("Wrong name or password");
    assertThat(works(owner)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "waits"})
  void linkingAtTwoHostsAtOnceSignsBothInAndLeavesNoPasswordLink(String name) throws Exception {
    start("oidc.members=groups=staff");
    store.signUp("admin");
    store.setStanding("admin", Standing.ADMINISTRATOR);
    store.setCommunity(true, CommunitySettings.Joiners.APPROVED);
    cluster
        .parleyClient(1)
        .call(
            ParleyGrpc.getCreateUserMethod(),
            "name: 'waits' password: '%s'".formatted(FakeStore.PASSWORD));
    Visitor laptop = visitor("ann").signOn();
    Visitor phone = visitor("ann").at(2).signOn();
    store.holdCommits();
    var first = laptop.send(laptop.ticket(), name, FakeStore.PASSWORD);
    var second = phone.send(phone.ticket(), name, FakeStore.PASSWORD);
    Simulation.settle();
    store.release();

    assertThat(works(laptop.show(Simulation.finished(first).join()).token())).isTrue();
    assertThat(works(phone.show(Simulation.finished(second).join()).token())).isTrue();
    assertNoLinkIsListed();
  }

  @ParameterizedTest
  @CsvSource({"other, ann", "ann, bob"})
  void onlyOneOfTwoConflictingLinksWinsAndNoPasswordLinkLasts(String person, String account)
      throws Exception {
    start();
    store.signUp("ann");
    store.signUp("bob");
    Visitor laptop = visitor("ann").signOn();
    Visitor phone = visitor(person).at(2).signOn();
    store.holdCommits();
    var first = laptop.send(laptop.ticket(), "ann", FakeStore.PASSWORD);
    Simulation.runUntil(() -> store.waiting() == 1);
    var second = phone.send(phone.ticket(), account, FakeStore.PASSWORD);
    Simulation.runUntil(() -> store.waiting() == 2);
    store.release();

    assertThat(works(laptop.show(Simulation.finished(first).join()).token())).isTrue();
    var late = Simulation.finished(second).join();
    if (person.equals("ann")) {
      assertThat(works(phone.show(late).token())).isTrue();
    } else {
      assertThat(late.body()).contains("Wrong name or password");
    }
    String signIn = "name: 'bob' password: '%s'".formatted(FakeStore.PASSWORD);
    assertThat(works(cluster.parleyClient(1).call(ParleyGrpc.getSignInMethod(), signIn).getToken()))
        .isTrue();
    pass(Duration.ofMinutes(10));
    assertNoLinkIsListed();
  }

  private String standing(String token) {
    return client(token).call(ParleyGrpc.getGetCommunityMethod(), "").getStanding().name();
  }

  @ParameterizedTest
  @CsvSource({
    "INVITED, oidc.check.seconds=60, WAITING",
    "APPROVED, oidc.check.seconds=60, WAITING",
    "ANYBODY, oidc.check.seconds=60, MEMBER",
    "INVITED, oidc.members=groups=staff, MEMBER"
  })
  void aNewPersonWaitsUnlessEverybodyOrTheClaimAdmitsHer(
      CommunitySettings.Joiners joiners, String setting, String standing) throws Exception {
    start(setting);
    join("old", "staff");
    store.setCommunity(true, joiners);

    assertThat(standing(visitor("ann").signOn().submit("ann", "").token())).isEqualTo(standing);
    assertThat(standing(visitor("ann").signOn().token())).isEqualTo(standing);
    assertThat(standing(signIn("old"))).as("linked accounts stay").isEqualTo("MEMBER");
  }

  @Test
  void administratorsHearOfAPersonWhoWaitsAndAnApprovalOrALinkAdmitsHer() throws Exception {
    start();
    openSchool();
    ParleyClient head = client(store.signIn("head"));
    String ann = visitor("ann").signOn().submit("ann", "").token();
    String bob = visitor("bob").signOn().submit("bob", "").token();
    ParleyClient.assertRefused(
        Status.Code.PERMISSION_DENIED,
        "will look at your request",
        () -> client(ann).call(ParleyGrpc.getListPublicTimelineMethod(), ""));
    assertThat(
            head.call(ParleyGrpc.getListNotificationsMethod(), "user: 'head'")
                .getNotificationsList())
        .map(it -> it.getUser())
        .containsExactly("bob", "ann");

    head.call(ParleyGrpc.getSetStandingMethod(), "name: 'ann' standing: MEMBER");
    String code = head.call(ParleyGrpc.getAddInvitationsMethod(), "").getCodes(0);
    client(bob)
        .call(ParleyGrpc.getCreateUserMethod(), "name: 'bob' invitation: '%s'".formatted(code));
    assertThat(List.of(works(ann), works(bob))).containsOnly(true);
    pass(HOUR.multipliedBy(2));
    assertThat(works(signIn("ann"))).isTrue();
    assertThat(problem(1) + problem(2)).isEmpty();
  }

  @Test
  void linkingIsNoApproval() throws Exception {
    start();
    store.setCommunity(true, CommunitySettings.Joiners.APPROVED);
    store.signUpWaiting("wendy");
    assertThat(standing(visitor("wendy").signOn().submit("wendy", FakeStore.PASSWORD).token()))
        .isEqualTo("WAITING");
  }

  @Test
  void duringAnUpgradeNobodyJoinsWhoWouldHaveToWait() throws Exception {
    cluster = provider.cluster(push);
    store = cluster.store();
    store.setFormat(EntryCodec.SEASON_FORMAT);
    store.setCommunity(true, CommunitySettings.Joiners.INVITED);

    Visitor ann = visitor("ann").signOn().submit("ann", "");
    assertThat(ann.page.statusCode()).isEqualTo(412);
    assertThat(ann.page.body()).doesNotContain("parley-token");
    assertThat(cluster.operator(1).call(ParleyGrpc.getListUsersMethod(), "").getUsersList())
        .isEmpty();
  }

  private void assertNoLinkIsListed() {
    assertThat(
            cluster
                .operator(2)
                .call(ParleyGrpc.getListInvitationsMethod(), "")
                .getInvitationsList())
        .isEmpty();
  }

  @Test
  void invalidGrantWithStatus401SignsOut() throws Exception {
    start();
    String token = join("ann");
    provider.override("token", request -> FakeProvider.json(401, Map.of("error", "invalid_grant")));
    pass(HOUR);

    assertThat(works(token)).isFalse();
    assertThat(problem(1)).isEmpty();
  }

  @Test
  void liftingASuspensionDoesNotReadmitALeaver() throws Exception {
    start();
    String token = join("ann");
    store.setStanding("ann", Standing.SUSPENDED);
    provider.disable("ann");
    pass(HOUR);
    store.setStanding("ann", Standing.MEMBER);
    pass(MINUTE);

    assertThat(works(token)).isFalse();
  }

  @Test
  void passwordLinkGivesADisabledLeaverHerArchiveButNoToken() throws Exception {
    start();
    openSchool();
    join("ann");
    provider.disable("ann");
    pass(HOUR);
    var operator = cluster.operator(2);
    operator.call(
        ParleyGrpc.getSetStandingMethod(),
        "name: 'ann' standing: SUSPENDED membership_ended: true");
    String code =
        operator.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'").getCodes(0);
    pass(HOUR);
    var ann = cluster.parleyClient(2);
    ann.call(
        ParleyGrpc.getSetPasswordMethod(),
        "name: 'ann' new_password: 'a good password' invitation: '%s'".formatted(code));

    var archive =
        cluster
            .browser(2)
            .send(
                "POST /v1/users/ann/archive",
                "password=a+good+password",
                "content-type",
                "application/x-www-form-urlencoded");
    assertThat(archive.statusCode()).isEqualTo(200);
    assertThat(archive.body()).contains("index.html");
    assertThatThrownBy(
            () -> ann.call(ParleyGrpc.getSignInMethod(), "name: 'ann' password: 'a good password'"))
        .hasMessageContaining("Your membership has ended");
  }

  @Test
  void numericSubjectsThatRoundToOneValueAreRefused() throws Exception {
    start();
    provider.setIdTokens(claims -> {
      claims.put("sub", new BigInteger("110000000000000000001"));
      return provider.sign(claims);
    });

    assertThat(visitor("ann").signOn().page.statusCode()).isEqualTo(400);
  }

  @Test
  void claimsOfAnyTypeAllowASignIn() throws Exception {
    start("oidc.administrators=roles=admins");
    int count = 0;
    for (Object odd :
        List.of(
            "",
            "@",
            "\u202e\u2028\uffff",
            1.5,
            true,
            List.of(List.of("admins")),
            Map.of("admins", 1))) {
      String user = "user" + "x".repeat(++count);
      Visitor visitor = visitor(user);
      provider.put(user, Map.of("name", odd, "preferred_username", odd, "sid", odd, "roles", odd));
      assertThat(works(visitor.signOn().submit(user, "").token())).isTrue();
    }
    assertThat(
            cluster
                .operator(2)
                .call(ParleyGrpc.getGetCommunityMethod(), "")
                .getAdministratorsList())
        .isEmpty();
  }

  @Test
  void malformedRequestsAreClientErrors() throws Exception {
    start();
    Visitor ann = visitor("ann");
    String callback = ann.leave("/oidc/start");
    Browser browser = cluster.browser(1);
    String nested =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString("{\"a\":".repeat(400).getBytes(StandardCharsets.UTF_8));
    for (String odd :
        List.of(
            "",
            "%00",
            "%20",
            "%0d%0a",
            "%ff",
            "%ed%a0%80",
            "....",
            "bnVsbA.e30.AA",
            nested + ".e30.AA")) {
      for (String path :
          List.of(
              "/oidc/start?client_id=" + odd,
              callback.replaceFirst("code-\\d+", odd),
              callback + "&iss=" + odd)) {
        assertThat(ann.open(path).page.statusCode()).as(path).isBetween(400, 499);
      }
      for (String route : List.of("POST /oidc/finish", "POST /oidc/logout")) {
        for (String type : List.of(FORM, "application/json", "multipart/form-data")) {
          assertThat(
                  browser
                      .send(
                          route,
                          "ticket=" + odd + "&logout_token=" + odd,
                          "content-type",
                          type,
                          "cookie",
                          ann.cookie)
                      .statusCode())
              .as("%s %s %s", route, type, odd)
              .isBetween(400, 499);
        }
      }
    }
    for (String host : List.of("", "[", "a:b", "a@b", "a#b", "?", "/", "a:99999999999", "%")) {
      assertThat(browser.get("/oidc/start", "x-forwarded-host", host).statusCode())
          .as(host)
          .isLessThan(500);
    }
    assertThat(works(ann.signOn().submit("ann", "").token())).isTrue();
  }

  @Test
  void frontendClosesItsTransport() {
    start();
    cluster.stop(2);

    assertThat(provider.closedTransports()).isOne();
  }
}
