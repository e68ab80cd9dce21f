package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.TestCluster;
import parley.log.FollowCommands.Unfollow;
import parley.log.ModerationCommands.Mute;
import parley.log.PostCommands.React;

/** People answer, like and mute each other, and find what belongs together. */
class ConversationCommandsTest extends ClusterCommandTest {

  @BeforeEach
  void addUsers() {
    store.createUsers("alice", "bob", "carol");
    store.follow("bob", "alice");
    store.follow("bob", "carol");
  }

  @Test
  void indexesAndWhomAPostAnswersAreShownOnlyToThoseWhoAsk() {
    long question = store.post("alice", "Who has the key?");
    long answer = Long.parseLong(lines("post carol --reply-to " + question + " I have").get(0));
    long hint = Long.parseLong(lines("post --warning Spoiler alice It opens").get(0));

    assertThat(lines("timeline bob"))
        .containsExactly("alice: Who has the key?", "carol: I have", "alice: It opens");
    assertThat(lines("timeline bob -i"))
        .containsExactly(
            question + " alice: Who has the key?",
            answer + " carol, to alice: I have",
            hint + " alice: Spoiler [thread " + hint + " shows the text]");
    assertThat(lines("thread " + hint)).containsExactly(hint + " alice: Spoiler: It opens");
  }

  @Test
  void programsLearnThatAPostIsUnlisted() {
    lines("post alice --unlisted Not for everybody");
    assertThat(lines("timeline bob --json"))
        .singleElement()
        .asString()
        .contains("\"unlisted\":true")
        .doesNotContain("sensitive", "language");
  }

  @Test
  void replyToNothingIsNotPosted() {
    run("post carol --reply-to 500 I have")
        .assertSays(1, "this was not posted: there is no post at index 500");
    for (String wrong :
        List.of(
            "post carol --reply-to abc I have", "like carol abc", "thread abc", "remove x abc")) {
      run(wrong).assertSays(2, "'abc' is not the index of a post", "'parley timeline -i' shows it");
    }
    assertThat(run("post carol --reply-to 0 I have").exitCode()).isEqualTo(2);
    assertThat(cluster.texts("carol")).isEmpty();
  }

  @Test
  void reactionsAndMutesSayWhetherAnythingChangedAndCanBeUndone() {
    long post = store.post("alice", "Tea?");
    assertThat(lines("like bob " + post)).containsExactly("bob now likes post " + post);
    assertThat(lines("like bob " + post)).containsExactly("bob already likes post " + post);
    assertThat(lines("like bob --undo " + post))
        .containsExactly("bob no longer likes post " + post);
    assertThat(lines("like bob --undo " + post)).containsExactly("bob does not like post " + post);
    assertThat(lines("bookmark bob --json " + post))
        .containsExactly(
            "{\"user\":\"bob\",\"reaction\":\"BOOKMARK\",\"index\":%d,\"changed\":true}"
                .formatted(post));
    assertThat(lines("mute bob alice")).containsExactly("bob now mutes alice");
    assertThat(lines("timeline bob")).isEmpty();
    assertThat(lines("mute bob alice --seconds 0.5")).containsExactly("bob now mutes alice");
    assertThat(((Mute) store.command(store.index())).untilMs() - TestCluster.NOW_MS)
        .as("a whole second, by a frontend's clock that may be ahead")
        .isBetween(1_000L, 60_000L);
    assertThat(run("mute bob alice --seconds 9 --undo").exitCode()).isEqualTo(2);
    assertThat(lines("mute bob alice --undo")).containsExactly("bob no longer mutes alice");
    assertThat(lines("timeline bob")).containsExactly("alice: Tea?");
  }

  @Test
  void boostsComeOnlyToThoseWhoAskAndGoWhenTheyAreTakenBack() {
    store.commit(new Unfollow("bob", "alice"));
    long post = store.post("alice", "Tea?");
    lines("boost carol " + post);
    assertThat(lines("timeline bob")).isEmpty();
    assertThat(lines("timeline bob --boosts")).containsExactly("alice, boosted by carol: Tea?");
    assertThat(lines("timeline carol --posts --boosts"))
        .containsExactly("alice, boosted by carol: Tea?");
    assertThat(run("timeline --public --boosts").exitCode()).isEqualTo(2);
  }

