package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.FakeStore.PASSWORD;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.Futures;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeProvider;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.frontend.fake.TestClient;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Identity;
import parley.log.Standing;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.User;

/** An account that uses single sign-on is protected, and has no other way in. */
class LinkedAccountsTest {
  private static final Identity IDENTITY = Identity.of("https://id.example.org", "1");
  private static final String NEW_PASSWORD = "name: 'ann' new_password: 'another password' ";
  private static final String CHANGE = NEW_PASSWORD + "old_password: '" + PASSWORD + "'";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final ParleyClient anybody = cluster.parleyClient(1);
  private final String oldToken = store.signUp("ann");

  private ParleyClient link() {
    store.commit(Command.SetPassword.linking("ann", IDENTITY));
    return cluster.parleyClient(1, "Bearer " + store.signIn("ann"));
  }

  private void signIn(String password) {
    anybody.call(ParleyGrpc.getSignInMethod(), "name: 'ann' password: '%s'".formatted(password));
  }

  private User ann() {
    return cluster.operator(1).call(ParleyGrpc.getGetUserMethod(), "name: 'ann'");
  }

  private static String useNewLink(ParleyClient maker) {
    return NEW_PASSWORD
        + "invitation: '%s'"
            .formatted(
                maker.call(ParleyGrpc.getAddInvitationsMethod(), "for_user: 'ann'").getCodes(0));
  }

  @Test
  void linkingEndsPasswordTokensStreamsAndPasswordLinks() {
    ParleyClient before = cluster.parleyClient(2, "Bearer " + oldToken);
    ParleyClient.WatchStream watch = before.watch("ann", "");
    runUntil(() -> !watch.cursor().isEmpty());
    String reset = useNewLink(cluster.operator(1));
    link();
    assertRefused(Code.UNAUTHENTICATED, "", watch.end());
    assertRefused(Code.UNAUTHENTICATED, "", () -> before.post("ann", "hi", "1"));
    assertRefused(Code.UNAUTHENTICATED, "wrong name or password", () -> signIn(PASSWORD));
    assertRefused(
        Code.PERMISSION_DENIED,
        "no longer works",
        () -> anybody.call(ParleyGrpc.getSetPasswordMethod(), reset));
    assertThat(ann().getHasPassword()).isTrue();
    assertThat(ann().getSingleSignOn()).isTrue();
  }

  @Test
  void neitherTheMessengerNorTheLockedHashActsForIt() {
    link();
    store.createUsers("bob");
    TestClient stranger = cluster.client(1);
    assertThat(stranger.login("ann")).isEqualTo("Invalid Username");
    assertRefused(Code.PERMISSION_DENIED, "", () -> stranger.join("ann", "bob"));
    assertRefused(Code.PERMISSION_DENIED, "", stranger.chat("ann").end());
    assertRefused(Code.UNAUTHENTICATED, "", () -> anybody.post("ann", "hi", "1"));
    assertRefused(Code.UNAUTHENTICATED, "wrong name or password", () -> signIn("!"));
  }

  @Test
  void ownerSendsMessagesUploadsPicturesAndDeletesIt() throws IOException {
    ParleyClient ann = link();
    store.signUp("bob");
    assertThat(
            ann.call(
                    ParleyGrpc.getSendMessageMethod(),
                    "author: 'ann' people: 'bob' text: 'hi' request_id: '1'")
                .getPeopleList())
        .containsExactly("bob");
    assertThat(ann.upload("ann", "", Photos.jpeg(8, 8)).picture().getWidth()).isEqualTo(8);
    ann.call(ParleyGrpc.getDeleteUserMethod(), "name: 'ann'");
    assertRefused(Code.NOT_FOUND, "ann", this::ann);
  }

  @Test
  void notEvenAnAdministratorSetsHerOwnPassword() {
    store.setStanding("ann", Standing.ADMINISTRATOR);
    ParleyClient ann = link();
    assertRefused(Code.PERMISSION_DENIED, "only an operator", () -> useNewLink(ann));
    assertRefused(
        Code.INVALID_ARGUMENT,
        "old_password",
        () -> ann.call(ParleyGrpc.getSetPasswordMethod(), NEW_PASSWORD));
    assertRefused(
        Code.PERMISSION_DENIED,
        "single sign-on",
        () -> ann.call(ParleyGrpc.getSetPasswordMethod(), CHANGE));

    store.setCommunity(true, CommunitySettings.Joiners.INVITED);
    for (String request : List.of(CHANGE, NEW_PASSWORD + "old_password: '!'")) {
      assertRefused(
          Code.UNAUTHENTICATED,
          "wrong name or password",
          () -> ann.call(ParleyGrpc.getSetPasswordMethod(), request));
    }
  }

  @Test
  void passwordThatWasVerifiedJustBeforeLinkingGivesNoWayIn() {
    store.holdCommits();
    Future<?> change = anybody.begin(ParleyGrpc.getSetPasswordMethod(), CHANGE);
    runUntil(() -> store.waiting() == 1);
    Future<?> signIn =
        cluster
            .parleyClient(2)
            .begin(ParleyGrpc.getSignInMethod(), "name: 'ann' password: '%s'".formatted(PASSWORD));
    runUntil(() -> store.waiting() == 2);
    ParleyClient ann = link();
    store.release();
    runUntil(() -> change.isDone() && signIn.isDone());
    assertThatThrownBy(() -> Futures.getDone(change)).hasMessageContaining("single sign-on");
    assertThatThrownBy(() -> Futures.getDone(signIn))
        .hasMessageContaining("wrong name or password");
    assertThat(ann.call(ParleyGrpc.getListTokensMethod(), "name: 'ann'").getTokensCount()).isOne();
  }

  @Test
  void operatorOrPasswordLinkUnlinks() {
    link();
    cluster.operator(3).call(ParleyGrpc.getSetPasswordMethod(), NEW_PASSWORD);
    assertThat(ann().getSingleSignOn()).isFalse();
    signIn("another password");

    link();
    anybody.call(ParleyGrpc.getSetPasswordMethod(), useNewLink(cluster.operator(1)));
    assertThat(ann().getSingleSignOn()).isFalse();
    signIn("another password");
  }

  private static String provider(ParleyClient client) {
    return client.call(ParleyGrpc.getGetCommunityMethod(), "").getSignOnProvider();
  }

  @Test
  void strangersLearnTheProvider() {
    assertThat(provider(anybody)).isEmpty();
    try (FakeCluster configured = new FakeProvider().cluster()) {
      configured.store().setCommunity(true, CommunitySettings.Joiners.INVITED);

      assertThat(provider(configured.parleyClient(2))).isEqualTo("id.example");
    }
  }
}
