package parley.coordinator.supervision;

import java.io.IOException;
import java.util.concurrent.CompletionStage;

/** The right to run the cluster's tenth process. At most one host has it at a time. */
public interface ClusterLock {
  /** Work that needs the lock. */
  @FunctionalInterface
  interface Task {
    /**
     * Does the work on the caller's thread.
     *
     * @param lost completes on another thread if the lock may be lost, before another host can get
     *     it
     */
    void run(CompletionStage<?> lost) throws IOException, InterruptedException;
  }

  /** How a task competes with others for the lock. */
  enum Claim {
    /** Takes only a free lock, and loses it to {@link #INTERRUPTING}. */
    YIELDING,
    /** Takes only a free lock. */
    IF_FREE,
    /** Waits in a queue that all hosts share. */
    IN_TURN,
    /** Waits likewise, but not for a holder that is {@link #YIELDING}. */
    INTERRUPTING,
    /** Makes any holder lose the lock, and passes the queue. Waits a few seconds at most. */
    PREEMPTING
  }

  /**
   * Runs a task while holding the lock.
   *
   * @param cancelled ends the wait when it completes, or counts as the loss of the lock
   * @return false if the task has not got the lock, or if the cluster cannot be asked now
   */
  boolean run(Claim claim, CompletionStage<?> cancelled, Task task)
      throws IOException, InterruptedException;
}
