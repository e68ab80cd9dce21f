package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Standing;

/** Operators and administrators run a community from the command line, and nobody else does. */
class CommunityCommandsTest extends ClusterCommandTest {
  private static final String PASSWORD = FakeStore.PASSWORD + "\n";
  private static final String LINK = ".*/invite/\\p{Alnum}{32}";

  /** The option that puts a command on a host. */
  private String onHost;

  @BeforeEach
  void addUsers() throws IOException {
    List.of("anna", "ben", "cleo").forEach(store::signUp);
    onHost = " --data " + operate();
  }

  @Test
  void calendarAddressesCanBeTurnedOff() throws Exception {
    assertThat(lines("community --calendars off" + onHost))
        .anyMatch(it -> it.matches("calendars:? +off"));
    assertThat(lines("community --calendars on" + onHost))
        .noneMatch(it -> it.startsWith("calendars"));
  }

  @Test
  void operatorSetsUpAClosedCommunity() {
    assertThat(lines("member anna --administrator" + onHost))
        .containsExactly("anna is now an administrator");
    assertThat(pipe("y\nn\n", "community --readers members --joiners invited" + onHost).lines())
        .contains("readers:        members", "joiners:        invited", "administrators: anna");
    assertThat(lines("invite --links 1" + onHost)).singleElement().asString().matches(LINK);
    assertThat(lines("member cleo --suspend" + onHost)).containsExactly("cleo is now suspended");
    assertThat(lines("block anna ben" + onHost)).containsExactly("anna now blocks ben");
    assertThat(lines("block anna ben --undo --json" + onHost))
        .containsExactly("{\"user\":\"anna\",\"blocked\":\"ben\",\"changed\":true}");
    assertThat(lines("member" + onHost))
        .containsExactly("anna is an administrator", "cleo is suspended");
    assertThat(lines("community --log" + onHost))
        .hasSize(4)
        .startsWith("(host 1) made anna an administrator")
        .endsWith("(host 1) suspended cleo");
  }

  @Test
  void staffPostCreateGroupsAndInviteWhereOthersCannot() throws IOException {
    assertThat(lines("member anna --staff" + onHost)).containsExactly("anna is now staff");
    assertThat(lines("member" + onHost)).containsExactly("anna is a member and staff");
    assertThat(lines("community --posters staff --group-creators staff" + onHost))
        .contains("group creators: staff", "posters:        staff");
    signIn("anna");
    signIn("ben");

    run("post ben Sale").assertSays(1, "only staff can start a post");
    run("group create ben fake").assertSays(1, "only staff can create groups");
    assertThat(lines("post anna Welcome")).hasSize(1);
    lines("group create anna class5b");
    assertThat(lines("invite --group class5b")).singleElement().asString().matches(LINK);

    assertThat(lines("member anna --staff --undo" + onHost))
        .containsExactly("anna is no longer staff");
    assertThat(lines("invite --list" + onHost)).isEmpty();
    lines("community --posters members" + onHost);
    assertThat(lines("post ben Sale")).hasSize(1);
  }

  @Test
  void operatorRequiresSecondFactorsAndRemovesALostOne() throws IOException {
    signIn("anna");
    lines("member anna --administrator" + onHost);
    lines("member ben --staff" + onHost);
    store.commit(
        new Command.SetSecondFactors(
            "anna",
            ByteString.EMPTY,
            ByteString.copyFromUtf8("secret"),
            false,
            0,
            ByteString.EMPTY));
    assertThat(lines("member anna" + onHost))
        .containsExactly("anna is an administrator with a second factor");

    String require = "community --staff-second-factor required" + onHost;
    assertThat(pipe("n\n", require).err()).startsWith("Without a second factor: ben\n");
    assertThat(pipe("y\n", require).lines())
        .contains("second factor:  required of administrators and staff");

    String remove = "member anna --remove-second-factor" + onHost;
    assertThat(lines(remove)).containsExactly("anna no longer has a second factor");
    assertThat(lines(remove)).containsExactly("anna has no second factor; nothing was changed");
    run("post anna Hello").assertSays(1, "add a passkey or an authenticator app");

    lines("community --staff-second-factor optional" + onHost);
    assertThat(lines("notifications anna"))
        .singleElement()
        .asString()
        .endsWith("has removed your second factor");
    assertThat(lines("member anna --sign-out" + onHost))
        .containsExactly("anna is signed out everywhere");
    assertThat(lines("community --log" + onHost))
        .contains(
            "(host 1) removed the second factors of anna", "(host 1) signed anna out everywhere");
  }

