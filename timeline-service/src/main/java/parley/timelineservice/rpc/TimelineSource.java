package parley.timelineservice.rpc;

import java.util.Optional;
import parley.proto.store.Applied;
import parley.timelineservice.state.reads.TimelineReads;

/** Yields the applied timeline from an index on, without gaps and without end. */
final class TimelineSource implements PacedStream.Source<Applied> {

  /** Encoding more commands takes longer than waking a reader thread. */
  private static final int INLINE_COMMANDS_MAX = 128;

  private final TimelineReads reads;
  private final EncodedRunCache runs;
  private final int frontendFormat;
  // Every command below this index was yielded.
  private long nextIndex;

  TimelineSource(TimelineReads reads, EncodedRunCache runs, long fromIndex, int frontendFormat) {
    this.frontendFormat = frontendFormat;
    this.reads = reads;
    this.runs = runs;
    this.nextIndex = fromIndex;
  }

  @Override
  public Optional<Applied> next() {
    Optional<Applied> run = read();
    // After the read, because the format may rise during it.
    RpcErrors.requireFormat(frontendFormat, reads.format());
    return run;
  }

  private Optional<Applied> read() {
    long appliedIndex = reads.appliedIndex();
    if (nextIndex > appliedIndex) {
      return Optional.empty();
    }
    Applied run = runs.from(nextIndex, appliedIndex);
    if (run.getFirstIndex() != nextIndex || run.getCount() < 1) {
      throw new IllegalStateException(
          "Asked for the timeline from index %d, got %d commands from %d"
              .formatted(nextIndex, run.getCount(), run.getFirstIndex()));
    }
    nextIndex += run.getCount();
    return Optional.of(run);
  }

  @Override
  public boolean ended() {
    return false;
  }

  @Override
  public boolean isInMemory() {
    return reads.appliedIndex() - nextIndex < INLINE_COMMANDS_MAX && reads.isInMemory(nextIndex);
  }
}
