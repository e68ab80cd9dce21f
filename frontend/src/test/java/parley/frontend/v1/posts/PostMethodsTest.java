package parley.frontend.v1.posts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static parley.frontend.fake.ParleyClient.assertRefused;
import static parley.frontend.fake.Simulation.finished;
import static parley.frontend.fake.Simulation.runUntil;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.frontend.call.OpenCalls;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.ParleyClient;
import parley.frontend.replicas.ResentPosts;
import parley.frontend.v1.steps.RequestIds;
import parley.log.Command;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;
import parley.testing.Sampled;

/** CreatePost: one post, once, however often it is asked for. */
@Tag("exhaustive")
class PostMethodsTest {
  /** One user posts more here than a share, also while no post can be committed. */
  @AutoClose private final FakeCluster cluster = FakeCluster.with("sharePosts", 10_000);

  private final FakeStore store = cluster.store();
  private final ParleyClient client = cluster.parleyClient(1);

  @BeforeEach
  void createUsers() {
    store.createUsers("ann", "bob");
  }

  private static Post create(ParleyClient client, String request) {
    return client.call(ParleyGrpc.getCreatePostMethod(), request);
  }

  @Test
  @Sampled
  void aPostIsAnsweredWithItsPlace() {
    store.post("bob", "before");
    String time = "author_time { seconds: -1 nanos: 5 }";
    Post post = create(client, "author: 'ann' text: 'hello ü' request_id: 'id'" + time);
    assertThat(post)
        .isEqualTo(
            ParleyClient.message(
                Post.newBuilder(), "author: 'ann' text: 'hello ü' index: 4 " + time));
    assertThat(client.post("ann", "", "other"))
        .isEqualTo(Post.newBuilder().setAuthor("ann").setIndex(5).build());
  }

  @Test
  void aPostThatIsAskedForTwiceIsMadeOnceAndAnsweredAlike() {
    Post first = client.post("ann", "hello", "id");
    client.post("bob", "another author's", "id");
    assertThat(client.post("ann", "hello", "id")).isEqualTo(first);
    assertThat(cluster.parleyClient(2).post("ann", "hello", "id")).isEqualTo(first);
    assertThat(cluster.parleyClient(3).post("ann", "another text", "id"))
        .as("the post that was made the first time")
        .isEqualTo(first);
    client.post("ann", "bye", "other id");
    assertThat(store.posts("ann")).containsExactly("hello", "bye");
    assertThat(store.posts("bob")).containsExactly("another author's");
  }

  @Test
  void aPostThatIsTooFarBackIsAnsweredWithoutItsPlace() {
    client.post("ann", "old", "id");
    IntStream.range(0, ResentPosts.NEWEST).forEach(i -> store.post("ann", "newer " + i));
    assertThat(client.post("ann", "again", "id"))
        .isEqualTo(Post.newBuilder().setAuthor("ann").setText("again").build());
    assertThat(store.posts("ann")).hasSize(ResentPosts.NEWEST + 1).startsWith("old");
  }

  @Test
  void aPostIsAnsweredWhenItIsSafeAndWhoeverAsksThenSeesIt() throws Exception {
    client.post("ann", "first", "first");
    store.stopTails(1, 2, 3);
    assertThat(client.post("bob", "hello", "id").getIndex()).isEqualTo(4);
    ListenableFuture<ListPostsResponse> page =
        client.begin(ParleyGrpc.getListPostsMethod(), "author: 'bob'");
    client.awaitTaken();
    assertThat(page.isDone()).as("while it is not known here").isFalse();
    store.resumeTails();
    assertThat(finished(page).get().getPostsList())
        .extracting(Post::getText)
        .containsExactly("hello");
  }

  @Test
  void postsBeyondTheBoundAreRefusedAndAllOthersAreMade() throws Exception {
    store.hold();
    List<ListenableFuture<Post>> calls = new ArrayList<>();
    for (int i = 0; i < OpenCalls.POSTS_MAX + 3; i++) {
      calls.add(client.beginPost("ann", "p" + i, "id" + i));
    }
    runUntil(() -> calls.stream().filter(Future::isDone).count() == 3);
    store.release();
    Map<Status.Code, Long> outcomes = new EnumMap<>(Status.Code.class);
    for (ListenableFuture<Post> call : calls) {
      outcomes.merge(outcome(call), 1L, Long::sum);
    }
    assertThat(outcomes)
        .containsOnly(
            entry(Status.Code.OK, (long) OpenCalls.POSTS_MAX),
            entry(Status.Code.RESOURCE_EXHAUSTED, 3L));
    assertThat(store.posts("ann")).hasSize(OpenCalls.POSTS_MAX);
  }

