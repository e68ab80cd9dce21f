package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.v1.groups.Person.assertRefused;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.common.InvitationCode;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.Simulation;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Invitation;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/** Two administrators mail links to one address. Weber manages all groups, which are closed. */
@Tag("exhaustive")
class EarlierLinksTest {
  private static final List<String> GROUPS = List.of("class1a", "class5b", "choir");

  private final FakeMailServer server = new FakeMailServer();
  @AutoClose private final FakeCluster cluster = server.cluster();
  private final Person office = Person.signUp(cluster, "office", 1);
  private final Person weber = Person.signUp(cluster, "weber", 2);

  @BeforeEach
  void openSchool() {
    cluster.store().setStanding("office", Standing.ADMINISTRATOR);
    cluster.store().setStanding("weber", Standing.ADMINISTRATOR);
    for (String group : GROUPS) {
      weber.call(ParleyGrpc.getCreateGroupMethod(), "group: '%s' closed: true".formatted(group));
    }
  }

  @Test
  @Sampled
  void theNewestLinkUsesAllEarlierOnes() {
    String first = invite(weber, "'class5b'");
    String second = invite(office, "'choir'");
    String newest = invite(office, "'class1a'");
    assertThat(server.mails().get(2).text()).contains("class1a, choir, class5b");
    assertThat(offeredBy(newest)).containsExactly("class1a", "choir", "class5b");

    signUp(newest);
    assertThat(groupsOfJo()).isEqualTo(GROUPS);
    assertThat(offeredBy(first)).isEmpty();
    assertThat(offeredBy(second)).isEmpty();
  }

  @Test
  void anEarlierLinkAddsAllItsGroups() {
    invite(weber, "'class5b', 'choir'");
    signUp(invite(office, "'class1a'"));
    assertThat(groupsOfJo()).isEqualTo(GROUPS);
  }

  @Test
  void anEarlierLinkGainsNoGroup() {
    String earlier = invite(weber, "'class5b'");
    String newest = invite(office, "'class1a'");
    assertThat(offeredBy(earlier)).containsExactly("class5b");
    signUp(earlier);
    assertThat(groupsOfJo()).containsExactly("class5b");
    assertThat(offeredBy(newest)).containsExactly("class1a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"withdrawn", "removed", "expired", "inviter demoted"})
  void aLinkThatHasEndedAddsNoGroup(String end) {
    invite(weber, "'class5b'", 1);
    String earlier = "index: " + newestInvitation().getIndex();
    long endOfEarlier = (newestInvitation().getEndTime().getSeconds() + 1) * 1_000;
    String newest = invite(office, "'class1a'");
    switch (end) {
      case "withdrawn" ->
          office.call(ParleyGrpc.getWithdrawInvitationLinkMethod(), earlier + " number: 1");
      case "removed" -> office.call(ParleyGrpc.getRemoveInvitationMethod(), earlier);
      case "expired" -> cluster.store().setTime(endOfEarlier);
      default -> demoteWeber();
    }
    assertThat(offeredBy(newest)).containsExactly("class1a");
    signUp(newest);
    assertThat(groupsOfJo()).containsExactly("class1a");
  }

  @Test
  void theLinkOfAnInviterWhoStaysStaffCounts() {
    invite(weber, "'class5b'");
    office.call(ParleyGrpc.getSetStaffMethod(), "name: 'weber' staff: true");
    demoteWeber();
    signUp(invite(office, "'class1a'"));
    assertThat(groupsOfJo()).containsExactly("class1a", "class5b");
  }

  @Test
  void aWithdrawnNewestLinkAdmitsToNothing() {
    invite(weber, "'class5b'");
    String newest = invite(office, "'class1a'");
    office.call(ParleyGrpc.getRemoveInvitationMethod(), "index: " + newestInvitation().getIndex());
    Person jo = Person.signUp(cluster, "jo", 2);
    assertRefused(ErrorReason.INVITATION_ENDED, () -> join(jo, "class5b", newest));
    assertThat(groupsOfJo()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"class1a", "class5b"})
  void aMemberJoinsTheGroupsInAnyOrder(String first) {
    invite(weber, "'class5b'");
    String newest = invite(office, "'class1a'");
    Person jo = Person.signUp(cluster, "jo", 2);
    for (String group : List.of(first, "class1a", "class5b")) {
      join(jo, group, newest);
    }
    assertThat(groupsOfJo()).containsExactly("class1a", "class5b");
  }

  @Test
  void aWaitingUserJoinsBothGroups() {
    cluster.store().setCommunity(false, Joiners.APPROVED);
    invite(weber, "'class5b'");
    String newest = invite(office, "'class1a'");
    cluster
        .groupClient(2, "Bearer " + cluster.store().signUpWaiting("jo"))
        .call(ParleyGrpc.getCreateUserMethod(), "name: 'jo' invitation: '%s'".formatted(newest));
    assertThat(groupsOfJo()).containsExactly("class1a", "class5b");
  }

  private String invite(Person inviter, String groups) {
    return invite(inviter, groups, 7);
  }

  /** Returns the mailed code. */
  private String invite(Person inviter, String groups, int days) {
    int before = server.mails().size();
    inviter.call(
        ParleyGrpc.getMailInvitationsMethod(),
        "invitees { address: 'jo@example.org' groups: [%s] } days: %d".formatted(groups, days));
    Simulation.advance(Duration.ofSeconds(30));
    return InvitationCode.find(server.mails().get(before).text()).orElseThrow();
  }

  private void demoteWeber() {
    office.call(ParleyGrpc.getSetStandingMethod(), "name: 'weber' standing: MEMBER");
  }

  private Invitation newestInvitation() {
    return office.call(ParleyGrpc.getListInvitationsMethod(), "").getInvitations(0);
  }

  private List<String> offeredBy(String code) {
    return cluster
        .parleyClient(2)
        .call(ParleyGrpc.getGetCommunityMethod(), "invitation: '%s'".formatted(code))
        .getInvitation()
        .getGroupsList();
  }

  private void signUp(String code) {
    cluster
        .parleyClient(2)
        .call(
            ParleyGrpc.getCreateUserMethod(),
            "name: 'jo' password: 'violet kettle' invitation: '%s'".formatted(code));
  }

  private static void join(Person person, String group, String code) {
    person.call(
        ParleyGrpc.getJoinGroupMethod(), "group: '%s' invitation: '%s'".formatted(group, code));
  }

  private List<String> groupsOfJo() {
    return GROUPS.stream()
        .filter(group ->
            weber
                .call(ParleyGrpc.getListGroupMembersMethod(), "group: '%s'".formatted(group))
                .getMembersList()
                .stream()
                .anyMatch(member -> member.getUser().getName().equals("jo")))
        .toList();
  }
}
