package parley.frontend.delivery;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.roaringbitmap.RoaringBitmap;
import parley.log.ListRule;
import parley.log.TimelineSettings;

/**
 * Delivers posts to open subscriptions. Each subscription gets the posts of the users whom it
 * follows, each post once, in the order of the timeline. The posts of its user's groups and the
 * messages of that user's talks come in the same order, if it asks for them.
 *
 * <p>A <i>live</i> subscription gets an event as soon as it is applied. If its client cannot take
 * the event, the subscription remembers its position instead. So no subscription has a queue.
 * Example ({@code HomeTimelineWatchTest}, {@code RemovalTest}):
 *
 * <ol>
 *   <li>Bob posts at index 500. Alice and Carol follow him. Alice's subscription is live and gets
 *       the post. Carol's client is slow: her subscription remembers position 499.
 *   <li>Bob removes the post, at index 520. Alice's subscription gets the removal, and her page
 *       deletes the post.
 *   <li>Carol's client can take more. Her subscription reads on from 500, in slices, in turn with
 *       others. It comes to the removal at 520, too. Then it is live again.
 * </ol>
 *
 * <p>{@link CatchUp} serves the subscriptions that are behind. Owned by the loop.
 */
public final class Fanout {
  private static final RoaringBitmap NOBODY = new RoaringBitmap();

  private final RecentEvents recent;
  private final CatchUp catchUp;
  private final BoostedPosts boosted;
  private Optional<NoticeRouter> router = Optional.empty();
  private long deliveries;

  /** For each author, the followers who have subscriptions, as of the newest index. */
  private final Int2ObjectHashMap<List<SubscribedUser>> byAuthor = new Int2ObjectHashMap<>();

  /** The same for each tag. */
  private final SetMultimap<String, SubscribedUser> byTag = LinkedHashMultimap.create();

  /**
   * For each group, the members' subscriptions that have asked for groups. See {@link Memberships}.
   */
  private final SetMultimap<Integer, Subscription> byGroup = LinkedHashMultimap.create();

  private final Map<Integer, SubscribedUser> readersByUser = new HashMap<>();

  /** A user who has subscriptions. */
  private static final class SubscribedUser {
    /** Memory for each followed user, here and in {@link #byAuthor}. */
    private static final long BYTES = 48;

    /** The users whom this user follows as of the newest index. */
    final RoaringBitmap followees = new RoaringBitmap();

    final int id;

    /** As of the newest index. */
    final TimelineSettings settings;

    /** The first subscription accounts for the memory that all of them share. */
    final List<Subscription> subscriptions = new ArrayList<>(1);

    /** See {@link #blocksOf}. Other threads read it, so each change makes a copy. */
    volatile RoaringBitmap blocks = NOBODY;

    SubscribedUser(int id) {
      this.id = id;
      this.settings = new TimelineSettings(id);
    }

    void addBlocks(List<Integer> users) {
      if (!users.isEmpty()) {
        RoaringBitmap more = blocks.clone();
        users.forEach(more::add);
        blocks = more;
      }
    }

    void holdShared() {
      subscriptions.get(0).hold(BYTES * followees.getCardinality() + settings.bytes());
    }

    void changeSettings(Runnable change) {
      long before = settings.bytes();
      change.run();
      if (!subscriptions.isEmpty()) {
        subscriptions.get(0).hold(settings.bytes() - before);
      }
    }
  }

  /**
   * Subscriptions with boosts, except those of the {@link NoticeRouter}. They learn of every
   * removed or edited post, because anybody may have boosted it.
   */
  private final Set<Subscription> withBoosts = new LinkedHashSet<>();

  /** The other subscriptions that learn of them, because they follow tags. */
  private final Set<Subscription> withTags = new LinkedHashSet<>();

  /** For each user, the subscription that the next {@link #subscribe} replaces. */
  private final Map<Integer, Subscription> receivers = new HashMap<>();

  Fanout(RecentEvents recent, OlderEvents older) {
    this.recent = recent;
    this.catchUp = new CatchUp(recent, older, this::tryDeliver);
    this.boosted = new BoostedPosts(recent, this::onReady);
  }

  /** Sets the source of boosted posts that are no longer among the recent events. */
  public void fetchBoostedPostsFrom(PostSource source) {
    boosted.fetchFrom(source);
  }

  void routeWith(NoticeRouter notices) {
    router = Optional.of(notices);
  }

  void leaveBroadcast(Subscription subscription) {
    subscription.isRouted = true;
    withBoosts.remove(subscription);
  }

