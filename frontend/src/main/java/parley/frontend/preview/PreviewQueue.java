package parley.frontend.preview;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.TokenBuckets;

/**
 * The posts that wait for a link preview, and the limits on fetching. One author or one site cannot
 * take the place of all others. Times are monotonic. Owned by the loop.
 */
final class PreviewQueue {
  static final int RUNNING_MAX = 4;
  static final int WAITING_MAX = 1_000;

  /** How many fetches an author or a site gets without a pause, and how many of an author wait. */
  static final int BURST = 10;

  static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  record Job(long post, String author, String link, String site, long queuedNanos) {}

  /** By post, the oldest first. */
  private final Map<Long, Job> waiting = new LinkedHashMap<>();

  private final Multiset<String> waitingAuthors = HashMultiset.create();
  private final List<Job> running = new ArrayList<>();
  private final TokenBuckets<String> all = bucket(1, 3 * BURST);
  private final TokenBuckets<String> sites = bucket(10, BURST);
  private final TokenBuckets<String> authors = bucket(120, BURST);

  private static TokenBuckets<String> bucket(int secondsEach, int burst) {
    return new TokenBuckets<>(TimeUnit.SECONDS.toNanos(secondsEach), burst);
  }

  /** Queues a post, unless too many wait, or its link cannot be fetched. */
  void offer(long post, String author, String link, long nowNanos) {
    remove(post);
    if (waiting.size() < WAITING_MAX && waitingAuthors.count(author) < BURST) {
      WebUrl.parse(link)
          .ifPresent(url -> {
            waiting.put(post, new Job(post, author, link, url.site(), nowNanos));
            waitingAuthors.add(author);
          });
    }
  }

  void remove(long post) {
    Job removed = waiting.remove(post);
    if (removed != null) {
      waitingAuthors.remove(removed.author());
    }
  }

  /** Drops the posts that have waited too long. */
  void expire(long nowNanos) {
    for (Iterator<Job> oldest = waiting.values().iterator(); oldest.hasNext(); ) {
      Job job = oldest.next();
      if (nowNanos - job.queuedNanos() < WAIT_NANOS_MAX) {
        return;
      }
      oldest.remove();
      waitingAuthors.remove(job.author());
    }
  }

  /** Takes the oldest job that the limits allow now. The caller must {@link #finish} it. */
  Optional<Job> start(long nowNanos) {
    if (running.size() == RUNNING_MAX || all.waitNanos("", nowNanos) > 0) {
      return Optional.empty();
    }
    Optional<Job> next =
        waiting.values().stream().filter(job -> mayStart(job, nowNanos)).findFirst();
    next.ifPresent(job -> {
      remove(job.post());
      running.add(job);
      all.take("", 1, nowNanos);
      sites.take(job.site(), 1, nowNanos);
      authors.take(job.author(), 1, nowNanos);
    });
    return next;
  }

  private boolean mayStart(Job job, long nowNanos) {
    return sites.waitNanos(job.site(), nowNanos) <= 0
        && authors.waitNanos(job.author(), nowNanos) <= 0
        && running.stream()
            .noneMatch(it -> it.author().equals(job.author()) || it.site().equals(job.site()));
  }

  void finish(Job job) {
    running.remove(job);
  }
}
