package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.acceptance.load.PauseMeter;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/** Three users, each with a client of their own, who post one numbered text after another. */
final class PostingUsers implements AutoCloseable {
  private static final int PAUSE_MS = 50;
  private static final int POSTS_AFTER_A_STEP = 40;

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
  private final List<User> users;

  interface Step {
    void run() throws Exception;
  }

  private final class User {
    final String name;
    final ParleyClient client;
    final Outbox outbox;
    final PauseMeter acknowledged = new PauseMeter();
    final Future<?> posting;

    User(String name, String frontends) {
      this.name = name;
      client = ParleyClient.connect(frontends);
      client.createUser(name).join();
      outbox = client.outbox(name);
      posting = threads.scheduleWithFixedDelay(this::post, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private void post() {
      long start = System.nanoTime();
      try {
        outbox.post(name + "-" + acknowledged.count()).committed().join();
        acknowledged.beat(System.nanoTime(), start);
      } catch (ParleyException e) {
        throw new AssertionError(name + " cannot post", e);
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    }

    boolean hasPosted(long count) throws Exception {
      if (posting.isDone()) {
        posting.get(); // Throws why a post has failed.
      }
      return acknowledged.count() >= count;
    }
  }

  PostingUsers(String frontends) {
    users = Stream.of("ann", "bob", "cleo").map(name -> new User(name, frontends)).toList();
  }

  /** Runs a step, waits for further posts, and prints the longest pause of any user. */
  void during(String name, Step step) throws Exception {
    long from = System.nanoTime();
    step.run();
    List<Long> counts = users.stream().map(user -> user.acknowledged.count()).toList();
    for (User user : users) {
      long wanted = counts.get(users.indexOf(user)) + POSTS_AFTER_A_STEP;
      PATIENCE.await(user.name + " posts after " + name, () -> user.hasPosted(wanted));
    }
    long to = System.nanoTime();
    long pause =
        users.stream()
            .mapToLong(user -> user.acknowledged.longestPauseNanos(from, to, to))
            .max()
            .orElseThrow();
    System.out.printf(
        "Longest pause %5.1f s in %5.1f s: %s%n", pause / 1e9, (to - from) / 1e9, name);
  }

  /** Ends the posting, and requires each acknowledged post in a log, once and in order. */
  void requireStored(Callable<List<String>> log) throws Exception {
    threads.shutdown();
    assertThat(threads.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    List<String> last =
        users.stream().map(user -> user.name + "-" + (user.acknowledged.count() - 1)).toList();
    PATIENCE.await("the host has the last posts", () -> log.call().containsAll(last));
    List<String> stored = log.call();
    for (User user : users) {
      assertThat(stored.stream().filter(text -> text.startsWith(user.name + "-")))
          .containsExactlyElementsOf(
              IntStream.range(0, (int) user.acknowledged.count())
                  .mapToObj(number -> user.name + "-" + number)
                  .toList());
    }
    System.out.printf(
        "All %d acknowledged posts are stored once, in order.%n",
        users.stream().mapToLong(user -> user.acknowledged.count()).sum());
  }

  @Override
  public void close() {
    threads.shutdownNow();
    users.forEach(user -> user.client.close());
  }
}
