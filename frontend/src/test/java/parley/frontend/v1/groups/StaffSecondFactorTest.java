package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ErrorReason.SECOND_FACTOR_SETUP_REQUIRED;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetCommunityMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getResetSecondFactorsMethod;
import static parley.proto.v1.ParleyGrpc.getSetStaffMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getSignInMethod;
import static parley.proto.v1.ParleyGrpc.getSignOutMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeAuthenticator;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Identity;
import parley.log.Standing;
import parley.proto.v1.Community;
import parley.proto.v1.Deed;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Notification;

/**
 * Administrators require second factors, and remove lost ones. The office administers with a second
 * factor at host 1. At host 2, the deputy administers and weber is staff, both without one.
 */
class StaffSecondFactorTest {
  private static final String REQUIRE = "staff_need_second_factor: true";
  private static final String ADVICE = "add a passkey or an authenticator app";

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person office;
  private Person deputy;
  private Person weber;
  private Person ben;

  @BeforeEach
  void openSchool() {
    store.setTime(Duration.ofDays(20_000).toMillis());
    office = Person.signUp(cluster, "office", 1);
    deputy = Person.signUp(cluster, "deputy", 2);
    weber = Person.signUp(cluster, "weber", 2);
    ben = Person.signUp(cluster, "ben", 2);
    store.setStanding("office", Standing.ADMINISTRATOR);
    store.setStanding("deputy", Standing.ADMINISTRATOR);
    office.call(getSetStaffMethod(), "name: 'weber' staff: true");
    addFactor(office);
  }

  private void addFactor(Person person) {
    FakeAuthenticator.setUp(store, person.client(), person.name());
  }

  private void require() {
    office.call(getUpdateCommunityMethod(), REQUIRE);
  }

  private static WatchStream watch(Person person) {
    read(person);
    WatchStream stream = person.client().watch(person.name(), "");
    person.client().awaitTaken();
    assertThat(stream.hasEnded()).isFalse();
    return stream;
  }

  private static void read(Person person) {
    person.call(getGetUserMethod(), "name: ME");
  }

  private static void assertBlocked(Person person) {
    assertThat(person.call(getGetCommunityMethod(), "").getNeedsSecondFactor()).isTrue();
    assertRefused(SECOND_FACTOR_SETUP_REQUIRED, () -> read(person));
  }

  private static void assertEnded(WatchStream stream) {
    ParleyClient.assertRefused(Status.Code.PERMISSION_DENIED, ADVICE, stream.end());
  }

  private static boolean reset(ParleyClient by, String user) {
    return by.call(getResetSecondFactorsMethod(), "user: '%s'".formatted(user)).getChanged();
  }

  private static List<Notification> notifications(Person person) {
    return person.call(getListNotificationsMethod(), "user: ME").getNotificationsList();
  }

  @Test
  void requirementStopsKnownTokensAndOpenStreamsUntilAFactorIsAdded() {
    WatchStream ofStaff = watch(weber);
    WatchStream ofMember = watch(ben);
    WatchStream ofOffice = watch(office);
    read(deputy);

    require();

    assertEnded(ofStaff);
    assertBlocked(weber);
    assertBlocked(deputy);
    assertRefused(SECOND_FACTOR_SETUP_REQUIRED, () -> deputy.call(getListDeedsMethod(), ""));
    read(ben);
    assertThat(List.of(ofMember.hasEnded(), ofOffice.hasEnded())).containsOnly(false);

    addFactor(deputy);
    assertThat(deputy.call(getGetCommunityMethod(), "").getNeedsSecondFactor()).isFalse();
    assertThat(deputy.deeds())
        .startsWith("office changed the settings: administrators and staff need a second factor");
  }

  @Test
  void requirementFollowsStaffStandingAndFactors() {
    addFactor(weber);
    require();

    WatchStream stream = watch(ben);
    office.call(getSetStaffMethod(), "name: 'ben' staff: true");
    assertEnded(stream);
    assertBlocked(ben);
    office.call(getSetStaffMethod(), "name: 'ben'");

    stream = watch(ben);
    office.call(getSetStandingMethod(), "name: 'ben' standing: ADMINISTRATOR");
    assertEnded(stream);
    assertBlocked(ben);

    stream = watch(weber);
    reset(office.client(), "weber");
    assertEnded(stream);
    assertBlocked(weber);
  }

  @Test
  void streamOfAUserWhoHasAddedAFactorSinceSurvivesTheRequirement() {
    WatchStream stream = watch(weber);
    addFactor(weber);

    require();

    read(weber);
    assertThat(weber.call(getGetCommunityMethod(), "").getStaffNeedSecondFactor()).isTrue();
    assertThat(stream.hasEnded()).isFalse();
  }

