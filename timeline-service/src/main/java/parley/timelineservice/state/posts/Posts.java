package parley.timelineservice.state.posts;

import org.agrona.collections.IntArrayList;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.core.Writers;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;

/**
 * The in-memory state of posts: their numbers, the idempotency keys of posts and reactions, and the
 * recent edits. Any thread may read the numbers. The rest is for the replica's loop.
 */
public final class Posts {
  /** By author, without removed posts. */
  private final IntArrayList counts = new IntArrayList();

  private final Users users;
  private final Removals removals;
  private final Writers writers;
  private final Writers reactions;
  private final RecentEdits edits = new RecentEdits();
  private long count;
  private long published;

  /**
   * @param published see {@link #published}
   */
  public Posts(Users users, Removals removals, StateChecksum checksum, long published) {
    this.users = users;
    this.removals = removals;
    this.published = published;
    writers = Writers.ofPosts(checksum);
    reactions = Writers.ofReactions(checksum);
  }

  public Writers writers() {
    return writers;
  }

  public Writers reactions() {
    return reactions;
  }

  public RecentEdits edits() {
    return edits;
  }

  /** Returns how many public posts took effect, including removed ones. For the replica's loop. */
  public long published() {
    return published;
  }

  /**
   * Returns how many posts there are, without removed ones. After a start, the number is too low,
   * also for each author, until storage has counted them all.
   */
  public synchronized long count() {
    return Math.max(0, count);
  }

  /** Returns how many posts a user has, without removed ones. */
  public synchronized int countOf(int author) {
    return author < counts.size() ? Math.max(0, counts.getInt(author)) : 0;
  }

  /** Returns whether a post or its author was deleted. Unlike a read, no damage can mislead it. */
  public boolean isRemoved(long post, String author) {
    return removals.hasText(post) || !users.has(author);
  }

  void publish(int author) {
    published++;
    add(author, 1);
  }

  /**
   * Adds posts to a user's count, or removes them if {@code more} is negative. A removed user has
   * none.
   */
  public synchronized void add(int author, int more) {
    if (!removals.hasUser(author)) {
      while (counts.size() <= author) {
        counts.addInt(0);
      }
      counts.setInt(author, counts.getInt(author) + more);
      count += more;
    }
  }

  public synchronized void make(Change.UserRemoved removed) {
    if (removed.id() < counts.size()) {
      count -= counts.setInt(removed.id(), 0);
    }
  }
}
