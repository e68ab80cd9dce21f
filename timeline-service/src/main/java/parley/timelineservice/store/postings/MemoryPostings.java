package parley.timelineservice.store.postings;

import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import parley.timelineservice.state.collections.TopIndexes;

/**
 * Holds the postings of a part of the timeline that no file has yet. Each posting knows the one
 * before it in its list, so a search finds the newest ones first. Any thread may call it.
 */
final class MemoryPostings implements PostingPart, PostingPart.Lists {

  private static final int NONE = -1;

  private final long firstIndex;
  private long lastIndex;

  /** For each key, the position of its newest posting. */
  private final Long2LongHashMap newest = new Long2LongHashMap(NONE);

  private int size;
  private long[] indexes = new long[64];

  /** The position of the posting before each one in its list, or {@link #NONE}. */
  private int[] previous = new int[64];

  /** How long the list was when each posting was added to it. */
  private int[] lengths = new int[64];

  /** Creates a part that begins with this index. */
  MemoryPostings(long firstIndex) {
    this.firstIndex = firstIndex;
    this.lastIndex = firstIndex - 1;
  }

  /** Adds the next commands, each with its keys. */
  synchronized void add(List<long[]> commands) {
    for (long[] keys : commands) {
      lastIndex++;
      for (long key : keys) {
        add(key);
      }
    }
  }

  private void add(long key) {
    if (size == indexes.length) {
      indexes = Arrays.copyOf(indexes, 2 * size);
      previous = Arrays.copyOf(previous, 2 * size);
      lengths = Arrays.copyOf(lengths, 2 * size);
    }
    int before = (int) newest.put(key, size);
    indexes[size] = lastIndex;
    previous[size] = before;
    lengths[size] = before == NONE ? 1 : lengths[before] + 1;
    size++;
  }

  synchronized int size() {
    return size;
  }

  @Override
  public long firstIndex() {
    return firstIndex;
  }

  @Override
  public synchronized long lastIndex() {
    return lastIndex;
  }

  @Override
  public Lists lists(BlockCache cache) {
    return this;
  }

  @Override
  public synchronized void offer(long key, long behindIndex, long upToIndex, TopIndexes into) {
    if (into.isLowest()) {
      long[] list = list(key, behindIndex);
      into.offer(list, list.length, behindIndex, upToIndex);
      return;
    }
    int position = newestUpTo(key, upToIndex);
    while (position != NONE && indexes[position] > behindIndex && into.wants(indexes[position])) {
      into.offer(indexes[position]);
      position = previous[position];
    }
  }

  @Override
  public synchronized int count(long key, long upToIndex) {
    if (upToIndex < firstIndex) {
      return 0;
    }
    int position = newestUpTo(key, upToIndex);
    return position == NONE ? 0 : lengths[position];
  }

  private int newestUpTo(long key, long upToIndex) {
    int position = (int) newest.get(key);
    while (position != NONE && indexes[position] > upToIndex) {
      position = previous[position];
    }
    return position;
  }

  /** Returns the part of a list after an index, in ascending order. */
  private long[] list(long key, long afterIndex) {
    int position = (int) newest.get(key);
    long[] list = new long[position == NONE ? 0 : lengths[position] - count(key, afterIndex)];
    for (int i = list.length - 1; i >= 0; i--) {
      list[i] = indexes[position];
      position = previous[position];
    }
    return list;
  }

  @Override
  public synchronized long keysMax() {
    return newest.size();
  }

  @Override
  public synchronized Cursor cursor(long firstKey) {
    long[] keys =
        newest.keySet().stream()
            .mapToLong(Long::longValue)
            .filter(key -> key >= firstKey)
            .sorted()
            .toArray();
    return new Cursor() {
      private int at = NONE;
      private long[] list = {};
      private int next;

      @Override
      public boolean next() {
        if (next < list.length) {
          next++;
          return true;
        }
        if (++at == keys.length) {
          return false;
        }
        list = list(keys[at], 0);
        next = 1;
        return true;
      }

      @Override
      public long key() {
        return keys[at];
      }

      @Override
      public long index() {
        return list[next - 1];
      }
    };
  }
}
