package parley.timelineservice.replica;

import java.util.List;
import java.util.function.Consumer;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.state.AppliedSlot;

/** The replica's disk, as the loop needs it. */
public interface Disk {

  /**
   * Makes the writes durable, in order, all or none (R6). Also takes the effects of applied slots,
   * and stores them later (R9). Only the disk thread calls this. It returns once the writes are
   * synced.
   *
   * @throws RuntimeException if anything failed; the caller must then acknowledge nothing more, and
   *     halt
   */
  void write(List<Write> writes, List<AppliedSlot> applied);

  /**
   * Sets the listener for a failure of the disk's own threads. After one, nothing more becomes
   * durable, and the listener must halt the process, even if nothing is left to write. It hears at
   * once of a failure that has come before it.
   */
  void onFailure(Consumer<Throwable> listener);

  /**
   * Returns committed slots from this one on, without a gap, for another replica (R16). Any thread
   * may call this. It may block on the disk.
   *
   * @param maxBytes soft bound: at least one slot is returned if there is one
   */
  List<AcceptedBatch> committed(long fromSlot, int maxBytes);
}
