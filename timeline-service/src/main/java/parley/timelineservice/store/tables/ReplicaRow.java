package parley.timelineservice.store.tables;

/**
 * The one row of table {@code replica}, which each transaction rewrites.
 *
 * @param lostData see {@link parley.timelineservice.paxos.DurableState#lostData}
 * @param backup see {@link parley.timelineservice.paxos.DurableState#backup}
 * @param flushedRecord the newest record of the {@code WriteAheadLog} that is flushed
 * @param entriesEnd how far the {@link BatchFile} is written
 */
public record ReplicaRow(
    long incarnation,
    boolean lostData,
    long backup,
    HardState hardState,
    AppliedState progress,
    long flushedRecord,
    long entriesEnd) {

  static ReplicaRow created(long incarnation, boolean lostData, long backup) {
    return new ReplicaRow(incarnation, lostData, backup, HardState.NEW, AppliedState.NEW, 0, 0);
  }

  public ReplicaRow {
    if (progress.appliedSlot() > hardState.committedSlot()) {
      throw new IllegalStateException(
          "slot %d is applied, but only %d is committed"
              .formatted(progress.appliedSlot(), hardState.committedSlot()));
    }
  }
}
