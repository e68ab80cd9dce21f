package parley.frontend.delivery;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

/**
 * Replays the timeline to subscriptions that are behind, until they are live again. They take
 * turns, one slice each, and read from {@link RecentEvents} or {@link OlderEvents}. Owned by the
 * loop.
 */
final class CatchUp {
  private static final int SLICE_EVENTS = 4_096;
  private static final int SLICE_POSTS = 128;
  private static final int SLICES_PER_TURN = 16;

  /** Hands events to clients. */
  interface Delivery {
    /** Returns false if the event must wait. The subscription is then woken later. */
    boolean tryDeliver(Subscription subscription, long index, TimelineEvent event);
  }

  private final RecentEvents recent;
  private final OlderEvents older;
  private final Delivery delivery;
  private final Queue<Subscription> runnable = new ArrayDeque<>();
  private int postsInSlice;

  CatchUp(RecentEvents recent, OlderEvents older, Delivery delivery) {
    this.recent = recent;
    this.older = older;
    this.delivery = delivery;
    older.onRead(this::wake);
  }

  /** Gives a subscription a turn, if it is behind. */
  void wake(Subscription subscription) {
    if (subscription.started
        && !subscription.live
        && !subscription.closed
        && !subscription.queued) {
      subscription.queued = true;
      runnable.add(subscription);
    }
  }

  /** Forgets a closed subscription. */
  void remove(Subscription subscription) {
    older.cancel(subscription);
  }

  /** Delivers a few slices. Returns whether more can be delivered at once. */
  boolean turn() {
    for (int i = 0; i < SLICES_PER_TURN && !runnable.isEmpty(); i++) {
      Subscription subscription = runnable.remove();
      subscription.queued = false;
      if (!subscription.closed && !subscription.live && deliverSlice(subscription)) {
        wake(subscription);
      }
    }
    return !runnable.isEmpty();
  }

  /** Returns false if the subscription must wait. */
  private boolean deliverSlice(Subscription subscription) {
    long last = Math.min(recent.lastIndex(), subscription.position + SLICE_EVENTS);
    postsInSlice = 0;
    while (subscription.position < last && postsInSlice < SLICE_POSTS) {
      boolean isRecent = subscription.position + 1 >= recent.firstIndex();
      if (!(isRecent ? replayRecent(subscription, last) : replayOlder(subscription, last))) {
        return false;
      }
    }
    subscription.live = subscription.position == recent.lastIndex();
    if (subscription.live) {
      subscription.subscriber.onCaughtUp();
    }
    return true;
  }

  private boolean replayRecent(Subscription subscription, long last) {
    // A subject names no tags, so their followers look at each event.
    LongUnaryOperator next =
        subscription.followsTags()
            ? LongUnaryOperator.identity()
            : index -> recent.nextFor(subscription.user, subscription.follows, index, last);
    return replay(subscription, last, next, recent::event);
  }

  private boolean replayOlder(Subscription subscription, long last) {
    Optional<AppliedRun> found = older.runAt(subscription.position + 1);
    if (found.isEmpty()) {
      if (subscription.subscriber.isReady()) {
        older.request(subscription);
      }
      return false;
    }
    AppliedRun run = found.get();
    return replay(
        subscription, Math.min(last, run.lastIndex()), LongUnaryOperator.identity(), run::event);
  }

  /**
   * Delivers up to an index, or until the slice is full. Returns false if an event must wait.
   *
   * @param next returns the next relevant index, from a given one on
   */
  private boolean replay(
      Subscription subscription,
      long last,
      LongUnaryOperator next,
      LongFunction<TimelineEvent> events) {
    while (subscription.position < last && postsInSlice < SLICE_POSTS) {
      long index = next.applyAsLong(subscription.position + 1);
      subscription.position = index - 1;
      if (index > last) {
        break;
      }
      TimelineEvent event = events.apply(index);
      if (subscription.wants(event)) {
        if (!delivery.tryDeliver(subscription, index, event)) {
          return false;
        }
        postsInSlice++;
      }
      subscription.pass(event);
    }
    return true;
  }
}
