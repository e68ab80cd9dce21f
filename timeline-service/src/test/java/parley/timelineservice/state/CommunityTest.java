package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.log.Outcome.ALREADY_FOLLOWING;
import static parley.log.Outcome.ALREADY_POSTED;
import static parley.log.Outcome.DONE;
import static parley.log.Outcome.INVALID_USER;
import static parley.log.Outcome.NOT_FOLLOWING;
import static parley.log.Outcome.NOT_INVITED;
import static parley.log.Outcome.NOT_PROVEN;
import static parley.log.Outcome.NO_SUCH_POST;
import static parley.log.Outcome.OUT_OF_SEQUENCE;
import static parley.log.Outcome.TOO_MANY;
import static parley.log.Outcome.USER_EXISTS;
import static parley.log.Standing.ADMINISTRATOR;
import static parley.log.Standing.MEMBER;
import static parley.log.Standing.SUSPENDED;
import static parley.log.Standing.WAITING;
import static parley.timelineservice.state.ClosedCommunity.ANN;
import static parley.timelineservice.state.ClosedCommunity.HOST;
import static parley.timelineservice.state.ClosedCommunity.INVITATION;
import static parley.timelineservice.state.ClosedCommunity.LINKS_END_MS;
import static parley.timelineservice.state.ClosedCommunity.POST_OF_BOB;
import static parley.timelineservice.state.ClosedCommunity.REPORT;
import static parley.timelineservice.state.ClosedCommunity.SETTINGS;
import static parley.timelineservice.state.ClosedCommunity.SETTINGS_INDEX;
import static parley.timelineservice.state.ClosedCommunity.SUSPENSION;
import static parley.timelineservice.state.ClosedCommunity.link;
import static parley.timelineservice.state.ClosedCommunity.links;
import static parley.timelineservice.state.ClosedCommunity.signUp;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.AccountCommands.SetPassword;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.FollowCommands.Follow;
import parley.log.InvitationCommands.AddLinks;
import parley.log.MemberCommands.RemoveUser;
import parley.log.MemberCommands.SetStanding;
import parley.log.ModerationCommands.Block;
import parley.log.ModerationCommands.CloseReport;
import parley.log.Outcome;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** What each sender may do in the {@link ClosedCommunity}, and what comes of it. */
class CommunityTest extends TimelineTest {
  private static final Deed BOB = new Deed("bob", 0, 5);

  private final Community community = timeline.community();

  @BeforeEach
  void close() {
    ClosedCommunity.batches().forEach(this::apply);
    assertThat(timeline.appliedIndex()).isEqualTo(REPORT);
  }

  private AppliedSlot expectOf(Deed deed, Outcome outcome, Command... commands) {
    return expect(outcome, F1, true, deed, commands);
  }

  private Command switches(boolean closed, Joiners joiners) {
    return new Command.SetCommunity(
        SETTINGS.with(closed, joiners), community.settings().current().index());
  }

  private static Command linkFor(String user, int link) {
    return new AddLinks(List.of(link(link)), user, 1, LINKS_END_MS, 7);
  }

  private static Command newPassword(String user, int link) {
    return new SetPassword(user, "new hash", link(link), 5);
  }

  private static Command signIn(String user) {
    return new Command.AddToken(user, new Command.Token(link(99), "phone", 0, 9));
  }

  private static Command report(String name, String about) {
    return ClosedCommunity.report(name, ClosedCommunity.post(about, "words"));
  }

  private static Command[] many(int count, IntFunction<Command> command) {
    return IntStream.range(0, count).mapToObj(command).toArray(Command[]::new);
  }

  private Account account(String user) {
    return timeline.community().accounts().of(timeline.community().users().id(user));
  }

  // ---------------------------------------------------------------- who may send

