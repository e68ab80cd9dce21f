package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import parley.proto.store.LogSlots;
import parley.timelineservice.backup.file.SlotReceiver;

/**
 * Follows one copy of a log to its moving end, over any number of calls. It holds back the slots
 * that were written during the copy, so that it catches up even if its receiver is a slow pipe.
 */
final class LogCopy implements SlotReceiver {
  private final SlotReceiver to;
  private final long heldBytesMax;
  private final List<LogSlots> held = new ArrayList<>();
  private long heldBytes;
  private long nextSlot;

  /** The end that the first chunk has named; -1 before it. */
  private long firstEnd = -1;

  private long end;

  /** The slots that were missing when the buffer was last full. */
  private long backlog = Long.MAX_VALUE;

  LogCopy(SlotReceiver to, long heldBytesMax) {
    this(to, heldBytesMax, 1, 0);
  }

  /** Continues an earlier copy, which needs the slots up to {@code end} to be consistent. */
  LogCopy(SlotReceiver to, long heldBytesMax, long fromSlot, long end) {
    this.nextSlot = fromSlot;
    this.end = end;
    this.to = to;
    this.heldBytesMax = heldBytesMax;
  }

  @Override
  public void onSlots(LogSlots chunk) throws IOException {
    // A service that has restarted may name a lower end than its earlier chunks need.
    end = Math.max(end, chunk.getUpToSlot());
    firstEnd = firstEnd < 0 ? end : firstEnd;
    nextSlot += chunk.getSlotsCount();
    held.add(chunk);
    heldBytes += chunk.getSerializedSize();
    if (nextSlot <= firstEnd) {
      flush();
    } else if (heldBytes > heldBytesMax) {
      if (missingSlots() >= backlog) {
        throw new IOException(
            "the log grows faster than it is copied, and the copy is %d slots behind; write to a faster disk or pipe, or try again under less load"
                .formatted(missingSlots()));
      }
      backlog = missingSlots();
      flush();
    }
  }

  /** Passes on the slots that are held back. */
  void flush() throws IOException {
    for (LogSlots chunk : held) {
      to.onSlots(chunk);
    }
    held.clear();
    heldBytes = 0;
  }

  long nextSlot() {
    return nextSlot;
  }

  /** Returns how many more slots the copy needs to be consistent. */
  long missingSlots() {
    return end + 1 - nextSlot;
  }
}
