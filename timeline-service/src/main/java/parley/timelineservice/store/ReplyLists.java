package parley.timelineservice.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongPredicate;
import parley.concurrent.Cancellation;
import parley.log.PostingKind;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads.Lists;
import parley.timelineservice.store.postings.ChangeJournal;
import parley.timelineservice.store.postings.PostingIndex;

/**
 * Reads and counts lists of replies and quotes, which mix present and deleted ones. Long lists are
 * cached with a bit for each deleted reply, so a read checks only what has changed since the
 * previous one.
 *
 * <p>Any thread may call it. It may block on the disk.
 */
final class ReplyLists {
  private static final int UNCACHED_MAX = 32;
  private static final int READ_AT_ONCE = 8_192;
  private static final int HEAP_SHARE = 40;
  private static final int ENTRY_BYTES = 256;

  private final PostingIndex postings;
  private final LongPredicate isDeleted;
  private final Cache<Long, CachedList> cache =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumWeight(Runtime.getRuntime().maxMemory() / HEAP_SHARE)
          .weigher((Long key, CachedList list) -> ENTRY_BYTES + Long.BYTES * list.indexes.length)
          .build();

  ReplyLists(PostingIndex postings, LongPredicate isDeleted) {
    this.postings = postings;
    this.isDeleted = isDeleted;
  }

  static boolean handles(long key) {
    return PostingKind.hasResponses(key) || PostingKind.DELETED_REPLIES.has(key);
  }

  /**
   * Counts the present replies up to an applied index.
   *
   * @param length the list's length, including deleted replies
   */
  int count(long key, int length, long upToIndex) {
    postings.updateRemovedAuthors();
    return length <= UNCACHED_MAX
        ? search(key, 0, upToIndex, TopIndexes.highest(length, isDeleted)).size()
        : withCached(key, upToIndex, list -> list.countPresent(upToIndex));
  }

  /** Returns present replies, or deleted ones for {@link PostingKind#DELETED_REPLIES}. */
  List<Long> read(long key, Lists wanted) {
    int length = postings.parts().count(new long[] {key}, wanted.upToIndex())[0];
    if (length == 0) {
      return List.of();
    }
    postings.updateRemovedAuthors();
    boolean wantsDeleted = PostingKind.DELETED_REPLIES.has(key);
    if (length > UNCACHED_MAX) {
      return withCached(key, wanted.upToIndex(), list -> list.page(wanted, wantsDeleted));
    }
    LongPredicate hidden = wantsDeleted ? isDeleted.negate() : isDeleted;
    return search(
        key,
        wanted.behindIndex(),
        wanted.upToIndex(),
        wanted.oldest()
            ? TopIndexes.lowest(wanted.limit(), hidden)
            : TopIndexes.highest(wanted.limit(), hidden));
  }

  private List<Long> search(long key, long afterIndex, long upToIndex, TopIndexes into) {
    postings.parts().search(new long[] {key}, new long[] {afterIndex}, upToIndex, any -> into);
    return into.inOrder();
  }

  private <T> T withCached(long key, long upToIndex, Function<CachedList, T> read) {
    CachedList list = cache.get(key, any -> new CachedList());
    synchronized (list) {
      list.applyDeletions();
      list.extend(key, upToIndex);
      return read.apply(list);
    }
  }

  /** A list up to {@code readIndex}, in ascending order. Its monitor guards it. */
  private final class CachedList {
    private final ChangeJournal.Reader changes = postings.journal().newReader();
    private long[] indexes = new long[UNCACHED_MAX];
    private int size;
    private long readIndex;

    /** By position in {@link #indexes}. */
    private final BitSet deleted = new BitSet();

    private int deletedCount;

    void applyDeletions() {
      Optional<long[]> changed = changes.poll();
      if (changed.isEmpty() || changed.get().length > size) {
        for (int position = 0; position < size; position++) {
          check(position);
        }
        return;
      }
      for (long index : changed.get()) {
        int position = Arrays.binarySearch(indexes, 0, size, index);
        if (position >= 0) {
          check(position);
        }
      }
    }

    private void check(int position) {
      if (!deleted.get(position) && isDeleted.test(indexes[position])) {
        deleted.set(position);
        deletedCount++;
      }
    }

    void extend(long key, long upToIndex) {
      while (readIndex < upToIndex) {
        Cancellation.check();
        List<Long> more =
            search(key, readIndex, upToIndex, TopIndexes.lowest(READ_AT_ONCE, any -> false));
        if (size + more.size() > indexes.length) {
          indexes = Arrays.copyOf(indexes, size + size / 4 + more.size());
          cache.put(key, this); // Updates the weight.
        }
        for (long index : more) {
          indexes[size] = index;
          check(size++);
        }
        readIndex = more.size() < READ_AT_ONCE ? upToIndex : indexes[size - 1];
      }
    }

    int countPresent(long upToIndex) {
      int end = positionAfter(upToIndex);
      return end - deletedCount + deleted.get(end, size).cardinality();
    }

    List<Long> page(Lists wanted, boolean wantsDeleted) {
      int start = positionAfter(wanted.behindIndex());
      int end = positionAfter(wanted.upToIndex());
      boolean up = wanted.oldest();
      List<Long> page = new ArrayList<>();
      int position = nearest(up ? start : end - 1, up, wantsDeleted);
      while (position >= start && position < end && page.size() < wanted.limit()) {
        page.add(indexes[position]);
        position = nearest(position + (up ? 1 : -1), up, wantsDeleted);
      }
      return page;
    }

    private int nearest(int position, boolean up, boolean wantsDeleted) {
      if (wantsDeleted) {
        return up ? deleted.nextSetBit(position) : deleted.previousSetBit(position);
      }
      return up ? deleted.nextClearBit(position) : deleted.previousClearBit(position);
    }

    private int positionAfter(long index) {
      int found = Arrays.binarySearch(indexes, 0, size, index);
      return found >= 0 ? found + 1 : ~found;
    }
  }
}
