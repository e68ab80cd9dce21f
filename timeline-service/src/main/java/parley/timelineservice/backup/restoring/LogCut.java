package parley.timelineservice.backup.restoring;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import parley.common.terminal.Printable;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.MalformedEntries;
import parley.proto.store.LogSlot;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.LostValues;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.state.ApplyFailure;

/** Ends a log before a slot that cannot be applied, and tells what that drops. For one use. */
final class LogCut {
  private final long firstDropped;
  private final long lastDropped;
  private final Map<String, Integer> dropped = new TreeMap<>();

  /**
   * @throws IOException if the host lacks the slot, or has stored its effects and erasures
   */
  LogCut(long slot, DurableState state) throws IOException {
    firstDropped = slot;
    lastDropped = state.committedSlot() + state.acceptedAlone().size();
    if (slot > lastDropped) {
      throw refusal("this host's log ends at slot " + lastDropped);
    }
    if (slot <= state.appliedSlot()) {
      throw refusal(
          "this host has applied the slots up to %d, and has erased what they replace"
              .formatted(state.appliedSlot()));
    }
  }

  /** Returns the part before the cut. Copying it fails if dropped slots have erased its values. */
  BackupFile.Log of(BackupFile.Log whole) {
    return to -> {
      LogSummary.Builder summary = new LogSummary.Builder();
      whole.copyTo(chunk -> {
        var kept = chunk.toBuilder().clearSlots().clearLogHash().setUpToSlot(firstDropped - 1);
        for (LogSlot slot : chunk.getSlotsList()) {
          if (slot.getSlot() < firstDropped) {
            kept.addSlots(slot);
          } else {
            count(slot);
          }
        }
        summary.onSlots(kept.build());
        to.onSlots(kept.build());
      });
      // A host that was catching up has its peer's erasures.
      LostValues lost = summary.lost();
      if (lost.isTorn()) {
        throw refusal("later slots have erased values in force (%s)".formatted(lost.examples()));
      }
    };
  }

  private void count(LogSlot slot) {
    try {
      for (Entry entry : EntryCodec.decode(slot.getEntries().toByteArray())) {
        String by = entry.command().users().isEmpty() ? "" : " of " + entry.command().user();
        dropped.merge(Printable.of(ApplyFailure.kindOf(entry) + by), 1, Integer::sum);
      }
    } catch (MalformedEntries unknown) {
      dropped.merge("unreadable", slot.getCount(), Integer::sum);
    }
  }

  private IOException refusal(String why) {
    return new IOException(
        "the log cannot be cut before slot %d: %s; check the number, use another host, or restore a backup"
            .formatted(firstDropped, why));
  }

  /** Lists the dropped commands for people, once the log is copied. */
  @Override
  public String toString() {
    return "The cut drops slots %d to %d, whose commands may have been acknowledged:"
            .formatted(firstDropped, lastDropped)
        + dropped.entrySet().stream()
            .map(kind -> "%n  %d %s".formatted(kind.getValue(), kind.getKey()))
            .collect(joining());
  }
}