  private Collection<Subscription> routed() {
    return router.map(NoticeRouter::subscriptions).orElse(List.of());
  }

  Stream<Subscription> followersOf(int author) {
    return Stream.ofNullable(byAuthor.get(author))
        .flatMap(List::stream)
        .flatMap(user -> user.subscriptions.stream());
  }

  /** Returns the subscriptions that follow one of these tags, or any tag if they are unknown. */
  Stream<Subscription> followersOfTags(Optional<List<String>> tags) {
    return tags.map(List::stream)
        .orElseGet(byTag.keySet()::stream)
        .flatMap(tag -> byTag.get(tag).stream())
        .flatMap(user -> user.subscriptions.stream());
  }

  /**
   * Opens a subscription to all posts behind the newest applied index. It replaces the previous one
   * that this method opened for the user. Delivers nothing before {@link #start}.
   *
   * @param followees see {@link #subscribeFrom}
   */
  public Subscription subscribe(Followees followees, Subscriber subscriber) {
    Subscription subscription =
        subscribeFrom(recent.lastIndex(), followees, Selection.POSTS, subscriber);
    Subscription earlier = receivers.put(followees.user(), subscription);
    if (earlier != null) {
      // Close the earlier one last, so that the new one takes over the memory that they share.
      close(earlier);
    }
    return subscription;
  }

  /**
   * Opens a further subscription of a user, behind an index. Delivers nothing before {@link
   * #start}.
   *
   * <p>It may lack posts of users whom the user followed at that index, but no longer follows.
   * Users who are muted now count as muted from the index on, until the timeline comes to a change.
   *
   * @param index at most the newest applied index
   * @param followees as of an applied index, behind which {@link RecentEvents} has all events
   */
  public Subscription subscribeFrom(
      long index, Followees followees, Selection selection, Subscriber subscriber) {
    int user = followees.user();
    NavigableMap<Long, TimelineEvent> changes = changes(followees);
    SubscribedUser subscribedUser = readersByUser.get(user);
    // All subscriptions of a user share the followees as of the newest index.
    if (subscribedUser == null) {
      subscribedUser = new SubscribedUser(user);
      readersByUser.put(user, subscribedUser);
      for (int author : followees.asOf(recent.lastIndex())) {
        follow(subscribedUser, author);
      }
      for (TimelineSettings.Update update : followees.settings()) {
        update(subscribedUser, update, followees::followedSince);
      }
      for (TimelineEvent event : changes.values()) {
        change(subscribedUser, event);
      }
    }
    subscribedUser.addBlocks(followees.blocked());
    subscribedUser.addBlocks(followees.blockers());
    if (selection.needsOwn()) {
      follow(subscribedUser, user);
    }
    TimelineSettings settings =
        selection.isPersonal() ? subscribedUser.settings : new TimelineSettings(user);
    // Each subscription also has its own, as of its position.
    Subscription subscription =
        new Subscription(index, followees, selection, settings, byGroup, subscriber);
    changes.headMap(index, true).values().forEach(subscription::change);
    changes.forEach(subscription.memberships::apply);
    changes.forEach(subscription.audiences::apply);
    subscribedUser.subscriptions.add(subscription);
    if (subscribedUser.subscriptions.size() == 1) {
      subscribedUser.holdShared();
    }
    if (selection.withBoosts()) {
      withBoosts.add(subscription);
    }
    trackTags(subscription);
    return subscription;
  }

  /** Returns the user's own changes that {@code followees} lacks, by index. */
  private NavigableMap<Long, TimelineEvent> changes(Followees followees) {
    NavigableMap<Long, TimelineEvent> changes = new TreeMap<>();
    long upTo = recent.lastIndex();
    long index = followees.index() + 1;
    while (index <= upTo) {
      index = recent.nextFor(followees.user(), NOBODY, index, upTo);
      if (index <= upTo) {
        changes.put(index, recent.event(index));
        index++;
      }
    }
    return changes;
  }

  /** Returns the index up to which the subscription has received everything, and nothing beyond. */
  public long position(Subscription subscription) {
    return subscription.live ? recent.lastIndex() : subscription.position;
  }

  /**
   * Returns a test for the ids of those who block the subscription's user, or whom that user
   * blocks. It follows the newest index while the user has subscriptions, and may include blocks
   * that have ended. Any thread may use it.
   */
  public IntPredicate blocksOf(Subscription subscription) {
    SubscribedUser subscribedUser = readersByUser.get(subscription.user);
    return other -> subscribedUser.blocks.contains(other);
  }

