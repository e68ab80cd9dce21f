package parley.timelineservice.query;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.timelineservice.state.ClosedCommunity.link;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.LinkDigest;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.proto.store.AccountReply;
import parley.proto.store.AccountRequest;
import parley.proto.store.UsersRequest;
import parley.testing.Sampled;
import parley.timelineservice.state.ClosedCommunity;
import parley.timelineservice.state.Result;
import parley.timelineservice.store.TestReplica;

/**
 * An identity has at most one account, on every replica, and only an operator or a link unlinks it.
 */
@Tag("exhaustive")
class IdentitiesTest {
  private static final Identity FIRST = Identity.of("https://id.example.org", "1");
  private static final Identity SECOND = Identity.of("https://id.example.org", "2");
  private static final ByteString SESSION = Identity.session("morning");

  @TempDir Path folder;
  @AutoClose private TestReplica replica;

  @BeforeEach
  void closeCommunity() {
    replica = new TestReplica(folder.resolve("first"));
    ClosedCommunity.batches().forEach(replica::commit);
    replica.commit(new Command.RaiseFormat(EntryCodec.SEASON_FORMAT));
  }

  private void expect(Outcome outcome, Command command) {
    Result.Executed result = (Result.Executed) replica.commitProven(command).results().get(0);
    assertThat(result.outcome()).isEqualTo(outcome);
  }

  private static Command create(String name, Identity identity) {
    return Command.CreateUser.linked(name, new Command.Profile("Profile of " + name, ""), identity);
  }

  private static Command unlink(String name) {
    return new Command.SetPassword(name, "hash", ByteString.EMPTY, Identity.NONE, true, 0);
  }

  private static Command token(String name, ByteString session) {
    return new Command.AddToken(name, new Command.Token(link(9), "page", 0, 99, session)).at(7);
  }

  private static AccountReply account(TestReplica at, Identity identity) {
    return new TimelineQueries(1, at.reads)
        .account(AccountRequest.newBuilder().setIdentity(identity.sha256()).build());
  }

  private List<String> signedOn(String caller, ByteString session) {
    return new TimelineQueries(1, replica.reads)
        .users(
            UsersRequest.newBuilder()
                .setCaller(caller)
                .setSignedOn(true)
                .setSession(session)
                .setLimit(10)
                .build())
        .getNamesList();
  }

