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

  /**
   * Runs a task while holding the lock. Does not wait for the lock.
   *
   * @return false if another host holds the lock, or if the cluster cannot be asked now
   */
  boolean tryRun(Task task) throws IOException, InterruptedException;

  /**
   * Runs a task likewise, but first makes the present holder lose the lock. Waits a few seconds at
   * most.
   *
   * @return false if another host was faster, or if the cluster cannot be asked now
   */
  boolean preempt(Task task) throws IOException, InterruptedException;
}