  /** Begins to deliver, with the event behind {@link Subscription#startIndex}. */
  public void start(Subscription subscription) {
    subscription.started = true;
    onReady(subscription);
  }

  /** Tells that the subscription's client may be able to take more. */
  public void onReady(Subscription subscription) {
    catchUp.wake(subscription);
  }

  /** Ends a subscription. It gets nothing more. A second call does nothing. */
  public void close(Subscription subscription) {
    if (subscription.closed) {
      return;
    }
    subscription.closed = true;
    subscription.live = false;
    subscription.memberships.close();
    subscription.audiences.close();
    subscription.follows = null;
    subscription.release();
    receivers.remove(subscription.user, subscription);
    withBoosts.remove(subscription);
    withTags.remove(subscription);
    SubscribedUser subscribedUser = readersByUser.get(subscription.user);
    boolean first = subscribedUser.subscriptions.get(0) == subscription;
    subscribedUser.subscriptions.remove(subscription);
    if (subscribedUser.subscriptions.isEmpty()) {
      readersByUser.remove(subscription.user);
      subscribedUser.settings.tags().forEach(tag -> byTag.remove(tag, subscribedUser));
      subscribedUser.followees.forEach((int author) -> forget(subscribedUser, author));
    } else if (first) {
      subscribedUser.holdShared();
    }
    catchUp.remove(subscription);
  }

  /**
   * Delivers a limited number of events to subscriptions that are behind. Returns whether more can
   * be delivered at once.
   */
  public boolean turn() {
    return catchUp.turn();
  }

  /**
   * Delivers the event at the newest index.
   *
   * @param tagsBefore for a notice: {@link RecentEvents#tagsOf} its post before this event
   */
  void onApplied(TimelineEvent event, Optional<List<String>> tagsBefore) {
    if (event instanceof TimelineEvent.Content content && content.isInGroup()) {
      offer(byGroup.get(event.subject()), event);
    } else if (event instanceof TimelineEvent.GroupChanged changed) {
      offer(byGroup.get(changed.group()), event);
    } else if (event instanceof TimelineEvent.GroupHidden changed) {
      offer(byGroup.get(changed.group()), event);
    } else if (event instanceof TimelineEvent.RoleChanged changed) {
      Optional.ofNullable(readersByUser.get(changed.user()))
          .ifPresent(user -> offer(user.subscriptions, event));
    } else if (event instanceof TimelineEvent.Removed removed) {
      onNotice(removed, tagsBefore);
      if (removed.withAuthor()) {
        onUserRemoved(removed);
      }
    } else if (event instanceof TimelineEvent.Edited edited) {
      edited.correction().ifPresent(correction -> boosted.correct(edited.post(), correction));
      onNotice(edited.withoutText(), tagsBefore);
    } else if (event instanceof TimelineEvent.Messaged message) {
      onMessage(message);
    } else if (event instanceof TimelineEvent.RecordChanged changed) {
      onRecordChanged(changed);
    } else if (event instanceof TimelineEvent.Blocked block) {
      change(block.user(), block);
      change(block.blocked(), block);
    } else if (event.subject() >= 0) {
      if (event instanceof TimelineEvent.Boosted boost
          && !(withBoosts.isEmpty() && routed().isEmpty())
          && byAuthor.containsKey(boost.user())) {
        // Fetch it for subscriptions that are behind, too. Otherwise they would wait at each boost.
        boosted.prepare(boost.post());
      }
      deliver(event.subject(), event);
      if (!byTag.isEmpty() && event instanceof TimelineEvent.Posted post) {
        deliverByTags(post);
      }
    } else if (event.subject() != TimelineEvent.NOBODY) {
      change(TimelineEvent.alone(event.subject()), event);
    }
  }

  /**
   * Delivers the newest event to the live subscriptions that want it, and updates the roles of all.
   */
  private void offer(Collection<Subscription> subscriptions, TimelineEvent event) {
    for (Subscription subscription : List.copyOf(subscriptions)) {
      if (subscription.live && subscription.wants(event)) {
        deliver(subscription, event);
      }
      if (!subscription.closed) {
        subscription.memberships.apply(recent.lastIndex(), event);
      }
    }
  }

