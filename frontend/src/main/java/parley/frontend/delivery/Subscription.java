package parley.frontend.delivery;

import com.google.common.collect.SetMultimap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.agrona.collections.Long2LongHashMap;
import org.roaringbitmap.RoaringBitmap;
import parley.log.GroupRole;
import parley.log.ListRule;
import parley.log.ReadRule;
import parley.log.RecordKind;
import parley.log.TimelineSettings;

/**
 * The state of one subscription. Belongs to {@link Fanout}.
 *
 * <ul>
 *   <li><i>Live</i>: it has received everything up to the newest applied index. {@link Fanout}
 *       gives it each new post.
 *   <li><i>Behind</i>: it has received everything up to {@code position}. It knows whom the user
 *       follows and has muted as of that index, and keeps no posts.
 * </ul>
 */
public final class Subscription {
  /** A boost does not bring a post that is among the last 40 delivered. */
  private static final int REMEMBERED = 40;

  /** The end of a mute that does not exist. */
  private static final long NOT_MUTED = 0;

  private static final long MUTE_BYTES = 48;
  private static final long BLOCK_BYTES = 4;

  final int user;
  final Selection selection;
  final Subscriber subscriber;
  final Seats seats = new Seats(this);
  final Memberships memberships;
  final Audiences audiences;
  final EditBarrier edits;

  /**
   * The followed users, and the groups of {@link #memberships}. Null once closed, to free the
   * memory although others may still refer to this object.
   */
  RoaringBitmap follows;

  /**
   * When each mute ends. It hides posts and boosts that came to the cluster before that time. Stays
   * empty if the selection includes muted users.
   */
  private final Long2LongHashMap mutedUntilMs = new Long2LongHashMap(NOT_MUTED);

  /** The users whom the user blocks. Each block lasts by itself, whatever else hides a user. */
  private final RoaringBitmap blocked = new RoaringBitmap();

  /** The users who block the user. */
  private final RoaringBitmap blockers = new RoaringBitmap();

  /** The two sets above include all blocks up to this index from the beginning. */
  private final long blocksIndex;

  private final long startIndex;
  private long held;

  /** A ring with the last delivered posts; empty if the selection has no boosts. */
  private final long[] delivered;

  /** Where each of them went. */
  private final Destinations[] deliveredTo;

  /** As of the newest index, even while the subscription is behind. */
  private final TimelineSettings settings;

  private int oldest;

  /** Undefined while the subscription is live. */
  long position;

  boolean live;
  boolean started;
  boolean closed;
  boolean queued;

  /**
   * Whether {@link NoticeRouter} selects the notices of strangers while the subscription is live.
   */
  boolean isRouted;

  Subscription(
      long startIndex,
      Followees followees,
      Selection selection,
      TimelineSettings settings,
      SetMultimap<Integer, Subscription> byGroup,
      Subscriber subscriber) {
    this.settings = settings;
    this.user = followees.user();
    this.selection = selection;
    this.subscriber = subscriber;
    this.edits = new EditBarrier(subscriber);
    this.startIndex = startIndex;
    this.position = startIndex;
    // Later follows are added when the subscription comes to their events.
    this.follows = followees.asOf(startIndex);
    if (selection.needsOwn()) {
      follows.add(user);
    }
    followees.mutedUntilMs().forEach(this::mute);
    followees.blocked().forEach(blocked::add);
    followees.blockers().forEach(blockers::add);
    this.blocksIndex = followees.index();
    this.delivered = new long[selection.withBoosts() ? REMEMBERED : 0];
    this.deliveredTo = new Destinations[delivered.length];
    hold(
        follows.getLongSizeInBytes()
            + MUTE_BYTES * mutedUntilMs.size()
            + BLOCK_BYTES * (blocked.getLongCardinality() + blockers.getLongCardinality()));
    this.audiences = new Audiences(this, followees);
    this.memberships = new Memberships(this, byGroup);
    followees.groups().forEach(memberships::add);
  }

  /** Returns the index behind which live delivery begins. The history for the client ends there. */
  public long startIndex() {
    return startIndex;
  }

  /**
   * Returns whether the subscription has asked for groups, and its user is a member of this one
   * now.
   */
  public boolean isIn(int group) {
    return memberships.role(group).isMember();
  }

  /** Does the same, even if the group's deletion is pending. */
  public boolean isInEvenHidden(int group) {
    return memberships.hasEvenHidden(group);
  }

  /** Adds to the memory that is held until the subscription is closed. */
  void hold(long bytes) {
    held += bytes;
    subscriber.hold(bytes);
  }

  void release() {
    hold(-held);
  }

  void lagFrom(long index) {
    live = false;
    position = index;
  }

