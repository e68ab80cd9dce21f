package parley.frontend.delivery;

import java.util.Collection;
import parley.log.GroupRef;

/**
 * Tells whether a resumed subscription has missed anything that changes its unread counts. It keeps
 * the index of each user's newest news, from all runs that this frontend has applied or read.
 *
 * <p>A hash table without keys bounds its memory, so a collision reports news that there was not.
 * It does not know whose notifications a deletion ends. Owned by the loop.
 */
public final class NewsIndex {
  private static final int SLOT_BITS = 15;

  /** Talks are apart, so that a stream without messages cannot learn of one from a quick count. */
  private enum Topic {
    USER,
    TALKS_OF_USER,
    POSTS_OF_SOURCE,
    ANNOUNCEMENTS_OF_GROUP
  }

  private final long[] newest = new long[1 << SLOT_BITS];

  NewsIndex() {}

  /** Notes a run's news, all at its last index. Runs may come in any order, and more than once. */
  void add(AppliedRun run) {
    Marker marker = new Marker(run.lastIndex());
    run.news().tell(marker);
    for (TimelineEvent event : run.events()) {
      if (event instanceof TimelineEvent.Posted post) {
        marker.onPosted(post.subject());
      } else if (event instanceof TimelineEvent.RecordChanged changed) {
        marker.onNoticed(changed.name());
      } else if (event instanceof TimelineEvent.StandingChanged changed) {
        marker.onNoticed(changed.user());
      }
    }
  }

  /**
   * Returns whether a subscription may have had news since its start. It must have caught up.
   *
   * @param alerts the ids of the users and groups whose posts notify its user
   */
  public boolean hasNews(Subscription subscription, String user, Collection<Integer> alerts) {
    long since = subscription.startIndex();
    return isAfter(since, Topic.USER, user.hashCode())
        || subscription.selection.withMessages()
            && isAfter(since, Topic.TALKS_OF_USER, user.hashCode())
        || alerts.stream().anyMatch(source -> isAfter(since, Topic.POSTS_OF_SOURCE, source))
        || isAfter(since, Topic.ANNOUNCEMENTS_OF_GROUP, GroupRef.NONE.id())
        || subscription.memberships.groups().stream()
            .anyMatch(group -> isAfter(since, Topic.ANNOUNCEMENTS_OF_GROUP, group));
  }

  private boolean isAfter(long index, Topic topic, int key) {
    return newest[slot(topic, key)] > index;
  }

  /** Fibonacci hashing spreads consecutive ids and similar names. */
  private static int slot(Topic topic, int key) {
    long both = (long) topic.ordinal() << Integer.SIZE | Integer.toUnsignedLong(key);
    return (int) (both * 0x9E37_79B9_7F4A_7C15L >>> (Long.SIZE - SLOT_BITS));
  }

  private final class Marker implements NoticeListener {
    private final long index;

    Marker(long index) {
      this.index = index;
    }

    private void mark(Topic topic, int key) {
      int slot = slot(topic, key);
      newest[slot] = Math.max(newest[slot], index);
    }

    @Override
    public void onNoticed(String user) {
      mark(Topic.USER, user.hashCode());
    }

    @Override
    public void onRoleChanged(String user) {
      onNoticed(user);
    }

    @Override
    public void onTalkChanged(String user) {
      mark(Topic.TALKS_OF_USER, user.hashCode());
    }

    @Override
    public void onPosted(int source) {
      mark(Topic.POSTS_OF_SOURCE, source);
    }

    @Override
    public void onAnnounced(long announcement, GroupRef group) {
      mark(Topic.ANNOUNCEMENTS_OF_GROUP, group.id());
    }

    @Override
    public void onGroupHidden(GroupRef group) {
      mark(Topic.ANNOUNCEMENTS_OF_GROUP, group.id());
    }
  }
}
