package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import parley.common.config.HostFolder;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.rpc.LogSource;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * The log of this process's replica.
 *
 * @param copiedFromSlot see {@link LogSource}
 */
public record LocalLog(
    TimelineReads reads,
    Supplier<ReplicaStatus> status,
    LongSupplier copiedFromSlot,
    LongSupplier clusterMs,
    HostFolder host)
    implements LiveLog {
  private static final int HELD_BYTES_MAX = 4 << 20;

  /** Needs no primary: what a host has applied is worth saving, most of all without the others. */
  @Override
  public BackupHeader header() throws IOException {
    ReplicaStatus now = status.get();
    return BackupHeader.newBuilder()
        .setId(BackupCommand.newId())
        .setConsistent(true)
        .setCluster(now.cluster())
        .setHost(now.host())
        .setLogFormat(now.logFormat())
        .setTimeMs(clusterMs.getAsLong())
        .addAllAncestors(BackupCommand.ancestors(host))
        .build();
  }

  @Override
  public void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
    LogCopy copy = new LogCopy(to, HELD_BYTES_MAX, fromSlot, upToSlot);
    LogSource source =
        LogSource.of(
            reads, fromSlot, Math.max(upToSlot, status.get().appliedSlot()), copiedFromSlot);
    for (var chunk = source.next(); chunk.isPresent(); chunk = source.next()) {
      copy.onSlots(chunk.get());
    }
    if (copy.missingSlots() > 0) {
      throw new IOException("the host is still catching up with the others");
    }
    copy.flush();
  }
}
