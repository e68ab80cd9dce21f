package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.proto.v1.ParleyGrpc.getCreatePostMethod;
import static parley.proto.v1.ParleyGrpc.getDetachQuoteMethod;
import static parley.proto.v1.ParleyGrpc.getGetPostMethod;
import static parley.proto.v1.ParleyGrpc.getListNotificationsMethod;
import static parley.proto.v1.ParleyGrpc.getListPostsMethod;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.TestClient;
import parley.frontend.v1.pages.PageSize;
import parley.log.Command;
import parley.log.More;
import parley.proto.v1.Notification;
import parley.proto.v1.Post;
import parley.proto.v1.Quote;

/** What {@code parley.v1} and {@code hw2} add to the apps' {@code QuotesTest}. */
class QuoteMethodsTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private long original;

  @BeforeEach
  void postOriginal() {
    store.createUsers("ann", "bob", "cy");
    store.follow("cy", "bob");
    original = store.post("ann", "Tea");
  }

  private ParleyClient client() {
    return cluster.parleyClient(1);
  }

  private long quote(String text) {
    String request = "author: 'bob' text: '%s' quote_of: %d request_id: '%d'";
    return client()
        .call(getCreatePostMethod(), request.formatted(text, original, store.index()))
        .getIndex();
  }

  @Test
  void hw2GetsALinkThatParleyV1Lacks() {
    quote("Old");
    TestClient hw2 = cluster.client(2);
    hw2.login("cy");
    TestClient.ChatStream chat = hw2.chat("cy");
    ParleyClient.WatchStream watch = client().watch("cy", "");
    runUntil(() -> !watch.received().isEmpty() && !chat.texts().isEmpty());

    quote("No");
    quote("");

    runUntil(() -> chat.texts().size() == 3 && watch.posts().size() == 2);
    String link = "RE: \\S*/posts/" + original;
    assertThat(String.join("|", chat.texts())).matches(".*Old %s\\|No %1$s\\|%1$s".formatted(link));
    assertThat(watch.texts()).containsExactly("No", "");
    assertThat(watch.posts()).allMatch(post -> post.getQuoteOf() == original && !post.hasQuote());
  }

  @Test
  void olderClientsTakeAQuoteForAMention() {
    quote("No");

    assertThat(kinds("")).containsExactly(Notification.Kind.MENTION);
    assertThat(kinds("kinds: MENTION")).containsExactly(Notification.Kind.MENTION);
    assertThat(kinds("with_quotes: true")).containsExactly(Notification.Kind.QUOTED);
  }

  private List<Notification.Kind> kinds(String fields) {
    return client()
        .call(getListNotificationsMethod(), "user: 'ann' " + fields)
        .getNotificationsList()
        .stream()
        .map(Notification::getKind)
        .toList();
  }

  @Test
  void detachingDoesNotUndoAnEditThatOvertakesIt() {
    long index = quote("No");
    store.holdCommits();
    var detaching = client().begin(getDetachQuoteMethod(), "user: 'ann' index: " + index);
    runUntil(() -> store.waiting() > 0);
    store.commit(new Command.EditPost("bob", index, "Yes", More.NONE.withQuoteOf(original, "ann")));
    store.release();
    runUntil(detaching::isDone);

    Post post = client().call(getGetPostMethod(), "index: " + index);
    assertThat(post.getText()).isEqualTo("Yes");
    assertThat(post.getQuoteOf()).isZero();
    assertThat(post.getQuote().getState()).isEqualTo(Quote.State.DETACHED);
  }

  @Test
  void aPageLimitsTheBytesOfItsQuotedPosts() {
    int length = 2_000;
    More more = More.NONE.withQuoteOf(store.post("ann", "x".repeat(length)), "ann");
    for (int i = 0; i < 200; i++) {
      store.commit(new Command.Post("bob", "No", 0, 0, false).with(more));
    }

    assertThat(client().call(getListPostsMethod(), "author: 'bob' page_size: 200").getPostsList())
        .hasSize(200)
        .filteredOn(Post::hasQuote)
        .hasSizeBetween(100, PageSize.BYTES_MAX / length + 1);
  }
}
