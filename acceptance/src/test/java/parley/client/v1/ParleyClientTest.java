package parley.client.v1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.client.FrontendProxy;
import parley.client.TestCluster;
import parley.frontend.fake.FakeStore;
import parley.proto.v1.ParleyGrpc;

/** Calls, outboxes and subscriptions keep their promises while frontends die or hang. */
@Timeout(60)
@Tag("system")
class ParleyClientTest {

  private static final ClientOptions OPTIONS = ClientOptions.DEFAULT;

  @AutoClose private final ThreeFrontends frontends = new ThreeFrontends();
  private final TestCluster cluster = frontends.cluster();
  private final FakeStore store = cluster.store();
  private final List<FrontendProxy> servers = frontends.servers();

  private ParleyClient connect(ClientOptions options, List<FrontendProxy> to) {
    return frontends.connect(options, to);
  }

  private ParleyClient connect() {
    return frontends.connect();
  }

  /** Returns a client whose calls wait 0.3 s, as soon as it knows why it has no frontend. */
  private ParleyClient connectInVain(String target) {
    // The client tells this only once, so its loop waits for the listener.
    CompletableFuture<Void> listening = new CompletableFuture<>();
    Loop loop = new Loop();
    loop.execute(listening::join);
    ParleyClient client =
        frontends.connect(target, OPTIONS.withCallTimeout(Duration.ofMillis(300)), loop);
    List<ConnectionEvent> events = new CopyOnWriteArrayList<>();
    client.onConnection(events::add);
    listening.complete(null);
    await().until(() -> !events.isEmpty());
    return client;
  }

  private FrontendProxy used(ParleyClient client) {
    return frontends.used(client);
  }

  private static List<String> numbered(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(number -> "post " + number).toList();
  }

  private static void post(Outbox outbox, int from, int to) throws Exception {
    for (String text : numbered(from, to)) {
      outbox.post(text);
    }
  }

  private static ParleyException.Kind kind(CompletableFuture<?> call) {
    ParleyException[] why = new ParleyException[1];
    assertThatThrownBy(() -> ParleyClient.await(call))
        .isInstanceOfSatisfying(ParleyException.class, e -> why[0] = e);
    return why[0].kind();
  }

  // ---------------------------------------------------------------- calls

  @Test
  void callsHaveResults() throws Exception {
    ParleyClient client = connect();

    assertThat(ParleyClient.await(client.createUser("carol"))).isTrue();
    assertThat(ParleyClient.await(client.createUser("carol"))).isFalse();
    assertThat(ParleyClient.await(client.userExists("carol"))).isTrue();
    assertThat(ParleyClient.await(client.userExists("nobody"))).isFalse();
    assertThat(ParleyClient.await(client.follow("alice", "bob"))).isTrue();
    assertThat(ParleyClient.await(client.follow("alice", "bob"))).isFalse();
    assertThat(ParleyClient.await(client.followees("alice", PageRequest.first(10))).items())
        .containsExactly("bob");
    assertThat(ParleyClient.await(client.followers("bob", PageRequest.first(10))).items())
        .containsExactly("alice");
    assertThat(ParleyClient.await(client.unfollow("alice", "bob"))).isTrue();
    assertThat(ParleyClient.await(client.unfollow("alice", "bob"))).isFalse();
  }

  @Test
  void timelinesComeInPagesNewestFirst() throws Exception {
    ParleyClient client = connect();
    ParleyClient.await(client.follow("alice", "bob"));
    numbered(1, 3).forEach(text -> store.post("bob", text));

    HomeTimeline home = ParleyClient.await(client.homeTimeline("alice", PageRequest.first(2)));
    Page<Post> posts = ParleyClient.await(client.posts("bob", PageRequest.first(3)));

    assertThat(home.posts()).extracting(Post::text).containsExactly("post 3", "post 2");
    assertThat(home.next()).isPresent();
    assertThat(posts.items()).extracting(Post::text).containsExactly("post 3", "post 2", "post 1");
    assertThat(posts.items().get(0)).isEqualTo(home.posts().get(0));
  }

