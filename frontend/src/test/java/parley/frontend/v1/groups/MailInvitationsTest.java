package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static parley.frontend.v1.groups.Person.assertRefused;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.common.InvitationCode;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.Simulation;
import parley.frontend.mail.smtp.Mail;
import parley.frontend.mail.smtp.MailException;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Invitation;
import parley.proto.v1.InviteeResult;
import parley.proto.v1.InviteeResult.Status;
import parley.proto.v1.ParleyGrpc;

/** The office administers, and weber manages class5b and the choir. */
class MailInvitationsTest {
  private static final String JO =
      "invitees { address: 'jo@example.org' name: 'Jo' groups: 'Class5B' language: 'de' }";
  private static final String EVA =
      "invitees { address: 'eva@example.org' name: 'eva@example.org' groups: 'class5b' }";
  private static final String SIBLING =
      "invitees { address: 'JO@example.org' name: 'Mia' groups: 'choir' }";

  private final FakeMailServer server = new FakeMailServer();
  @AutoClose private final FakeCluster cluster = server.cluster();
  private final Person office = Person.signUp(cluster, "office", 1);
  private final Person weber = Person.signUp(cluster, "weber", 2);

  @BeforeEach
  void openSchool() {
    cluster.store().setStanding("office", Standing.ADMINISTRATOR);
    weber.call(ParleyGrpc.getCreateGroupMethod(), "group: 'class5b' display_name: 'Class 5b'");
    weber.call(ParleyGrpc.getCreateGroupMethod(), "group: 'choir'");
  }

  @Test
  void siblingsShareOneMailAndEachSetOfGroupsOneInvitation() {
    assertThat(invite(office, JO + EVA + SIBLING + "days: 0"))
        .containsExactly(Status.INVITED, Status.INVITED, Status.MERGED);
    Simulation.advance(Duration.ofSeconds(30));

    assertThat(invitations())
        .extracting(Invitation::getFirstLabel, Invitation::getGroupsCount, Invitation::hasEndTime)
        .containsExactly(tuple("", 1, false), tuple("Jo, Mia", 2, false));
    assertThat(server.mails())
        .extracting(Mail::to, Mail::subject)
        .containsExactly(
            tuple("jo@example.org", "Ihre Einladung zu Parley"),
            tuple("eva@example.org", "Your invitation to Parley"));
    assertThat(server.mails().get(1).text())
        .contains("office invites you", "Class 5b", "\n" + FakeMailServer.ORIGIN + "/invite/")
        .doesNotContain("expires");
  }

  @Test
  void aPreviewFlagsEachFaultAndWritesNothing() {
    String rows =
        """
        invitees { address: 'a@example.org\\r\\nBcc: b@example.org' }
        invitees { address: 'a@example.org' groups: ['', 'no such group'] }
        invitees { address: 'a@example.org' language: 'Polish?' }
        validate_only: true
        """;
    assertThat(invite(office, rows + JO))
        .containsExactly(
            Status.INVALID_ADDRESS, Status.UNKNOWN_GROUP, Status.UNKNOWN_LANGUAGE, Status.INVITED);
    assertThat(invitations()).isEmpty();
  }

  @Test
  void aRepeatedImportInvitesOnlyAfterAFailureOrToANewGroup() {
    server.fail("eva@example.org", MailException.Kind.UNKNOWN_RECIPIENT);
    invite(office, JO + EVA);
    Simulation.advance(Duration.ofSeconds(30));
    assertThat(links(office)).containsExactly("SENT jo@example.org", "FAILED eva@example.org");
    assertThat(links(weber)).containsExactly("SENT ", "FAILED ");

    cluster.store().setStanding("weber", Standing.ADMINISTRATOR);
    Simulation.settle();
    assertThat(invite(weber, JO + EVA + SIBLING))
        .containsExactly(Status.ALREADY_INVITED, Status.INVITED, Status.INVITED);
  }

  @Test
  @Tag("exhaustive")
  void aWithdrawnLinkIsNotMailedAndLosesItsAddress() {
    server.fail(MailException.Kind.UNAVAILABLE);
    invite(office, JO + EVA);
    assertThat(links(office)).containsExactly("QUEUED jo@example.org", "QUEUED eva@example.org");
    office.call(ParleyGrpc.getWithdrawInvitationLinkMethod(), newest() + " number: 1");
    server.heal();
    Simulation.advance(Duration.ofSeconds(60));
    assertThat(server.mails()).extracting(Mail::to).containsExactly("eva@example.org");

    office.call(ParleyGrpc.getWithdrawInvitationLinkMethod(), newest() + " number: 2");
    Simulation.advance(Duration.ofMinutes(61));
    assertThat(links(office)).containsOnly("MAIL_STATE_UNSPECIFIED ");
  }

