package parley.frontend.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.Identity;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** What a refusal or a missing claim takes away, and what a later sign-in restores. */
@Tag("exhaustive")
class RefusalsTest extends SignOnFixture {
  private static final String MEMBERS = "oidc.members=groups=staff";
  private static final String ADMINISTRATORS = "oidc.administrators=groups=it";
  private static final String GROUPS = "oidc.groups=groups=staff:teachers";

  @ParameterizedTest
  @ValueSource(strings = {ADMINISTRATORS, ""})
  @Sampled
  void disabledAdministratorIsOnHoldUntilSheReturns(String setting) throws Exception {
    start(setting);
    openSchool();
    String ann = join("ann", "it");
    if (setting.isEmpty()) {
      store.setStanding("ann", Standing.ADMINISTRATOR);
    }
    String code = inviteTeacher(ann);
    ParleyClient bob = client(join("bob"));
    provider.disable("ann");
    pass(HOUR);
    assertThat(administrators()).containsExactly("head");
    assertThat(admits(code)).isFalse();
    assertThatThrownBy(() ->
            bob.call(
                ParleyGrpc.getJoinGroupMethod(),
                "user: 'bob' group: 'teachers' invitation: '%s'".formatted(code)))
        .hasMessageContaining("link");

    setGroups("ann", "it");
    signIn("ann");
    assertThat(administrators()).contains("ann");
    assertThat(admits(code)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pausedInvitationEndsIfSheReturnsWithoutTheStanding(boolean isUnlinked) throws Exception {
    start(ADMINISTRATORS);
    openSchool();
    String code = inviteTeacher(join("ann", "it"));
    provider.disable("ann");
    pass(HOUR);
    if (isUnlinked) {
      store.commit(
          new Command.SetPassword("ann", "hash", ByteString.EMPTY, Identity.NONE, true, 0));
    } else {
      setGroups("ann", "staff");
      signIn("ann");
    }
    assertThat(admits(code)).isFalse();
    assertThat(
            cluster
                .operator(2)
                .call(ParleyGrpc.getListInvitationsMethod(), "")
                .getInvitationsList())
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void signedOutAdministratorLosesHerStanding(boolean triesToSignIn) throws Exception {
    start(MEMBERS, ADMINISTRATORS);
    client(join("ann", "staff", "it"))
        .call(ParleyGrpc.getSignOutMethod(), "name: 'ann' everywhere: true");
    provider.put("ann", Map.of());
    if (triesToSignIn) {
      assertThat(new Visitor(cluster, provider, "ann").signOn().page.statusCode()).isEqualTo(403);
    } else {
      pass(HOUR);
    }
    assertThat(administrators()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {MEMBERS, ""})
  void lostClaimIsReportedAndItsReturnRestoresRolesAndInvitations(String members) throws Exception {
    start(members, ADMINISTRATORS, GROUPS);
    openSchool();
    String code = inviteTeacher(join("ann", "staff", "it"));
    String bob = join("bob", "staff");
    appointManager("bob");
    provider.put("ann", Map.of());
    provider.put("bob", Map.of());
    pass(HOUR);
    pass(HOUR);
    assertThat(problem(1)).contains("several accounts have lost the claim 'groups'");
    assertThat(works(bob)).isEqualTo(members.isEmpty());
    assertThat(teachers()).containsExactly("head MANAGER");
    assertThat(admits(code)).isFalse();

    setGroups("ann", "staff", "it");
    setGroups("bob", "staff");
    signIn("ann");
    signIn("bob");
    pass(HOUR);
    assertThat(teachers()).contains("ann GROUP_MEMBER", "bob MANAGER");
    assertThat(admits(code)).isTrue();
    assertThat(problem(1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void newSignInEndsOlderOnesOnlyIfTheyWereRevoked(String rotates) throws Exception {
    start("oidc.refresh.rotates=" + rotates);
    String phone = join("lea");
    signIn("lea");
    assertThat(works(phone)).isTrue();
    provider.revoke("lea");
    String laptop = signIn("lea");
    assertThat(works(phone)).isFalse();
    pass(HOUR);
    assertThat(works(laptop)).isTrue();
  }

  @Test
  void signInDuringACheckDoesNotReuseItsToken() throws Exception {
    start();
    String phone = join("lea");
    var response = delayNextResponse();
    pass(HOUR);
    var timer =
        Simulation.platform().timers().schedule(() -> response.complete(null), 2, TimeUnit.SECONDS);
    String laptop = signIn("lea");
    assertThat(timer.isDone()).isTrue();
    pass(HOUR);
    assertThat(List.of(works(phone), works(laptop))).containsOnly(true);
  }

  @Test
  void revocationThatAnOutageHidesCountsAtTheNextCheck() throws Exception {
    start();
    String phone = join("lea");
    provider.revoke("lea");
    provider.override(
        "token",
        request ->
            request.getBody().contains("refresh_token")
                ? FakeProvider.json(503, Map.of())
                : provider.answer(request));
    assertThat(works(signIn("lea"))).isTrue();
    provider.override("token", null);
    pass(HOUR);
    assertThat(works(phone)).isFalse();
  }

  @Test
  void signInReplacesTheTokenOfAnEarlierClient() throws Exception {
    start();
    provider.setRefreshTokenFormat(id -> "earlier-" + id);
    String phone = join("lea");
    provider.setRefreshTokenFormat(id -> "current-" + id);
    provider.override(
        "token",
        request ->
            request.getBody().contains("earlier-")
                ? FakeProvider.json(401, Map.of("error", "unauthorized_client"))
                : provider.answer(request));
    String laptop = signIn("lea");
    pass(HOUR);
    assertThat(List.of(works(phone), works(laptop))).containsExactly(false, true);
    provider.disable("lea");
    pass(HOUR);
    assertThat(works(laptop)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"interaction_required", "consent_required"})
  void demandForANewSignInStartsThe24HourRule(String error) throws Exception {
    start();
    String token = join("ann");
    provider.override("token", request -> FakeProvider.json(400, Map.of("error", error)));
    pass(Duration.ofHours(23));
    assertThat(works(token)).isTrue();
    pass(HOUR.plus(MINUTE));
    assertThat(works(token)).isFalse();
  }

  @Test
  void refusedOfflineAccessIsReportedWithItsRemedy() throws Exception {
    start();
    Visitor ann = new Visitor(cluster, provider, "ann");
    ann.open(ann.leave("/oidc/start").replace("code=", "error=invalid_scope&x="));
    assertThat(problem(1)).contains("invalid_scope: allow offline_access");
    provider.override("token", request -> FakeProvider.json(400, Map.of("error", "not_allowed")));
    assertThat(ann.signOn().page.body()).contains("allow offline access");
    Simulation.advance(Duration.ofSeconds(5));
    assertThat(problem(1)).contains("not_allowed", "role offline_access");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reusableTokenIsReplacedBeforeItOrItsKeyEnds(boolean hasNewKey) throws Exception {
    provider.setRotates(false);
    start("oidc.refresh.rotates=no");
    provider.setRefreshTokenFormat(
        id -> provider.sign(Map.of("jti", id, "exp", store.timeMs() / 1_000 + 36_000)));
    String token = join("ann");
    long index = store.index();
    pass(HOUR);
    assertThat(store.index()).isEqualTo(index);
    if (hasNewKey) {
      provider.setKey(FakeProvider.newKey("second"));
    }
    pass(hasNewKey ? HOUR : Duration.ofHours(5));
    assertThat(store.index()).isEqualTo(index + 1);
    assertThat(works(token)).isTrue();
  }

  @Test
  void mappedMemberCanBeRemovedOnlyAsALeaver() throws Exception {
    start(GROUPS);
    openSchool();
    ParleyClient ann = client(join("ann", "staff"));
    ParleyClient head = client(store.signIn("head"));
    String request = "group: 'teachers' member: 'ann'";
    for (ParleyClient caller : List.of(ann, head)) {
      assertThatThrownBy(() -> caller.call(ParleyGrpc.getRemoveGroupMemberMethod(), request))
          .hasMessageContaining("single sign-on decides");
    }
    provider.disable("ann");
    pass(HOUR);
    assertThat(head.call(ParleyGrpc.getRemoveGroupMemberMethod(), request).getChanged()).isTrue();
  }
}
