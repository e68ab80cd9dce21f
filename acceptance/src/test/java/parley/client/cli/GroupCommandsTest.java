package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyClient;
import parley.client.v1.PostDetails;
import parley.frontend.fake.FakeStore;
import parley.log.Standing;

/** Dora manages the closed group class5b, and Finn is in it. They and Gus are signed in here. */
class GroupCommandsTest extends ClusterCommandTest {

  @BeforeEach
  void createGroup() throws IOException {
    for (String user : List.of("dora", "finn", "gus")) {
      store.signUp(user);
      signIn(user);
    }
    cluster.awaitCurrent();
    assertThat(lines("group create dora class5b --closed"))
        .containsExactly("created the closed group class5b, managed by dora");
    assertThat(lines("group add dora class5b finn")).containsExactly("finn is now in class5b");
  }

  @Test
  void membersPostReplyLikeAndEditAndEachLineNamesTheGroup() {
    String post = lines("post dora --group class5b Bring boats").get(0);
    lines("edit dora " + post + " Bring boots");
    lines("like finn " + post);
    lines("post finn --group class5b --reply-to " + post + " Yes");
    assertThat(run("post finn --json --reply-to " + post + " Both").out())
        .contains("\"group\":\"class5b\"");

    assertThat(lines("timeline finn")).contains("dora, in class5b: Bring boots (edited)");
    assertThat(run("timeline finn --json").out()).contains("\"group\":\"class5b\"");
    assertThat(run("thread " + post).out())
        .containsSubsequence(
            "dora, in class5b: Bring", "finn, to dora, in class5b: Yes", "in class5b: Both");
    assertThat(run("notifications dora").out())
        .contains("finn likes your post, in class5b", "finn replies to you, in class5b: Yes");
    lines("follow gus dora");
    assertThat(lines("timeline gus")).isEmpty();
    assertThat(lines("remove dora " + post)).containsExactly("deleted post " + post + " by dora");
  }

  @Test
  void groupsAreListedForEverybodyOrWithTheRolesOfOneUser() {
    lines("group create gus chess");
    lines(
        "call",
        "--as",
        "gus",
        "UpdateGroup",
        "{\"group\":\"chess\",\"displayName\":\"Chess club\"}");

    assertThat(lines("group list"))
        .containsExactly("class5b (closed, 2 members)", "chess (open, 1 member): Chess club");
    assertThat(lines("group list dora")).containsExactly("class5b (closed, 2 members, manager)");
    assertThat(lines("group list finn --json"))
        .singleElement()
        .asString()
        .startsWith("{\"group\":\"class5b\",\"id\":")
        .endsWith(",\"closed\":true,\"members\":2,\"role\":\"MEMBER\"}");
    lines("group remove finn class5b finn");
    run("group list finn").assertSays(0, "finn is in no group");
    run("group list finn class5b").assertSays(2, "list takes no group");
    sitAt("elsewhere");
    run("group list dora").assertSays(1, "parley account dora");
  }

  @Test
  void timelineOfAGroupHasOnlyItsPostsAndOnlyMembersReadIt() {
    run("timeline finn --group class5b").assertSays(0, "class5b has no posts yet");
    lines("follow finn dora");
    lines("post dora --group class5b One");
    lines("post dora Public");
    lines("post finn --group class5b Two");

    assertThat(lines("timeline finn --group class5b"))
        .containsExactly("dora, in class5b: One", "finn, in class5b: Two");
    assertThat(lines("timeline dora --group class5b -n 1 --json"))
        .singleElement()
        .asString()
        .contains("\"text\":\"Two\"");
    run("timeline gus --group class5b").assertSays(1, "class5b");
    run("timeline --group class5b").assertSays(2, "--group needs a USER");
    run("timeline finn --group class5b --boosts").assertSays(2, "without --boosts");
    run("timeline finn --group class5b --live").assertSays(2, "can't be used together");
  }

  @Test
  void withJsonErrorsAndNoticesAreObjectsOnStandardError() {
    CommandRun refused = run("timeline finn --group clas5b --json");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.out()).isEmpty();
    assertThat(refused.err())
        .containsPattern("\\{\"error\":\".+\",\"reason\":\"GROUP_NOT_FOUND\"}");

