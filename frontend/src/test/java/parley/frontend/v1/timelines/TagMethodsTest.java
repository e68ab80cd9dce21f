package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient.ChatStream;
import parley.log.Command;
import parley.proto.v1.ParleyGrpc;

class TagMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private final String token = "Bearer " + store.signUp("reader");
  private final ParleyClient client = cluster.parleyClient(1, token);

  TagMethodsTest() {
    store.createUsers("friend", "stranger", "muted", "blocked", "blocker");
    store.follow("reader", "friend");
  }

  private static String request(String tag) {
    return "user: 'reader' tag: '%s'".formatted(tag);
  }

  private void follow(String tag) {
    client.call(ParleyGrpc.getFollowTagMethod(), request(tag));
  }

  private void edit(long index, String text) {
    cluster
        .parleyClient(1)
        .call(
            ParleyGrpc.getUpdatePostMethod(),
            "author: 'stranger' index: %d text: '%s'".formatted(index, text));
  }

  private WatchStream watch(int host, String cursor) {
    WatchStream watch =
        cluster
            .parleyClient(host, token)
            .watch("user: 'reader' fewer_replies: true cursor: '%s'".formatted(cursor));
    runUntil(() -> !watch.received().isEmpty());
    settle();
    return watch;
  }

  /** Reads the home timeline in small pages, and returns its texts, oldest first. */
  private List<String> pages() {
    List<String> texts = new ArrayList<>();
    String next = "";
    do {
      var page =
          client.call(
              ParleyGrpc.getListHomeTimelineMethod(),
              "user: 'reader' fewer_replies: true page_size: 2 page_token: '%s'".formatted(next));
      page.getPostsList().forEach(post -> texts.add(0, post.getText()));
      next = page.getNextPageToken();
    } while (!next.isEmpty());
    return texts;
  }

  @Test
  void pagesLiveAndResumedStreamsHaveEachPermittedPostOnce() {
    client.call(ParleyGrpc.getMuteUserMethod(), "user: 'reader' muted: 'muted'");
    store.commit(new Command.Block("reader", "blocked", false));
    store.commit(new Command.Block("blocker", "reader", false));
    follow("tea");
    WatchStream live = watch(1, "");
    String cursor = live.cursor();
    follow("#Cake");
    List.of("reader", "friend", "stranger", "muted", "blocked", "blocker")
        .forEach(name -> store.post(name, name + " #Tea #cake"));
    store.reply("friend", "reply #cake", store.post("stranger", "#coffee"));
    cluster
        .parleyClient(1)
        .call(
            ParleyGrpc.getCreatePostMethod(),
            "author: 'stranger' text: '#tea' unlisted: true request_id: 'a'");
    edit(store.index(), "still unlisted #tea");
    assertThat(pages())
        .containsExactly("friend #Tea #cake", "stranger #Tea #cake", "reply #cake")
        .as("from memory")
        .isEqualTo(watch(1, cursor).texts())
        .as("from the log")
        .isEqualTo(watch(2, cursor).texts())
        .as("live")
        .isEqualTo(live.texts());
  }

  @Test
  void streamsHaveATagFromTheFollowToTheUnfollow() {
    WatchStream live = watch(1, "");
    String cursor = live.cursor();
    store.post("stranger", "before #tea");
    follow("tea");
    store.post("stranger", "during #tea");
    assertThat(watch(2, cursor).texts()).containsExactly("during #tea");
    assertThat(pages()).containsExactly("before #tea", "during #tea");
    client.call(ParleyGrpc.getUnfollowTagMethod(), request("tea"));
    store.post("stranger", "after #tea");
    assertThat(pages()).isEmpty();
    assertThat(live.texts()).containsExactly("during #tea");
  }

  @Test
  void editsAndRemovalsOfStrangersArrive() {
    follow("tea");
    WatchStream live = watch(1, "");
    String cursor = live.cursor();
    long post = store.post("stranger", "#tea");
    edit(post, "lost");
    edit(store.post("stranger", "plain"), "gained #tea");
    store.commit(new Command.RemovePost("stranger", post));
    WatchStream resumed = watch(1, cursor);
    assertThat(pages()).containsExactly("gained #tea").isEqualTo(resumed.texts());
    for (WatchStream watch : List.of(live, resumed)) {
      assertThat(watch.received())
          .filteredOn(it -> it.getEdited().getIndex() == post || it.getRemoved().getIndex() == post)
          .hasSize(2);
    }
  }

  @Test
  void aTagNeitherFillsAListNorOverridesAnExclusiveOne() {
    follow("tea");
    String list =
        client
            .call(
                ParleyGrpc.getCreateUserListMethod(),
                "user: 'reader' title: 'x' request_id: 'a' exclusive: true add_member_ids: 2")
            .getId();
    WatchStream live = watch(1, "");
    store.post("friend", "friend #tea");
    store.post("stranger", "stranger #tea");
    settle();
    assertThat(pages()).containsExactly("stranger #tea").isEqualTo(live.texts());
    assertThat(
            client
                .call(
                    ParleyGrpc.getListHomeTimelineMethod(),
                    "user: 'reader' list: '%s'".formatted(list))
                .getPostsList())
        .map(it -> it.getText())
        .containsExactly("friend #tea");
  }

  @Test
  void hw2HasNoFollowedTags() {
    follow("tea");
    store.post("stranger", "old #tea");
    store.post("friend", "old");
    ChatStream chat = cluster.client(1, token).chat("reader");
    runUntil(() -> !chat.received().isEmpty());
    store.post("stranger", "new #tea");
    store.post("friend", "new");
    settle();
    assertThat(chat.received())
        .map(it -> it.getMsg().replaceFirst(".*:", ""))
        .containsExactly("old", "new");
  }

  @Test
  void followsFromTwoDevicesBothTakeEffect() throws Exception {
    watch(1, "");
    watch(2, "");
    store.holdCommits();
    var first = client.begin(ParleyGrpc.getFollowTagMethod(), request("tea"));
    var second =
        cluster.parleyClient(2, token).begin(ParleyGrpc.getFollowTagMethod(), request("cake"));
    runUntil(() -> store.waiting() >= 2);
    store.release();
    finished(first).get();
    finished(second).get();
    assertThat(client.call(ParleyGrpc.getListFollowedTagsMethod(), "user: 'reader'").getTagsList())
        .map(it -> it.getName())
        .containsExactlyInAnyOrder("tea", "cake");
    assertThat(((Command.Put) store.command(store.index())).key()).as("is never erased").isZero();
  }

  @Test
  void aHundredOfTheLongestTagsFit() {
    assertRefused(Status.Code.INVALID_ARGUMENT, "too long", () -> follow("a".repeat(51)));
    IntStream.range(0, 100).forEach(i -> follow("茶".repeat(49) + Character.toString('一' + i)));
    assertRefused(Status.Code.FAILED_PRECONDITION, "100", () -> follow("more"));
  }
}