  @Test
  void onlyAnOperatorReadsAndClosesAReportAboutTheOnlyAdministrator() throws IOException {
    store.setStanding("anna", Standing.ADMINISTRATOR);
    signIn("anna");
    ByteString copy =
        Command.Report.copyOf(List.of(new Command.Post("anna", "rude\u001b", 0, 0, false)));
    long report =
        store.commit(new Command.Report("ben", "anna", List.of(2L), "look", copy, List.of(), 1));
    assertThat(lines("community --reports")).isEmpty();
    run("community --close-report " + report).assertSays(1, "there is no open report");
    assertThat(lines("community --reports" + onHost))
        .hasSize(2)
        .startsWith(report + ": ben reported anna: look")
        .last()
        .asString()
        .startsWith("  post 2: rude")
        .doesNotContain("\u001b");
    assertThat(lines("community --reports --json" + onHost))
        .singleElement()
        .asString()
        .contains("\"about\":\"anna\"", "\"posts\":[{\"index\":2,");
    assertThat(lines("community --close-report " + report + onHost))
        .containsExactly("closed the report " + report);
    assertThat(lines("community --reports" + onHost)).isEmpty();
  }

  @Test
  void aReportNamesTheGroupOfItsPost() {
    store.signUp("greta");
    Command.Post post = new Command.Post("greta", "rude", 0, 0, false);
    long index = store.commitIn(store.createGroup("choir", "greta"), Deed.NONE, post);
    ByteString copy = Command.Report.copyOf(List.of(post));
    store.commit(new Command.Report("ben", "greta", List.of(index), "", copy, List.of(), 1));
    assertThat(lines("community --reports" + onHost))
        .contains("  post " + index + ", in choir: rude");
  }

  @Test
  void theLogNamesTheReportedUserAndTheResult() {
    long report =
        store.commit(
            new Command.Report("ben", "anna", List.of(), "look", ByteString.EMPTY, List.of(), 1));
    run("community --result no_action" + onHost).assertSays(2, "--result needs --close-report");
    lines("community --result no_action --close-report " + report + onHost);
    assertThat(lines("community --log" + onHost))
        .containsExactly(
            "(host 1) closed report %d about anna and took no action".formatted(report));
  }

  @Test
  void onlyAnAdministratorAnnounces() throws IOException {
    store.setStanding("anna", Standing.ADMINISTRATOR);
    signIn("anna");
    signIn("ben");
    run("post ben --announce No school").assertSays(1, "administrator");
    assertThat(cluster.texts("ben")).isEmpty();
    lines("post anna Good morning");
    long index = Long.parseLong(lines("post anna --announce The school is closed").get(0));
    assertThat(cluster.texts("anna")).containsExactly("Good morning", "The school is closed");
    assertThat(cluster.announcements()).containsExactly(index);
  }

  @Test
  void administratorIsFoundAmongSavedTokensAndMembersAreRefused() throws IOException {
    signIn("ben");
    for (String command :
        List.of("member cleo", "invite", "community --name x", "community --log")) {
      run(command).assertSays(1, "only an operator or an administrator", "--server " + servers);
    }
    store.setStanding("anna", Standing.ADMINISTRATOR);
    signIn("anna");
    signIn("cleo");
    lines("member ben --suspend");
    assertThat(lines("community --log -n 1")).containsExactly("anna suspended ben");
    run("member anna --suspend").assertSays(1, "your own standing");
  }

  @Test
  void operatorReachesAnyRunningHostOfThisMachine() throws Exception {
    operate(2, other);
    frontend.kill();
    lines("member anna --administrator" + onHost);
    frontend.restart();
    other.kill();
    lines("member ben --administrator" + onHost);
  }

