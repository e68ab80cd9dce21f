package parley.client.traffic;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Post;
import parley.client.v1.Subscription;

/**
 * Carries out a plan with one client. It creates the users and follows, posts on time, and checks
 * all deliveries. For one thread, and one run.
 *
 * <p>A latency begins when the post was due, not when it was sent. So a cluster cannot hide that it
 * makes its clients wait.
 */
public final class Traffic implements AutoCloseable {

  private static final int PAGE = 1_000;

  private final ParleyClient client;
  private final TrafficPlan plan;
  private final String run;
  private final Duration patience;
  private final LongConsumer progress;

  private final Map<String, Author> authors = new LinkedHashMap<>();

  /** The follows that this run has begun: the followees of each follower. */
  private final Map<String, Set<String>> begunFollows = new ConcurrentHashMap<>();

  /** The index of the newest post before this run. */
  private long indexBefore;

  private final List<FollowerLog> logs = new ArrayList<>();
  private final List<Subscription> subscriptions = new ArrayList<>();
  private final PostIndexes indexes = new PostIndexes();
  private final Anomalies anomalies = new Anomalies();
  private final Likes likes;
  private final Tally postsOver = new Tally();
  private final Tally deliveries = new Tally();
  private final AtomicLong done = new AtomicLong();
  private final Latencies commit = new Latencies();
  private final Latencies delivery = new Latencies();

  /**
   * @param run a word that identifies the posts of this run
   * @param patience the time without any event after which it stops waiting
   * @param progress receives the number of finished posts and deliveries, on any thread; must not
   *     block
   */
  public Traffic(
      ParleyClient client, TrafficPlan plan, String run, Duration patience, LongConsumer progress) {
    this.client = client;
    this.plan = plan;
    this.run = run;
    this.patience = patience;
    this.progress = progress;
    this.likes = new Likes(client, plan.likes(), anomalies);
  }

  /** Creates the users and opens their timelines, so that {@link #run} is pure traffic. */
  public void prepare() throws InterruptedException, ParleyException {
    CallsUnderWay calls = new CallsUnderWay();
    for (String user : plan.users()) {
      calls.add(client.createUser(user));
    }
    calls.awaitAll();
    for (Map.Entry<String, Set<String>> entry : plan.followees().entrySet()) {
      for (String followee : entry.getValue()) {
        calls.add(follow(entry.getKey(), followee));
      }
    }
    calls.awaitAll();
    indexBefore =
        ParleyClient.await(client.publicTimeline(PageRequest.first(1))).items().stream()
            .mapToLong(Post::index)
            .findFirst()
            .orElse(0);
    for (String author : plan.authors()) {
      authors.put(author, author(author));
    }
    for (Map.Entry<String, Set<String>> entry : plan.followees().entrySet()) {
      calls.add(watch(entry.getKey(), entry.getValue()).started());
    }
    calls.awaitAll();
  }

  private CompletableFuture<Boolean> follow(String follower, String followee) {
    return client
        .follow(follower, followee)
        .whenComplete((begun, failure) -> {
          if (failure == null && begun) {
            begunFollows
                .computeIfAbsent(follower, each -> ConcurrentHashMap.newKeySet())
                .add(followee);
          }
        });
  }

  private Author author(String name) {
    return new Author(
        client.outbox(name), run, (post, index, why) -> onPostOver(name, post, index, why));
  }

  private Subscription watch(String follower, Set<String> followees) {
    FollowerLog log =
        new FollowerLog(follower, followees, run, indexes, anomalies, this::onDelivered);
    logs.add(log);
    Subscription subscription = client.watch(follower, Optional.empty(), log);
    subscriptions.add(subscription);
    subscription
        .ended()
        .whenComplete((closed, failure) -> {
          if (failure != null) {
            anomalies.add(
                "%s stopped receiving posts: %s".formatted(follower, failure.getMessage()));
          }
        });
    return subscription;
  }