  @Test
  void wrongCallFailsAtOnceAndIsNotRepeated() {
    ParleyClient client = connect();

    assertThat(kind(client.follow("alice", "alice"))).isEqualTo(ParleyException.Kind.INVALID);
    assertThat(kind(client.follow("alice", "nobody"))).isEqualTo(ParleyException.Kind.NOT_FOUND);
    assertThat(servers.stream().mapToInt(server -> server.calls().size()).sum()).isEqualTo(2);
  }

  @Test
  void requestThatNoMessageHoldsIsRefusedAndNotSent() throws Exception {
    ParleyClient client = connect();
    String name = "x".repeat(5 << 20);

    assertThat(kind(client.follow("alice", name))).isEqualTo(ParleyException.Kind.INVALID);
    assertThatThrownBy(() -> ParleyClient.await(client.outbox(name).post("text").committed()))
        .hasMessageContaining("a message at most 4,194,304");
    assertThat(kind(client.watch(name, Optional.empty(), post -> {}).ended()))
        .isEqualTo(ParleyException.Kind.INVALID);
    assertThatThrownBy(() -> ParleyClient.await(client.userExists(name)))
        .hasMessageContaining("a message at most 4,194,304");
    assertThat(servers.stream().mapToInt(server -> server.calls().size()).sum()).isZero();
    assertThatThrownBy(() -> client.outbox("alice").post(name))
        .hasMessageContaining("the text is too long");
  }

  @Test
  void aLostAnswerIsAskedForAgain() throws Exception {
    ParleyClient client = connect();
    used(client).loseAnswers(ParleyGrpc.getFollowUserMethod(), 2);

    ParleyClient.await(client.follow("alice", "bob"));

    assertThat(cluster.followees("alice")).containsExactly("bob");
  }

  @Test
  void aCallIsMadeAgainThroughAnotherFrontendWhenItsOwnIsKilled() throws Exception {
    ParleyClient client = connect();
    FrontendProxy first = used(client);
    first.hang();
    CompletableFuture<Boolean> call = client.follow("alice", "bob");
    first.kill();

    ParleyClient.await(call);

    assertThat(cluster.followees("alice")).containsExactly("bob");
    assertThat(used(client)).isNotSameAs(first);
  }

  @Test
  void aCallFailsWhenItsTimeIsOverAndSaysWhy() throws Exception {
    servers.get(0).kill();
    ParleyClient client = connectInVain(servers.get(0).address().toString());

    assertThatThrownBy(() -> ParleyClient.await(client.userExists("alice")))
        .isInstanceOfSatisfying(
            ParleyException.class,
            e -> assertThat(e.kind()).isEqualTo(ParleyException.Kind.UNREACHABLE))
        .hasMessageContaining("not answered within 0.3 s")
        .hasMessageContaining(servers.get(0).address() + ": Connection refused");
  }

  @Test
  void failureSaysThatNoFrontendServes() {
    servers.forEach(server -> server.serving(false));
    ParleyClient client = connectInVain(ThreeFrontends.target(servers));

    assertThatThrownBy(() -> ParleyClient.await(client.userExists("alice")))
        .hasMessageContaining("it has no primary");
  }

  // ---------------------------------------------------------------- connections