  @Test
  void blockedAdministratorSignsInAndOutButAdministersNothing() {
    store.setCommunity(true, CommunitySettings.Joiners.APPROVED);
    store.signUpWaiting("cy");
    require();

    Community seen = deputy.call(getGetCommunityMethod(), "");
    assertThat(seen.getWaiting()).isZero();
    assertThat(seen.getWarningsList()).isEmpty();
    assertThat(office.call(getGetCommunityMethod(), "").getWaiting()).isOne();
    assertRefused(ErrorReason.WRONG_USER, () -> deputy.call(getDeleteUserMethod(), "name: 'ben'"));

    deputy.call(getSignOutMethod(), "name: ME");
    String signIn = "name: 'deputy' password: '%s'".formatted(FakeStore.PASSWORD);
    String token = cluster.parleyClient(1).call(getSignInMethod(), signIn).getToken();
    assertBlocked(new Person("deputy", cluster.parleyClient(1, "Bearer " + token)));
  }

  @Test
  void otherInterfacesSayWhatToDo() throws Exception {
    String bearer = "Bearer " + store.signIn("weber");
    require();

    TestClient hw2 = cluster.client(1, bearer);
    ParleyClient.assertRefused(Status.Code.PERMISSION_DENIED, ADVICE, () -> hw2.login("weber"));
    ParleyClient.assertRefused(Status.Code.PERMISSION_DENIED, ADVICE, () -> hw2.list("weber"));
    HttpResponse<String> answer =
        cluster.browser(1).get("/api/v1/timelines/home", "authorization", bearer);
    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("second factor");
  }

  @Test
  void singleSignOnCountsAsASecondFactor() {
    Identity identity = new Identity(ByteString.copyFrom(new byte[32]));
    store.commit(new Command.SetPassword("deputy", "-", ByteString.EMPTY, identity, false, 0));
    Person linked =
        new Person("deputy", cluster.parleyClient(2, "Bearer " + store.signIn("deputy")));

    assertThat(linked.call(getUpdateCommunityMethod(), REQUIRE).getStaffNeedSecondFactor())
        .isTrue();
    read(linked);
  }

  @Test
  void nobodyIsLockedOut() {
    assertRefused(
        ErrorReason.NO_SECOND_FACTOR, () -> deputy.call(getUpdateCommunityMethod(), REQUIRE));
    require();
    assertBlocked(deputy);

    cluster.operator(1).call(getUpdateCommunityMethod(), "staff_need_second_factor: false");

    Deed newest = deputy.call(getListDeedsMethod(), "").getDeeds(0);
    assertThat(newest.getChanges().hasStaffNeedSecondFactor()).isTrue();
    assertThat(newest.getText()).endsWith("need no second factor");
  }

  @Test
  void resetIsAuditedAndTheMemberIsToldAndStaysSignedIn() {
    addFactor(ben);
    assertRefused(ErrorReason.ADMINISTRATORS_ONLY, () -> reset(weber.client(), "ben"));
    assertRefused(ErrorReason.USER_NOT_FOUND, () -> reset(office.client(), "nobody"));

    assertThat(reset(office.client(), "Ben")).isTrue();
    assertThat(reset(office.client(), "ben")).isFalse();

    assertThat(office.deeds()).startsWith("office removed the second factors of ben");
    assertThat(notifications(ben))
        .singleElement()
        .returns(Notification.Kind.SECOND_FACTORS_RESET, Notification::getKind)
        .returns("", Notification::getUser)
        .returns(true, Notification::hasTime);
    assertThat(ben.call(getListNotificationsMethod(), "user: ME").getUnread()).isOne();
    assertThat(notifications(weber)).isEmpty();
    String signIn = "name: 'ben' password: '%s'".formatted(FakeStore.PASSWORD);
    assertThat(cluster.parleyClient(1).call(getSignInMethod(), signIn).getToken()).isNotEmpty();
  }

  @Test
  void onlyAnOperatorResetsAnAdministratorAlsoAfterADemotion() {
    addFactor(deputy);
    assertRefused(ErrorReason.SELF_NOT_ALLOWED, () -> reset(office.client(), "office"));
    assertRefused(ErrorReason.OPERATORS_ONLY, () -> reset(office.client(), "deputy"));
    office.call(getSetStandingMethod(), "name: 'deputy' standing: MEMBER");
    ParleyClient.assertRefused(
        Status.Code.PERMISSION_DENIED,
        "parley member deputy --remove-second-factor",
        () -> reset(office.client(), "deputy"));

    assertThat(reset(cluster.operator(1), "deputy")).isTrue();

    assertThat(office.deeds()).startsWith("(host 1) removed the second factors of deputy");
    assertThat(notifications(deputy)).hasSize(1);
  }

  @Test
  void onlyAdministratorsSeeWhoHasASecondFactor() {
    String user = "name: 'office'";
    assertThat(deputy.call(getGetUserMethod(), user).getHasSecondFactor()).isTrue();
    assertThat(cluster.operator(1).call(getGetUserMethod(), user).getHasSecondFactor()).isTrue();
    assertThat(weber.call(getGetUserMethod(), user).getHasSecondFactor()).isFalse();
    assertThat(office.call(getGetUserMethod(), "name: 'ben'").getHasSecondFactor()).isFalse();
  }
}
