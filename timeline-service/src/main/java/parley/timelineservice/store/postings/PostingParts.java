package parley.timelineservice.store.postings;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntFunction;
import parley.log.PostingKind;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Searches the parts of the {@link PostingIndex}. Together they cover the whole timeline, in order
 * and without gaps. Any thread may call it.
 */
public final class PostingParts {

  private volatile List<PostingPart> parts;
  private final BlockCache cache = new BlockCache();

  /** Searches hold the read lock, so that no file is closed while they use it. */
  private final ReadWriteLock searches = new ReentrantReadWriteLock();

  PostingParts(List<PostingPart> parts) {
    this.parts = List.copyOf(parts);
  }

  List<PostingPart> all() {
    return parts;
  }

  /** Returns whether every search succeeds. */
  public boolean isComplete() {
    return parts.stream().allMatch(PostingPart::isWhole);
  }

  /**
   * Offers the indexes of some lists.
   *
   * @param behindIndexes for each list, only indexes after this one
   * @param upToIndex an applied index
   * @param into returns the collector for a key, by the key's position; all of them want the
   *     highest indexes, or all the lowest
   * @throws TimelineReads.Incomplete if the search needs a part that is not whole
   */
  public void search(
      long[] keys, long[] behindIndexes, long upToIndex, IntFunction<TopIndexes> into) {
    boolean up = keys.length > 0 && into.apply(0).isLowest();

    searches.readLock().lock();
    try {
      List<PostingPart> all = parts;
      for (int i = 0; i < all.size(); i++) {
        PostingPart part = all.get(up ? i : all.size() - 1 - i);
        if (part.firstIndex() > upToIndex) {
          continue;
        }
        boolean isWanted = offer(part, keys, behindIndexes, upToIndex, into);
        if (!isWanted && !up) {
          return; // Older parts are not wanted either.
        }
      }
    } finally {
      searches.readLock().unlock();
    }
  }

  /** Returns whether the part may have indexes that are wanted. */
  private boolean offer(
      PostingPart part,
      long[] keys,
      long[] behindIndexes,
      long upToIndex,
      IntFunction<TopIndexes> into) {
    long last = Math.min(part.lastIndex(), upToIndex);
    PostingPart.Lists lists = null;
    for (int i = 0; i < keys.length; i++) {
      TopIndexes top = into.apply(i);
      long behind = Math.max(behindIndexes[i], PostingKind.behind(keys[i]));
      long first = Math.max(part.firstIndex(), behind + 1);
      if (first <= last && top.wants(top.isLowest() ? first : last)) {
        lists = lists == null ? part.lists(cache) : lists;
        lists.offer(keys[i], behindIndexes[i], upToIndex, top);
      }
    }
    return lists != null;
  }

  /**
   * Returns how many indexes some lists have up to an applied index. Removed commands count, too.
   *
   * @throws TimelineReads.Incomplete if a part is not whole
   */
  public int[] count(long[] keys, long upToIndex) {
    int[] counts = new int[keys.length];
    long[] behind = new long[keys.length];
    Arrays.setAll(behind, i -> PostingKind.behind(keys[i]));
    searches.readLock().lock();
    try {
      for (PostingPart part : parts) {
        long last = part.firstIndex() <= upToIndex ? part.lastIndex() : 0;
        PostingPart.Lists lists = null;
        for (int i = 0; i < keys.length; i++) {
          if (last > behind[i]) {
            lists = lists == null ? part.lists(cache) : lists;
            counts[i] += lists.count(keys[i], upToIndex);
          }
        }
      }
    } finally {
      searches.readLock().unlock();
    }
    return counts;
  }

  /** Adds a part after all others, without waiting for searches. */
  synchronized void add(PostingPart part) {
    List<PostingPart> more = new ArrayList<>(parts);
    more.add(part);
    parts = List.copyOf(more);
  }

  /** Replaces neighbouring parts. Closes the old ones as soon as no search uses them. */
  void replace(List<? extends PostingPart> old, List<? extends PostingPart> by) throws IOException {
    synchronized (this) {
      List<PostingPart> changed = new ArrayList<>(parts);
      int at = changed.indexOf(old.get(0));
      changed.subList(at, at + old.size()).clear();
      changed.addAll(at, by);
      parts = List.copyOf(changed);
    }
    close(old);
  }

  /** Closes the files. Searches fail from now on. */
  void close() throws IOException {
    close(parts);
  }

  private void close(List<? extends PostingPart> old) throws IOException {
    searches.writeLock().lock();
    try {
      for (PostingPart part : old) {
        if (part instanceof PostingFile file) {
          file.removeFrom(cache);
        }
        part.close();
      }
    } finally {
      searches.writeLock().unlock();
    }
  }
}
