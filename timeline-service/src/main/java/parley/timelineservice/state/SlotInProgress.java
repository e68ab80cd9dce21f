package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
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

  SlotInProgress(long slot, long firstIndex, int entries) {
    this.slot = slot;
    this.firstIndex = firstIndex;
    this.results = new ArrayList<>(entries);
    this.keys = new ArrayList<>(entries);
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
