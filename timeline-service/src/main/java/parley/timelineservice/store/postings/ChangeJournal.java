package parley.timelineservice.store.postings;

import java.util.Arrays;
import java.util.Optional;

/**
 * The indexes of the commands that were most recently deleted or edited. Cached counts catch up
 * with it instead of counting again. Thread-safe.
 */
public final class ChangeJournal {
  /** How many changes a reader may fall behind. */
  public static final int CAPACITY = 8_192;

  private final long[] ring = new long[CAPACITY];
  private long position;

  /** Records a change that readers can already see. */
  public synchronized void add(long index) {
    ring[(int) (position++ % CAPACITY)] = index;
  }

  /** Returns a reader of all further changes. */
  public synchronized Reader newReader() {
    return new Reader(position);
  }

  /** A position in the journal. */
  public final class Reader {
    private long next;

    private Reader(long next) {
      this.next = next;
    }

    /** Returns the changes since the previous call, or empty if some have been overwritten. */
    public Optional<long[]> poll() {
      synchronized (ChangeJournal.this) {
        long first = next;
        next = position;
        if (next - first > CAPACITY) {
          return Optional.empty();
        }
        long[] changed = new long[(int) (next - first)];
        Arrays.setAll(changed, i -> ring[(int) ((first + i) % CAPACITY)]);
        return Optional.of(changed);
      }
    }
  }
}
