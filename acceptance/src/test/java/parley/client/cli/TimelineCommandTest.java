package parley.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.client.FrontendProxy;
import parley.log.PostCommands.Post;

/** People read and search timelines, also live while a frontend dies. */
class TimelineCommandTest extends ClusterCommandTest {

  @BeforeEach
  void follow() {
    store.createUsers("alice", "bob");
    store.follow("alice", "bob");
  }

  @Test
  void showsTheNewestPostsTheNewestLastOverAsManyPagesAsItNeeds() {
    post(0, 1_200);
    assertThat(lines("timeline alice")).isEqualTo(posts(1_180, 1_200));
    assertThat(lines("timeline alice -n 1150")).isEqualTo(posts(50, 1_200));
    assertThat(lines("timeline bob --posts -n 2")).isEqualTo(posts(1_198, 1_200));
    assertThat(lines("timeline bob")).isEmpty();
  }

  @Test
  void showsPostsFromBeforeTheirAuthorWasFollowed() {
    store.createUsers("carl");
    store.post("bob", "early");
    lines("follow carl bob");
    assertThat(lines("timeline carl")).containsExactly("bob: early");
  }

  @Test
  void searchFindsAllWordsWhateverTheirCaseTheNewestLast() {
    store.post("bob", "The White Rabbit");
    store.post("alice", "white rabbits, too");
    store.post("bob", "a white horse");
    assertThat(lines("search rabbit WHITE"))
        .containsExactly("bob: The White Rabbit", "alice: white rabbits, too");
    assertThat(lines("search --by bob white rabbit")).containsExactly("bob: The White Rabbit");
    store.post("bob", "it is -5 °C --json");
    assertThat(lines("search -5 -n1")).containsExactly("bob: it is -5 °C --json");
    assertThat(lines("search -- --json")).containsExactly("bob: it is -5 °C --json");
  }

  @Test
  void searchUnderstandsOperatorsAndFollowsEmptyPages() {
    store.post("bob", "green #tea now");
    store.post("alice", "#tea from:bob");
    IntStream.range(0, 60).forEach(i -> store.post("bob", "other"));
    store.lookAtMost(2);
    for (String query : List.of("tea from:bob", "#tea from:bob", "\"green #tea now\"")) {
      assertThat(lines("search " + query)).as(query).containsExactly("bob: green #tea now");
    }
    assertThat(lines("search \"from:bob\"")).containsExactly("alice: #tea from:bob");
  }

  @Test
  void printsAnObjectForEachPost() {
    long index = store.commit(new Post("bob", "say \"hi\"", 0, 0, true));
    assertThat(lines("timeline alice --json"))
        .containsExactly(
            "{\"author\":\"bob\",\"text\":\"say \\\"hi\\\"\",\"time\":\"1970-01-01T00:00:00Z\",\"index\":%d}"
                .formatted(index));
  }

  @Test
  void saysWhyThereIsNothingToShow() {
    assertNothing("timeline --public", "there are no posts yet");
    assertNothing("timeline alice", "the users that alice follows have not posted yet");
    assertNothing("timeline alice --posts", "alice has not posted");
    assertNothing("timeline bob", "bob doesn't follow anyone yet", "parley follow bob NAME");
    assertNothing("search dormouse", "no posts found");
    run("timeline carl").assertSays(1, "'carl'");
  }

  private void assertNothing(String command, String... why) {
    CommandRun run = run(command);
    run.assertSays(0, why);
    assertThat(run.out()).isEmpty();
  }

  @Test
  void liveGoesOnWithoutGapWhenTheFrontendDiesAndCtrlCEndsItWell() throws Exception {
    post(0, 5);
    CommandRun run = start("timeline alice -n 3 --live");
    CommandRun.soon().until(() -> run.lines().equals(posts(2, 5)));
    post(5, 10);
    CommandRun.soon().until(() -> run.lines().equals(posts(2, 10)));
    FrontendProxy used = used();
    used.kill();
    post(10, 20);
    CommandRun.soon().until(() -> run.lines().equals(posts(2, 20)));
    CommandRun.soon().until(() -> run.err().contains("reconnected to "));
    run.pressCtrlC();
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).contains("connection to " + used.address() + " lost: ");
  }

  @Test
  void liveSaysWhatWasRemoved() {
    long early = store.post("bob", "early");
    store.post("bob", "kept");
    CommandRun people = start("timeline alice -n 1 --live");
    CommandRun programs = start("timeline alice --live --json");
    CommandRun.soon().until(() -> !people.lines().isEmpty() && !programs.out().isEmpty());
    long late = store.post("bob", "late");
    // A watch that opens after the deletion would not show this post.
    CommandRun.soon().until(() -> people.out().contains("late") && programs.out().contains("late"));
    lines("remove bob " + early + " " + late);
    lines("account bob --remove");
    CommandRun.soon().until(() -> people.lines().size() == 4 && programs.lines().size() == 6);
    assertThat(people.lines())
        .containsExactly(
            "bob: kept", "bob: late", "bob deleted this post", "bob was deleted, with all posts");
    assertThat(programs.lines().subList(3, 5))
        .as("one command deletes its posts side by side")
        .containsExactlyInAnyOrder(
            "{\"author\":\"bob\",\"index\":%d,\"removed\":true}".formatted(early),
            "{\"author\":\"bob\",\"index\":%d,\"removed\":true}".formatted(late));
    assertThat(programs.lines().get(5)).isEqualTo("{\"author\":\"bob\",\"removed\":true}");
    people.pressCtrlC();
    programs.pressCtrlC();
  }

  private void post(int from, int to) {
    IntStream.range(from, to).forEach(i -> store.post("bob", "post " + i));
  }

  private static List<String> posts(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "bob: post " + i).toList();
  }
}
