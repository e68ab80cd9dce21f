package parley.timelineservice.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The state that a replica finds on its disk when it starts.
 *
 * @param incarnation drawn when the data folder was created; never 0
 * @param lostData whether an earlier disk of this host held data; the replica then joins a cluster
 *     and never forms one (R15)
 * @param backup the backup from which its log was restored; 0 for none (R15)
 * @param voter whether the replica may vote (R15)
 * @param founders the incarnation of each host that formed the cluster; empty if unknown
 * @param promised the highest epoch promised or accepted in; {@link Epoch#NONE} if none
 * @param committedSlot the stored committed slot; every slot from 1 to it is stored and chosen
 * @param appliedSlot {@code <= committedSlot}: effects up to this slot are stored in the state
 *     tables
 * @param tail the stored batches above {@code appliedSlot}, in order of slots; above {@code
 *     committedSlot} there may be gaps, and batches that were never chosen
 */
public record DurableState(
    long incarnation,
    boolean lostData,
    long backup,
    boolean voter,
    Map<Integer, Long> founders,
    Epoch promised,
    long committedSlot,
    long appliedSlot,
    List<AcceptedBatch> tail) {

  /** Returns this state for a host that is known to have held data before. */
  public DurableState withLostData() {
    return new DurableState(
        incarnation, true, backup, voter, founders, promised, committedSlot, appliedSlot, tail);
  }

  /**
   * Returns the slots after the committed one, for a replica that is all that is left of its
   * cluster. A primary would propose them again if no other replica answered (R4). Some of these
   * batches may never have been committed. Their producers then never got an answer.
   */
  public List<AcceptedBatch> acceptedAlone() {
    List<AcceptedBatch> accepted = new ArrayList<>();
    for (AcceptedBatch row : tail) {
      long next = committedSlot + accepted.size() + 1;
      for (long slot = next; slot < row.slot(); slot++) {
        accepted.add(new AcceptedBatch(slot, row.epoch(), Batch.EMPTY));
      }
      if (row.slot() > committedSlot) {
        accepted.add(row);
      }
    }
    return accepted;
  }
}
