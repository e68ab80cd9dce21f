package parley.timelineservice.state.core;

import java.util.BitSet;
import org.roaringbitmap.longlong.PeekableLongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import parley.timelineservice.state.values.Change;

/**
 * Knows which texts and users were removed. Any thread may ask. Only the replica's loop adds. It
 * takes at most one bit for each index and each user.
 */
public final class Removals {
  /** Bounds how long {@link #texts} holds the monitor, which the replica's loop needs. */
  private static final int INDEXES_PER_LOCK = 1 << 16;

  private final Roaring64Bitmap texts = new Roaring64Bitmap();
  private final Roaring64Bitmap users = new Roaring64Bitmap();
  private final StateChecksum checksum;
  private long count;

  public Removals(StateChecksum checksum) {
    this.checksum = checksum;
  }

  /** Returns whether the text at this index was removed alone, not together with its author. */
  public synchronized boolean hasText(long index) {
    return texts.contains(index);
  }

  public synchronized boolean hasUser(int id) {
    return users.contains(id);
  }

  public synchronized int users() {
    return users.getIntCardinality();
  }

  /**
   * Returns which texts between two indexes were removed alone. Bit 0 stands for the first index.
   * This is faster than one question per index.
   */
  public BitSet texts(long firstIndex, long lastIndex) {
    BitSet removed = new BitSet();
    for (long from = firstIndex; from <= lastIndex; from += INDEXES_PER_LOCK) {
      long to = Math.min(lastIndex, from + INDEXES_PER_LOCK - 1);
      synchronized (this) {
        PeekableLongIterator next = texts.getLongIteratorFrom(from);
        while (next.hasNext() && next.peekNext() <= to) {
          removed.set((int) (next.next() - firstIndex));
        }
      }
    }
    return removed;
  }

  /**
   * Returns how many removals there were. Data that was read at a lower count may contain removed
   * texts.
   */
  public synchronized long count() {
    return count;
  }

  public synchronized void make(Change.TextRemoved text) {
    texts.addLong(text.index());
    count++;
    checksum.add(text);
  }

  public synchronized void make(Change.UserRemoved user) {
    users.addLong(user.id());
    count++;
    checksum.add(user);
  }
}
