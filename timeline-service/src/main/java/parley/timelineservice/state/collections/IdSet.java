package parley.timelineservice.state.collections;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.roaringbitmap.RoaringBitmap;

/**
 * A set of user or group ids that a query walks without copying it. A set may be a view of state
 * that the replica's loop changes meanwhile. Each step is atomic, and holds no lock afterwards.
 */
@FunctionalInterface
public interface IdSet {

  /** Higher than every id. */
  int END = Integer.MAX_VALUE;

  /** Returns the lowest id that is at least {@code from}, or {@link #END}. */
  int ceiling(int from);

  /** Returns the intersection. Each side skips ahead to the other's next id. */
  default IdSet and(IdSet other) {
    return from -> {
      int id = ceiling(from);
      while (id != END) {
        int next = other.ceiling(id);
        if (next == id || next == END) {
          return next;
        }
        id = ceiling(next);
      }
      return END;
    };
  }

  /** Returns the ids from one on, ascending and lazily. */
  default IntStream from(int first) {
    return IntStream.iterate(ceiling(first), id -> id != END, id -> ceiling(id + 1));
  }

  /** Returns a view of an ascending array. */
  static IdSet of(int[] ascending) {
    return from -> {
      int found = Arrays.binarySearch(ascending, from);
      int position = found >= 0 ? found : ~found;
      return position < ascending.length ? ascending[position] : END;
    };
  }

  /** Returns a view of a bitmap, which the monitor of {@code lock} guards. */
  static IdSet of(RoaringBitmap ids, Object lock) {
    return from -> {
      synchronized (lock) {
        long next = ids.nextValue(from);
        return next < 0 ? END : (int) next;
      }
    };
  }
}
