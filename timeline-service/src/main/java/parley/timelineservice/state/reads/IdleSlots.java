package parley.timelineservice.state.reads;

import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;

/**
 * Tells the slots that change a community from those that need no backup. Even an idle community
 * logs restarts, and the ticks of the retention clock. Any thread may call it.
 */
public record IdleSlots(TimelineReads reads) {
  private static final int SCAN_BYTES = 16 << 10;

  /** Returns the last slot, from {@code afterSlot} to {@code upToSlot}, before the first change. */
  public long idleUpTo(long afterSlot, long upToSlot) {
    long idle = afterSlot;
    for (long before = -1; before < idle && idle < upToSlot; ) {
      before = idle;
      for (TimelineReads.Slot slot : reads.slots(idle + 1, SCAN_BYTES)) {
        if (!isIdle(slot)) {
          return idle;
        }
        idle = slot.slot();
      }
    }
    return idle;
  }

  /** Returns whether a copy that ends with this slot has every change that is applied now. */
  public boolean hasAllChanges(long lastSlot) {
    // A log that is shorter than the copy still catches up, or belongs to another history.
    return (lastSlot == 0 || !reads.slots(lastSlot, 1).isEmpty())
        && reads.slots(idleUpTo(lastSlot, Long.MAX_VALUE) + 1, 1).isEmpty();
  }

  private static boolean isIdle(TimelineReads.Slot slot) {
    return EntryCodec.decode(slot.entries()).stream()
        .map(Entry::command)
        .allMatch(command ->
            command instanceof Command.Register || command instanceof Command.SetRetentionClock);
  }
}
