package parley.frontend.delivery;

import org.agrona.collections.Long2LongHashMap;
import parley.log.ReadRule;

/**
 * Knows whose followers-only threads the user of one subscription reads. Like {@link Memberships},
 * it follows the newest applied index even while the subscription is behind. It keeps every follow,
 * because any account may be locked later. Owned by the loop.
 */
final class Audiences {
  private static final long FOLLOW_BYTES = 40;
  private static final float LOAD_FACTOR = 0.75f;

  private final Subscription subscription;
  private final Long2LongHashMap afterByOwner;

  Audiences(Subscription subscription, Followees followees) {
    this.subscription = subscription;
    int owners = subscription.selection.withGroups() ? followees.ids().length + 1 : 0;
    afterByOwner =
        new Long2LongHashMap((int) (owners / LOAD_FACTOR) + 1, LOAD_FACTOR, ReadRule.NO_THREADS);
    for (int i = 0; i < followees.ids().length; i++) {
      set(followees.ids()[i], followees.since()[i]);
    }
    followees.approved().forEach(owner -> set(owner, 0));
    set(subscription.user, 0);
  }

  /** See {@link ReadRule.Facts#readsThreadsAfter}. */
  long readsThreadsAfter(int owner) {
    return afterByOwner.get(owner);
  }

  /** Applies the event at an index, if it begins or ends a follow of the user. */
  void apply(long index, TimelineEvent event) {
    int user = subscription.user;
    if (event instanceof TimelineEvent.Followed follow && follow.follower() == user) {
      set(follow.followee(), follow.approved() ? 0 : index);
    } else if (event instanceof TimelineEvent.Unfollowed unfollow && unfollow.follower() == user) {
      end(unfollow.followee());
    } else if (event instanceof TimelineEvent.Blocked block && !block.off()) {
      end(block.other(user));
    } else if (event instanceof TimelineEvent.Removed removed && removed.withAuthor()) {
      end(removed.author());
    }
  }

  /** Frees the memory, because others may still refer to the closed subscription. */
  void close() {
    afterByOwner.clear();
    afterByOwner.compact();
  }

  private void set(int owner, long after) {
    if (subscription.selection.withGroups()
        && afterByOwner.put(owner, after) == ReadRule.NO_THREADS) {
      subscription.hold(FOLLOW_BYTES);
    }
  }

  private void end(int owner) {
    if (afterByOwner.remove(owner) != ReadRule.NO_THREADS) {
      subscription.hold(-FOLLOW_BYTES);
    }
  }
}
