package parley.timelineservice.store.tables;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Write;

/** Holds the batches of slots that are written and not flushed yet. Any thread may call it. */
final class UnflushedSlots {

  private final NavigableMap<Long, AcceptedBatch> slots = new ConcurrentSkipListMap<>();

  /** Puts the batch of this write into its slot, if it has one. */
  void add(Write write) {
    AcceptedBatch held = held(write);
    if (held != null) {
      slots.put(held.slot(), held);
    }
  }

  /** Forgets the batch of a flushed write, unless its slot has a newer one. */
  void flushed(Write write) {
    AcceptedBatch held = held(write);
    if (held != null) {
      slots.computeIfPresent(held.slot(), (slot, newest) -> isSame(newest, held) ? null : newest);
    }
  }

  private static boolean isSame(AcceptedBatch one, AcceptedBatch other) {
    return one.batch() == other.batch() && one.epoch().equals(other.epoch());
  }

  /** Returns the batch that a write puts into a slot, or null. */
  static AcceptedBatch held(Write write) {
    if (write instanceof Write.Accepted accepted) {
      return new AcceptedBatch(accepted.slot(), accepted.epoch(), accepted.batch());
    }
    return write instanceof Write.Copied copied
        ? new AcceptedBatch(copied.slot(), copied.epoch(), copied.batch())
        : null;
  }

  /**
   * Returns the first slot after this one that is here; {@code Long.MAX_VALUE} if there is none.
   */
  long firstBehind(long slot) {
    Long first = slots.higherKey(slot);
    return first == null ? Long.MAX_VALUE : first;
  }

  /**
   * Returns batches from this slot on, without a gap, until {@code maxBytes} are reached. The first
   * one always comes. Returns none if the first slot is not here.
   */
  List<AcceptedBatch> read(long fromSlot, long upToSlot, long maxBytes) {
    List<AcceptedBatch> found = new ArrayList<>();
    long bytes = 0;
    for (AcceptedBatch next : slots.tailMap(fromSlot).values()) {
      bytes += next.batch().bytes().length;
      boolean fits = found.isEmpty() || bytes <= maxBytes;
      if (next.slot() != fromSlot + found.size() || next.slot() > upToSlot || !fits) {
        break;
      }
      found.add(next);
    }
    return found;
  }
}