  /** Returns whether the client has asked for this event. {@link #mayRead} has the last word. */
  boolean wants(TimelineEvent event) {
    if (event instanceof TimelineEvent.Messaged message) {
      return selection.withMessages() && message.includes(user) && !isMuted(message);
    } else if (event instanceof TimelineEvent.Content content && content.isInGroup()) {
      return event instanceof TimelineEvent.Posted post
          ? wantsGroupPost(post)
          : isIn(event.subject());
    } else if (!(event instanceof TimelineEvent.Content)) {
      return changesGroups(event);
    } else if (event instanceof TimelineEvent.Removed removed
        && removed.withAuthor()
        && !memberships.isEmpty()) {
      return true;
    }
    int subject = event.subject();
    return subject >= 0
        ? (follows.contains(subject) || hasFollowedTag(event)) && admits(subject, event)
        : event instanceof TimelineEvent.Notice notice
            && (wantsAllNotices() || follows.contains(notice.author()));
  }

  /**
   * Does the same for an event of an author whom the user follows, or for a post with a followed
   * tag. Authors count as their own followers if another subscription of theirs includes own posts.
   */
  boolean admits(int author, TimelineEvent event) {
    if (author == user && !selection.needsOwn()) {
      return false;
    } else if (event instanceof TimelineEvent.Posted post) {
      return !isMuted(author, post.timeMs()) && !destinations(post).isEmpty();
    } else if (event instanceof TimelineEvent.Boosted boost) {
      return selection.withBoosts()
          && !settings.hidesBoosts(author)
          && !isMuted(author, boost.timeMs())
          && !isMuted(boost.author(), boost.timeMs())
          && !destinations(boost).isEmpty();
    }
    return selection.withBoosts() || event instanceof TimelineEvent.Notice;
  }

  private boolean wantsGroupPost(TimelineEvent.Posted post) {
    int group = post.subject();
    return memberships.joinedBefore(group, nextIndex())
        && (post.author() != user || selection.withOwn())
        && !isMuted(post.author(), post.timeMs())
        && (selection.groups() == Selection.Groups.ALL || !settings.hidesGroup(group));
  }

  /** Returns whether the client must read its user's groups again after this event. */
  boolean changesGroups(TimelineEvent event) {
    if (!selection.withGroups()) {
      return false;
    } else if (event instanceof TimelineEvent.GroupChanged changed) {
      return isIn(changed.group()) || changed.deleted() && !live;
    } else if (event instanceof TimelineEvent.GroupHidden changed) {
      return memberships.hasEvenHidden(changed.group());
    } else if (event instanceof TimelineEvent.RecordChanged changed) {
      return changed.owner() == user && changed.kind() == RecordKind.HIDDEN_GROUP;
    }
    return event instanceof TimelineEvent.RoleChanged changed && changed.user() == user;
  }

  /** Returns the index of the event under test. A live event is newer than all that is known. */
  private long nextIndex() {
    return live ? Long.MAX_VALUE : position + 1;
  }

  private void mute(int author, long untilMs) {
    if (!selection.withMuted()) {
      mutedUntilMs.put(author, untilMs == 0 ? Long.MAX_VALUE : untilMs);
    }
  }

  private boolean isMuted(int author, long timeMs) {
    return timeMs < mutedUntilMs.get(author);
  }

  /** A page that shows a talk has the messages of muted people, so it needs their notices. */
  private boolean isMuted(TimelineEvent.Messaged message) {
    return message.kind() == TimelineEvent.Messaged.Kind.TEXT
        && isMuted(message.author(), message.timeMs())
        && !settings.keepsNotifications(message.author());
  }

  /**
   * Returns whether only a replica knows if the user may get this. The state machine checks the
   * people of a message or a leaving as of their index, and never those of a deletion.
   */
  boolean needsSeat(TimelineEvent.Messaged message) {
    return message.kind() == TimelineEvent.Messaged.Kind.DELETED
        || !live && !message.isLeavingOf(user);
  }

  /**
   * Returns whether the user may read an event. If it {@link #needsSeat}, the seat must be known.
   */
  boolean mayRead(TimelineEvent event) {
    if (!(event instanceof TimelineEvent.Content content)) {
      return false;
    }
    Facts facts = new Facts(content);
    return facts.mayRead(content.author())
        && (!(event instanceof TimelineEvent.Boosted boost) || facts.mayRead(boost.user()));
  }

  private boolean isForReader(TimelineEvent.Posted post) {
    int answered = post.answered();
    return answered == TimelineEvent.NOBODY
        || answered == post.author()
        || answered == user
        || post.author() == user
        || follows.contains(answered);
  }

  private Destinations destinations(TimelineEvent.Posted post) {
    if (post.isInGroup()) {
      return Destinations.of(!settings.hidesGroup(post.subject()), List.of());
    }
    int author = post.author();
    int answered = post.answered();
    boolean isWanted = !selection.fewerReplies() || isForReader(post) || hasFollowedTag(post);
    return Destinations.of(
        isWanted && mayBeHome(author),
        lists(list ->
            list.has(author)
                && (answered == TimelineEvent.NOBODY
                    || list.showsReply(author, answered, follows.contains(answered)))));
  }

