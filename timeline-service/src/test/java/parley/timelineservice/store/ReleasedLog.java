package parley.timelineservice.store;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.StateMachine;

/** Replays a log in a new state machine, of whichever release is on the class path. */
final class ReleasedLog {
  private final StateMachine state = new StateMachine();
  private final List<String> outcomes = new ArrayList<>();
  private final Map<String, Integer> kinds = new TreeMap<>();

  ReleasedLog() {
    addKinds(Command.class);
  }

  /** {@code ReleasedLog BACKUP FOLDER} writes outcomes.txt and kinds.txt. */
  public static void main(String[] arguments) throws Exception {
    ReleasedLog log = ofBackup(Path.of(arguments[0]));
    Files.write(Path.of(arguments[1], "outcomes.txt"), log.outcomes());
    Files.write(Path.of(arguments[1], "kinds.txt"), log.kinds());
  }

  static ReleasedLog ofBackup(Path backup) throws IOException, ReflectiveOperationException {
    ReleasedLog log = new ReleasedLog();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(backup))) {
      long lastSlot = BackupHeader.parseDelimitedFrom(in).getLastSlot();
      while (log.state.appliedSlot() < lastSlot) {
        for (LogSlot slot : LogSlots.parseDelimitedFrom(in).getSlotsList()) {
          log.apply(slot.getSlot(), slot.getEntries().toByteArray());
        }
      }
    }
    return log;
  }

  private void addKinds(Class<?> type) {
    if (type.isSealed()) {
      List.of(type.getPermittedSubclasses()).forEach(this::addKinds);
    } else {
      kinds.put(type.getSimpleName(), 0);
    }
  }

  void apply(long slot, byte[] batch) throws ReflectiveOperationException {
    List<Entry> entries = EntryCodec.decode(batch);
    AppliedSlot applied = state.apply(slot, entries);
    List<List<Object>> results = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Result result = applied.results().get(i);
      results.add(values(result));
      boolean needsNoIndex =
          result instanceof Result.Registered || result instanceof Result.FormatRaised;
      if (needsNoIndex || !applied.ineffective().contains(i)) {
        kinds.merge(entries.get(i).command().getClass().getSimpleName(), 1, Integer::sum);
      }
    }
    outcomes.add(
        "slot %d: %s, digest %x, state %x"
            .formatted(slot, results, applied.digest(), state.stateHash()));
  }

  /** Omits the names of the record and its components, which differ between releases. */
  private static List<Object> values(Result result) throws ReflectiveOperationException {
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : result.getClass().getRecordComponents()) {
      values.add(component.getAccessor().invoke(result));
    }
    return values;
  }

  /** Returns a line for each slot: the results of its commands, and the hashes after it. */
  List<String> outcomes() {
    return outcomes;
  }

  /** Returns a line for each kind of command that the release has: how many took effect. */
  List<String> kinds() {
    return kinds.entrySet().stream().map(kind -> kind.getKey() + " " + kind.getValue()).toList();
  }
}
