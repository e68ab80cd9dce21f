package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.v1.Reaction;

/** People answer, like and mute each other, and find what belongs together. */
class ConversationCommandsTest extends CommandTest {

  @BeforeEach
  void addUsers() {
    cluster.addUsers("alice", "bob", "carol");
    cluster.follow("bob", "alice");
    cluster.follow("bob", "carol");
  }

  @Test
  void indexesAndWhomAPostAnswersAreShownOnlyToThoseWhoAsk() {
    long question = cluster.post("alice", "Who has the key?");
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
    run("post carol --reply-to 5 I have")
        .assertSays(1, "this was not posted: there is no post at index 5");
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
    long post = cluster.post("alice", "Tea?");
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
    assertThat(lines("mute bob alice --seconds 0.5")).containsExactly("bob now mutes alice");
    assertThat(cluster.muteSeconds("bob", "alice")).isEqualTo(1);
    assertThat(run("mute bob alice --seconds 9 --undo").exitCode()).isEqualTo(2);
    assertThat(lines("timeline bob")).isEmpty();
    assertThat(lines("mute bob alice --undo")).containsExactly("bob no longer mutes alice");
    assertThat(lines("timeline bob")).containsExactly("alice: Tea?");
  }

  @Test
  void boostsComeOnlyToThoseWhoAskAndGoWhenTheyAreTakenBack() {
    cluster.unfollow("bob", "alice");
    long post = cluster.post("alice", "Tea?");
    lines("boost carol " + post);
    assertThat(lines("timeline bob")).isEmpty();
    assertThat(lines("timeline bob --boosts")).containsExactly("alice, boosted by carol: Tea?");
    assertThat(lines("timeline carol --posts --boosts"))
        .containsExactly("alice, boosted by carol: Tea?");
    assertThat(run("timeline --public --boosts").exitCode()).isEqualTo(2);
  }

  @Test
  void jsonHasOnlyThoseFieldsThatSaySomething() {
    long question = cluster.post("alice", "plain");
    cluster.reply("carol", question, "@bob #Tea");
    cluster.react("bob", Reaction.LIKE, question, false);
    assertThat(lines("timeline bob --json"))
        .containsExactly(
            """
            {"author":"alice","text":"plain","time":"1970-01-01T00:00:00Z","index":%d,\
            "replyCount":1,"likeCount":1,"viewerReactions":["LIKE"]}\
            """
                .formatted(question),
            """
            {"author":"carol","text":"@bob #Tea","time":"1970-01-01T00:00:00Z","index":%d,\
            "replyTo":%d,"replyToAuthor":"alice","mentions":["bob"],"tags":["tea"]}\
            """
                .formatted(question + 3, question));
  }

  @Test
  void threadHasWhatAPostAnswersAboveItAndAllRepliesBelow() {
    long question = cluster.post("alice", "Who has the key?");
    long answer = cluster.reply("carol", question, "I have");
    List<String> expected =
        new ArrayList<>(
            List.of(question + " alice: Who has the key?", answer + " carol, to alice: I have"));
    for (int i = 0; i < 25; i++) {
      expected.add("  " + cluster.reply("bob", answer, "Me " + i) + " bob, to carol: Me " + i);
    }
    assertThat(lines("thread " + answer)).isEqualTo(expected);
    assertThat(lines("thread " + answer + " --json")).hasSize(27);
  }

  @Test
  void tagsAreFoundAsTagsAndTogetherWithWords() {
    cluster.post("alice", "green #tea");
    cluster.post("alice", "green #teapot");
    cluster.post("alice", "black #Tea");
    assertThat(lines("search #TEA")).containsExactly("alice: green #tea", "alice: black #Tea");
    assertThat(lines("search green #tea")).containsExactly("alice: green #tea");
    assertThat(lines("search --by alice #teapot")).containsExactly("alice: green #teapot");
  }

  @Test
  void notificationsTellOnOneLineWhoLikesAPostAndGoOnLive() {
    cluster.addUsers("dora", "erin");
    long post = cluster.post("bob", "Thanks");
    cluster.react("dora", Reaction.LIKE, post, false);
    cluster.reply("alice", post, "Any time");
    cluster.react("carol", Reaction.LIKE, post, false);

    CommandRun live = start("notifications bob --live -n 2");
    CommandRun.soon().until(() -> used().calls().contains("WatchHomeTimeline"));
    cluster.react("erin", Reaction.BOOST, post, false);
    cluster.follow("erin", "bob");
    cluster.post("erin", "Hello @bob");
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
    long post = cluster.post("alice", "Tea?");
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
