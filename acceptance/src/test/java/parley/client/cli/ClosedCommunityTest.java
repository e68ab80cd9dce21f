package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeStore;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;

/** In a closed community, commands work for members and on hosts, and tell others how to get in. */
class ClosedCommunityTest extends ClusterCommandTest {
  private static final String PASSWORD = FakeStore.PASSWORD + "\n";

  private long post;

  @BeforeEach
  void closeCommunity() {
    List.of("anna", "ben", "cleo").forEach(store::signUp);
    store.createUsers("bob");
    store.follow("ben", "anna");
    post = store.post("anna", "secret");
    store.setCommunity(true, Joiners.INVITED);
    cluster.awaitCurrent();
  }

  private List<String> readingCommands() {
    return List.of("search secret", "thread " + post, "timeline --public", "timeline anna --posts");
  }

  @Test
  void strangersLearnInOneLineHowToSignIn() {
    String how = "only members can read here: sign in with parley account %s --server " + servers;
    readingCommands().forEach(command -> run(command).assertSays(1, how.formatted("NAME")));
    run("users").assertSays(1, how.formatted("NAME"));
    for (String command : List.of("timeline ben", "shell ben", "post --create ben hi")) {
      run(command).assertSays(1, how.formatted("ben"));
    }
    run("load --seconds 1").assertSays(1, "the community is closed");
    assertThat(lines("demo")).singleElement().asString().startsWith("Only members can read");
    assertThat(lines("community"))
        .containsExactly("readers:        members", "joiners:        invited");
  }

  @Test
  void signingInDoesNotTellWhetherANameExists() {
    for (String name : List.of("anna", "bob", "nobody")) {
      pipe("wrong horse\n", "account " + name).assertSays(1, "wrong name or password");
    }
  }

  @Test
  void membersReadAndPostWithTheirSavedToken() {
    assertThat(pipe(PASSWORD, "account ben").out()).isEqualTo("signed in as ben\n");
    readingCommands().forEach(command -> assertThat(run(command).out()).contains("secret"));
    assertThat(lines("users")).contains("anna");
    lines("post --create ben hello");
    assertThat(pipe("CHAT\nagain\n", "shell ben").out()).contains("Welcome back, ben!");
    assertThat(cluster.texts("ben")).containsExactly("hello", "again");
    assertThat(pipe(PASSWORD + "new horse\n", "account ben --new-password").exitCode()).isZero();
  }

  @Test
  void tokenThatHasEndedGivesWayToOneThatWorksAndToTheKey() throws IOException {
    signIn("ben");
    signIn("cleo");
    long own = store.post("cleo", "rude");
    store.setStanding("cleo", Standing.SUSPENDED);
    CommandRun.soon().until(() -> run("timeline cleo").exitCode() == 1);
    assertThat(lines("search secret")).containsExactly("anna: secret");
    lines("remove cleo " + own + " --data " + operate());
    assertThat(cluster.texts("cleo")).isEmpty();
  }

  @Test
  void operatorReadsAndManagesAccounts() throws IOException {
    String onHost = " --data " + operate();
    readingCommands()
        .forEach(command -> assertThat(run(command + onHost).out()).contains("secret"));
    assertThat(lines("timeline ben" + onHost)).containsExactly("anna: secret");
    assertThat(pipe(PASSWORD, "account dora" + onHost).out()).startsWith("created the account");
    assertThat(pipe(PASSWORD, "account bob" + onHost).out()).startsWith("bob has a new password");
    assertThat(pipe("new horse\n", "account anna --new-password" + onHost).exitCode()).isZero();
    lines("account cleo --remove" + onHost);
    assertThat(lines("users" + onHost)).containsExactly("anna", "ben", "bob", "dora");
  }

  @Test
  void blockedUserFindsNothingOfTheOtherOneAlsoInAnOpenCommunity() throws IOException {
    store.setCommunity(false, Joiners.ANYBODY);
    lines("block anna ben --data " + operate());
    assertThat(lines("search secret")).containsExactly("anna: secret");
    signIn("ben");
    assertThat(lines("search secret")).isEmpty();
    assertThat(lines("users")).doesNotContain("anna");
  }

  @Test
  void liveTimelineEndsWithTheReasonWhenItsUserIsSuspended() throws IOException {
    signIn("ben");
    CommandRun live = start("timeline ben --live");
    store.post("anna", "news");
    CommandRun.soon().until(() -> live.out().contains("news"));
    store.setStanding("ben", Standing.SUSPENDED);
    live.assertSays(1, "the token is no longer valid", "parley account ben");
  }

  @Test
  void monitorsWorkAndStrangersSeeNoNumbers() {
    assertThat(run("check").out()).startsWith("PARLEY OK - 2 of 2 hosts");
    lines("wait --all");
    assertThat(String.join("\n", lines("status")))
        .containsPattern("1 +\\S+ +primary( +-){7}\n")
        .contains("Only members see more")
        .doesNotContain("users");
    assertThat(run("status --json").out())
        .contains("\"primary\":1", "\"role\":\"standby\"")
        .doesNotContain("users", "epoch");
    assertThat(lines("status --json --server " + other.address()).getFirst())
        .startsWith("{\"primary\":1,");
  }

  @Test
  void statusShowsAllHostsWithTheKeyOfOneAndToMembers() throws IOException {
    assertThat(run("status --json --data " + operate()).out())
        .contains("\"users\":", "\"host\":2,\"role\":\"standby\",\"epoch\":1");
    signIn("ben");
    assertThat(run("status").out()).contains(" users, ").doesNotContain("Only members");
  }
}
