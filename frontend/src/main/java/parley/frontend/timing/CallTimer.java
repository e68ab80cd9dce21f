package parley.frontend.timing;

import io.grpc.Attributes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Divides the time of one call among the things that it waits for.
 *
 * <p>Example ({@code SlowCallsTest}): a post waits 1,900 ms for its commit. In that time, the
 * {@link CallMeter} counts 1,880 ms without a word of the primary. So the post has waited 1,880 ms
 * for a primary, and 20 ms for the commit.
 *
 * <p>An HTTP request shares its timer with the calls that it makes. Only the loop may call {@link
 * #begin} and {@link #end}. One thread calls the other methods: the loop, or that of the HTTP
 * connection.
 */
public final class CallTimer {
  private static final Wait[] WAITS = Wait.values();

  /** The timer of the HTTP request behind a call. */
  public static final Attributes.Key<CallTimer> KEY = Attributes.Key.create("timer");

  /** Measures nothing, for work without a client. */
  public static final CallTimer NONE = new CallTimer(null, Api.GRPC, "", false, 0, 0);

  /** The interface through which a call has come. */
  public enum Api {
    GRPC("grpc"),
    HW2("hw2"),
    HTTP("http"),
    MASTODON("mastodon");

    final String label;

    Api(String label) {
      this.label = label;
    }
  }

  /** Null in {@link #NONE}. */
  private final CallMeter meter;

  final Api api;
  final long startNanos;

  /** Whether the client decides how long the call takes. Then only its waits count. */
  final boolean isStream;

  private String method;
  private boolean isFinished;
  private boolean isExcused;

  // Both by the ordinal of the wait.
  private final int[] underWay = new int[WAITS.length];
  private final long[] waitedNanos = new long[WAITS.length];

  // The meter's three clocks when the time was last divided.
  private long lastNanos;
  private long lastPausedNanos;
  private long lastAbsentNanos;

  CallTimer(
      CallMeter meter, Api api, String method, boolean isStream, long nanos, long pausedNanos) {
    this.meter = meter;
    this.api = api;
    this.method = method;
    this.isStream = isStream;
    startNanos = nanos;
    lastNanos = nanos;
    lastPausedNanos = pausedNanos;
  }

  /**
   * Names the method once it is known.
   *
   * @param name one of a fixed set, and never anything that a client has sent
   */
  public void setMethod(String name) {
    if (meter != null) {
      method = name;
    }
  }

  /** Keeps the call out of the slow calls, because it waits for silent hosts on purpose. */
  public void excuse() {
    isExcused = true;
  }

  /** Notes that the call waits for something, until a matching {@link #end}. */
  public void begin(Wait wait) {
    change(wait, 1);
  }

  /** Notes that a wait is over. */
  public void end(Wait wait) {
    change(wait, -1);
  }

  /** Begins a wait, and returns a task that ends it and continues. */
  public Runnable during(Wait wait, Runnable then) {
    begin(wait);
    return () -> {
      end(wait);
      then.run();
    };
  }

  /** Does the same for a wait with a result. */
  public <T> Consumer<T> during(Wait wait, Consumer<T> then) {
    begin(wait);
    return result -> {
      end(wait);
      then.accept(result);
    };
  }

  /** Counts the call, and reports it if it was slow. Later calls of this method do nothing. */
  public void finish(CallOutcome outcome) {
    if (meter != null && !isFinished) {
      isFinished = true;
      meter.onFinished(this, outcome);
    }
  }

  private void change(Wait wait, int by) {
    if (meter != null) {
      divideUntil(meter.nanos());
      underWay[wait.ordinal()] += by;
    }
  }

  /** Adds the time since the last change to the present wait, and to what has prolonged it. */
  void divideUntil(long nanos) {
    long paused = meter.pausedNanos(nanos);
    long absent = meter.primaryAbsentNanos();
    Wait wait = present();
    if (wait != Wait.OTHER || !isStream) {
      long left = Math.max(0, nanos - lastNanos);
      left -= add(Wait.PAUSE, paused - lastPausedNanos, left);
      left -= wait.needsPrimary() ? add(Wait.PRIMARY, absent - lastAbsentNanos, left) : 0;
      waitedNanos[wait.ordinal()] += left;
    }
    lastNanos = nanos;
    lastPausedNanos = paused;
    lastAbsentNanos = absent;
  }

  /** The clocks notice a pause or a silence late, and so may include time before this wait. */
  private long add(Wait wait, long nanos, long nanosMax) {
    long added = Math.clamp(nanos, 0, nanosMax);
    waitedNanos[wait.ordinal()] += added;
    return added;
  }

  private Wait present() {
    for (Wait wait : WAITS) {
      if (underWay[wait.ordinal()] > 0) {
        return wait;
      }
    }
    return Wait.OTHER;
  }

  boolean isExcused() {
    return isExcused;
  }

  String method() {
    return method;
  }

  long waitedNanos(Wait wait) {
    return waitedNanos[wait.ordinal()];
  }

  long totalNanos() {
    long total = 0;
    for (long nanos : waitedNanos) {
      total += nanos;
    }
    return total;
  }

  /** Returns all waits, the longest first. */
  List<Wait> longestFirst() {
    return Arrays.stream(WAITS)
        .sorted(Comparator.comparingLong(this::waitedNanos).reversed())
        .toList();
  }
}
