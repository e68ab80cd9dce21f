package parley.timelineservice.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import parley.common.host.QueryLane;
import parley.concurrent.Cancellation;
import parley.log.Command;
import parley.log.Entry;
import parley.log.More;
import parley.log.PostingKind;
import parley.log.TextLinks;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.reads.TagWeek;
import parley.timelineservice.store.postings.ChangeJournal;
import parley.timelineservice.store.postings.PostingIndex;

/**
 * Counts the recent posts of hashtags. It reads each post once, and caches the counts, so later
 * calls read only new and edited posts. A call reads about as many posts as a page, and the next
 * call continues.
 *
 * <p>Any thread may call it. It may block on the disk.
 */
final class TagCounts {
  private static final int TAG_BYTES = 2_048;

  /** Times in the log are nearly ordered: a post may have waited for a primary. */
  private static final long DISORDER_MS = TimeUnit.MINUTES.toMillis(10);

  private final PostingIndex postings;
  private final Community community;
  private final LongFunction<Entry> entries;
  private final LongPredicate isDeleted;
  private final long postsPerTagMax;
  private final Cache<String, Counter> cache;

  /**
   * @param entries reads as {@link CommandReader#entryAt} does
   * @param cacheBytes one tag may take half of it
   */
  TagCounts(
      PostingIndex postings,
      Community community,
      LongFunction<Entry> entries,
      LongPredicate isDeleted,
      long cacheBytes) {
    this.postings = postings;
    this.community = community;
    this.entries = entries;
    this.isDeleted = isDeleted;
    postsPerTagMax = Math.min(cacheBytes, Integer.MAX_VALUE) / 2 / DailyPosts.POST_BYTES;
    cache =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(cacheBytes)
            .weigher((String tag, Counter counter) ->
                TAG_BYTES + DailyPosts.POST_BYTES * counter.posts.size())
            .build();
  }

  /** Implements {@link StoredTimeline#tagWeeks}. */
  List<TagWeek> weeks(
      List<String> tags, int firstDay, Set<Integer> hiddenAuthors, long appliedIndex) {
    postings.updateRemovedAuthors();
    List<TagWeek> weeks = new ArrayList<>();
    int budget = QueryLane.PAGE_MAX;
    for (String tag : tags) {
      Cancellation.check();
      Counter counter = cache.get(tag, Counter::new);
      synchronized (counter) {
        counter.moveTo(firstDay, appliedIndex);
        budget = counter.update(appliedIndex, budget);
        cache.put(tag, counter); // Updates the weight.
        weeks.add(
            new TagWeek(
                counter.posts.week(firstDay, hiddenAuthors), counter.progress(appliedIndex)));
      }
    }
    return weeks;
  }

  /**
   * Has read one tag's posts and edits in {@code (afterIndex, upToIndex]}. Its monitor guards it.
   */
  private final class Counter {
    private final String tag;
    private final ChangeJournal.Reader changes = postings.journal().newReader();
    private final NavigableSet<Long> edited = new TreeSet<>();
    private DailyPosts posts = new DailyPosts(Integer.MAX_VALUE);
    private long afterIndex;
    private long upToIndex;

    Counter(String tag) {
      this.tag = tag;
    }

    void moveTo(int firstDay, long appliedIndex) {
      if (firstDay < posts.firstDay() || firstDay > (long) posts.firstDay() + TagWeek.DAYS) {
        posts = new DailyPosts(firstDay);
        edited.clear();
        afterIndex = appliedIndex;
        upToIndex = appliedIndex;
      }
      // Around midnight, frontends disagree about the day.
      posts.dropBefore(firstDay - 1);
    }

    TagWeek.Progress progress(long appliedIndex) {
      if (edited.isEmpty() && afterIndex == 0 && upToIndex >= appliedIndex) {
        return TagWeek.Progress.COMPLETE;
      }
      return isFull() ? TagWeek.Progress.TRUNCATED : TagWeek.Progress.COUNTING;
    }

    private boolean isFull() {
      return posts.size() >= postsPerTagMax;
    }

    /** Reads at most {@code budget} posts, and returns the rest of the budget. */
    int update(long appliedIndex, int budget) {
      Arrays.stream(changes.poll().orElseGet(posts::indexes)).forEach(this::noteChange);
      int left = budget;
      for (; left > 0 && !edited.isEmpty(); left--) {
        count(edited.first());
        edited.pollFirst();
      }
      if (left > 0 && !isFull() && upToIndex < appliedIndex) {
        left -= readNewer(appliedIndex, left);
      }
      if (left > 0 && !isFull() && afterIndex > 0) {
        left -= readOlder(left);
      }
      return left;
    }

    private void noteChange(long index) {
      if (!posts.contains(index)) {
        return;
      }
      if (isDeleted.test(index)) {
        posts.remove(index);
      } else if (postings.replacedTexts().has(index)) {
        edited.add(index);
      }
    }

    private int readNewer(long appliedIndex, int limit) {
      List<Long> newer = search(upToIndex, appliedIndex, TopIndexes.lowest(limit, isDeleted));
      newer.forEach(this::count);
      upToIndex = newer.size() < limit ? appliedIndex : newer.get(limit - 1);
      return newer.size();
    }

    private int readOlder(int limit) {
      long startMs = TimeUnit.DAYS.toMillis(posts.firstDay()) - DISORDER_MS;
      List<Long> older = search(0, afterIndex, TopIndexes.highest(limit, isDeleted));
      for (int i = 0; i < older.size(); i++) {
        if (count(older.get(i)) instanceof Command.Post post && post.timeMs() < startMs) {
          afterIndex = 0;
          return i + 1;
        }
      }
      afterIndex = older.size() < limit ? 0 : older.get(limit - 1) - 1;
      return older.size();
    }

    private List<Long> search(long after, long upTo, TopIndexes into) {
      long key = PostingKind.tag(tag);
      long[] keys = {key, PostingKind.edits(key)};
      postings.parts().search(keys, new long[] {after, after}, upTo, any -> into);
      return into.inOrder();
    }

    /**
     * Counts the post at an index, or the one that is edited there, by its current text. Returns
     * the command at the index; null if it is deleted.
     */
    private Command count(long index) {
      Entry entry = entries.apply(index);
      Command command = entry == null ? null : entry.command();
      posts.remove(index);
      if (command instanceof Command.EditPost edit) {
        count(edit.index());
      } else if (command instanceof Command.Post post
          && entry.group().isNone()
          && !More.decode(post.more()).unlisted()
          && TextLinks.tags(post.text()).contains(tag)) {
        posts.add(
            index,
            (int) TimeUnit.MILLISECONDS.toDays(post.timeMs()),
            community.users().idAt(post.author(), index));
      }
      return command;
    }
  }
}
