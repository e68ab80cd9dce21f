package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.v1.groups.Person.assertRefused;
import static parley.proto.v1.ErrorReason.STATE_CHANGED;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getAddReportMethod;
import static parley.proto.v1.ParleyGrpc.getDeletePostMethod;
import static parley.proto.v1.ParleyGrpc.getDeleteUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetUserMethod;
import static parley.proto.v1.ParleyGrpc.getJoinGroupMethod;
import static parley.proto.v1.ParleyGrpc.getListDeedsMethod;
import static parley.proto.v1.ParleyGrpc.getListReportsMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getSetStaffMethod;
import static parley.proto.v1.ParleyGrpc.getSetStandingMethod;
import static parley.proto.v1.ParleyGrpc.getUndoDeletionMethod;

import io.grpc.MethodDescriptor;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Standing;
import parley.proto.v1.Deed;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Report;
import parley.proto.v1.User;

/**
 * An action names the state that its caller has seen, and the audit log says what it took away. The
 * office administers, weber manages class5b, and ben is a parent.
 */
class ConditionsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private Person office;
  private Person weber;
  private Person ben;
  private GroupRef group;

  private void openSchool() {
    office = Person.signUp(cluster, "office", 1);
    weber = Person.signUp(cluster, "weber", 1);
    ben = Person.signUp(cluster, "ben", 1);
    store.setStanding("office", Standing.ADMINISTRATOR);
    group = store.createGroup("class5b", "weber");
  }

  private void openSchoolWithApplicant() {
    openSchool();
    store.setCommunity(true, Joiners.APPROVED);
    store.signUpWaiting("hans");
  }

  private void openSchoolWithLinks() {
    openSchool();
    office.call(getSetStaffMethod(), "name: 'weber' staff: true if_state: MEMBER");
    weber.call(getAddInvitationsMethod(), "groups: 'class5b' links: 30");
  }

  private User user(String name) {
    return office.call(getGetUserMethod(), "name: '%s'".formatted(name));
  }

  private User set(String name, String rest) {
    return office.call(getSetStandingMethod(), "name: '%s' %s".formatted(name, rest));
  }

  private Deed lastDeed() {
    return office.call(getListDeedsMethod(), "").getDeeds(0);
  }

  /** Lets another change take effect while the call's command is on its way to the log. */
  private Future<?> overtaken(
      Person caller, MethodDescriptor<?, ?> method, String request, Runnable change) {
    store.holdCommits();
    Future<?> call = caller.client().begin(method, request);
    Simulation.runUntil(() -> store.waiting() > 0);
    change.run();
    store.release();
    return Simulation.finished(call);
  }

  @Test
  void decliningNeverErasesSomebodyWhoWasApprovedMeanwhile() {
    openSchoolWithApplicant();
    String decline = "name: 'hans' if_state: APPLICANT";

    Future<?> late =
        overtaken(
            office,
            getDeleteUserMethod(),
            decline,
            () -> store.setStanding("hans", Standing.MEMBER));

    assertThatThrownBy(late::get)
        .hasMessageContaining("'hans' is now MEMBER, so nothing was changed");
    assertRefused(STATE_CHANGED, () -> office.call(getDeleteUserMethod(), decline));
    assertThat(user("hans").hasStanding()).isFalse();
  }

  @Test
  void decliningErasesAnApplicant() {
    openSchoolWithApplicant();
    String decline = "name: 'hans' if_state: APPLICANT";
    assertRefused(ErrorReason.ADMINISTRATORS_ONLY, () -> ben.call(getDeleteUserMethod(), decline));
    assertRefused(
        ErrorReason.INVALID_FIELD,
        () -> office.call(getDeleteUserMethod(), decline + " if_pending: true"));

    office.call(getDeleteUserMethod(), decline);

    assertRefused(ErrorReason.USER_NOT_FOUND, () -> office.call(getDeleteUserMethod(), decline));
  }

  @Test
  void anApprovalCanBeRepeatedButLiftsNoSuspension() {
    openSchoolWithApplicant();
    String approve = "standing: MEMBER if_state: APPLICANT";
    assertThat(set("hans", approve).hasStanding()).isFalse();
    assertThat(set("hans", approve).hasStanding()).isFalse();
    assertThat(lastDeed().getPreviousState()).isEqualTo(User.State.APPLICANT);

    store.setStanding("hans", Standing.SUSPENDED);

    assertRefused(STATE_CHANGED, () -> set("hans", approve));
    assertRefused(STATE_CHANGED, () -> set("hans", "standing: MEMBER if_state: FORMER_MEMBER"));
  }

  @Test
  void aRoleThatTheCallerHasNotSeenIsNotLost() {
    openSchoolWithLinks();
    assertRefused(
        STATE_CHANGED, () -> set("weber", "standing: SUSPENDED if_state: MEMBER if_staff: false"));
    store.setStanding("weber", Standing.ADMINISTRATOR);
    assertRefused(
        STATE_CHANGED, () -> office.call(getSetStaffMethod(), "name: 'weber' if_state: MEMBER"));
    assertRefused(
        STATE_CHANGED,
        () -> office.call(getDeleteUserMethod(), "name: 'weber' wait: true if_state: MEMBER"));
  }

  @Test
  void aCallWithoutAConditionTakesEffectInAnyStateAndRecordsIt() throws Exception {
    openSchoolWithLinks();

    overtaken(
            office,
            getSetStandingMethod(),
            "name: 'weber' standing: SUSPENDED",
            () -> store.setStanding("weber", Standing.ADMINISTRATOR))
        .get();

    assertThat(lastDeed().getText())
        .isEqualTo(
            "suspended weber, which ended the administrator role and the staff role and 30 links");
  }

  @Test
  void theLossesAreKnownBeforehandAndStayInTheAuditLog() {
    openSchoolWithLinks();
    assertThat(user("weber").getWorkingLinks()).isEqualTo(30);
    assertThat(ben.call(getGetUserMethod(), "name: 'weber'").getWorkingLinks()).isZero();

    set("weber", "standing: SUSPENDED membership_ended: true if_state: MEMBER if_staff: true");
    assertThat(lastDeed().getLosses())
        .isEqualTo(Deed.Losses.newBuilder().setStaff(true).setLinks(30).build());

    assertThat(set("weber", "standing: MEMBER if_state: FORMER_MEMBER"))
        .returns(false, User::getStaff)
        .returns(0, User::getWorkingLinks);
    assertThat(lastDeed().getPreviousState()).isEqualTo(User.State.FORMER_MEMBER);
    set("weber", "standing: SUSPENDED");
    set("weber", "standing: MEMBER");
    assertThat(office.deeds())
        .startsWith(
            "office ended the suspension of weber",
            "office suspended weber",
            "office restored the membership of weber");
  }

  @Test
  void aPendingDeletionLosesOnlyLinksAndCanBeRepeated() {
    openSchoolWithLinks();
    String delete = "name: 'weber' wait: true if_state: MEMBER";
    office.call(getDeleteUserMethod(), delete);
    office.call(getDeleteUserMethod(), delete);
    assertThat(lastDeed().getLosses()).isEqualTo(Deed.Losses.newBuilder().setLinks(30).build());

    office.call(getUndoDeletionMethod(), "name: 'weber'");

    assertThat(user("weber")).returns(true, User::getStaff).returns(0, User::getWorkingLinks);
  }

  @Test
  void leavingTheStaffRecordsTheLostLinks() {
    openSchoolWithLinks();
    office.call(getSetStaffMethod(), "name: 'weber'");
    assertThat(lastDeed().getText())
        .isEqualTo("removed weber from the staff, which ended 30 links");
  }

  @Test
  void decliningAGroupsRequestNeverRemovesAMember() {
    openSchool();
    ben.inClass(getJoinGroupMethod(), "");
    String decline = "group: 'class5b' member: 'ben' if_role: REQUESTED";

    Future<?> late =
        overtaken(
            weber,
            getRemoveGroupMemberMethod(),
            decline,
            () ->
                store.commitIn(
                    group,
                    parley.log.Deed.NONE,
                    new Command.SetMembership("weber", "ben", GroupRole.MEMBER)));

    assertThatThrownBy(late::get).hasMessageContaining("nothing was changed");
    assertRefused(STATE_CHANGED, () -> weber.call(getRemoveGroupMemberMethod(), decline));
    assertRefused(STATE_CHANGED, () -> ben.call(getRemoveGroupMemberMethod(), decline));
    assertThat(ben.group().getMemberCount()).isEqualTo(2);
  }

  @Test
  void approvingAGroupsRequestCanBeRepeatedButAddsNobodyWhoHasWithdrawnIt() {
    openSchool();
    String withdraw = "member: 'ben' if_role: REQUESTED";
    ben.inClass(getJoinGroupMethod(), "");
    assertThat(ben.inClass(getRemoveGroupMemberMethod(), withdraw).getChanged()).isTrue();
    assertThat(ben.inClass(getRemoveGroupMemberMethod(), withdraw).getChanged()).isFalse();
    assertRefused(STATE_CHANGED, () -> weber.add("ben", "if_role: REQUESTED"));

    ben.inClass(getJoinGroupMethod(), "");
    assertThat(weber.add("ben", "if_role: REQUESTED")).isTrue();
    assertThat(weber.add("ben", "if_role: REQUESTED")).isFalse();
  }

  @Test
  void conditionsAreCheckedBeforeTheLogCanHoldThem() {
    store.setFormat(EntryCodec.FLOOR_FORMAT);
    store.limitFormatInStatus(EntryCodec.FLOOR_FORMAT);
    openSchool();
    assertRefused(STATE_CHANGED, () -> set("ben", "standing: SUSPENDED if_state: APPLICANT"));

    set("ben", "standing: SUSPENDED if_state: MEMBER");

    assertThat(lastDeed())
        .returns(Deed.Action.SUSPEND, Deed::getAction)
        .returns(User.State.STATE_UNSPECIFIED, Deed::getPreviousState);
  }

  @Test
  void anOpenReportSaysWhichPostsWereDeleted() {
    openSchool();
    weber.add("ben", "");
    long deleted = ben.post("rude");
    long kept = ben.post("also rude");
    weber.call(
        getAddReportMethod(), "user: ME about: 'ben' posts: [%d, %d]".formatted(deleted, kept));

    ben.call(getDeletePostMethod(), "author: ME index: " + deleted);

    Report report = office.call(getListReportsMethod(), "").getReports(0);
    assertThat(report.getPostsCount()).isEqualTo(2);
    assertThat(report.getDeletedPostsList()).containsExactly(deleted);
  }
}
