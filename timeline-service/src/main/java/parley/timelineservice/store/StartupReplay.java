package parley.timelineservice.store;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import parley.log.Entry;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.ApplyFailure;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.ReplicaDatabase;

/**
 * Says how far a start applies the committed slots, and finds the one that cannot be applied.
 *
 * @param lastSlot later slots stay unapplied
 * @param slotBySlot whether each slot gets a transaction of its own, which is slow
 */
record StartupReplay(long lastSlot, boolean slotBySlot) {
  static final StartupReplay ALL = new StartupReplay(Long.MAX_VALUE, false);

  /** A transaction of several slots has met a bug. Only another start can tell in which slot. */
  static final class UnlocatedBug extends RuntimeException {
    UnlocatedBug(Throwable cause) {
      super(cause);
    }
  }

  /** Applies some of the next slots, at least one, and stores their effects. */
  void apply(List<AcceptedBatch> next, ReplicaDatabase database, StoredTimeline reads) {
    List<AppliedSlot> effects = new ArrayList<>();
    List<Entry> entries = List.of();
    for (AcceptedBatch row : next) {
      if (row.slot() > lastSlot) {
        break;
      }
      entries = ApplyFailure.decode(row.slot(), row.batch().bytes());
      AppliedSlot slot =
          ApplyFailure.requireKnownFormat(database.timeline().apply(row.slot(), entries));
      reads.applied(slot, row.batch());
      reads.beforeStoring(slot);
      effects.add(slot);
    }
    try {
      database.write(List.of(), effects, database.stored().flushedRecord());
    } catch (StorageFailure e) {
      if (!isBug(e.getCause())) {
        throw e;
      }
      throw effects.size() == 1
          ? ApplyFailure.of(effects.get(0).slot(), entries, e.getCause())
          : new UnlocatedBug(e);
    }
  }

  /** Tells a failure of the code from one of the disk, and from damaged data. */
  private static boolean isBug(Throwable cause) {
    List<Throwable> chain = Throwables.getCausalChain(cause);
    return chain.stream().anyMatch(SQLDataException.class::isInstance)
        || chain.stream()
            .noneMatch(e ->
                e instanceof IOException
                    || e instanceof SQLException
                    || e instanceof StorageFailure);
  }
}
