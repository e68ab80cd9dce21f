package parley.frontend.preview;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.preview.PreviewQueue.BURST;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.frontend.preview.PreviewQueue.Job;

class PreviewQueueTest {
  private final PreviewQueue queue = new PreviewQueue();
  private long posts;

  private void offer(int count, IntFunction<String> author, IntFunction<String> host) {
    for (int i = 0; i < count; i++) {
      queue.offer(++posts, author.apply(i), "https://" + host.apply(i), 0);
    }
  }

  private List<Job> startAll(int second) {
    return Stream.generate(() -> queue.start(SECONDS.toNanos(second)))
        .takeWhile(Optional::isPresent)
        .map(Optional::get)
        .toList();
  }

  /** Returns how many jobs run one after the other at this time. */
  private int runAll(int second) {
    int count = 0;
    for (List<Job> jobs = startAll(second); !jobs.isEmpty(); jobs = startAll(second)) {
      jobs.forEach(queue::finish);
      count += jobs.size();
    }
    return count;
  }

  @Test
  void oneAuthorOrSiteHoldsOneThread() {
    offer(3, i -> "ann", i -> "site" + i + ".test");
    offer(3, i -> "user" + i, i -> "www" + i + ".example.org");
    offer(3, i -> "other" + i, i -> "other" + i + ".test");
    assertThat(startAll(0)).map(Job::post).containsExactly(1L, 4L, 7L, 8L);
  }

  @Test
  void authorIsLimited() {
    offer(100, i -> "ann", i -> "site" + i + ".test");
    assertThat(runAll(0)).isEqualTo(BURST);
    assertThat(runAll(120)).as("the others did not wait").isZero();
    offer(5, i -> "ann", i -> "site" + i + ".test");
    assertThat(runAll(120)).isOne();
  }

  @Test
  void siteIsLimited() {
    offer(100, i -> "user" + i, i -> "www" + i + ".example.org");
    assertThat(runAll(0)).isEqualTo(BURST);
    assertThat(runAll(20)).isEqualTo(2);
  }

  @Test
  void rateAndQueueAreLimited() {
    offer(2 * PreviewQueue.WAITING_MAX, i -> "user" + i, i -> "site" + i + ".test");
    assertThat(runAll(0)).isEqualTo(30);
    assertThat(runAll(5)).isEqualTo(5);
    int rest = 0;
    for (int minute = 1; minute < 100; minute++) {
      rest += runAll(60 * minute);
    }
    assertThat(rest).isEqualTo(PreviewQueue.WAITING_MAX - 35);
  }

  @Test
  void expiredPostsFreeTheirPlaces() {
    offer(BURST, i -> "ann", i -> "site.test");
    queue.expire(PreviewQueue.WAIT_NANOS_MAX);
    offer(1, i -> "ann", i -> "site.test");
    assertThat(startAll(0)).map(Job::post).containsExactly(BURST + 1L);
  }
}