  @Test
  void closingNamesWhoIsLockedOutAndNeedsAYes() {
    store.createUsers("bob", "carol");
    String close = "community --readers members --joiners invited" + onHost;
    for (String answer : List.of("", "\n", "n\n", "why\n")) {
      CommandRun refused = pipe(answer, close);
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.out()).isEmpty();
      assertThat(refused.err())
          .contains(
              "These 2 users have no password, and could not sign in any more: bob, carol\n"
                  + "Make links for them with: parley invite --without-password\n"
                  + "These users stay, and can read everything: anna, ben, cleo\n"
                  + "Only members can read from now on. Close the community? [y/N]");
    }
    assertThat(lines("community")).contains("readers:        everybody");
    assertThat(lines(close + " --yes")).contains("readers:        members");
    assertThat(run(close).complaint()).as("no question without a change").isEmpty();
  }

  @Test
  void closingOffersToLetThoseWhoStayWaitForApproval() {
    store.setStanding("anna", Standing.ADMINISTRATOR);
    CommandRun closed = pipe("y\ny\n", "community --readers members --joiners invited" + onHost);
    assertThat(closed.exitCode()).isZero();
    assertThat(closed.err())
        .contains(
            "These users stay, and can read everything: anna, ben, cleo",
            "Let them wait for approval, except administrators and staff? [y/N]");
    assertThat(lines("member" + onHost))
        .containsExactly(
            "anna is an administrator",
            "ben is waiting for approval",
            "cleo is waiting for approval");
    assertThat(lines("member ben --approve" + onHost)).containsExactly("ben is now a member");
  }

  @Test
  void withYesMembersWaitOnlyOnRequest() {
    run("community --review-members --yes" + onHost).assertSays(1, "needs a closed community");
    assertThat(run("community --readers members --yes" + onHost).err())
        .contains("anna, ben, cleo", "parley community --review-members");
    assertThat(lines("member ben" + onHost)).containsExactly("ben is a member");

    assertThat(pipe("n\n", "community --review-members" + onHost).err())
        .contains("until they are approved: anna, ben, cleo", "nothing was changed");
    lines("community --review-members --yes" + onHost);
    assertThat(lines("member ben" + onHost)).containsExactly("ben is waiting for approval");
  }

  @Test
  void warnsBeforeEverybodyCanJoinAClosedCommunity() {
    assertThat(run("community --readers members" + onHost).err())
        .contains("Everybody could sign up");
    store.setCommunity(true, Joiners.INVITED);
    CommandRun refused = run("community --joiners everybody" + onHost);
    assertThat(refused.err()).contains("Everybody could sign up", "Let everybody join? [y/N]");
    assertThat(lines("community")).contains("joiners:        invited");
    assertThat(pipe("Yes\r\n", "community --joiners everybody" + onHost).lines())
        .contains("joiners:        everybody");
  }

  @Test
  void onlyAnOperatorWhoTypesTheNumberOfPostsOpensTheCommunity() throws IOException {
    store.setCommunity(true, Joiners.INVITED);
    store.setStanding("anna", Standing.ADMINISTRATOR);
    signIn("anna");
    String open = "community --readers everybody";
    pipe("5\n", open).assertSays(1, "only an operator can open");
    // The store in memory always reports five posts.
    assertThat(pipe("y\n", open + " --yes" + onHost).err())
        .contains("could then read 5 posts", "nothing was changed");
    assertThat(lines("community")).contains("readers:        members");
    assertThat(pipe("5\n", open + onHost).lines()).contains("readers:        everybody");
  }

  @Test
  void textsStayTextAndOtherSettingsStay() {
    lines(
        "community", "--data", dataFolder(), "--name", "3b", "--about", "Hi\u001b[2J\nreaders: x");
    lines("community --contact anna@example.org" + onHost);
    assertThat(lines("community"))
        .startsWith(
            "name:           3b", "about:          Hi\uFFFD[2J", "                readers: x")
        .contains("contact:        anna@example.org");
    assertThat(run("community --json").out())
        .startsWith("{\"readers\":\"EVERYBODY\",\"joiners\":\"EVERYBODY\",\"name\":\"3b\"")
        .doesNotContain("warnings", "\u001b");
    assertThat(run("community --json" + onHost).out()).contains("\"waiting\":0", "\"warnings\":[");
  }

  @Test
  void numberOfARuleNeverChangesSilently() throws IOException {
    lines(withRules("Be kind\nNo ads\nNo spoilers\n"));
    CommandRun shifted = run(withRules("Be kind\nNo spoilers\n"));
    assertThat(shifted.exitCode()).isEqualTo(1);
    assertThat(shifted.err()).contains("Rule 3 would become rule 2: No spoilers");
    assertThat(lines("community")).contains("rule 2:         No ads");

    CommandRun numbered = run(withRules("1. Be nice\n3. No spoilers\n"));
    assertThat(numbered.err())
        .contains("Rule 1 gets another text. It was: Be kind", "Rule 2 is given up");
    assertThat(numbered.lines())
        .containsSequence("rule 1:         Be nice", "rule 3:         No spoilers");
  }

  @Test
  void fileWithoutRulesRemovesAllRulesOnlyAfterAYes() throws IOException {
    assertThat(lines(withRules(""))).as("no question without rules").isNotEmpty();
    lines(withRules("Be kind\nNo ads\n"));
    for (String text : List.of("", "\uFEFF", " \r\n", "1.\n2.\n")) {
      CommandRun refused = run(withRules(text));
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err()).contains("Remove all rules? [y/N]", "nothing was changed");
    }
    assertThat(lines("community")).contains("rule 1:         Be kind", "rule 2:         No ads");

    assertThat(pipe("y\n", withRules("")).out()).contains("readers:").doesNotContain("rule 1");
    lines(withRules("Be kind\n"));
    assertThat(lines(withRules("") + " --yes")).noneMatch(line -> line.startsWith("rule"));
  }

  @Test
  void peopleLearnTheRuleThatTheyBroke() throws IOException {
    lines(withRules("Be kind\nNo ads\n"));
    long post = store.post("cleo", "Buy now");
    run("remove cleo " + post + " --rule 3" + onHost).assertSays(1, "rule");
    lines("remove cleo " + post + " --rule 2" + onHost);
    signIn("cleo");
    assertThat(lines("notifications cleo"))
        .containsExactly("an administrator has deleted one of your posts because of rule 2");
    assertThat(run("notifications cleo --json").out())
        .contains("\"kind\":\"MODERATED\"", "\"rule\":2");

    lines("member cleo --suspend --rule 2" + onHost);
    pipe(PASSWORD, "account cleo").assertSays(1, "suspended because of rule 2: “No ads”");
    assertThat(lines("community --log -n 1" + onHost))
        .containsExactly("(host 1) suspended cleo because of rule 2");
  }

  @Test
  void eachOptionTakesBackOnlyItsOwnStanding() {
    store.setStanding("anna", Standing.ADMINISTRATOR);
    store.setStanding("cleo", Standing.SUSPENDED);
    lines("member cleo --administrator --undo" + onHost);
    run("member cleo --approve" + onHost).assertSays(1, "--suspend --undo");
    lines("member anna --suspend --undo" + onHost);
    assertThat(run("member anna --approve --json" + onHost).out()).contains("\"changed\":false");
    assertThat(lines("member" + onHost))
        .containsExactly("anna is an administrator", "cleo is suspended");

    lines("member cleo --suspend --undo" + onHost);
    assertThat(lines("member CLEO" + onHost)).containsExactly("cleo is a member");
    run("member nobody" + onHost).assertSays(1, "there is no user named 'nobody'");
  }

  @Test
  void linksLetPeopleInUntilTheyAreUsedOrWithdrawn() {
    store.setCommunity(true, Joiners.INVITED);
    List<String> links = lines("invite --links 3 --days 0" + onHost);
    assertThat(links).hasSize(3).allMatch(link -> link.matches(LINK)).doesNotHaveDuplicates();
    pipe(PASSWORD, "account dora").assertSays(1, "parley account dora --invitation LINK");
    assertThat(pipe(PASSWORD, "account dora --invitation " + links.get(0)).out())
        .isEqualTo("created the account dora, and signed in\n");
    lines("post dora hello");
    pipe(PASSWORD, "account eve --invitation " + links.get(0)).assertSays(1, "no longer works");

    String listed = lines("invite --list" + onHost).get(0);
    assertThat(listed).endsWith(" by (host 1): 3 links, 1 of 3 used, without an end");
    String withdraw = "invite --withdraw " + listed.split(" ")[0] + onHost;
    lines(withdraw);
    run(withdraw).assertSays(1, "there is no invitation");
    pipe(PASSWORD, "account eve --invitation " + links.get(1)).assertSays(1, "no longer works");
  }

  @Test
  void joiningAgainSaysThatTheMemberIsSignedIn() {
    store.setCommunity(true, Joiners.INVITED);
    List<String> links = lines("invite --links 2" + onHost);
    String join = "account dora --invitation ";
    assertThat(pipe(PASSWORD, join + links.get(0)).out()).startsWith("created the account");
    pipe(PASSWORD, join + links.get(0)).assertSays(1, "dora is already signed in here");
    assertThat(pipe(PASSWORD, join + links.get(1)).out()).isEqualTo("signed in as dora\n");
    assertThat(pipe(PASSWORD, "account ben --invitation " + links.get(1)).out())
        .isEqualTo("signed in as ben\n");
  }

  @Test
  void statusSaysThatAClosedCommunityHasNoAdministrator() {
    assertThat(run("status" + onHost).out()).doesNotContain("administrator");
    store.setCommunity(true, Joiners.INVITED);
    assertThat(run("status" + onHost).out())
        .contains("no administrator", "parley member NAME --administrator");
    store.setStanding("anna", Standing.ADMINISTRATOR);
    assertThat(run("status" + onHost).out()).doesNotContain("administrator");
    assertThat(run("status").out()).doesNotContain("administrator");
  }

  @Test
  void aLinkWorksInCapitalsAndWithPunctuationButNotCutShort() {
    store.setCommunity(true, Joiners.INVITED);
    String link = lines("invite" + onHost).get(0);
    String account = "account dora --invitation ";
    pipe(PASSWORD, account + link.substring(0, link.length() - 1)).assertSays(1, "has no typos");
    assertThat(pipe(PASSWORD, account + "<" + link.toUpperCase(Locale.ROOT) + ">.").out())
        .isEqualTo("created the account dora, and signed in\n");
  }

  @Test
  void usersWithoutAPasswordGetALinkEach() {
    store.createUsers("bob", "carol");
    store.setCommunity(true, Joiners.INVITED);
    List<String> links = lines("invite --without-password" + onHost);
    assertThat(links).allMatch(line -> line.matches("\\w+ " + LINK));
    assertThat(links).map(line -> line.split(" ")[0]).containsExactly("bob", "carol");
    String bobs = links.get(0).split(" ")[1];
    pipe(PASSWORD, "account carol --invitation " + bobs).assertSays(1, "of bob, not of carol");
    assertThat(pipe(PASSWORD, "account bob --invitation " + bobs).out())
        .isEqualTo("bob has a new password, and is signed in here\n");
    lines("post bob back again");
  }

  @Test
  void personAsksToJoinAndWaitsForAnAdministrator() throws IOException {
    store.setCommunity(true, Joiners.APPROVED);
    store.setStanding("anna", Standing.ADMINISTRATOR);
    pipe(PASSWORD, "account dora").assertSays(1, "parley account dora --sign-up");
    assertThat(pipe(PASSWORD, "account dora --sign-up --about neighbour").out())
        .endsWith(
            "An administrator will look at your request. You can read and post after that.\n");
    run("users").assertSays(1, "An administrator will look");
    assertThat(lines("account dora --json"))
        .containsExactly("{\"name\":\"dora\",\"standing\":\"WAITING\"}");
    lines("account dora --sign-out");
    assertThat(pipe(PASSWORD, "account dora").exitCode()).isZero();

    sitAt("desk");
    signIn("anna");
    assertThat(lines("notifications anna"))
        .containsExactly("dora has signed up, and waits for approval");
    assertThat(lines("member")).contains("dora is waiting for approval: neighbour");
    assertThat(lines("member dora --approve")).containsExactly("dora is now a member");
    sitAt("laptop");
    lines("post dora thanks");
  }

  @Test
  void linkLetsInAPersonWhoWaitsAndErasesTheReason() {
    store.setCommunity(true, Joiners.APPROVED);
    assertThat(pipe(PASSWORD, "account finn --sign-up --reason neighbour").exitCode()).isZero();
    assertThat(lines("member finn" + onHost))
        .containsExactly("finn is waiting for approval: neighbour");

    String link = lines("invite" + onHost).get(0);
    assertThat(pipe(PASSWORD, "account finn --invitation " + link).out()).doesNotContain("request");
    lines("post finn hello");
    assertThat(lines("member finn --json" + onHost).get(0))
        .contains("MEMBER")
        .doesNotContain("neighbour");
  }

  @Test
  void administratorDeletesPostsAndAccountsOfOthers() throws IOException {
    store.setStanding("anna", Standing.ADMINISTRATOR);
    signIn("anna");
    lines("remove ben " + store.post("ben", "rude"));
    lines("account cleo --remove");
    assertThat(cluster.texts("ben")).isEmpty();
    assertThat(cluster.users()).containsExactly("anna", "ben");
  }

  private String dataFolder() {
    return folder.resolve("data").toString();
  }

  private String withRules(String text) throws IOException {
    return "community --rules " + Files.writeString(folder.resolve("rules.txt"), text) + onHost;
  }
}
