package parley.acceptance.online;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import parley.acceptance.cluster.ProgressWait;

/** Records when the numbered posts of one author reach each stream. Thread-safe. */
public final class DeliveryLog {
  private static final String MARK = "Post number ";

  /**
   * The delays of some posts. A pending delivery counts with the time that it has waited so far.
   *
   * @param pending the deliveries that have neither arrived nor been skipped
   */
  public record Delays(double medianSeconds, double latestSeconds, long pending) {}

  /** A stream's delay is not a number unless the stream has received the post. */
  private record SentPost(long nanos, float[] delaySeconds) {}

  private final LongSupplier nanoTime;
  private final List<SentPost> posts = new ArrayList<>();
  private final int[] expected;
  private final long[] requestedNanos;
  private long missed;
  private long missedAfterRequest;
  private long repeated;

  public DeliveryLog(int streams, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    expected = new int[streams];
    requestedNanos = new long[streams];
    Arrays.fill(requestedNanos, nanoTime.getAsLong());
  }

  /** Starts the clock of the next post, and returns its text. Posts are numbered from 0. */
  public synchronized String nextPost() {
    float[] delays = new float[expected.length];
    Arrays.fill(delays, Float.NaN);
    posts.add(new SentPost(nanoTime.getAsLong(), delays));
    return MARK
        + (posts.size() - 1)
        + ": the garden is quiet today, and we had coffee after a walk";
  }

  /** Notes that a stream has written a request to a frontend. */
  synchronized void requested(int stream) {
    requestedNanos[stream] = nanoTime.getAsLong();
  }

  /** Notes a delivery, if the event contains a text of {@link #nextPost}. */
  synchronized void received(int stream, String event) {
    int mark = event.indexOf(MARK);
    if (mark < 0) {
      return;
    }
    int number = Integer.parseInt(event, mark + MARK.length(), event.indexOf(':', mark), 10);
    if (number < expected[stream]) {
      repeated++;
      return;
    }
    for (int skipped = expected[stream]; skipped < number; skipped++) {
      missed++;
      if (posts.get(skipped).nanos - requestedNanos[stream] > 0) {
        missedAfterRequest++;
      }
    }
    expected[stream] = number + 1;
    SentPost post = posts.get(number);
    post.delaySeconds[stream] = ageSeconds(post);
  }

  /** Returns the delays of the posts from {@code first} up to, but not including, {@code end}. */
  public synchronized Delays delays(int first, int end) {
    float[] all = new float[(end - first) * expected.length];
    int count = 0;
    long pending = 0;
    for (int number = first; number < end; number++) {
      SentPost post = posts.get(number);
      float age = ageSeconds(post);
      for (int stream = 0; stream < expected.length; stream++) {
        if (number >= expected[stream]) {
          pending++;
          all[count++] = age;
        } else if (!Float.isNaN(post.delaySeconds[stream])) {
          all[count++] = post.delaySeconds[stream];
        }
      }
    }
    Arrays.sort(all, 0, count);
    return count == 0
        ? new Delays(Double.NaN, Double.NaN, 0)
        : new Delays(all[count / 2], all[count - 1], pending);
  }

  private float ageSeconds(SentPost post) {
    return (float) ((nanoTime.getAsLong() - post.nanos) / 1e9);
  }

  public int streams() {
    return expected.length;
  }

  public synchronized int posts() {
    return posts.size();
  }

  /** Returns how many streams lack the newest post. */
  public synchronized long streamsBehind() {
    return Arrays.stream(expected).filter(next -> next < posts.size()).count();
  }

  /** Waits up to a minute until all streams have the newest post, or else throws. */
  public void awaitNewest() {
    new ProgressWait(Duration.ofMinutes(1))
        .lookingEvery(Duration.ofMillis(50))
        .await("all streams have the newest post", () -> streamsBehind() == 0);
  }

  /** Returns how often a stream has skipped a post. */
  public synchronized long missed() {
    return missed;
  }

  /** Counts the missed posts that were sent after the request that brought a later post. */
  public synchronized long missedAfterRequest() {
    return missedAfterRequest;
  }

  /** Returns how often a post came twice or out of order. */
  public synchronized long repeated() {
    return repeated;
  }
}
