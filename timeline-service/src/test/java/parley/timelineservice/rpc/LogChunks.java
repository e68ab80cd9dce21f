package parley.timelineservice.rpc;

import java.util.Optional;
import java.util.function.Supplier;
import parley.proto.store.LogSlots;
import parley.timelineservice.state.reads.TimelineReads;

/** Gives tests of other packages the messages of a CopyLog call, without a network. */
public final class LogChunks {
  private LogChunks() {}

  /** Takes the arguments of {@link LogSource}. The supplier is empty at the stream's end. */
  public static Supplier<Optional<LogSlots>> of(
      TimelineReads reads, long fromSlot, long upToSlot, long copiedFromSlot) {
    return new LogSource(reads, fromSlot, upToSlot, () -> copiedFromSlot, () -> {})::next;
  }
}
