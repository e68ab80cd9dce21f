package parley.timelineservice.state;

import java.util.List;
import parley.timelineservice.state.values.Change;

/**
 * The result of applying one slot: answers for producers, indexes in the timeline, and changes for
 * storage. Immutable. It is the same on all replicas, except for {@code keys}: a replica may have
 * copied a post without its text.
 *
 * @param slot the slot that was applied
 * @param firstIndex the index of the first command that took effect; if none did, the index that
 *     the next one will get
 * @param count how many commands took effect; their indexes are consecutive, in the order of their
 *     entries
 * @param results one per entry of the batch, in order
 * @param ineffective positions in the batch, from 0 and ascending, of the entries without an index
 * @param keys the {@link parley.log.PostingKeys} of each command with an index, in order
 * @param posts how many posts have taken effect so far, including removed ones
 * @param changes in the order in which they happened
 * @param digest a running hash of all commands that have taken effect so far; it is equal where two
 *     replicas hold the same timeline up to {@link #lastIndex}
 * @param format the format of the log from the next slot on
 * @param stateHash the {@link StateMachine#stateHash} after this slot
 */
public record AppliedSlot(
    long slot,
    long firstIndex,
    int count,
    List<Result> results,
    List<Integer> ineffective,
    List<long[]> keys,
    long posts,
    List<Change> changes,
    long digest,
    int format,
    long stateHash) {

  public AppliedSlot {
    results = List.copyOf(results);
    ineffective = List.copyOf(ineffective);
    keys = List.copyOf(keys);
    changes = List.copyOf(changes);
  }

  /** Returns the applied index after this slot. */
  public long lastIndex() {
    return firstIndex + count - 1;
  }
}