  @Test
  void deedNeedsAnAuthenticatedAdministratorOrHost() {
    Command remove = new Command.RemovePost("bob", POST_OF_BOB);
    expect(NOT_PROVEN, F1, false, ANN, remove);
    expect(NOT_PROVEN, F1, false, HOST, remove);
    for (String sender : List.of("bob", "cy", "sue", "wes", "nobody")) {
      expectOf(new Deed(sender, 0), NOT_PROVEN, remove, new SetStanding("dan", SUSPENDED));
    }
    expectOf(ANN, DONE, remove);
  }

  @Test
  void administratorsRemoveAndAnnounceButDoNotActAsOthers() {
    for (Deed deed : List.of(ANN, HOST)) {
      expectOf(
          deed,
          NOT_PROVEN,
          post("bob", "not by bob"),
          new Follow("bob", "ann"),
          new SetPassword("bob", "mine"),
          signIn("bob"),
          signUp("eve", 0),
          new Block("bob", "dan", false),
          report("bob", "dan"));
    }
    expectOf(
        ANN,
        DONE,
        post("ann", "announcement"),
        new Command.SetProfile("sue", Command.Profile.EMPTY),
        new Command.RemovePicture("bob", POST_OF_BOB),
        new RemoveUser("sue"));
  }

  @Test
  void commandsOfAdministratorsNeedADeed() {
    expectProven(
        NOT_PROVEN,
        switches(true, Joiners.ANYBODY),
        new SetStanding("ann", MEMBER),
        linkFor("", 3),
        new Command.RemoveLinks(INVITATION),
        new CloseReport(REPORT));
  }

  @Test
  void waitingUserOnlySignsInAndOutChangesThePasswordAndLeaves() {
    expectProven(
        NOT_PROVEN,
        post("wes", "hi"),
        new Follow("wes", "ann"),
        new Command.SetProfile("wes", Command.Profile.EMPTY),
        report("wes", "bob"));
    expectProven(INVALID_USER, new Follow("bob", "wes"), report("bob", "wes"));
    expectProven(
        DONE,
        signIn("wes"),
        new Command.RemoveToken("wes", link(99)),
        new SetPassword("wes", "other"),
        new RemoveUser("wes"));
    assertThat(community.standings().users(WAITING)).isEmpty();
  }

  @Test
  void suspensionEndsTokensAndAllButANewPasswordUntilItIsTakenBack() {
    expectProven(DONE, signIn("bob"));
    expectOf(ANN, DONE, new SetStanding("bob", SUSPENDED));
    assertThat(account("bob").tokens()).isEmpty();
    assertThat(community.standings().status("bob").rule()).isEqualTo(2);
    assertThat(timeline.community().posts().countOf(timeline.community().users().id("bob")))
        .isEqualTo(1);
    expectProven(NOT_PROVEN, post("bob", "hi"), signIn("bob"), new RemoveUser("bob"));
    expectProven(DONE, new SetPassword("bob", "other"));
    expectOf(ANN, ALREADY_FOLLOWING, new SetStanding("bob", SUSPENDED));
    expectOf(new Deed("ann", 1), DONE, new SetStanding("bob", SUSPENDED));
    expectOf(ANN, DONE, new SetStanding("bob", MEMBER));
    expectProven(DONE, post("bob", "sorry"));
  }

  @Test
  void closedCommunityTellsStrangersNothingAboutNames() {
    expect(NOT_PROVEN, post("old", "hi"), post("nobody", "hi"), new SetPassword("old", "mine"));
    expect(NOT_PROVEN, new Command.CreateUser("old"), new Command.CreateUser("nobody"));
    expect(NOT_INVITED, newPassword("bob", 9), newPassword("nobody", 9));
    expectOf(ANN, DONE, switches(true, Joiners.INVITED));
    expect(NOT_INVITED, signUp("bob", 0), signUp("BOB", 1), signUp("nobody", 9));
    expect(USER_EXISTS, signUp("bob", 2));
    expect(DONE, signUp("eve", 2));
  }

  // ---------------------------------------------------------------- joining

