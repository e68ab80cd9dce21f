package parley.frontend.delivery;

import java.util.List;
import java.util.function.Consumer;
import parley.log.RecordKind;

/** Takes the posts of a subscription. Called on the loop only. */
public interface Subscriber {

  /**
   * Returns whether the client can take another post without a queue. After false, call {@link
   * Fanout#onReady} once it can.
   */
  boolean isReady();

  /**
   * Takes a post.
   *
   * @param index the index of the post
   */
  void deliver(long index, TimelineEvent.Posted post, Destinations to);

  /**
   * Takes a post that a user has boosted. Only subscriptions with boosts get one.
   *
   * @param index the index of the boost
   */
  void deliverBoost(
      long index, TimelineEvent.Boosted boost, TimelineEvent.Posted post, Destinations to);

  /**
   * Takes the notice that posts or a boost were removed, or that a post was edited. Ignores it if
   * the client's interface has none.
   *
   * @param index the index of the removal or the edit
   */
  void deliverNotice(long index, byte[] notice);

  /** Takes the edit at this index. */
  default void deliverEdit(long index, TimelineEvent.Edited edit) {
    deliverNotice(index, edit.notice());
  }

  /**
   * Takes what has happened in a talk. Only subscriptions with messages get it.
   *
   * @param others the people beside its author whom the reader may see
   */
  void deliverMessage(long index, TimelineEvent.Messaged message, List<String> others);

  /**
   * Asks a replica whether the user has a seat in a talk. Only subscriptions with messages do this.
   *
   * @param then called once, on the loop, unless the subscription has ended. The answer is at least
   *     as new as this frontend's timeline
   */
  void readSeat(long talk, Consumer<Boolean> then);

  /** Answers {@link parley.log.ReadRule#supervisesTalks} as of the newest applied index. */
  default boolean supervisesTalks() {
    return false;
  }

  /**
   * The user's roles, or the settings of one of the user's groups, have changed at this index. Only
   * subscriptions with groups get it.
   */
  default void deliverGroupsChanged(long index) {}

  /**
   * Continues once this frontend has applied all that was committed before this call. Only
   * subscriptions with groups need it.
   *
   * @param then called once, on the loop, unless the subscription has ended
   */
  default void whenCurrent(Runnable then) {
    throw new UnsupportedOperationException("this subscriber has no groups");
  }

  /** The subscription is live: for the first time, or after it had fallen behind. */
  default void onCaughtUp() {}

  /** Adds to the memory that is held because of this client; a negative number frees some. */
  void hold(long bytes);

  /** The user was removed. This ends the subscription. */
  void onUserRemoved();

  /**
   * A record of the user has changed at the newest index. The call comes before any later event is
   * delivered, also if the subscription is behind.
   */
  default void onRecordChanged(RecordKind kind, long key) {}

  /** Takes the exception of a delivery. It may close the subscription only in a later task. */
  default void onDeliveryFailed(RuntimeException why) {
    throw why;
  }

  /** Ends the subscription, in a later task, because no replica can read its next events. */
  void onBacklogDamaged();
}
