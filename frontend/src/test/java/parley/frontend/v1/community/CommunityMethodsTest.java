package parley.frontend.v1.community;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListUsersMethod;
import static parley.proto.v1.ParleyGrpc.getSetPasswordMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.Browser;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.log.CommunitySettings.Joiners;
import parley.proto.v1.Community;
import parley.proto.v1.Community.Who;
import parley.proto.v1.User;

/**
 * Administrators change settings and standings, and each caller learns only what is theirs to know.
 */
class CommunityMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final Members members = new Members(cluster);

  private final ParleyClient ann = members.administrator("ann", 1);
  private final ParleyClient bob = members.member("bob", 2);
  private final ParleyClient stranger = cluster.parleyClient(2);

  @Test
  void anUpdateChangesOnlyItsFieldsAndEveryHostShowsItAtOnce() {
    assertThat(stranger.call(getGetCommunityMethod(), ""))
        .isEqualTo(community("readers: EVERYBODY joiners: EVERYBODY administrators: 'ann'"));
    ann.call(
        getUpdateCommunityMethod(),
        "name: 'Ours' about: 'Us' contact: 'Ann' rules { texts: ['A', 'B'] }");
    Community changed =
        ann.call(
            getUpdateCommunityMethod(),
            "readers: MEMBERS joiners: INVITED about: '' rules { texts: ['', 'B'] }");

    String settings =
        "readers: MEMBERS joiners: INVITED name: 'Ours' contact: 'Ann' rules: ['', 'B'] ";
    assertThat(stranger.call(getGetCommunityMethod(), "")).isEqualTo(community(settings));
    assertThat(bob.call(getGetCommunityMethod(), ""))
        .isEqualTo(community(settings + "administrators: 'ann' member_count: 2 standing: MEMBER"));
    assertThat(changed.getWarningsList()).anyMatch(warning -> warning.contains("HTTPS"));
    assertThat(changed.toBuilder().clearWarnings().build())
        .isEqualTo(
            community(settings + "administrators: 'ann' member_count: 2 standing: ADMINISTRATOR"));
    long index = store.index();
    ann.call(getUpdateCommunityMethod(), "name: 'Ours'");
    assertThat(store.index()).as("nothing has changed").isEqualTo(index);
  }

  private static Message community(String text) {
    return ParleyClient.message(
        Community.newBuilder()
            .setOnlyStaffCreateGroups(false)
            .setOnlyStaffStartPosts(false)
            .setStaffNeedSecondFactor(false)
            .setCalendarsOff(false)
            .setMessages(Community.Messages.ALLOWED),
        "clip_limits { video_seconds: 180 sound_seconds: 600 size_bytes: 314572800 } "
            + "has_scopes: true "
            + text);
  }

  @Test
  void twoAdministratorsChangeDifferentSettingsAtOnceAndBothHold() throws Exception {
    ParleyClient cy = members.administrator("cy", 2);
    store.holdCommits();
    ListenableFuture<Community> closing = cy.begin(getUpdateCommunityMethod(), "readers: MEMBERS");
    runUntil(() -> store.waiting() == 1);
    ListenableFuture<Community> naming = ann.begin(getUpdateCommunityMethod(), "name: 'Ours'");
    runUntil(() -> store.waiting() >= 2);
    store.release();

    assertThat(finished(closing).get().getReaders()).isEqualTo(Who.MEMBERS);
    assertThat(finished(naming).get().getReaders()).isEqualTo(Who.MEMBERS);
    assertThat(stranger.call(getGetCommunityMethod(), ""))
        .isEqualTo(community("readers: MEMBERS joiners: EVERYBODY name: 'Ours'"));
  }

  @Test
  void onlyAnOperatorOpensAClosedCommunity() {
    members.close(Joiners.INVITED);
    String open = "readers: EVERYBODY";
    assertRefused(
        Code.PERMISSION_DENIED,
        "only administrators",
        () -> bob.call(getUpdateCommunityMethod(), open));
    assertRefused(
        Code.PERMISSION_DENIED,
        "only an operator can open",
        () -> ann.call(getUpdateCommunityMethod(), open));
    assertThat(cluster.operator(2).call(getUpdateCommunityMethod(), open).getReaders())
        .isEqualTo(Who.EVERYBODY);
  }

  @Test
  void aSuspendedUserLearnsWhyOnlyWithTheRightPassword() {
    members.close(Joiners.INVITED);
    ParleyClient cy = members.member("cy", 2);
    User suspended = ann.call(getSetStandingMethod(), "name: 'Bob' standing: SUSPENDED rule: 2");
    assertThat(suspended.getStanding().name()).isEqualTo("SUSPENDED");
    assertThat(cy.call(getGetUserMethod(), "name: 'bob'").hasStanding()).isFalse();
    assertThat(cy.call(getGetUserMethod(), "name: 'ann'").getStanding().name())
        .isEqualTo("ADMINISTRATOR");
    assertThat(Members.names(ann.call(getListUsersMethod(), "standing: SUSPENDED").getUsersList()))
        .containsExactly("bob");
    assertRefused(
        Code.PERMISSION_DENIED,
        "only administrators",
        () -> cy.call(getListUsersMethod(), "standing: SUSPENDED"));

    String right = "name: 'bob' password: '%s'".formatted(FakeStore.PASSWORD);
    assertRefused(
        Code.UNAUTHENTICATED,
        "wrong name or password",
        () -> stranger.call(getSignInMethod(), "name: 'bob' password: 'a guess'"));
    assertRefused(
        Code.PERMISSION_DENIED,
        "Your account is suspended because of rule 2: “No insults”. If you have questions: Ann,"
            + " ann@example.org.",
        () -> stranger.call(getSignInMethod(), right));
    ann.call(getSetStandingMethod(), "name: 'bob' standing: MEMBER");
    assertThat(stranger.call(getSignInMethod(), right).getToken()).isNotEmpty();
  }

  @Test
  void aStandingNeedsAnotherAdministratorAndAPassword() {
    store.createUsers("anybodys");
    assertRefused(
        Code.INVALID_ARGUMENT,
        "your own standing",
        () -> ann.call(getSetStandingMethod(), "name: 'ann' standing: MEMBER"));
    assertRefused(
        Code.FAILED_PRECONDITION,
        "has no password",
        () -> ann.call(getSetStandingMethod(), "name: 'anybodys' standing: ADMINISTRATOR"));
    String none = "name: 'ann' old_password: '%s'".formatted(FakeStore.PASSWORD);
    assertRefused(
        Code.INVALID_ARGUMENT,
        "an administrator needs one",
        () -> ann.call(getSetPasswordMethod(), none));

    ann.call(getSetStandingMethod(), "name: 'bob' standing: ADMINISTRATOR");
    ann.call(getSetStandingMethod(), "name: 'bob' standing: ADMINISTRATOR");
    bob.call(getSetStandingMethod(), "name: 'ann' standing: MEMBER");
    assertThat(
            Members.names(ann.call(getListUsersMethod(), "standing: ADMINISTRATOR").getUsersList()))
        .containsExactly("bob");
    assertRefused(
        Code.PERMISSION_DENIED,
        "only administrators",
        () -> ann.call(getSetStandingMethod(), "name: 'bob' standing: MEMBER"));
  }

  @Test
  void theHomeScreenShowsTheNameOfAClosedCommunity() throws Exception {
    ann.call(
        getUpdateCommunityMethod(), "name: 'Oak \"School\"' readers: MEMBERS joiners: INVITED");
    JsonObject manifest = cluster.browser(2).json("GET /parley.webmanifest", "");
    assertThat(Browser.fields(manifest, "name", "start_url")).isEqualTo("Oak \"School\" /");
  }

  @Test
  void everyMethodHasItsPathOverHttp() throws Exception {
    Browser browser = cluster.browser(2);
    String[] asAnn = {"authorization", "Bearer " + store.signIn("ann")};
    browser.json("PATCH /v1/community", "{'joiners': 'INVITED', 'rules': {'texts': ['A']}}", asAnn);
    JsonObject made = browser.json("POST /v1/invitations", "{}", asAnn);
    String code = made.getAsJsonArray("codes").get(0).getAsString();
    JsonObject shown = browser.json("GET /v1/community?invitation=" + code, "");
    assertThat(Browser.fields(shown, "joiners", "invitation.by")).isEqualTo("INVITED ann");
    assertThat(shown.has("standing")).isFalse();
    assertThat(browser.json("GET /v1/invitations", "", asAnn).getAsJsonArray("invitations"))
        .hasSize(1);
    assertThat(
            browser
                .json(
                    "DELETE /v1/invitations/" + Browser.fields(made, "invitation.index"), "", asAnn)
                .keySet())
        .isEmpty();

    assertThat(Browser.fields(browser.json("PUT /v1/users/ann/blocked/bob", "", asAnn), "changed"))
        .isEqualTo("true");
    assertThat(browser.json("GET /v1/users/ann/blocked", "", asAnn).getAsJsonArray("users"))
        .hasSize(1);
    assertThat(
            Browser.fields(browser.json("DELETE /v1/users/ann/blocked/bob", "", asAnn), "changed"))
        .isEqualTo("true");
    JsonObject report = browser.json("POST /v1/reports", "{'user': 'ann', 'about': 'bob'}", asAnn);
    assertThat(browser.json("GET /v1/reports", "", asAnn).getAsJsonArray("reports")).hasSize(1);
    assertThat(
            browser
                .json("DELETE /v1/reports/" + Browser.fields(report, "index"), "", asAnn)
                .keySet())
        .isEmpty();

    browser.json("PUT /v1/users/bob/standing", "{'standing': 'SUSPENDED', 'rule': 1}", asAnn);
    assertThat(browser.json("GET /v1/users?standing=SUSPENDED", "", asAnn).getAsJsonArray("users"))
        .hasSize(1);
    JsonObject deeds = browser.json("GET /v1/community/deeds", "", asAnn);
    assertThat(Browser.fields(deeds.getAsJsonArray("deeds").get(0), "by", "text", "rule"))
        .isEqualTo("ann suspended bob 1");
  }
}