  @Test
  void jsonHasOnlyThoseFieldsThatSaySomething() {
    long question = store.post("alice", "plain");
    long answer = store.reply("carol", "@bob #Tea", question, "bob");
    store.react("bob", React.Kind.LIKE, question);
    assertThat(lines("timeline bob --json"))
        .containsExactly(
            """
            {"author":"alice","text":"plain","index":%d,\
            "replyCount":1,"likeCount":1,"viewerReactions":["LIKE"]}\
            """
                .formatted(question),
            """
            {"author":"carol","text":"@bob #Tea","index":%d,\
            "replyTo":%d,"replyToAuthor":"alice","mentions":["bob"],"tags":["tea"]}\
            """
                .formatted(answer, question));
  }

  @Test
  void threadHasWhatAPostAnswersAboveItAndAllRepliesBelow() {
    long question = store.post("alice", "Who has the key?");
    long answer = store.reply("carol", "I have", question);
    List<String> expected =
        new ArrayList<>(
            List.of(question + " alice: Who has the key?", answer + " carol, to alice: I have"));
    for (int i = 0; i < 1_025; i++) {
      expected.add("  " + store.reply("bob", "Me " + i, answer) + " bob, to carol: Me " + i);
    }
    assertThat(lines("thread " + answer)).isEqualTo(expected);
    assertThat(lines("thread " + answer + " --json")).hasSize(1_027);
  }

  @Test
  void tagsAreFoundAsTagsAndTogetherWithWords() {
    store.post("alice", "green #tea");
    store.post("alice", "green #teapot");
    store.post("alice", "black #Tea");
    assertThat(lines("search #TEA")).containsExactly("alice: green #tea", "alice: black #Tea");
    assertThat(lines("search green #tea")).containsExactly("alice: green #tea");
    assertThat(lines("search --by alice #teapot")).containsExactly("alice: green #teapot");
  }

  @Test
  void notificationsTellOnOneLineWhoLikesAPostAndGoOnLive() {
    store.createUsers("dora", "erin");
    long post = store.post("bob", "Thanks");
    store.react("dora", React.Kind.LIKE, post);
    store.reply("alice", "Any time", post);
    store.react("carol", React.Kind.LIKE, post);

    CommandRun live = start("notifications bob --live -n 2");
    CommandRun.soon().until(() -> used().calls().contains("WatchHomeTimeline"));
    store.react("erin", React.Kind.BOOST, post);
    lines("follow erin bob");
    lines("post erin Hello @bob");
    CommandRun.soon().until(() -> live.lines().size() == 5);
    live.pressCtrlC();
    assertThat(live.exitCode()).isZero();
    assertThat(live.lines())
        .containsExactly(
            "alice replies to you: Any time",
            "carol likes your post: Thanks",
            "erin boosts your post: Thanks",
            "erin follows you",
            "erin mentions you: Hello @bob");
    assertThat(lines("notifications bob"))
        .contains("alice replies to you: Any time", "carol and dora like your post: Thanks");
    run("notifications dora").assertSays(0, "dora has no notifications yet");
  }

  @Test
  void shellAnswersLikesAndShowsThreads() {
    long post = store.post("alice", "Tea?");
    CommandRun shell =
        pipe(
            "LIKE %1$d\nUNLIKE %1$d\nBOOST it\nREPLY %1$d Yes\nTHREAD %1$d\nMUTE carol\nNOTIFICATIONS\nHELP\n"
                .formatted(post),
            "shell bob");
    assertThat(shell.lines())
        .containsExactly(
            "Welcome back, bob!",
            "bob now likes post " + post,
            "bob no longer likes post " + post,
            post + " alice: Tea?",
            "bob now mutes carol",
            "You have no notifications yet");
    assertThat(shell.complaint())
        .contains("BOOST needs the index of a post", "REPLY works only after CHAT", "THREAD");
  }
}