  private Destinations destinations(TimelineEvent.Boosted boost) {
    Destinations to =
        Destinations.of(mayBeHome(boost.user()), lists(list -> list.has(boost.user())));
    for (int i = 0; i < delivered.length; i++) {
      if (delivered[i] == boost.post()) {
        to = to.without(deliveredTo[i]);
      }
    }
    return to;
  }

  boolean followsTags() {
    return settings.hasTags();
  }

  /** A boost or a tag may have brought the post of any author. */
  boolean wantsAllNotices() {
    return selection.withBoosts() || followsTags();
  }

  /** Tests the event at the next position. */
  private boolean hasFollowedTag(TimelineEvent event) {
    return event instanceof TimelineEvent.Posted post
        && post.isPublic()
        && settings.followsAny(post.tags(), nextIndex());
  }

  private boolean mayBeHome(int author) {
    return author == user ? selection.withOwn() : !settings.hidesFromHome(author);
  }

  private List<Long> lists(Predicate<ListRule> test) {
    return selection.withLists() ? settings.listsMatching(test) : List.of();
  }

  void deliver(long index, TimelineEvent.Posted post) {
    Destinations to = destinations(post);
    remember(index, to);
    subscriber.deliver(index, edits.take(index, post), to);
  }

  void deliver(long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post) {
    Destinations to = destinations(boost);
    remember(boost.post(), to);
    subscriber.deliverBoost(index, boost, post, to);
  }

  /** Names only people whom the user may see, and nobody once the user leaves. */
  void deliver(long index, TimelineEvent.Messaged message) {
    Facts facts = new Facts(message);
    List<String> others =
        IntStream.range(1, message.people().length)
            .filter(i -> !message.isLeavingOf(user) && facts.mayRead(message.people()[i]))
            .mapToObj(message.names()::get)
            .toList();
    subscriber.deliverMessage(index, message, others);
  }

  private void remember(long post, Destinations to) {
    if (delivered.length > 0) {
      delivered[oldest] = post;
      deliveredTo[oldest] = to;
      oldest = (oldest + 1) % REMEMBERED;
    }
  }

  /** Moves behind the event at the next position. */
  void pass(TimelineEvent event) {
    position++;
    if (event instanceof TimelineEvent.Blocked block && position <= blocksIndex) {
      // The end of an earlier block must not show the posts of a user who is blocked again.
      unfollow(block);
    } else {
      change(event);
    }
  }

  private void unfollow(TimelineEvent.Blocked block) {
    if (!block.off()) {
      follows.remove(block.other(user));
    }
  }

  /** Applies an event that may change whom the user follows, has muted or blocks. */
  void change(TimelineEvent event) {
    if (event instanceof TimelineEvent.Followed follow && follow.follower() == user) {
      follows.add(follow.followee());
    } else if (event instanceof TimelineEvent.Unfollowed unfollow && unfollow.follower() == user) {
      follows.remove(unfollow.followee());
    } else if (event instanceof TimelineEvent.Removed removed && removed.withAuthor()) {
      follows.remove(removed.author());
    } else if (event instanceof TimelineEvent.Muted mute && mute.user() == user) {
      if (mute.off()) {
        mutedUntilMs.remove(mute.muted());
      } else {
        mute(mute.muted(), mute.untilMs());
      }
    } else if (event instanceof TimelineEvent.Blocked block
        && block.other(user) != TimelineEvent.NOBODY) {
      unfollow(block);
      RoaringBitmap hidden = block.user() == user ? blocked : blockers;
      if (block.off()) {
        hidden.remove(block.other(user));
      } else {
        hidden.add(block.other(user));
      }
    }
  }

  /** What this subscription knows about its user when an event is delivered. */
  private final class Facts implements ReadRule.Facts<Integer> {
    private final TimelineEvent.Content event;

    Facts(TimelineEvent.Content event) {
      this.event = event;
    }

    boolean mayRead(int author) {
      return ReadRule.mayRead(event.scope(), author, this);
    }

    @Override
    public boolean hasSeat(long talk) {
      return event instanceof TimelineEvent.Messaged message
          && (needsSeat(message) ? seats.has(talk) : message.includes(user));
    }

    @Override
    public GroupRole role(int group) {
      return memberships.role(group);
    }

    @Override
    public long readsThreadsAfter(int owner) {
      return audiences.readsThreadsAfter(owner);
    }

    /** Administrators moderate through queries. Their streams are those of plain members. */
    @Override
    public boolean administers() {
      return false;
    }

    @Override
    public boolean supervisesTalks() {
      return subscriber.supervisesTalks();
    }

    @Override
    public boolean blocks(Integer author) {
      return blocked.contains(author);
    }

    @Override
    public boolean isBlockedBy(Integer author) {
      return blockers.contains(author);
    }
  }
}
