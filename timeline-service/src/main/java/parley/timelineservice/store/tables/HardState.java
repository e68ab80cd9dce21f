package parley.timelineservice.store.tables;

import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;

/**
 * The acceptor's promise and committed slot, and whether it votes: a part of the one row of table
 * {@code replica}. Promise and committed slot never fall. A write that would lower one comes from a
 * broken core, and stops the replica.
 */
public record HardState(boolean voter, Epoch promised, long committedSlot) {

  static final HardState NEW = new HardState(false, Epoch.NONE, 0);

  /** Returns the hard state once this write is durable. */
  public HardState after(Write write) {
    if (write instanceof Write.Promised w) {
      return promising(w.epoch());
    }
    if (write instanceof Write.Accepted w) {
      return new HardState(
          voter, Epoch.max(promised, w.epoch()), Math.max(committedSlot, w.committedSlot()));
    }
    if (write instanceof Write.Committed w) {
      return committing(w.committedSlot());
    }
    if (write instanceof Write.Copied w) {
      if (w.slot() != committedSlot + 1) {
        throw new IllegalStateException(
            "slot " + w.slot() + " copied behind the committed slot " + committedSlot);
      }
      return new HardState(voter, Epoch.max(promised, w.epoch()), w.slot());
    }
    if (write instanceof Write.Formed) {
      return new HardState(true, promised, committedSlot);
    }
    if (write instanceof Write.BecameVoter w) {
      return new HardState(true, promising(w.promised()).promised, committedSlot);
    }
    throw new IllegalStateException("unknown write: " + write);
  }

  private HardState promising(Epoch epoch) {
    if (promised.above(epoch)) {
      throw new IllegalStateException("promise of " + epoch + " after one of " + promised);
    }
    return new HardState(voter, epoch, committedSlot);
  }

  private HardState committing(long slot) {
    if (slot < committedSlot) {
      throw new IllegalStateException(
          "committed slot " + slot + " after the committed slot " + committedSlot);
    }
    return new HardState(voter, promised, slot);
  }
}
