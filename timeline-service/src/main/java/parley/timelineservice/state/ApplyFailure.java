package parley.timelineservice.state;

import static java.util.stream.Collectors.joining;

import java.util.List;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.MalformedEntries;

/**
 * This release cannot apply a slot. The data is not damaged, so no repair helps, and the replica
 * must halt. The message is one line for operators.
 */
public final class ApplyFailure extends RuntimeException {
  private final String problem;

  private ApplyFailure(String problem, String advice, Throwable cause) {
    super(problem + ". " + advice, cause);
    this.problem = problem;
  }

  /** Reports an exception from one of these entries of a slot. */
  public static ApplyFailure of(long slot, List<Entry> entries, Throwable cause) {
    return of(
        slot, entries.stream().map(ApplyFailure::kindOf).distinct().collect(joining(", ")), cause);
  }

  private static ApplyFailure of(long slot, String kinds, Throwable cause) {
    return new ApplyFailure(
        "slot %d (%s) cannot be applied: %s"
            .formatted(slot, kinds, cause.toString().lines().findFirst().orElse("")),
        "Install a release that can, or cut the log with parley recover --before-slot " + slot,
        cause);
  }

  /** Returns the kind of an entry's command, such as SetProfile. */
  public static String kindOf(Entry entry) {
    return entry.command().getClass().getSimpleName();
  }

  /** Decodes the batch of a slot, or throws this exception. */
  public static List<Entry> decode(long slot, byte[] batch) {
    try {
      return EntryCodec.decode(batch);
    } catch (MalformedEntries e) {
      throw of(slot, "an unknown command", e);
    }
  }

  /** Returns a slot, unless it raises the log's format beyond this release (R18). */
  public static AppliedSlot requireKnownFormat(AppliedSlot slot) {
    if (slot.format() > EntryCodec.FORMAT) {
      throw new ApplyFailure(
          "The log is of format %d by now, from slot %d on, and this release knows format %d"
              .formatted(slot.format(), slot.slot() + 1, EntryCodec.FORMAT),
          "Use the release that wrote it",
          null);
    }
    return slot;
  }

  /** Returns the message without its advice. */
  public String problem() {
    return problem;
  }
}
