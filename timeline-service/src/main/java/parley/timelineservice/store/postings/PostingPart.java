package parley.timelineservice.store.postings;

import java.io.Closeable;
import java.io.IOException;
import parley.timelineservice.state.collections.TopIndexes;

/**
 * The postings of a part of the timeline. Its number of indexes fits into an int. Any thread may
 * call it.
 */
interface PostingPart extends Closeable {

  long firstIndex();

  long lastIndex();

  /** Returns whether searches succeed. Otherwise this part must be rebuilt. */
  default boolean isWhole() {
    return true;
  }

  /** Closes the part's file, if it has one. */
  @Override
  default void close() throws IOException {}

  /** Returns the number of lists, or a higher one. */
  long keysMax();

  /** Begins a search by one thread. */
  Lists lists(BlockCache cache);

  /** Returns a cursor for all postings. The part must not change any more. */
  default Cursor cursor() {
    return cursor(0);
  }

  /** Returns a cursor that skips most of the postings with lower keys. */
  Cursor cursor(long firstKey);

  /** Searches lists. */
  interface Lists {
    /**
     * Offers the indexes of a list that come after one index, up to another, while they are wanted.
     */
    void offer(long key, long behindIndex, long upToIndex, TopIndexes into);

    /** Returns how many indexes a list has up to this one. */
    int count(long key, long upToIndex);
  }

  /** Goes from posting to posting, by key and then by index. */
  interface Cursor {
    /** Goes to the next posting. Returns false at the end. */
    boolean next();

    long key();

    long index();
  }
}
