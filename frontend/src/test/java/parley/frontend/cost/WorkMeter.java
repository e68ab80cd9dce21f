package parley.frontend.cost;

import com.google.protobuf.Message;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import parley.frontend.cost.Work.Unit;

/**
 * Counts work inside a {@link MeteredLoader}. {@link MeterCalls} inserts the calls of the public
 * methods. Not thread-safe: a simulation runs one thread at a time.
 */
public final class WorkMeter {
  private static final Map<Unit, Map<String, long[]>> COUNTS = new EnumMap<>(Unit.class);
  private static int pauses = 1;
  private static long steps;
  private static long stepsBeforeQuery;

  private WorkMeter() {}

  static Work measure(Runnable task) {
    for (Unit unit : Unit.values()) {
      COUNTS.put(unit, new HashMap<>());
    }
    resume();
    try {
      task.run();
    } finally {
      pause();
    }
    Map<Unit, Map<String, Long>> counts = new EnumMap<>(Unit.class);
    for (Unit unit : Unit.values()) {
      counts.put(unit, new HashMap<>());
      COUNTS.get(unit).forEach((method, count) -> counts.get(unit).put(method, count[0]));
    }
    return new Work(counts);
  }

  static void add(Unit unit, String method, long amount) {
    if (pauses == 0) {
      COUNTS.get(unit).computeIfAbsent(method, first -> new long[1])[0] += amount;
      steps += unit == Unit.STEPS ? amount : 0;
    }
  }

  /** Stops counting until the matching {@link #resume}. Pauses nest. */
  public static void pause() {
    pauses++;
  }

  public static void resume() {
    pauses--;
  }

  public static void step(String method) {
    add(Unit.STEPS, method, 1);
  }

  /** Counts a step for each element of a collection, a map, or an array of anything but bytes. */
  public static void elements(Object all, String method) {
    if (all instanceof Collection<?> collection) {
      add(Unit.STEPS, method, collection.size());
    } else if (all instanceof Map<?, ?> map) {
      add(Unit.STEPS, method, map.size());
    } else if (all != null && all.getClass().isArray() && !(all instanceof byte[])) {
      add(Unit.STEPS, method, Array.getLength(all));
    }
  }

  /** Counts a step for each element that is taken from the stream. */
  public static Stream<?> streamed(Stream<?> stream, String method) {
    return pauses == 0 ? stream.peek(element -> step(method)) : stream;
  }

  public static void queryStarts() {
    stepsBeforeQuery = steps;
  }

  public static void replied(Object reply) {
    String type = reply.getClass().getSimpleName();
    add(Unit.REPLICA_CALLS, type, 1);
    add(Unit.REPLICA_BYTES, type, ((Message) reply).getSerializedSize());
    long querySteps = steps - stepsBeforeQuery;
    if (hasExpensiveTurn()) {
      add(Unit.EXPENSIVE_LANE_STEPS, type, querySteps);
    } else if (pauses == 0) {
      long[] largest =
          COUNTS.get(Unit.LARGEST_ORDINARY_QUERY).computeIfAbsent(type, first -> new long[1]);
      largest[0] = Math.max(largest[0], querySteps);
    }
  }

  /** A fake replica answers on the calling thread, so the lane's queue is still on the stack. */
  private static boolean hasExpensiveTurn() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".TurnQueue")));
  }

  /** Wraps the {@code TimelineReads} of a fake. */
  public static Object storage(Object reads) {
    return MeteredReads.around(reads);
  }
}
