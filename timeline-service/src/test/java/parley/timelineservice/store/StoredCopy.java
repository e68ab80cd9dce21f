package parley.timelineservice.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.query.MemoryTimeline;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.search.IdleMachine;
import parley.timelineservice.store.search.SearchIndexer;

/**
 * Keeps another timeline's log in real storage of the usual sizes, so that reads cost what they do
 * on a host. For one thread.
 */
public final class StoredCopy implements AutoCloseable {
  private static final int BYTES_AT_ONCE = 1 << 20;

  private final MemoryTimeline source;
  private final ReplicaStorage storage;
  private final SearchIndexer indexer;

  public StoredCopy(Path folder, MemoryTimeline source) {
    this.source = source;
    storage = ReplicaStorage.open(folder.resolve("timeline"), () -> 11);
    indexer = storage.reads().indexIn(folder.resolve("search"), new IdleMachine());
  }

  public TimelineReads reads() {
    return storage.reads();
  }

  /** Writes and applies the slots that the source has gained. */
  public void catchUp() {
    while (storage.timeline().appliedSlot() < source.state().appliedSlot()) {
      List<Write.Copied> writes = new ArrayList<>();
      for (var slot : source.reads().slots(storage.timeline().appliedSlot() + 1, BYTES_AT_ONCE)) {
        writes.add(
            new Write.Copied(
                slot.slot(), TestReplica.EPOCH, new Batch(slot.count(), slot.entries())));
      }
      storage.write(List.copyOf(writes), List.of());
      storage.write(List.of(), writes.stream().map(this::apply).toList());
    }
  }

  private AppliedSlot apply(Write.Copied write) {
    AppliedSlot slot =
        storage.timeline().apply(write.slot(), EntryCodec.decode(write.batch().bytes()));
    storage.reads().applied(slot, write.batch());
    return slot;
  }

  /** Waits until the storage's own thread has written all applied slots to the tables. */
  public void awaitTables() {
    TestReplica.eventually()
        .until(() -> storage.fingerprint().appliedIndex() == reads().appliedIndex());
  }

  /** Adds what the tables hold to the search index, on this thread. */
  public void index() {
    for (boolean hasMore = true; hasMore; ) {
      hasMore = indexer.step();
    }
  }

  @Override
  public void close() throws IOException {
    indexer.close();
    storage.close();
  }
}