  @Test
  void openCommunityJudgesTheNameFirstAndLetsOldNamesAct() {
    expectOf(HOST, DONE, switches(false, Joiners.INVITED));
    expect(USER_EXISTS, new Command.CreateUser("old"));
    expect(DONE, post("old", "hi"));
    expect(NOT_INVITED, new Command.CreateUser("eve"), signUp("eve", 0));
    expectOf(ANN, DONE, switches(false, Joiners.APPROVED));
    expect(NOT_INVITED, new Command.CreateUser("eve"));
  }

  @Test
  void userWithoutAWorkingLinkWaitsUntilApproved() {
    expect(DONE, signUp("eve", 1), signUp("fay", 2));
    assertThat(community.standings().users(WAITING)).containsExactly("eve", "wes");
    expectOf(ANN, DONE, new SetStanding("eve", MEMBER));
    expectProven(DONE, post("eve", "hi"), post("fay", "hi"));
  }

  @Test
  void nobodyWaitsIfAnybodyMayJoinOrAnOperatorCreatesTheUser() {
    expectProven(DONE, new Command.CreateUser("eve"));
    expectOf(ANN, DONE, switches(true, Joiners.ANYBODY));
    expect(DONE, signUp("fay", 0));
    expectOf(ANN, DONE, switches(true, Joiners.INVITED));
    expectProven(DONE, new Command.CreateUser("gus"));
    assertThat(community.standings().users(WAITING)).containsExactly("wes");
  }

  @Test
  void waitingUsersLinksAndReportsAreBounded() {
    expect(DONE, many(999, i -> signUp("user" + i, 0)));
    expect(TOO_MANY, signUp("eve", 0));
    expect(DONE, signUp("eve", 2));

    expectOf(
        ANN, DONE, many(10, i -> new AddLinks(links(i * 1000 + 1, i * 1000 + 1000), "", 1, 9, 7)));
    expectOf(ANN, TOO_MANY, linkFor("", 10_001));
    expectOf(new Deed("ann", 0, 9), DONE, linkFor("", 10_001));

    expectProven(DONE, many(19, i -> report("cy", "dan")));
    expectProven(TOO_MANY, report("cy", "dan"));
    expectOf(ANN, DONE, new CloseReport(REPORT));
    expectProven(DONE, report("cy", "dan"));
  }

  // ---------------------------------------------------------------- links

  @Test
  void theFirstInvitationAfterARestoreDropsAllOlderOnes() {
    expectOf(ANN, DONE, new AddLinks(links(4, 5), "", 1, 0, 7));
    long restored = expectOf(ANN, DONE, new AddLinks(links(6, 7), "", 1, 0, 8)).firstIndex();
    assertThat(community.invitations().working(0))
        .extracting(Invitations.Invitation::index)
        .containsExactly(restored);
  }

  @Test
  void linkLetsInSoManyPeopleUntilItEndsOrIsWithdrawn() {
    expectOf(ANN, DONE, switches(true, Joiners.INVITED), new AddLinks(links(3, 3), "", 2, 0, 7));
    long forAnyNumber = expectOf(ANN, DONE, new AddLinks(links(4, 5), "", 0, 0, 7)).lastIndex();
    expect(DONE, signUp("a", 3), signUp("b", 3), signUp("c", 4), signUp("d", 4), signUp("e", 4));
    expectOf(ANN, DONE, new Command.RemoveLinks(forAnyNumber));
    expectOf(ANN, NO_SUCH_POST, new Command.RemoveLinks(forAnyNumber));
    expect(NOT_INVITED, signUp("f", 3), signUp("f", 4), signUp("f", 5));
    expect(NOT_INVITED, signUp("f", 2).at(LINKS_END_MS));
    expect(DONE, signUp("f", 2).at(LINKS_END_MS - 1));
    assertThat(community.invitations().working(0)).isEmpty();
  }

  @Test
  void linkStaysUsedWhenItsUserLeavesAndIsNotAddedTwice() {
    expectOf(ANN, DONE, switches(true, Joiners.INVITED), new RemoveUser("dan"));
    expectOf(ANN, ALREADY_POSTED, linkFor("", 1));
    expect(NOT_INVITED, signUp("eve", 1));
  }

