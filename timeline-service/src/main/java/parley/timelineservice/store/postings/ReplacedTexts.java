package parley.timelineservice.store.postings;

import java.util.BitSet;
import org.roaringbitmap.longlong.PeekableLongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Knows the indexes whose own text no longer counts because of edits. So readers ask the disk only
 * about edited posts, and the posting index can forget old tags and mentions. It takes at most one
 * bit for each index. Any thread may call it.
 *
 * <p>A post is here as soon as its first edit is applied. An edit is here once the log loses its
 * text, through a later edit or the removal of the post.
 */
public final class ReplacedTexts {

  private final Roaring64Bitmap indexes = new Roaring64Bitmap();

  public synchronized void add(long index) {
    indexes.addLong(index);
  }

  public synchronized boolean has(long index) {
    return indexes.contains(index);
  }

  public synchronized boolean isEmpty() {
    return indexes.isEmpty();
  }

  /** Returns those between two indexes. Bit 0 stands for the first index. */
  synchronized BitSet between(long firstIndex, long lastIndex) {
    BitSet replaced = new BitSet();
    PeekableLongIterator next = indexes.getLongIteratorFrom(firstIndex);
    while (next.hasNext() && next.peekNext() <= lastIndex) {
      replaced.set((int) (next.next() - firstIndex));
    }
    return replaced;
  }
}
