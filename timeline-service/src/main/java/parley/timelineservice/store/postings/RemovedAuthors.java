package parley.timelineservice.store.postings;

import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.roaringbitmap.longlong.Roaring64Bitmap;
import parley.log.PostingKind;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Knows the posts and edits of removed users. Otherwise a count of replies would have to read each
 * of them. It takes at most one bit for each index. Any thread may call it.
 */
public final class RemovedAuthors {

  private static final int POSTS_AT_ONCE = 10_000;

  /** Removed users whose posts are not looked up yet. */
  private final Queue<Integer> unread = new ConcurrentLinkedQueue<>();

  /**
   * Has a lock of its own, because searches ask while they hold locks that {@link #update} needs.
   */
  private final Roaring64Bitmap posts = new Roaring64Bitmap();

  private final ChangeJournal journal;

  RemovedAuthors(ChangeJournal journal) {
    this.journal = journal;
  }

  /** Notes a removed user, whose posts are all in the posting index. Never waits for the disk. */
  public void add(int user) {
    unread.add(user);
  }

  /** Notes a post or an edit of a removed user. */
  void addPost(long index) {
    synchronized (posts) {
      posts.addLong(index);
    }
    journal.add(index);
  }

  /** Counts the posts and edits between two indexes, inclusive, as of the last update. */
  long count(long firstIndex, long lastIndex) {
    synchronized (posts) {
      return posts.rankLong(lastIndex) - posts.rankLong(firstIndex - 1);
    }
  }

  /** Returns whether the author of the post at this index was removed, as of the last update. */
  public boolean hasPost(long index) {
    synchronized (posts) {
      return posts.contains(index);
    }
  }

  /**
   * Looks up the posts of the users that were removed since the last call.
   *
   * @throws TimelineReads.Incomplete if this replica cannot find them now
   */
  void update(PostingParts postings) {
    if (!unread.isEmpty()) {
      readAll(postings);
    }
  }

  private synchronized void readAll(PostingParts postings) {
    while (!unread.isEmpty()) {
      int user = unread.element();
      long[] keys = {
        PostingKind.POSTS.key(user), PostingKind.groupPosts(user), PostingKind.EDITED.key(user)
      };
      long[] behind = new long[keys.length];
      List<Long> some;
      do {
        TopIndexes next = TopIndexes.lowest(POSTS_AT_ONCE, index -> false);
        postings.search(keys, behind, Long.MAX_VALUE, position -> next);
        some = next.ascending();
        for (long index : some) {
          addPost(index);
          Arrays.fill(behind, index);
        }
      } while (some.size() == POSTS_AT_ONCE);
      unread.remove();
    }
  }
}