  @Test
  void newLinksDropThoseThatHaveEnded() {
    assertThat(expectOf(new Deed("ann", 0, LINKS_END_MS), DONE, linkFor("", 3)).changes())
        .contains(new Change.ForceEnded(INVITATION), new Change.ForceEnded(INVITATION + 1));
  }

  @Test
  void linkForAPasswordWorksOnceForItsUserAndEndsAllTokens() {
    expectProven(DONE, signIn("bob"));
    expectOf(ANN, DONE, switches(true, Joiners.INVITED), linkFor("bob", 3), linkFor("old", 4));
    expectOf(ANN, INVALID_USER, linkFor("nobody", 5));
    expect(NOT_INVITED, newPassword("cy", 3), newPassword("bob", 2), signUp("eve", 3));
    expect(NOT_INVITED, newPassword("bob", 3).at(LINKS_END_MS));
    expect(DONE, newPassword("bob", 3), newPassword("old", 4));
    assertThat(account("bob").password()).isEqualTo("new hash");
    assertThat(account("bob").tokens()).isEmpty();
    expect(NOT_INVITED, newPassword("bob", 3));
  }

  @Test
  void linkForAPasswordEndsWithAnyNewPasswordAndWithAPromotion() {
    expectOf(ANN, DONE, linkFor("bob", 3), linkFor("cy", 4), new SetStanding("cy", ADMINISTRATOR));
    expectProven(DONE, new SetPassword("bob", "remembered"));
    expect(NOT_INVITED, newPassword("bob", 3), newPassword("cy", 4));
  }

  @Test
  void onlyHostsMakeALinkForAnAdministrator() {
    expectOf(ANN, DONE, new SetStanding("bob", ADMINISTRATOR));
    expectOf(ANN, NOT_PROVEN, linkFor("bob", 3), linkFor("ann", 3));
    expectOf(HOST, DONE, linkFor("bob", 3));
    expect(DONE, newPassword("bob", 3));
  }

  @Test
  void linksOfAnAdministratorEndWithThatStanding() {
    expectOf(HOST, DONE, linkFor("", 3), new SetStanding("ann", MEMBER));
    assertThat(community.invitations().working(0))
        .extracting(Invitations.Invitation::deed)
        .containsExactly(HOST);
  }

  // ---------------------------------------------------------------- administrators

  @Test
  void standingIsNotForOneselfNorForANameWithoutAPassword() {
    expectOf(
        ANN,
        INVALID_USER,
        new SetStanding("ann", MEMBER),
        new SetStanding("old", ADMINISTRATOR),
        new SetStanding("old", SUSPENDED),
        new SetStanding("nobody", MEMBER),
        new SetStanding("bob", WAITING));
  }

  @Test
  void twoAdministratorsCannotRemoveEachOther() {
    expectOf(ANN, DONE, new SetStanding("bob", ADMINISTRATOR));
    expectOf(BOB, DONE, new SetStanding("ann", MEMBER));
    expectOf(ANN, NOT_PROVEN, new SetStanding("bob", MEMBER));
    assertThat(community.standings().users(ADMINISTRATOR)).containsExactly("bob");
  }

  @Test
  void administratorKeepsAPassword() {
    expectOf(HOST, DONE, linkFor("ann", 3));
    expectProven(NOT_PROVEN, new SetPassword("ann", ""), new SetPassword("ann", "", link(3), 5));
    expectProven(DONE, new SetPassword("bob", ""));
  }

  @Test
  void onlyAHostOpensAClosedCommunity() {
    expectOf(ANN, NOT_PROVEN, switches(false, Joiners.APPROVED));
    expectOf(HOST, DONE, switches(false, Joiners.APPROVED));
    assertThat(community.settings().isClosed()).isFalse();
  }

