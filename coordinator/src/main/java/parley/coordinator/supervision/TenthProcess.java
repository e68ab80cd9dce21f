package parley.coordinator.supervision;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.UpgradeBackup;
import parley.coordinator.supervision.ClusterLock.Claim;

/**
 * Runs background jobs, such as class archives, backups and conversions, as the cluster's tenth
 * process. A job runs one process at a time, which may be killed at any moment. Thread-safe.
 *
 * <p>Urgent jobs go first: the first five attempts of {@code service.command} interrupt any other
 * job, and a conversion interrupts a backup. After three interruptions, or an hour of waiting, the
 * backup takes its turn like a conversion. Class archives take only a free lock. A killed host
 * keeps the lock for 30 s.
 */
public final class TenthProcess implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TenthProcess.class);

  /** Enough to kill the helper and to release the lock, unless ZooKeeper does not answer. */
  private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

  /** Work that starts processes, all through the given helper. */
  public interface Job {
    void run(HelperProcess helper) throws IOException, InterruptedException;
  }

  /** Decides when to run jobs, until it is finished or interrupted. */
  public interface Worker {
    void run() throws InterruptedException;
  }

  private final HostArguments arguments;
  private final ClusterLock lock;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Thread> workers = new ArrayList<>();

  public TenthProcess(HostArguments arguments, ClusterLock lock) {
    this.arguments = arguments;
    this.lock = lock;
  }

  /** Runs a worker on a thread of this name. */
  public synchronized void start(String name, Worker worker) {
    Thread thread =
        new Thread(
            () -> {
              try {
                worker.run();
              } catch (InterruptedException e) {
                log.debug("The thread {} stops with its process", name);
              }
            },
            name);
    thread.setDaemon(true);
    workers.add(thread);
    thread.start();
  }

  /**
   * Waits between two attempts. Throws after {@link #close}, even if a library has cleared the
   * interrupt.
   */
  public void pause(long ms) throws InterruptedException {
    if (closed.await(ms, TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("the process stops");
    }
  }

  /**
   * Runs a job on the caller's thread, without waiting for its turn.
   *
   * @return false if a job is running on any host, or if this host does not serve yet
   */
  boolean tryRun(Job job) throws IOException, InterruptedException {
    return tryRun(Claim.IF_FREE, job);
  }

  /** Runs a job likewise, but with the given claim. */
  public boolean tryRun(Claim claim, Job job) throws IOException, InterruptedException {
    return allProcesses(HostProcess.SERVING::equals) && run(claim, new CompletableFuture<>(), job);
  }

  /** Runs a backup likewise, but also while the frontend waits for an {@link UpgradeBackup}. */
  boolean tryBackUp(Claim claim, Job job) throws IOException, InterruptedException {
    return allProcesses(doing ->
        doing.equals(HostProcess.SERVING) || doing.endsWith(UpgradeBackup.NEWER_FORMAT))
        && run(claim, new CompletableFuture<>(), job);
  }

  /** Runs an urgent job likewise, after killing the process of any other job on any host. */
  boolean preempt(Job job) throws IOException, InterruptedException {
    return run(Claim.PREEMPTING, new CompletableFuture<>(), job);
  }

  /** Runs a job on the caller's thread, as {@link ClusterLock#run} does. */
  public boolean run(Claim claim, CompletionStage<?> cancelled, Job job)
      throws IOException, InterruptedException {
    return lock.run(claim, cancelled, lost -> job.run(new HelperProcess(arguments.data(), lost)));
  }

  private boolean allProcesses(Predicate<String> doing) {
    return ProcessState.ofHost(arguments.folder()).stream()
        .map(ProcessState::doing)
        .allMatch(doing);
  }

  /** Stops all workers, and kills the running process. */
  @Override
  public synchronized void close() {
    closed.countDown();
    workers.forEach(Thread::interrupt);
    try {
      for (Thread worker : workers) {
        worker.join(CLOSE_MAX.toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
