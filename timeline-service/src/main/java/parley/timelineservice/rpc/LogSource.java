package parley.timelineservice.rpc;

import com.google.common.primitives.Longs;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import parley.proto.store.LogSlots;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Yields applied slots in chunks, until they are the state of one index. There is at least one
 * chunk, which may be empty. The log is erased in place, so the end moves (BackupSnapshotTest):
 *
 * <ol>
 *   <li>A copy begins at slot 900. Ann's password is in slot 700.
 *   <li>Slot 905 sets a new password, and its flush erases the old one.
 *   <li>The copy reads zeros in slot 700, so it must continue to slot 905.
 * </ol>
 *
 * <p>The end moves with flushes, not with each slot, so a reader that outpaces the writers gets
 * there. If this replica has not applied the end yet, the stream stops early. For one thread at a
 * time.
 */
public final class LogSource implements PacedStream.Source<LogSlots> {

  static final int CHUNK_BYTES = 192 * 1024;

  private final TimelineReads reads;
  private final LongSupplier copiedFromSlot;
  private final Runnable admission;
  // Every slot below this one was yielded.
  private long nextSlot;
  private long upToSlot;
  private boolean begun;
  private boolean lags;

  /**
   * @param upToSlot the earliest end
   * @param copiedFromSlot the last slot whose erasures may have come with slots from peers
   * @param admission throws if the caller may not have the log; may block on the disk
   */
  LogSource(
      TimelineReads reads,
      long fromSlot,
      long upToSlot,
      LongSupplier copiedFromSlot,
      Runnable admission) {
    this.reads = reads;
    this.nextSlot = fromSlot;
    this.upToSlot = upToSlot;
    this.copiedFromSlot = copiedFromSlot;
    this.admission = admission;
  }

  /** Returns a replica's log from a slot on, for a reader in the same process. */
  public static LogSource of(
      TimelineReads reads, long fromSlot, long upToSlot, LongSupplier copiedFromSlot) {
    return new LogSource(reads, fromSlot, upToSlot, copiedFromSlot, () -> {});
  }

  @Override
  public Optional<LogSlots> next() {
    if (ended()) {
      return Optional.empty();
    }
    if (!begun) {
      admission.run();
      begun = true;
    }
    LogSlots.Builder chunk = LogSlots.newBuilder();
    if (nextSlot <= upToSlot) {
      List<TimelineReads.Slot> slots = reads.slots(nextSlot, CHUNK_BYTES);
      lags = slots.isEmpty();
      // Only after the read, because a flush may have begun during it.
      upToSlot = Longs.max(upToSlot, reads.erasingSlot(), copiedFromSlot.getAsLong());
      for (TimelineReads.Slot slot : slots) {
        if (slot.slot() <= upToSlot) {
          chunk.addSlots(StoreCodec.toProto(slot));
          nextSlot = slot.slot() + 1;
        }
      }
    }
    return Optional.of(chunk.setUpToSlot(upToSlot).setLogHash(reads.hashAt(nextSlot - 1)).build());
  }

  @Override
  public boolean ended() {
    return begun && (lags || nextSlot > upToSlot);
  }
}
