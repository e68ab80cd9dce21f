package parley.timelineservice.backup.restoring;

import java.util.ArrayList;
import java.util.List;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.ReplicaStorage;

/** Writes a copied log into a data folder and applies it, as a replica does (R9). */
public final class Replay implements SlotReceiver {

  private final ReplicaStorage storage;
  private final LogSummary.Builder summary;
  private Epoch lastEpoch = new Epoch(1, 1, 0);
  private List<AppliedSlot> effects = new ArrayList<>();

  /** Continues after the slots that the storage holds. */
  public Replay(ReplicaStorage storage) {
    this.storage = storage;
    summary = new LogSummary.Builder(storage.timeline());
  }

  /** Stores further committed slots, then applies them. */
  @Override
  public void onSlots(LogSlots slots) {
    store(slots.getSlotsList().stream().map(Replay::row).toList());
  }

  /**
   * Adds a slot of its own after the copied ones.
   *
   * @throws IllegalStateException if the state machine refuses one of its commands
   */
  AppliedSlot append(List<Entry> entries) {
    StateMachine timeline = storage.timeline();
    long commands = entries.stream().filter(entry -> entry.sequence() > 0).count();
    long expectedIndex = timeline.appliedIndex() + commands;
    Batch batch = new Batch(entries.size(), EntryCodec.encode(entries));
    store(List.of(new AcceptedBatch(timeline.appliedSlot() + 1, lastEpoch, batch)));
    if (timeline.appliedIndex() != expectedIndex) {
      throw new IllegalStateException(
          "its state refuses the command " + entries.get(0).command().commandCase());
    }
    return effects.get(0);
  }

  private void store(List<AcceptedBatch> rows) {
    List<Write> writes = new ArrayList<>();
    rows.forEach(row -> writes.add(new Write.Copied(row.slot(), row.epoch(), row.batch())));
    write(writes);
    rows.forEach(this::apply);
  }

  /** Writes the effects of the last slots. */
  public void finish() {
    write(List.of());
  }

  LogSummary summary(BackupHeader header) {
    return summary.build(header);
  }

  private void write(List<Write> writes) {
    storage.write(writes, effects);
    effects = new ArrayList<>();
  }

  private void apply(AcceptedBatch row) {
    AppliedSlot applied = summary.apply(row.slot(), row.batch().bytes(), row.epoch().isRestored());
    storage.reads().applied(applied, row.batch());
    effects.add(applied);
    lastEpoch = row.epoch();
  }

  /** Converts a slot. Its epoch comes in the form for people, without the incarnation. */
  private static AcceptedBatch row(LogSlot slot) {
    String[] epoch = slot.getEpoch().split("@");
    return new AcceptedBatch(
        slot.getSlot(),
        new Epoch(Long.parseLong(epoch[0]), Integer.parseInt(epoch[1]), 0),
        new Batch(slot.getCount(), slot.getEntries().toByteArray()));
  }
}