  @Test
  void settingsThatReplaceOlderOnesChangeNothing() {
    Command stale = new Command.SetCommunity(SETTINGS.with(false, Joiners.ANYBODY), 0);
    expectOf(HOST, OUT_OF_SEQUENCE, stale);
    expectOf(ANN, OUT_OF_SEQUENCE, stale);
    assertThat(community.settings().current())
        .isEqualTo(new Settings.Current(SETTINGS, SETTINGS_INDEX));
  }

  @Test
  void entryInForceCannotBeRemovedLikeAPost() {
    for (long index : List.of(SETTINGS_INDEX, INVITATION, SUSPENSION, REPORT)) {
      expectProven(NO_SUCH_POST, new Command.RemovePost("cy", index));
    }
  }

  // ---------------------------------------------------------------- blocks and reports

  @Test
  void blockEndsAndPreventsFollowsInBothDirections() {
    expectProven(DONE, new Follow("bob", "dan"), new Follow("dan", "bob"));
    expectProven(DONE, new Block("dan", "bob", false));
    assertThat(Graphs.followees(timeline.community(), "bob")).isEmpty();
    assertThat(Graphs.followees(timeline.community(), "dan")).isEmpty();
    expectProven(INVALID_USER, new Follow("bob", "dan"), new Follow("dan", "bob"));
    expectProven(ALREADY_FOLLOWING, new Block("dan", "bob", false));
    expectProven(NOT_FOLLOWING, new Block("bob", "dan", true));
    expectProven(DONE, new Block("dan", "bob", true), new Follow("bob", "dan"));
  }

  @Test
  void blockedUserStillBlocksAndReportsTheOtherOne() {
    expectProven(DONE, new Block("bob", "cy", false), report("bob", "cy"));
    expectProven(DONE, new Block("cy", "bob", true));
    expectProven(INVALID_USER, new Follow("cy", "bob"));
  }

  @Test
  void reportIsAboutAnotherUserAndIsClosedOnce() {
    expectProven(INVALID_USER, report("cy", "nobody"), report("cy", "cy"));
    assertThat(expectOf(ANN, DONE, new CloseReport(REPORT)).changes())
        .contains(new Change.TextRemoved(REPORT), new Change.PicturesHidden(REPORT));
    expectOf(ANN, NO_SUCH_POST, new CloseReport(REPORT), new CloseReport(POST_OF_BOB));
  }

  @Test
  void reportedAdministratorCannotCloseTheReport() {
    expectOf(ANN, DONE, new SetStanding("bob", ADMINISTRATOR));
    expectOf(BOB, NO_SUCH_POST, new CloseReport(REPORT));
  }

  @Test
  void deletedUserLosesStandingLinksBlocksAndReports() {
    expectOf(ANN, DONE, linkFor("bob", 3));
    expectProven(DONE, new Block("bob", "dan", false), report("bob", "dan"));
    expectOf(ANN, DONE, new SetStanding("bob", SUSPENDED), new RemoveUser("bob"));
    assertThat(community.standings().users(SUSPENDED)).containsExactly("sue");
    assertThat(community.invitations().working(0)).hasSize(1);
    assertThat(community.blocks().blockedBy("cy")).isEmpty();
    assertThat(community.blocks().blockersOf("dan")).isEmpty();
    assertThat(community.reports().openFor("ann", 9)).isEmpty();
    assertThat(timeline.removals().hasText(REPORT)).isTrue();
  }

  @Test
  void followOfASuspendedUserCanEndFromFormat7On() {
    expectProven(DONE, new Command.Follow("dan", "bob"));
    expectOf(ANN, DONE, new SetStanding("dan", SUSPENDED));
    expectProven(NOT_PROVEN, new Command.Unfollow("dan", "bob"));
    apply(List.of(new Entry(0, 0, new Command.RaiseFormat(EntryCodec.SAFEGUARD_FORMAT))));
    expect(NOT_PROVEN, new Command.Unfollow("dan", "bob"));
    expectProven(DONE, new Command.Unfollow("dan", "bob"));
  }
}
