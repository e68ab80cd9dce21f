package parley.frontend.delivery;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.loop.Pacer;

/**
 * Sends the edits and deletions of strangers only to the subscriptions that may show the post. It
 * serves those with {@code fewer_notices}. Example ({@code NoticeRouterTest}):
 *
 * <ol>
 *   <li>Bob has boosted Sam's post 500. Ann follows Bob, and may have loaded it from any host.
 *   <li>Sam edits it at 900. {@link Fanout} tells his followers, and goes on with 901.
 *   <li>A replica names Bob as the only booster. Ann gets the notice, with the cursor 901.
 * </ol>
 *
 * <p>A subscription that is behind replays all notices instead. Owned by the loop.
 */
public final class NoticeRouter {
  /** Up to this many subscriptions get every notice at once, without a question to a replica. */
  static final int BROADCAST_MAX = 64;

  private static final int SUBSCRIPTIONS_PER_SECOND = 2_500;

  /** Further notices go to everybody while this many wait for a replica. */
  private static final int UNROUTED_MAX = 16_384;

  private static final int OWED_BYTES = 16;

  /** Covers the pacing of a full frontend, and a client's move to another host. */
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final int REPEATED_MAX = 64;

  /** Asks a replica how a post has spread. */
  public interface Source {
    /**
     * @param then called once, in a later task, with the ids of the post's boosters; empty if any
     *     stream may show the post, or if no replica has answered
     */
    void boosters(long post, long asOfIndex, Consumer<Optional<List<Integer>>> then);
  }

  /**
   * @param tags the post's hashtags before the notice; empty if they are unknown
   */
  private record Change(long index, TimelineEvent.Notice notice, Optional<List<String>> tags) {}

  private record Paced(Change change, long sinceNanos) {}

  private final FrontendLoop loop;
  private final Fanout fanout;
  private final Source source;
  private final Pacer<Subscription> pacer;
  private final SetMultimap<String, Subscription> byUser = LinkedHashMultimap.create();
  private final Multiset<String> wantingAll = HashMultiset.create();

  /** The first one is at the replica. */
  private final Queue<Change> unrouted = new ArrayDeque<>();

  /** The notices that wait for their turn, or for a slow client. They count as its memory. */
  private final Map<Subscription, Queue<Change>> owed = new HashMap<>();

  /** The newest notices with a large audience. */
  private final Queue<Paced> paced = EvictingQueue.create(REPEATED_MAX);

  /** Creates the one router of a fanout. */
  public NoticeRouter(FrontendLoop loop, Fanout fanout, Source source) {
    this.loop = loop;
    this.fanout = fanout;
    this.source = source;
    this.pacer = new Pacer<>(loop, SUBSCRIPTIONS_PER_SECOND, () -> true, this::send);
    fanout.routeWith(this);
  }

  /** Takes a new subscription with boosts out of the broadcast. */
  public void add(String user, Subscription subscription) {
    byUser.put(user, subscription);
    fanout.leaveBroadcast(subscription);
  }

  /**
   * Repeats the recent paced notices for an added subscription that resumes at a cursor. The cursor
   * may have passed them while they waited, at any host.
   */
  public void onResumed(Subscription subscription) {
    paced.removeIf(one -> loop.nanoTime() - one.sinceNanos > REPEAT_NANOS);
    paced.forEach(one -> owe(one.change, List.of(subscription)));
  }

  /** Forgets a closed subscription. Does nothing if it was never added. */
  public void remove(String user, Subscription subscription) {
    byUser.remove(user, subscription);
    owed.remove(subscription);
    pacer.remove(subscription);
  }

  /** Sends a user the notices of all public posts, until {@link #narrow} was called as often. */
  public void widen(String user) {
    wantingAll.add(user);
  }

  /** Ends one {@link #widen}. */
  public void narrow(String user) {
    wantingAll.remove(user);
  }

  /** Tells that the subscription's client may be able to take more. */
  public void onReady(Subscription subscription) {
    if (owed.containsKey(subscription)) {
      pacer.add(subscription);
    }
  }

  boolean isSelective() {
    return byUser.size() > BROADCAST_MAX;
  }

  Collection<Subscription> subscriptions() {
    return byUser.values();
  }

  /**
   * Routes the notice at the newest index. That of a deleted account also goes to its followers.
   */
  void route(long index, TimelineEvent.Notice notice, Optional<List<String>> tags) {
    if (!notice.isPublic()) {
      return; // neither a boost nor a hashtag brings a followers-only post
    }
    Change change = new Change(index, notice, tags);
    if (notice.withAuthor() || unrouted.size() == UNROUTED_MAX) {
      owe(change, subscriptions());
      return;
    }
    unrouted.add(change);
    if (unrouted.size() == 1) {
      ask(change);
    }
  }

  private void ask(Change change) {
    source.boosters(
        change.notice.post(),
        change.index,
        boosters -> {
          owe(change, boosters.map(ids -> audience(change, ids)).orElseGet(this::subscriptions));
          unrouted.remove();
          if (!unrouted.isEmpty()) {
            ask(unrouted.element());
          }
        });
  }

  private Collection<Subscription> audience(Change change, List<Integer> boosters) {
    Set<Subscription> audience = new LinkedHashSet<>();
    boosters.stream().flatMap(fanout::followersOf).forEach(audience::add);
    fanout.followersOfTags(change.tags).forEach(audience::add);
    wantingAll.elementSet().forEach(user -> audience.addAll(byUser.get(user)));
    return audience;
  }

  private void owe(Change change, Collection<Subscription> audience) {
    if (audience.size() > BROADCAST_MAX) {
      paced.add(new Paced(change, loop.nanoTime()));
    }
    for (Subscription subscription : List.copyOf(audience)) {
      if (subscription.isRouted
          && !subscription.closed
          && fanout.position(subscription) >= change.index
          && (change.notice.withAuthor()
              || !subscription.follows.contains(change.notice.author()))) {
        owed.computeIfAbsent(subscription, _ -> new ArrayDeque<>()).add(change);
        subscription.hold(OWED_BYTES);
        pacer.add(subscription);
      }
    }
  }

  private void send(Subscription subscription) {
    while (owed.containsKey(subscription) && subscription.subscriber.isReady()) {
      Queue<Change> changes = owed.get(subscription);
      TimelineEvent.Notice notice = changes.remove().notice;
      if (changes.isEmpty()) {
        owed.remove(subscription);
      }
      subscription.hold(-OWED_BYTES);
      // The notice's own index would move the client's cursor back.
      fanout.deliver(subscription, fanout.position(subscription), notice);
    }
  }
}
