package parley.frontend.v1.accounts;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs bcrypt beside the loop, a few jobs at a time. Client addresses take turns, so a school that
 * signs in at once delays nobody else for long. Owned by the loop.
 */
final class PasswordQueue {
  static final int WAITING_MAX = 1_000;

  /** These take about 15 s on one thread, which is within the deadline of an HTTP call. */
  static final int WAITING_PER_ADDRESS_MAX = 300;

  /**
   * @param mayStart asked on the loop when it is the job's turn; false drops the job
   * @param work runs on a worker, and returns what the loop does with the result
   */
  record Job(BooleanSupplier mayStart, Supplier<Runnable> work) {}

  private final Executor loop;
  private final Executor workers;
  private int idleWorkers;
  private int waiting;

  /** No queue is empty. The first address has the next turn. */
  private final Map<String, Queue<Job>> byAddress = new LinkedHashMap<>();

  /**
   * @param parallelism the number of jobs that {@code workers} may run at once
   */
  PasswordQueue(Executor loop, Executor workers, int parallelism) {
    this.loop = loop;
    this.workers = workers;
    this.idleWorkers = parallelism;
  }

  /** Adds a job. Returns false if too many are waiting. */
  boolean offer(String address, Job job) {
    Queue<Job> own = byAddress.getOrDefault(address, new ArrayDeque<>());
    if (waiting >= WAITING_MAX || own.size() >= WAITING_PER_ADDRESS_MAX) {
      return false;
    }
    own.add(job);
    byAddress.put(address, own);
    waiting++;
    startJobs();
    return true;
  }

  private void startJobs() {
    while (idleWorkers > 0 && waiting > 0) {
      Job job = next();
      if (job.mayStart().getAsBoolean()) {
        idleWorkers--;
        workers.execute(() -> run(job));
      }
    }
  }

  private Job next() {
    String address = byAddress.keySet().iterator().next();
    Queue<Job> own = byAddress.remove(address);
    Job job = own.remove();
    waiting--;
    if (!own.isEmpty()) {
      byAddress.put(address, own);
    }
    return job;
  }

  private void run(Job job) {
    try {
      loop.execute(job.work().get());
    } finally {
      loop.execute(() -> {
        idleWorkers++;
        startJobs();
      });
    }
  }
}
