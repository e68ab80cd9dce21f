package parley.timelineservice.state;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import parley.log.Command;
import parley.log.Entry;
import parley.log.Outcome;

/**
 * Decides adjacent entries of one slot that take effect together or not at all. Each is judged in
 * the state before the first, so they must not depend on each other. Stateless.
 */
final class Transactions {
  private Transactions() {}

  /**
   * Returns the outcomes of the transaction that begins these entries. If one entry is refused, or
   * the transaction is malformed, the others have OUT_OF_SEQUENCE.
   */
  static List<Outcome> judge(List<Entry> rest, Function<Entry, Outcome> alone) {
    int size = sizeOf(rest.get(0));
    if (size > rest.size() || !isWellFormed(rest.subList(0, size))) {
      return List.of(Outcome.OUT_OF_SEQUENCE);
    }
    List<Outcome> outcomes = rest.stream().limit(size).map(alone).toList();
    return outcomes.stream().allMatch(Outcome.DONE::equals)
        ? outcomes
        : outcomes.stream().map(it -> it == Outcome.DONE ? Outcome.OUT_OF_SEQUENCE : it).toList();
  }

  /** Returns the number of entries in an entry's transaction; 0 if it is in none. */
  static int sizeOf(Entry entry) {
    return entry.precondition().expected().getTogether() & Integer.MAX_VALUE;
  }

  /** Admits one record, one change of each post, and any number of steps that only notify. */
  private static boolean isWellFormed(List<Entry> entries) {
    Entry first = entries.get(0);
    Set<Long> changed = new TreeSet<>();
    long sequence = first.sequence();
    for (Entry entry : entries) {
      Command command = entry.command();
      boolean isIndependent =
          command instanceof Command.Put && changed.add(0L)
              || command instanceof Command.EditPost edit && changed.add(edit.index())
              || command instanceof Command.Answer answer && changed.add(answer.index())
              || command instanceof Command.Step step && step.onlyNotifies();
      if (!isIndependent
          || entry.producerId() != first.producerId()
          || entry.sequence() != sequence++
          || sizeOf(entry) != entries.size()) {
        return false;
      }
    }
    return true;
  }
}