    CommandRun partly = run("group add dora class5b nobody gus --json");
    assertThat(partly.err()).contains("{\"error\":\"nobody: ", "\"reason\":\"USER_NOT_FOUND\"}");
    assertThat(partly.lines()).singleElement().asString().contains("\"member\":\"gus\"");
    assertThat(pipe("x".repeat(5_000), "post dora --json").err())
        .contains("{\"error\":\"line 1 was not posted");
    assertThat(run("timeline finn --group class5b --json").err())
        .contains("{\"notice\":\"class5b has no posts yet\"}");
  }

  @Test
  void managerChangesMembersAndOneRefusalStopsNoOther() {
    store.createUsers("alice");
    lines("post dora --group class5b Hello");
    lines("call", "--as", "gus", "JoinGroup", "{\"user\":\"gus\",\"group\":\"class5b\"}");
    assertThat(lines("notifications dora")).containsExactly("gus asks to join class5b");

    CommandRun added = run("group add dora class5b finn nobody alice gus");
    assertThat(added.exitCode()).isOne();
    assertThat(added.lines())
        .containsExactly("finn is already in class5b", "gus is now in class5b");
    assertThat(added.err()).contains("parley: nobody: ", "parley: alice: ", "password");
    assertThat(lines("timeline gus")).containsExactly("dora, in class5b: Hello");

    assertThat(lines("group remove finn class5b finn"))
        .containsExactly("finn is no longer in class5b");
    assertThat(lines("group remove dora class5b gus finn"))
        .containsExactly("gus is no longer in class5b", "finn is not in class5b");
    assertThat(lines("timeline gus")).isEmpty();
  }

  @Test
  void refusalsExitWithOneAndPostNothing() {
    for (String refused :
        List.of(
            "group create gus Class5b",
            "group create gus finn",
            "group add finn class5b gus",
            "group remove finn class5b dora",
            "group remove dora class5b dora",
            "post gus --group class5b Hi",
            "post dora --group clas5b Hi",
            "post dora --group= Hi",
            "post finn --group class5b --announce Hi",
            "post dora @class5b Hi",
            "post dora Hi --group clas5b",
            "post gus Hi --group=class5b")) {
      CommandRun run = run(refused);
      assertThat(run.exitCode()).as(refused).isOne();
      assertThat(run.err()).as(refused).hasLineCount(1);
    }
    for (String wrong :
        List.of(
            "group add dora class5b",
            "group create dora chess finn",
            "group add dora class5b gus --closed",
            "group join gus class5b",
            "post dora Hi --gruop class5b",
            "post dora Hi --to finn",
            "post dora --group class5b --unlisted Hi")) {
      assertThat(run(wrong).exitCode()).as(wrong).isEqualTo(2);
    }
    assertThat(lines("timeline finn")).isEmpty();
    assertThat(run("post dora Hi --group class5b --json").out())
        .contains("\"text\":\"Hi\"", "\"group\":\"class5b\"");
    lines("post dora -- Try --group NAME");
    assertThat(lines("timeline --posts dora")).endsWith("dora: Try --group NAME");
    sitAt("elsewhere");
    assertThat(run("group create dora chess").err()).contains("parley account dora");
  }

  @Test
  void linesPicturesAndAnnouncementsGoToTheGroup() throws IOException {
    Path file = folder.resolve("map.png");
    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB), "png", file.toFile());

    CommandRun piped = pipe("one\n" + "x".repeat(5_000) + "\ntwo\n", "post dora --group class5b");
    lines("post dora --group class5b --announce --picture " + file + " Here");

    assertThat(piped.exitCode()).isOne();
    assertThat(piped.err()).startsWith("parley: line 2 was not posted");
    assertThat(lines("timeline finn"))
        .containsExactly(
            "dora, in class5b: one", "dora, in class5b: two", "dora, in class5b: Here [picture]");
    assertThat(cluster.announcements()).isEmpty();
  }

  @Test
  void linkLetsANewUserIntoTheGroup() {
    store.setStanding("dora", Standing.ADMINISTRATOR);
    lines("post dora --group class5b Welcome");
    String link = lines("invite --group class5b").get(0);
    assertThat(lines("invite --list")).singleElement().asString().endsWith(", into class5b");

    assertThat(pipe(FakeStore.PASSWORD + "\n", "account hana --invitation " + link).exitCode())
        .isZero();

    assertThat(lines("timeline hana")).containsExactly("dora, in class5b: Welcome");
    assertThat(lines("notifications dora")).containsExactly("hana has joined class5b");
    assertThat(run("invite --group clas5b").exitCode()).isOne();
  }

  @Test
  void libraryReadsGroupsOnlyIfItsProgramAsks() throws Exception {
    ClientOptions finn = ClientOptions.DEFAULT.withToken(store.signIn("finn"));
    long post = Long.parseLong(lines("post dora --group class5b Hello").get(0));

    try (ParleyClient plain = ParleyClient.connect(servers, finn);
        ParleyClient asking = ParleyClient.connect(servers, finn.withGroups())) {
      assertThat(ParleyClient.await(plain.conversations("finn").post(post))).isEmpty();
      assertThat(ParleyClient.await(asking.conversations("finn").post(post)))
          .map(PostDetails::group)
          .contains("class5b");
    }
  }
}
