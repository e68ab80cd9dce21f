package parley.frontend.delivery;

import java.util.HashMap;
import java.util.Map;

/**
 * Knows in which talks the user of one subscription has a seat now. A message names the people who
 * had one at its index, and a subscription that is behind comes to it later. Example ({@code
 * LiveMessagesTest}):
 *
 * <ol>
 *   <li>Alice writes to Carol at index 500. Carol's phone is off, with its cursor at 499.
 *   <li>Carol leaves the talk at 520, on another device.
 *   <li>The phone comes back. Its subscription stops before 500, and asks a replica for the seat.
 *       There is none, so the phone gets only the notice at 520.
 * </ol>
 *
 * <p>Each talk costs one question. Nobody comes back to a talk, so only leaving changes an answer.
 * Owned by the loop.
 */
final class Seats {
  private static final long SEAT_BYTES = 64;

  private enum Seat {
    ASKED,
    TAKEN,
    NONE
  }

  private final Subscription subscription;
  private final Map<Long, Seat> byTalk = new HashMap<>();

  Seats(Subscription subscription) {
    this.subscription = subscription;
  }

  /** Returns whether {@link #has} knows this talk. If not, {@code onKnown} runs once it does. */
  boolean isKnown(long talk, Runnable onKnown) {
    if (byTalk.putIfAbsent(talk, Seat.ASKED) == null) {
      subscription.hold(SEAT_BYTES);
      subscription.subscriber.readSeat(
          talk,
          isTaken -> {
            // The user may have left while the answer was on its way.
            byTalk.replace(talk, Seat.ASKED, isTaken ? Seat.TAKEN : Seat.NONE);
            onKnown.run();
          });
    }
    return byTalk.get(talk) != Seat.ASKED;
  }

  boolean has(long talk) {
    return byTalk.get(talk) == Seat.TAKEN;
  }

  /** The user has left a talk at the newest index, wherever the subscription is. */
  void onLeft(long talk) {
    byTalk.replace(talk, Seat.NONE);
  }
}