  /** Makes all posts, and waits until they are delivered, or until nothing happens any more. */
  public TrafficReport run() throws InterruptedException, ParleyException {
    long start = System.nanoTime();
    for (long i = 0; i < plan.posts(); i++) {
      TrafficPlan.PlannedPost post = plan.post().apply(i);
      authors.get(post.author()).post(awaitDue(start, post));
    }
    if (!postsOver.awaitAtLeast(plan.posts(), patience)) {
      anomalies.add("%d posts were not acknowledged".formatted(plan.posts() - postsOver.count()));
    }
    Map<String, Long> committed = new HashMap<>();
    authors.forEach((name, author) -> committed.put(name, author.committed()));
    deliveries.awaitAtLeast(expectedDeliveries(committed), patience);
    long end = System.nanoTime();
    Latencies liked = likes.finish(patience);
    logs.forEach(log -> log.checkAllHaveCome(committed));
    return new TrafficReport(
        commit.count(),
        deliveries.count(),
        Duration.ofNanos(end - start),
        commit,
        delivery,
        liked,
        anomalies.count(),
        anomalies.first());
  }

  /**
   * Deletes all posts of this run, also after a failure, and ends the follows that it has begun.
   * Users keep their other posts. They stay, because the name of a deleted user can't be used
   * again.
   *
   * @param remover a client whose deletions the cluster accepts
   */
  public void undo(ParleyClient remover) throws InterruptedException, ParleyException {
    likes.close();
    CompletableFuture<?>[] flushed =
        authors.values().stream().map(Author::flushed).toArray(CompletableFuture[]::new);
    // A post that is not committed yet can't be found. If the cluster commits none for so long, the
    // deletions below fail, too, and say so.
    ParleyClient.await(
        CompletableFuture.allOf(flushed)
            .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS));
    CallsUnderWay calls = new CallsUnderWay();
    for (String author : authors.keySet()) {
      removePosts(remover, author, calls);
    }
    for (Map.Entry<String, Set<String>> begun : begunFollows.entrySet()) {
      for (String followee : begun.getValue()) {
        calls.add(client.unfollow(begun.getKey(), followee));
      }
    }
    calls.awaitAll();
  }

  private void removePosts(ParleyClient remover, String author, CallsUnderWay calls)
      throws InterruptedException, ParleyException {
    Optional<PageRequest> next = Optional.of(PageRequest.first(PAGE));
    while (next.isPresent()) {
      PageRequest request = next.get();
      Page<Post> page = ParleyClient.await(client.posts(author, request));
      for (Post post : page.items()) {
        if (post.index() <= indexBefore) {
          return;
        }
        if (PostTag.parse(run, post.text()).isPresent()) {
          calls.add(remover.deletePost(author, post.index()));
        }
      }
      next = page.next().map(request::from);
    }
  }

  private static long awaitDue(long start, TrafficPlan.PlannedPost post)
      throws InterruptedException {
    if (post.dueNanos().isEmpty()) {
      return System.nanoTime();
    }
    long due = start + post.dueNanos().getAsLong();
    TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
    return due;
  }

  private long expectedDeliveries(Map<String, Long> committed) {
    return plan.followees().values().stream()
        .flatMap(Set::stream)
        .mapToLong(followee -> committed.getOrDefault(followee, 0L))
        .sum();
  }

  private void onPostOver(String author, PostTag post, Long index, Throwable failure) {
    if (failure != null) {
      anomalies.add(
          "post %d by %s has failed: %s".formatted(post.number(), author, failure.getMessage()));
    } else {
      commit.recordNanos(System.nanoTime() - post.plannedNanos());
      // 0: the post is committed, but its index is no longer known.
      if (index != 0 && !indexes.agree(author, post.number(), index)) {
        anomalies.add(
            "%s was told index %3$d for post %2$d, and others another one"
                .formatted(author, post.number(), index));
      }
      if (index != 0) {
        likes.onPost(index);
      }
    }
    postsOver.add();
    progress.accept(done.incrementAndGet());
  }

  private void onDelivered(long plannedNanos) {
    delivery.recordNanos(System.nanoTime() - plannedNanos);
    deliveries.add();
    progress.accept(done.incrementAndGet());
  }

  @Override
  public void close() {
    likes.close();
    subscriptions.forEach(Subscription::close);
    authors.values().forEach(Author::close);
  }

  /** Limits how many calls wait for an answer at the same time. For one thread. */
  private static final class CallsUnderWay {

    private static final int MAX = 500;

    private final Queue<CompletableFuture<?>> calls = new ArrayDeque<>();

    /** Adds a call. Waits while there are too many. */
    void add(CompletableFuture<?> call) throws InterruptedException, ParleyException {
      if (calls.size() == MAX) {
        ParleyClient.await(calls.remove());
      }
      calls.add(call);
    }

    void awaitAll() throws InterruptedException, ParleyException {
      while (!calls.isEmpty()) {
        ParleyClient.await(calls.remove());
      }
    }
  }
}
