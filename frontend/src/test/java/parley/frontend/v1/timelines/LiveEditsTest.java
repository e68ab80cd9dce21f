package parley.frontend.v1.timelines;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.log.PostCommands.React.Kind.BOOST;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.fake.TestClient.ChatStream;
import parley.frontend.v1.pages.ResumeToken;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.Post;
import parley.proto.v1.WatchHomeTimelineResponse;

/** Open streams get each post once and a notice for each edit, and new readers no old text. */
class LiveEditsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();

  @BeforeEach
  void createUsers() {
    store.setTime(1_797_622_200_000L);
    store.createUsers("reader", "ann", "bob");
    store.follow("reader", "ann");
  }

  private WatchStream open(int host, String fields) {
    WatchStream watch = cluster.parleyClient(host).watch(fields);
    runUntil(() -> !watch.received().isEmpty());
    return watch;
  }

  private String behindNow() {
    return "user: 'reader' cursor: '%s'".formatted(ResumeToken.CURSOR.of(0, store.index()));
  }

  private Post edit(String author, long post, String text) {
    String request = "author: '%s' index: %d text: '%s'".formatted(author, post, text);
    return cluster.parleyClient(1).call(getUpdatePostMethod(), request);
  }

  /** Returns the posts and the notices of edits. */
  private static List<String> news(WatchStream watch) {
    return watch.received().stream()
        .filter(message -> message.hasPost() || message.hasEdited())
        .map(m -> m.hasPost() ? m.getPost().getText() : "edited " + m.getEdited().getIndex())
        .toList();
  }

  private static void awaitNews(WatchStream watch, String... news) {
    runUntil(() -> news(watch).size() >= news.length);
    assertThat(news(watch)).containsExactly(news);
  }

  @Test
  void theNoticeComesToTheStreamsThatWouldLearnOfARemoval() {
    store.createUsers("carol");
    long anns = store.post("ann", "Tee");
    long bobs = store.post("bob", "Tee");
    long carols = store.post("carol", "Tee");
    store.commit(new Command.Block("carol", "reader", false));
    WatchStream plain = open(1, "user: 'reader'");
    WatchStream boosts = open(1, "user: 'reader' with_boosts: true");
    edit("carol", carols, "Tea");
    edit("bob", bobs, "Tea");
    edit("ann", anns, "Tea");
    awaitNews(plain, "edited " + anns);
    awaitNews(boosts, "edited " + bobs, "edited " + anns);
    String notice = "edited { author: 'ann' index: %d } cursor: '%s'";
    assertThat(plain.received())
        .contains(
            (WatchHomeTimelineResponse)
                ParleyClient.message(
                    WatchHomeTimelineResponse.newBuilder(),
                    notice.formatted(anns, ResumeToken.CURSOR.of(0, store.index()))));
  }

  @Test
  void aStreamThatCatchesUpGetsThePostOnceAsItIsNow() {
    WatchStream live = open(1, "user: 'reader'");
    String behind = behindNow();
    ParleyClient client = cluster.parleyClient(1);
    String fields = "text: 'Tee #tee' warning: 'old' author_time { seconds: 5 } request_id: '1'";
    long post = client.call(getCreatePostMethod(), "author: 'ann' " + fields).getIndex();
    awaitNews(live, "Tee #tee");
    edit("ann", post, "Tae");
    Post edited = edit("ann", post, "Tea #tea @bob");
    awaitNews(live, "Tee #tee", "edited " + post, "edited " + post);

    // The first frontend has the post in memory. The second one starts now, and reads the log.
    for (int host : List.of(1, 2)) {
      WatchStream resumed = open(host, behind);
      awaitNews(resumed, "Tea #tea @bob", "edited " + post, "edited " + post);
      assertThat(resumed.posts()).containsExactly(edited).allMatch(Post::hasEditTime);
    }
  }

  @Test
  void aLaterBoostBringsTheNewText() {
    store.createUsers("carol", "late");
    store.follow("late", "carol");
    long fetched = store.post("bob", "old");
    WatchStream early = open(1, "user: 'reader' with_boosts: true");
    long recent = store.post("bob", "recent");
    store.react("ann", BOOST, fetched);
    store.react("ann", BOOST, recent);
    awaitNews(early, "old", "recent");
    edit("bob", fetched, "old, corrected");
    edit("bob", recent, "recent, corrected");

    WatchStream late = open(1, "user: 'late' with_boosts: true");
    store.react("carol", BOOST, fetched);
    store.react("carol", BOOST, recent);
    awaitNews(late, "old, corrected", "recent, corrected");
    for (Post post : late.posts()) {
      String boost = "index: " + post.getBoost().getIndex();
      Post read = cluster.parleyClient(1).call(getGetPostMethod(), boost);
      assertThat(post).isEqualTo(read.toBuilder().clearBoostCount().build());
    }
  }

  @Test
  void theInboxFollowsTheMentionsOfAnEdit() {
    long post = store.post("bob", "Hi");
    WatchStream watch = open(2, "user: 'reader' with_inbox: true");
    awaitUnread(watch, 0);
    edit("bob", post, "Hi @reader");
    awaitUnread(watch, 1);
    edit("bob", post, "Hi @ann");
    awaitUnread(watch, 0);
  }

  private static void awaitUnread(WatchStream watch, int unread) {
    runUntil(() -> !watch.inboxes().isEmpty());
    runUntil(() -> Iterables.getLast(watch.inboxes()).getUnread() == unread);
  }

  @Test
  void aChatGetsEachPostOnceAndNothingAtAnEditWhilePrimariesChange() {
    ChatStream chat = cluster.client(1).chat("reader");
    store.post("ann", "0");
    runUntil(() -> !chat.received().isEmpty());
    WatchStream watch = open(2, "user: 'reader'");
    int posts = 200;
    List<Long> edited = new ArrayList<>();
    for (int i = 1; i <= posts; i++) {
      edited.add(store.post("ann", i + " old"));
      store.commit(new Command.EditPost("ann", edited.get(i - 1), i + " new", More.NONE));
      if (i % 25 == 0) {
        store.changePrimary(1 + i / 25 % 3);
        int sent = i;
        runUntil(() -> chat.received().size() > sent - 20);
      }
    }
    store.post("ann", "last");
    runUntil(() -> chat.texts().contains("last") && watch.texts().contains("last"));

    List<String> expected = IntStream.rangeClosed(1, posts).mapToObj(Integer::toString).toList();
    assertThat(chat.texts().subList(1, posts + 1))
        .extracting(text -> text.split(" ")[0])
        .isEqualTo(expected);
    assertThat(chat.received()).hasSize(posts + 2);
    assertThat(news(watch))
        .hasSize(2 * posts + 1)
        .filteredOn(one -> one.startsWith("edited"))
        .isEqualTo(edited.stream().map(post -> "edited " + post).toList());
    ChatStream later = cluster.client(3).chat("reader");
    runUntil(() -> later.texts().stream().anyMatch(line -> line.endsWith("ann:last")));
    assertThat(later.texts())
        .anyMatch(line -> line.endsWith("ann:200 new"))
        .noneMatch(line -> line.endsWith("old"));
  }
}