  @Test
  @Sampled
  void oneIdentityTwiceInOneSlotMakesOneAccount() {
    assertThat(
            replica
                .commit(create("uma", FIRST), create("una", FIRST), create("uma", FIRST))
                .results())
        .map(result -> ((Result.Executed) result).outcome())
        .containsExactly(Outcome.DONE, Outcome.IDENTITY_TAKEN, Outcome.IDENTITY_TAKEN);
    expect(Outcome.IDENTITY_TAKEN, Command.SetPassword.linking("bob", FIRST));
    expect(Outcome.USER_EXISTS, create("bob", SECOND));
    expect(Outcome.ALREADY_LINKED, Command.SetPassword.linking("uma", SECOND));
    assertThat(account(replica, FIRST).getName()).isEqualTo("uma");
    assertThat(account(replica, SECOND).getUnknownUser()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void signOnNeedsNoInvitationButFromFormat37OnAnApproval(CommunitySettings.Joiners joiners) {
    replica.commit(
        ClosedCommunity.HOST,
        new Command.SetCommunity(
            ClosedCommunity.SETTINGS.with(true, joiners), ClosedCommunity.SETTINGS_INDEX));
    assertThat(replica.commit(create("uma", FIRST)).count()).isOne();
    assertThat(replica.timeline.community().standings().of("uma")).isEqualTo(Standing.MEMBER);

    replica.raiseFormat();
    assertThat(replica.commit(create("una", SECOND)).count()).isOne();
    assertThat(replica.timeline.community().standings().of("una"))
        .isEqualTo(
            joiners == CommunitySettings.Joiners.ANYBODY ? Standing.MEMBER : Standing.WAITING);
  }

  @Test
  void fromFormat37OnLinkingApprovesNobody() {
    replica.raiseFormat();
    expect(Outcome.DONE, Command.SetPassword.linking("wes", FIRST));
    expect(Outcome.NOT_PROVEN, ClosedCommunity.post("wes", "hello"));
  }

  @Test
  void beforeFormat37LinkingApprovesAWaitingUserButLiftsNoSuspension() {
    expect(Outcome.DONE, Command.SetPassword.linking("wes", FIRST));
    expect(Outcome.DONE, Command.SetPassword.linking("sue", SECOND));
    expect(Outcome.DONE, ClosedCommunity.post("wes", "hello"));
    expect(Outcome.NOT_PROVEN, token("sue", SESSION));
  }

  @Test
  void onlyHostsListLinkedAccountsWithTokens() {
    replica.commitProven(
        create("uma", FIRST),
        create("una", SECOND),
        token("uma", SESSION),
        token("bob", ByteString.EMPTY));
    assertThat(signedOn("(host)", ByteString.EMPTY)).containsExactly("uma");
    expect(Outcome.DONE, token("una", ByteString.EMPTY));
    assertThat(signedOn("(host)", ByteString.EMPTY)).containsExactly("uma", "una");
    assertThat(signedOn("(host)", SESSION)).containsExactly("uma");
    assertThat(signedOn("ann", ByteString.EMPTY)).isEmpty();
  }

  @Test
  void restartAndReplayOfAnErasedLogAgree() {
    expect(Outcome.DONE, create("uma", FIRST));
    expect(Outcome.IDENTITY_TAKEN, create("una", FIRST));
    expect(Outcome.DONE, new Command.RemoveUser("uma"));
    expect(Outcome.DONE, Command.SetPassword.linking("bob", FIRST));
    expect(
        Outcome.DONE,
        RecordKind.REFRESH_TOKEN.put(
            "bob", 0, ByteString.copyFromUtf8("refresh secret"), Command.RecordWrite.NEW));
    expect(Outcome.ALREADY_LINKED, new Command.SetPassword("bob", "refused hash"));
    expect(Outcome.ALREADY_LINKED, new Command.SetPassword("bob", ""));
    expect(Outcome.DONE, unlink("bob"));
    expect(Outcome.DONE, Command.SetPassword.linking("wes", FIRST));
    expect(Outcome.DONE, token("wes", SESSION));
    expect(Outcome.DONE, create("vic", SECOND));
    expect(Outcome.DONE, new Command.SetProfile("vic", Command.Profile.EMPTY));
    replica.awaitNoFileHas("Profile of uma", "Profile of una", "refresh secret", "refused hash");
    replica.store();
    long hash = replica.timeline.stateHash();
    AccountReply wes = account(replica, FIRST);
    assertThat(wes.getTokens(0).getSession()).isEqualTo(SESSION);

    replica.close();
    replica = new TestReplica(folder.resolve("first"));
    try (TestReplica copy = new TestReplica(folder.resolve("copy"))) {
      copy.copy(replica, 100);
      for (TestReplica each : List.of(replica, copy)) {
        assertThat(each.timeline.stateHash()).isEqualTo(hash);
        assertThat(account(each, FIRST)).isEqualTo(wes);
        assertThat(account(each, SECOND).getName()).isEqualTo("vic");
      }
    }
  }

  @Test
  void holdPausesInvitationsAcrossADemotionAndARestart() {
    Deed signOn = new Deed(Deed.SIGN_ON, 0);
    Command guest =
        new Command.CreateUser("guest", Command.Profile.EMPTY, "hash", link(77), List.of(), 1);
    expect(Outcome.DONE, create("uma", FIRST));
    replica.commit(signOn, new Command.SetStanding("uma", Standing.ADMINISTRATOR));
    replica.commit(new Deed("uma", 0), new Command.AddLinks(List.of(link(77)), "", 1, 0, 1));
    expect(
        Outcome.DONE,
        RecordKind.SIGN_ON_HOLD.put("uma", 0, ByteString.EMPTY, Command.RecordWrite.ANY));
    assertThat(replica.commit(signOn, new Command.SetStanding("uma", Standing.MEMBER)).count())
        .isOne();
    replica.store();
    replica.close();
    replica = new TestReplica(folder.resolve("first"));
    expect(Outcome.NOT_INVITED, guest);

    expect(Outcome.DONE, RecordKind.SIGN_ON_HOLD.drop("uma", 0, Command.RecordWrite.ANY));
    assertThat(replica.commit(guest).count()).isOne();
    assertThat(replica.timeline.community().invitations().isUsedUp(new LinkDigest(link(77))))
        .isTrue();
  }
}