  /** Delivers a post to those who follow one of its tags, but not its author. */
  private void deliverByTags(TimelineEvent.Posted post) {
    Set<SubscribedUser> readers = new LinkedHashSet<>();
    post.tags().forEach(tag -> readers.addAll(byTag.get(tag)));
    readers.removeIf(reader -> reader.followees.contains(post.author()));
    readers.forEach(reader -> offer(reader.subscriptions, post));
  }

  private void onMessage(TimelineEvent.Messaged message) {
    for (int user : message.people()) {
      SubscribedUser person = readersByUser.get(user);
      for (int i = 0; person != null && i < person.subscriptions.size(); i++) {
        Subscription subscription = person.subscriptions.get(i);
        if (message.isLeavingOf(user)) {
          subscription.seats.onLeft(message.talk());
        }
        if (subscription.live && subscription.wants(message)) {
          deliver(subscription, message);
        }
      }
    }
  }

  private void onRecordChanged(TimelineEvent.RecordChanged changed) {
    SubscribedUser owner = readersByUser.get(changed.owner());
    if (owner != null) {
      change(owner, changed);
      offer(owner.subscriptions, changed);
      // A subscriber may close its subscription in response.
      List.copyOf(owner.subscriptions)
          .forEach(open -> open.subscriber.onRecordChanged(changed.kind(), changed.key()));
    }
  }

  private void onNotice(TimelineEvent.Notice notice, Optional<List<String>> tagsBefore) {
    Optional<NoticeRouter> selective = router.filter(NoticeRouter::isSelective);
    if (selective.isPresent() && notice.withAuthor()) {
      offer(
          followersOf(notice.author())
              .filter(one -> !one.isRouted && one.follows.contains(notice.author()))
              .toList(),
          notice);
    } else {
      deliver(notice.author(), notice);
    }
    Collection<Subscription> few = selective.isPresent() ? List.of() : routed();
    for (Subscription subscription : Iterables.concat(withBoosts, withTags, few)) {
      if (subscription.live && !subscription.follows.contains(notice.author())) {
        deliver(subscription, notice);
      }
    }
    selective.ifPresent(notices -> notices.route(recent.lastIndex(), notice, tagsBefore));
  }

  private void onUserRemoved(TimelineEvent.Removed removed) {
    int author = removed.author();
    // The author may have posted in any group.
    offer(
        byGroup.values().stream()
            .filter(one -> !one.wantsAllNotices() && !one.follows.contains(author))
            .distinct()
            .toList(),
        removed);
    if (readersByUser.containsKey(author)) {
      List.copyOf(readersByUser.get(author).subscriptions)
          .forEach(s -> s.subscriber.onUserRemoved());
    }
    // Removing the followers one by one would search their list once for each.
    List<SubscribedUser> readers = byAuthor.remove(author);
    if (readers != null) {
      for (SubscribedUser subscribedUser : readers) {
        change(subscribedUser, removed);
      }
    }
  }

  /** Returns how many posts were delivered to subscriptions since the start. */
  public long deliveries() {
    return deliveries;
  }

  private void deliver(int author, TimelineEvent event) {
    List<SubscribedUser> readers = byAuthor.get(author);
    if (readers == null) {
      return;
    }
    for (SubscribedUser subscribedUser : readers.toArray(SubscribedUser[]::new)) {
      for (int i = 0; i < subscribedUser.subscriptions.size(); i++) {
        Subscription subscription = subscribedUser.subscriptions.get(i);
        if (subscription.live && subscription.admits(author, event)) {
          deliver(subscription, event);
        }
      }
    }
  }

  /** Delivers the event at the newest index to a live subscription, or lets it fall behind. */
  private void deliver(Subscription subscription, TimelineEvent event) {
    if (!tryDeliver(subscription, recent.lastIndex(), event)) {
      subscription.lagFrom(recent.lastIndex() - 1);
    }
  }

  private boolean tryDeliver(Subscription subscription, long index, TimelineEvent event) {
    boolean isPossible = subscription.subscriber.isReady() && isHere(index, event, subscription);
    if (isPossible) {
      deliver(subscription, index, event);
    }
    return isPossible;
  }

  /** Hands an event to a client. Every event passes here, whether it is live or replayed. */
  void deliver(Subscription subscription, long index, TimelineEvent event) {
    try {
      dispatch(subscription, index, event);
    } catch (RuntimeException e) {
      subscription.subscriber.onDeliveryFailed(e);
    }
  }