  private static Status.Code outcome(ListenableFuture<Post> call) throws InterruptedException {
    try {
      finished(call).get();
      return Status.Code.OK;
    } catch (ExecutionException e) {
      return Status.fromThrowable(e).getCode();
    }
  }

  @Test
  void aPostWhoseClientHasGivenUpBeforeItWasSentIsNotMade() {
    client.post("ann", "first", "first");
    store.hold();
    List<String> kept = new ArrayList<>(List.of("first"));
    for (int i = 0; i < 20; i++) {
      kept.add("p" + i);
      client.beginPost("ann", "p" + i, "id" + i);
      client.awaitTaken();
    }
    ListenableFuture<Post> call = client.beginPost("ann", "quit", "id");
    client.awaitTaken();
    call.cancel(true);
    client.awaitTaken();
    assertThat(store.waiting()).as("submissions under way, one post each").isLessThan(20);
    store.release();
    client.post("ann", "last", "last");
    kept.add("last");
    assertThat(store.posts("ann")).isEqualTo(kept);
  }

  @Test
  void nothingIsLostOrDoubledWhileThePrimaryChanges() throws Exception {
    List<ListenableFuture<Post>> calls = new ArrayList<>();
    for (int i = 0; i < 600; i++) {
      calls.add(client.beginPost("ann", "p" + i, "id" + i));
      calls.add(client.beginPost("ann", "p" + i, "id" + i));
      if (i % 30 == 0) {
        store.fail(i / 30);
      }
    }
    finished(Futures.allAsList(calls)).get();
    List<String> texts = store.posts("ann");
    for (int i = 0; i < calls.size(); i++) {
      Post post = finished(calls.get(i)).get();
      assertThat(post.getText()).isEqualTo("p" + i / 2);
      assertThat(texts.get((int) post.getIndex() - 3)).isEqualTo("p" + i / 2);
    }
    assertThat(texts).hasSize(600);
  }

  private static String reply(long answered, String text) {
    return "author: 'bob' text: '%1$s' request_id: '%1$s' reply_to: %2$d".formatted(text, answered);
  }

  @Test
  void aReplyNamesThePostThatItAnswersAndItsAuthor() {
    long answered = client.post("ann", "Who has the key?", "1").getIndex();
    long boost = store.react("ann", Command.React.Kind.BOOST, answered);
    for (long index : List.of(answered, boost)) {
      Post reply = create(cluster.parleyClient(2), reply(index, "I, via " + index));
      assertThat(reply.getReplyTo()).isEqualTo(answered);
      assertThat(reply.getReplyToAuthor()).isEqualTo("ann");
    }
  }

  @Test
  void aReplyToAPostThatIsGoneIsRefusedUnlessItHadComeThroughBefore() {
    long answered = client.post("ann", "Who has the key?", "1").getIndex();
    Post reply = create(client, reply(answered, "I have"));
    client.deletePost("ann", answered);
    assertThat(create(cluster.parleyClient(2), reply(answered, "I have"))).isEqualTo(reply);
    for (long gone : List.of(answered, 1L)) {
      assertRefused(
          Status.Code.NOT_FOUND,
          "there is no post at index " + gone,
          () -> create(client, reply(gone, "I have, too")));
    }
    assertThat(store.posts("bob")).containsExactly("I have");
  }

  @Test
  void namesOfUsersAreMentionsAndAllOthersPlainText() throws Exception {
    client.post("ann", "first", "first");
    store.stopTails(1, 2, 3);
    store.createUsers("carol");
    ListenableFuture<Post> call = client.beginPost("ann", "@Carol, @bob, @nobody: @carol!", "1");
    client.awaitTaken();
    assertThat(call.isDone()).as("while carol is not known here").isFalse();
    store.resumeTails();
    assertThat(finished(call).get().getMentionsList()).containsExactly("carol", "bob");
  }

  @Test
  void textAndWarningTogetherMayHaveAllBytes() {
    client.post("ann", "x".repeat(4_096), "i".repeat(64));
    String request =
        "author: 'ann' request_id: '1' text: '%s' warning: '%s'"
            .formatted("x".repeat(4_000), "w".repeat(96));
    assertThat(create(client, request).getWarning()).isEqualTo("w".repeat(96));
  }

  @Test
  void theWriterOfARequestIdIsFixed() {
    // Clients repeat calls across releases: the numbers must not change.
    assertThat(RequestIds.writer("")).isEqualTo(0xe3b0c44298fc1c14L);
    assertThat(RequestIds.writer("abc")).isEqualTo(0xba7816bf8f01cfeaL);
  }
}