  @Test
  void wrongTargetIsRefused() {
    assertThatThrownBy(() -> ParleyClient.connect("host:port"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("host:port");
    assertThatThrownBy(() -> ParleyClient.connect("nothing:///known"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("nothing");
    assertThatThrownBy(() -> ParleyClient.connect("zk:///here"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("zk:///here");
  }

  @Test
  void aNameThatIsNoHostKeepsNobodyFromTheOthers() throws Exception {
    for (int i = 0; i < 8; i++) { // They are tried in an order drawn at random.
      ParleyClient client =
          frontends.connect(
              "no_host:3055," + servers.get(0).address() + ",no host:3055,[no:3055,nö.1", OPTIONS);
      assertThat(ParleyClient.await(client.userExists("alice"))).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"no_host:3055", "dns:///no-such-host.invalid:3055"})
  void nameThatIsUnknownIsNamed(String target) {
    ParleyClient client = connectInVain(target);

    assertThatThrownBy(() -> ParleyClient.await(client.userExists("alice")))
        .isInstanceOf(ParleyException.class)
        .hasMessageContaining(target.replaceAll(".*/|:3055", ""));
  }

  @Test
  void frontendsAreFoundByAnyTargetThatGrpcResolves() throws Exception {
    ParleyClient client = frontends.connect("dns:///" + servers.get(0).address(), OPTIONS);

    assertThat(ParleyClient.await(client.userExists("alice"))).isTrue();
  }

  // ---------------------------------------------------------------- posting

  @Test
  void postsAreCommittedInTheirOrder() throws Exception {
    Outbox outbox = connect().outbox("alice");
    PendingPost first = outbox.post("first");
    PendingPost second = outbox.post("second");

    long firstIndex = ParleyClient.await(first.committed());
    long secondIndex = ParleyClient.await(second.committed());

    assertThat(firstIndex).isLessThan(secondIndex);
    assertThat(first.state()).isEqualTo(new PostState.Committed(firstIndex));
    assertThat(cluster.texts("alice")).containsExactly("first", "second");
  }

  @Test
  void nothingIsLostOrDoubledWhateverBreaks() throws Exception {
    ParleyClient client = connect();
    Outbox outbox = client.outbox("alice");
    post(outbox, 1, 100);
    used(client).loseAnswers(ParleyGrpc.getStreamPostsMethod(), 2);
    post(outbox, 101, 200);
    used(client).breakCalls();
    post(outbox, 201, 300);
    used(client).kill();
    post(outbox, 301, 400);
    used(client).hang();
    post(outbox, 401, 500);

    outbox.flushed().get();

    assertThat(cluster.texts("alice")).isEqualTo(numbered(1, 500));
    assertThat(outbox.pending()).isZero();
  }

  @Test
  void refusedTextFailsAloneAndLeavesNoGap() throws Exception {
    Outbox outbox = connect().outbox("alice");
    post(outbox, 1, 20);
    PendingPost tooLong = outbox.post("x".repeat(5_000));
    post(outbox, 21, 40);
    PendingPost alsoTooLong = outbox.post("y".repeat(5_000));
    post(outbox, 41, 60);

    outbox.flushed().get();

    assertThat(kind(tooLong.committed())).isEqualTo(ParleyException.Kind.INVALID);
    assertThat(alsoTooLong.state()).isInstanceOf(PostState.Failed.class);
    assertThat(cluster.texts("alice")).isEqualTo(numbered(1, 60));
  }

  @ParameterizedTest
  @CsvSource({"nobody, NOT_FOUND", "'', INVALID"})
  void outboxFailsWithoutItsAuthor(String author, ParleyException.Kind kind) throws Exception {
    Outbox outbox = connect().outbox(author);
    PendingPost post = outbox.post("hello?");

    assertThat(kind(post.committed())).isEqualTo(kind);
    assertThatThrownBy(() -> outbox.post("again")).isInstanceOf(ParleyException.class);
  }

  @Test
  void goesOnAsAnotherWriterWhenItsOwnIsForgotten() throws Exception {
    Outbox outbox = connect().outbox("alice");
    post(outbox, 1, 10);
    outbox.flushed().get();
    store.forgetWriters();

    post(outbox, 11, 20);
    outbox.flushed().get();

    assertThat(cluster.texts("alice")).isEqualTo(numbered(1, 20));
  }

  @Test
  void postThatMayHaveBeenMadeFailsAndSaysSo() throws Exception {
    ParleyClient client = connect();
    Outbox outbox = client.outbox("alice");
    post(outbox, 1, 1);
    outbox.flushed().get();
    FrontendProxy first = used(client);
    first.loseAnswers(ParleyGrpc.getStreamPostsMethod(), 1);
    servers.forEach(server -> server.refuse(Status.UNAVAILABLE));
    PendingPost doubtful = outbox.post("doubtful");
    await().until(() -> cluster.texts("alice").size() == 2);
    store.forgetWriters();
    servers.forEach(server -> server.refuse(Status.OK));

    assertThat(kind(doubtful.committed())).isEqualTo(ParleyException.Kind.REFUSED);
  }

  @Test
  void postingIntoAFullOutboxWaits() throws Exception {
    ParleyClient client = connect(OPTIONS.withOutboxPosts(3), servers);
    Outbox outbox = client.outbox("alice");
    used(client);
    servers.forEach(FrontendProxy::hang);
    post(outbox, 1, 3);
    CountDownLatch begun = new CountDownLatch(1);
    Thread poster =
        new Thread(() -> {
          begun.countDown();
          try {
            outbox.post("post 4");
          } catch (InterruptedException | ParleyException e) {
            throw new IllegalStateException(e);
          }
        });
    poster.start();
    begun.await();
    await().until(() -> poster.getState() == Thread.State.WAITING);
    assertThat(outbox.pending()).isEqualTo(3);

    servers.forEach(FrontendProxy::resume);

    poster.join();
    outbox.flushed().get();
    assertThat(cluster.texts("alice")).isEqualTo(numbered(1, 4));
  }

  @Test
  void closingAnOutboxGivesUpWhatIsPending() throws Exception {
    ParleyClient client = connect();
    used(client);
    servers.forEach(FrontendProxy::hang);
    Outbox outbox = client.outbox("alice");
    PendingPost post = outbox.post("given up");
    assertThat(post.state()).isEqualTo(new PostState.Pending());

    outbox.close();

    assertThat(kind(post.committed())).isEqualTo(ParleyException.Kind.CLOSED);
    assertThatThrownBy(() -> outbox.post("more"))
        .isInstanceOfSatisfying(
            ParleyException.class,
            e -> assertThat(e.kind()).isEqualTo(ParleyException.Kind.CLOSED));
  }

  // ---------------------------------------------------------------- watching

  @Test
  void aSubscriptionGoesOnWhereItWasWhateverBreaks() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    List<String> seen = new CopyOnWriteArrayList<>();
    Subscription subscription =
        client.watch("alice", Optional.empty(), post -> seen.add(post.text()));
    subscription.started().get();
    numbered(1, 100).forEach(text -> store.post("bob", text));
    used(client).breakCalls();
    numbered(101, 200).forEach(text -> store.post("bob", text));
    used(client).kill();
    numbered(201, 300).forEach(text -> store.post("bob", text));
    used(client).hang();
    numbered(301, 400).forEach(text -> store.post("bob", text));

    await().until(() -> seen.size() >= 400);

    assertThat(seen).isEqualTo(numbered(1, 400));
  }

  @Test
  void aSubscriptionTellsWhatWasRemoved() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    List<String> told = new CopyOnWriteArrayList<>();
    TimelineListener listener =
        new TimelineListener() {
          @Override
          public void onPost(Post post) {
            told.add(post.text());
          }

          @Override
          public void onPostRemoved(String author, long index) {
            told.add("%s removed %d".formatted(author, index));
          }

          @Override
          public void onAuthorRemoved(String author) {
            told.add(author + " is gone");
          }
        };
    client.watch("alice", Optional.empty(), listener).started().get();

    long index = store.post("bob", "secret");
    await().until(() -> told.size() == 1);
    assertThat(ParleyClient.await(client.deletePost("bob", index))).isTrue();
    assertThat(ParleyClient.await(client.deleteUser("bob"))).isTrue();

    await().until(() -> told.size() >= 3);
    assertThat(told).containsExactly("secret", "bob removed " + index, "bob is gone");
  }

  @Test
  void subscriptionContinuesAPageOrAnotherSubscription() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    store.post("bob", "on the page");
    HomeTimeline page = ParleyClient.await(client.homeTimeline("alice", PageRequest.first(10)));
    numbered(1, 5).forEach(text -> store.post("bob", text));
    Optional<String> fifth = Optional.of(cluster.cursor("alice"));
    List<String> seen = new CopyOnWriteArrayList<>();
    Subscription first =
        client.watch("alice", Optional.of(page.cursor()), post -> seen.add(post.text()));
    await().until(() -> first.cursor().equals(fifth));
    first.close();
    first.ended().get();
    numbered(6, 10).forEach(text -> store.post("bob", text));

    connect().watch("alice", first.cursor(), post -> seen.add(post.text()));

    await().until(() -> seen.size() == 10);
    assertThat(seen).isEqualTo(numbered(1, 10));
  }

  @Test
  void aListenerThatBlocksHoldsPostsUpAndNothingElse() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    CountDownLatch mayGoOn = new CountDownLatch(1);
    List<String> seen = new CopyOnWriteArrayList<>();
    Subscription subscription =
        client.watch(
            "alice",
            Optional.empty(),
            post -> {
              try {
                mayGoOn.await();
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
              seen.add(post.text());
            });
    subscription.started().get();
    numbered(1, 600).forEach(text -> store.post("bob", text));
    used(client).breakCalls();
    assertThat(ParleyClient.await(client.userExists("bob"))).isTrue();
    used(client).kill();
    assertThat(ParleyClient.await(client.userExists("bob"))).isTrue();

    mayGoOn.countDown();

    await().until(() -> seen.size() >= 600);
    assertThat(seen).isEqualTo(numbered(1, 600));
  }

  @Test
  void aFrontendThatHangsIsLeftAlsoWhileItsOldPostsAreBeingRead() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    Semaphore mayRead = new Semaphore(0);
    Subscription subscription =
        client.watch("alice", Optional.empty(), post -> mayRead.acquireUninterruptibly());
    subscription.started().get();
    numbered(1, 600).forEach(text -> store.post("bob", text));
    FrontendProxy first = used(client);
    await().until(() -> mayRead.hasQueuedThreads() && first.answers() > 600);
    first.hang();

    // One of the posts that have arrived is read at each look.
    await()
        .pollInterval(Duration.ofMillis(50))
        .until(() -> {
          mayRead.release();
          return used(client) != first;
        });
    mayRead.release(1_000_000);
  }

  @Test
  void aListenerThatFailsEndsItsSubscription() throws Exception {
    ParleyClient client = connect();
    store.follow("alice", "bob");
    Subscription subscription =
        client.watch(
            "alice",
            Optional.empty(),
            post -> {
              throw new IllegalStateException("cannot print");
            });
    subscription.started().get();
    store.post("bob", "hello");

    assertThatThrownBy(() -> ParleyClient.await(subscription.ended()))
        .isInstanceOf(ParleyException.class)
        .hasMessageContaining("cannot print");
  }

  @Test
  void aSubscriptionOfNobodyFails() {
    Subscription subscription = connect().watch("nobody", Optional.empty(), post -> {});

    assertThat(kind(subscription.ended())).isEqualTo(ParleyException.Kind.NOT_FOUND);
    assertThat(kind(subscription.started())).isEqualTo(ParleyException.Kind.NOT_FOUND);
  }

  // ---------------------------------------------------------------- the end

  @Test
  void failureOfTheClientItselfEndsAllCallsWithTheReason() throws Exception {
    Loop loop = new Loop();
    ParleyClient client = frontends.connect(ThreeFrontends.target(servers), OPTIONS, loop);
    used(client);
    servers.forEach(FrontendProxy::hang);
    CompletableFuture<Boolean> call = client.userExists("alice");
    PendingPost post = client.outbox("alice").post("pending");
    Subscription subscription = client.watch("alice", Optional.empty(), p -> {});

    loop.execute(() -> {
      throw new IllegalStateException("should never happen");
    });

    for (CompletableFuture<?> each : List.of(call, post.committed(), subscription.ended())) {
      assertThatThrownBy(() -> ParleyClient.await(each)).hasMessageContaining("never happen");
    }
    assertThatThrownBy(() -> ParleyClient.await(client.userExists("alice")))
        .isInstanceOf(ParleyException.class)
        .hasMessageContaining("never happen");
  }

  @Test
  void aClosedClientTakesNothingMoreAndLeavesNoConnection() {
    ParleyClient client = connect();
    FrontendProxy server = used(client);
    client.close();
    await().until(() -> server.connections() == 0);

    assertThat(kind(client.userExists("alice"))).isEqualTo(ParleyException.Kind.CLOSED);
    assertThat(kind(client.watch("alice", Optional.empty(), p -> {}).ended()))
        .isEqualTo(ParleyException.Kind.CLOSED);
    await()
        .untilAsserted(() ->
            assertThatThrownBy(() -> client.outbox("alice").post("no"))
                .isInstanceOf(ParleyException.class));
  }
}
