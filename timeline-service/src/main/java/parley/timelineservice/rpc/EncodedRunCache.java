package parley.timelineservice.rpc;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import parley.proto.store.Applied;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Keeps the newest runs of the timeline as encoded messages. So each one is read and encoded once
 * for all frontends that tail the timeline near its end. There, a run is the rest of one slot, and
 * all of them ask for the same indexes. Far behind, runs are long and not kept. Any thread may call
 * it.
 */
final class EncodedRunCache {

  static final int LONG_RUN_BYTES = 192 * 1024;

  /** A frontend gets long runs if it is this many commands behind. */
  static final int FAR_BEHIND = 5_000;

  private static final int MAX_KEPT = 256;
  private static final long MAX_KEPT_BYTES = 4L << 20;

  private final TimelineReads reads;
  // In the order in which they were read. Guarded by itself.
  private final Map<Long, Applied> kept = new LinkedHashMap<>();
  private long keptBytes;
  // How many removals there were when these runs were read. After more removals, they show too
  // much.
  private long keptRemovals;

  EncodedRunCache(TimelineReads reads) {
    this.reads = reads;
  }

  /**
   * Returns the run that begins at this index. May block on the disk.
   *
   * @param fromIndex {@code 1 <= fromIndex <= appliedIndex}
   */
  Applied from(long fromIndex, long appliedIndex) {
    if (appliedIndex - fromIndex > FAR_BEHIND) {
      return StoreCodec.toProto(reads.run(fromIndex, LONG_RUN_BYTES));
    }
    long removals = reads.removals();
    synchronized (kept) {
      if (removals > keptRemovals) {
        kept.clear();
        keptBytes = 0;
        keptRemovals = removals;
      }
      Applied known = kept.get(fromIndex);
      if (known != null) {
        return known;
      }
    }
    Applied run = StoreCodec.toProto(reads.run(fromIndex, 1));
    keep(run, removals);
    return run;
  }

  private void keep(Applied run, long removals) {
    synchronized (kept) {
      if (removals < keptRemovals || kept.putIfAbsent(run.getFirstIndex(), run) != null) {
        return;
      }
      keptBytes += run.getEntries().size();
      Iterator<Applied> oldest = kept.values().iterator();
      while (kept.size() > MAX_KEPT || keptBytes > MAX_KEPT_BYTES && kept.size() > 1) {
        keptBytes -= oldest.next().getEntries().size();
        oldest.remove();
      }
    }
  }
}