  private void dispatch(Subscription subscription, long index, TimelineEvent event) {
    if (subscription.changesGroups(event)) {
      subscription.subscriber.deliverGroupsChanged(index);
    }
    if (!subscription.mayRead(event)) {
      return;
    }
    if (event instanceof TimelineEvent.Posted post) {
      subscription.deliver(index, post);
      deliveries++;
    } else if (event instanceof TimelineEvent.Boosted boost) {
      boosted.get(boost.post()).ifPresent(post -> subscription.deliver(index, boost, post));
      deliveries++;
    } else if (event instanceof TimelineEvent.Unboosted unboosted) {
      subscription.subscriber.deliverNotice(index, unboosted.notice());
    } else if (event instanceof TimelineEvent.Edited edit) {
      subscription.subscriber.deliverEdit(index, edit);
    } else if (event instanceof TimelineEvent.Notice notice) {
      subscription.subscriber.deliverNotice(index, notice.notice());
    } else if (event instanceof TimelineEvent.Messaged message) {
      subscription.deliver(index, message);
    }
  }

  /**
   * Returns whether the boosted post, the seat or the edit is known, if the event needs one. If
   * not, the subscription waits for it.
   */
  private boolean isHere(long index, TimelineEvent event, Subscription subscription) {
    if (event instanceof TimelineEvent.Posted post) {
      return post.isPublic()
          || !subscription.mayRead(post)
          || subscription.edits.isPassed(index, post, () -> onReady(subscription));
    }
    if (event instanceof TimelineEvent.Messaged message && subscription.needsSeat(message)) {
      return subscription.seats.isKnown(message.talk(), () -> onReady(subscription));
    }
    return !(event instanceof TimelineEvent.Boosted boost)
        || boosted.isHere(boost.post(), subscription);
  }

  private void change(int user, TimelineEvent event) {
    SubscribedUser subscribedUser = readersByUser.get(user);
    if (subscribedUser != null) {
      change(subscribedUser, event);
    }
  }

  /**
   * Applies an event that may change whom a user follows, mutes or blocks, or the user's settings.
   */
  private void change(SubscribedUser subscribedUser, TimelineEvent event) {
    if (event instanceof TimelineEvent.Followed follow) {
      follow(subscribedUser, follow.followee());
    } else if (event instanceof TimelineEvent.Unfollowed unfollow) {
      unfollow(subscribedUser, unfollow.followee());
    } else if (event instanceof TimelineEvent.RecordChanged changed) {
      changed
          .update()
          .ifPresent(update ->
              update(subscribedUser, update, index -> subscribedUser.followees::contains));
    } else if (event instanceof TimelineEvent.Removed removed && removed.withAuthor()) {
      unfollow(subscribedUser, removed.author());
    } else if (event instanceof TimelineEvent.Blocked block && !block.off()) {
      int other = block.other(subscribedUser.id);
      if (other != TimelineEvent.NOBODY) {
        unfollow(subscribedUser, other);
        subscribedUser.addBlocks(List.of(other));
      }
    }
    for (Subscription subscription : subscribedUser.subscriptions) {
      subscription.audiences.apply(recent.lastIndex(), event);
      if (subscription.live) {
        subscription.change(event);
      }
    }
  }

  private void update(
      SubscribedUser owner, TimelineSettings.Update update, ListRule.Follows follows) {
    owner.settings.tags().forEach(tag -> byTag.remove(tag, owner));
    owner.changeSettings(() -> owner.settings.apply(update, follows));
    owner.settings.tags().forEach(tag -> byTag.put(tag, owner));
    owner.subscriptions.forEach(this::trackTags);
  }

  private void trackTags(Subscription subscription) {
    if (subscription.followsTags() && !subscription.selection.withBoosts()) {
      withTags.add(subscription);
    } else {
      withTags.remove(subscription);
    }
  }

  private void follow(SubscribedUser subscribedUser, int author) {
    if (subscribedUser.followees.checkedAdd(author)) {
      byAuthor.computeIfAbsent(author, (int first) -> new ArrayList<>(1)).add(subscribedUser);
    }
  }

  private void unfollow(SubscribedUser subscribedUser, int author) {
    if (subscribedUser.followees.checkedRemove(author)) {
      subscribedUser.changeSettings(() -> subscribedUser.settings.onUnfollowed(author));
      forget(subscribedUser, author);
    }
  }

  private void forget(SubscribedUser subscribedUser, int author) {
    // The list is gone while the author is being removed.
    List<SubscribedUser> all = byAuthor.get(author);
    if (all != null && all.remove(subscribedUser) && all.isEmpty()) {
      byAuthor.remove(author);
    }
  }
}
