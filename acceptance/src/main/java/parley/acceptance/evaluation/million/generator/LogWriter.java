package parley.acceptance.evaluation.million.generator;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.store.ReplicaStorage;

/**
 * Appends commands to an empty storage and applies them, as a restore does. Fails if a command has
 * no effect. For one thread.
 */
final class LogWriter {
  private static final Epoch EPOCH = new Epoch(1, 1, 0);
  private static final long PRODUCER = 1;
  private static final int ENTRIES_PER_WRITE = 20_000;

  private final ReplicaStorage storage;
  private final int slotEntries;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  private final List<AppliedSlot> applied = new ArrayList<>();
  private long lastIndex;

  LogWriter(ReplicaStorage storage, int format, int slotEntries) {
    this.storage = storage;
    this.slotEntries = slotEntries;
    entries.add(new Entry(0, 0, new Command.RaiseFormat(format)));
    entries.add(new Entry(PRODUCER, 0, new Command.Register(1, 0)));
    endSlot();
  }

  long lastIndex() {
    return lastIndex;
  }

  /** Appends a command, and returns its index. */
  long add(Command command) {
    return add(Deed.NONE, GroupRef.NONE, command);
  }

  long add(Deed deed, GroupRef group, Command command) {
    entries.add(new Entry(PRODUCER, ++lastIndex, true, deed, group, command));
    if (entries.size() == slotEntries) {
      endSlot();
    }
    return lastIndex;
  }

  void flush() {
    if (!entries.isEmpty()) {
      endSlot();
    }
    write();
  }

  private void endSlot() {
    Batch batch = new Batch(entries.size(), EntryCodec.encode(entries));
    long number = storage.timeline().appliedSlot() + 1;
    AppliedSlot slot = storage.timeline().apply(number, List.copyOf(entries));
    for (int position : slot.ineffective()) {
      Entry entry = entries.get(position);
      if (entry.sequence() != 0) {
        throw new IllegalStateException(entry + " had no effect: " + slot.results().get(position));
      }
    }
    storage.reads().applied(slot, batch);
    writes.add(new Write.Copied(number, EPOCH, batch));
    applied.add(slot);
    entries.clear();
    if (writes.size() * slotEntries >= ENTRIES_PER_WRITE) {
      write();
    }
  }

  private void write() {
    storage.write(writes, applied);
    writes.clear();
    applied.clear();
  }
}
