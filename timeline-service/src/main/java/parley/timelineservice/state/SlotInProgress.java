package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import parley.log.Entry;
import parley.log.Outcome;
import parley.timelineservice.state.values.Change;

/** Collects the results and changes of one slot while its entries are applied. */
public final class SlotInProgress {

  private final long slot;
  private final long firstIndex;
  private final List<Result> results;
  private final List<Integer> ineffective = new ArrayList<>();
  private final List<long[]> keys;
  private final List<Change> changes = new ArrayList<>();

  private final List<Entry> entries;

  /** The outcomes of the entries that are left of a transaction. */
  private Iterator<Outcome> decided = Collections.emptyIterator();

  SlotInProgress(long slot, long firstIndex, List<Entry> entries) {
    this.entries = entries;
    this.slot = slot;
    this.firstIndex = firstIndex;
    this.results = new ArrayList<>(entries.size());
    this.keys = new ArrayList<>(entries.size());
  }

  /** Returns the outcome of the present entry, which is in a transaction. Its first decides all. */
  Outcome outcomeInTransaction(Function<Entry, Outcome> alone) {
    if (!decided.hasNext()) {
      decided =
          Transactions.judge(entries.subList(results.size(), entries.size()), alone).iterator();
    }
    return decided.next();
  }

  /** Returns the index that the next command to take effect gets. */
  long nextIndex() {
    return firstIndex + keys.size();
  }

  /** Adds an entry that took effect, with its {@link parley.log.PostingKeys}. */
  void effective(long[] commandKeys) {
    results.add(new Result.Executed(Outcome.DONE, nextIndex()));
    keys.add(commandKeys);
  }

  /** Adds an entry that gets no index. */
  void ineffective(Result result) {
    ineffective.add(results.size());
    results.add(result);
  }

  void changed(Change change) {
    changes.add(change);
  }

  AppliedSlot finished(long posts, long digest, int format, long stateHash) {
    return new AppliedSlot(
        slot,
        firstIndex,
        keys.size(),
        results,
        ineffective,
        keys,
        posts,
        changes,
        digest,
        format,
        stateHash);
  }
}