  @Test
  void signUpStoresTheAddressOnlyOnRequest() {
    invite(office, JO + EVA);
    signUp("jo", true);
    signUp("eva", false);
    assertThat(invite(office, JO + EVA)).containsExactly(Status.MEMBER, Status.INVITED);
  }

  @Test
  void aFormerMemberIsNamedAndInvitedOnlyOnRequest() {
    invite(office, JO);
    signUp("jo", true);
    setStanding("jo", "SUSPENDED");
    assertThat(invite(office, SIBLING)).containsExactly(Status.MEMBER);

    setStanding("jo", "SUSPENDED membership_ended: true");
    assertThat(office.call(ParleyGrpc.getMailInvitationsMethod(), SIBLING).getResultsList())
        .extracting(InviteeResult::getStatus, InviteeResult::getFormerMembersList)
        .containsExactly(tuple(Status.FORMER_MEMBER, List.of("jo")));
    assertThat(invitations()).hasSize(1);

    String anyway = SIBLING.replace("}", "even_if_former_member: true }");
    assertThat(invite(office, anyway)).containsExactly(Status.INVITED);
    assertThat(invite(office, SIBLING)).containsExactly(Status.ALREADY_INVITED);
    setStanding("jo", "MEMBER");
    assertThat(invite(office, anyway)).containsExactly(Status.MEMBER);
  }

  private void setStanding(String name, String standing) {
    office.call(
        ParleyGrpc.getSetStandingMethod(), "name: '%s' standing: %s".formatted(name, standing));
  }

  @Test
  void aLongNameIsCutBetweenCharacters() {
    invite(
        office, "invitees { address: 'a@example.org' name: 'a\\nb%s' }".formatted("😀".repeat(60)));
    assertThat(invitations().get(0).getFirstLabel()).isEqualTo("a b" + "😀".repeat(48));
  }

  @Test
  @Tag("system")
  void theLimitCountsOnlyLinksThatWork() {
    server.fail(MailException.Kind.UNAVAILABLE);
    for (String prefix : List.of("a", "b")) {
      String row = "invitees { address: '" + prefix + "%d@example.org' }";
      invite(
          office, IntStream.range(0, 1_000).mapToObj(row::formatted).collect(Collectors.joining()));
    }
    assertRefused(ErrorReason.TOO_MANY_INVITATIONS, () -> invite(office, JO));
    assertThat(invitations()).hasSize(2);

    office.call(ParleyGrpc.getRemoveInvitationMethod(), newest());
    assertThat(invite(office, JO)).containsExactly(Status.INVITED);
  }

  @Test
  void neitherStaffNorOperatorsSendInvitations() {
    office.call(ParleyGrpc.getSetStaffMethod(), "name: 'weber' staff: true");
    assertRefused(ErrorReason.ADMINISTRATORS_ONLY, () -> invite(weber, JO));
    assertRefused(ErrorReason.WRONG_USER, () -> invite(new Person("", cluster.operator(1)), JO));
  }

  private void signUp(String name, boolean usesAddress) {
    String address = name + "@example.org";
    Simulation.runUntil(() -> !server.mailsTo(address).isEmpty());
    String link =
        "invitation: '%s'"
            .formatted(InvitationCode.find(server.mailsTo(address).get(0).text()).orElseThrow());
    var stranger = cluster.parleyClient(2);
    assertThat(
            stranger
                .call(ParleyGrpc.getGetCommunityMethod(), link)
                .getInvitation()
                .getEmailAddress())
        .isEqualTo(address);
    stranger.call(
        ParleyGrpc.getCreateUserMethod(),
        "%s name: '%s' password: 'violet kettle' use_invited_address: %b"
            .formatted(link, name, usesAddress));
    assertThat(stranger.call(ParleyGrpc.getGetCommunityMethod(), link).hasInvitation()).isFalse();
  }

  private static List<Status> invite(Person inviter, String request) {
    return inviter.call(ParleyGrpc.getMailInvitationsMethod(), request).getResultsList().stream()
        .map(InviteeResult::getStatus)
        .toList();
  }

  private List<Invitation> invitations() {
    return office
        .call(ParleyGrpc.getListInvitationsMethod(), "with_finished: true")
        .getInvitationsList();
  }

  private String newest() {
    return "index: " + invitations().get(0).getIndex();
  }

  private List<String> links(Person reader) {
    return reader.call(ParleyGrpc.getListInvitationLinksMethod(), newest()).getLinksList().stream()
        .map(link -> link.getMailState() + " " + link.getEmailAddress())
        .toList();
  }
}
