package parley.acceptance.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Counts the processes again and again, on a thread of its own: never more than ten, never two
 * copies of one service. It sees all that the hosts' scripts start, see {@link StartedProcess}. Its
 * methods may be called by any thread.
 */
public final class ProcessCounter implements AutoCloseable {
  private static final int PROCESSES_MAX = 10;
  private static final int VIOLATIONS_KEPT_MAX = 20;

  private final LocalCluster hosts;
  private final Duration countEvery;
  private final Predicate<StartedProcess> isCommand;
  private final Thread thread = new Thread(this::count, "census");
  private final AtomicInteger highest = new AtomicInteger();
  private volatile boolean closed;
  // Guarded by this.
  private final List<String> violations = new ArrayList<>();

  /** Begins to count, at the given interval. */
  public ProcessCounter(LocalCluster hosts, Duration countEvery) {
    this(hosts, countEvery, process -> false);
  }

  /** Begins to count all but the commands of an operator, which the limit excludes. */
  public ProcessCounter(
      LocalCluster hosts, Duration countEvery, Predicate<StartedProcess> isCommand) {
    this.isCommand = isCommand;
    this.hosts = hosts;
    this.countEvery = countEvery;
    thread.setDaemon(true);
    thread.start();
  }

  private void count() {
    try {
      countUntilClosed();
    } catch (RuntimeException e) {
      keep("the processes were not counted to the end: " + e);
      throw e;
    }
  }

  private void countUntilClosed() {
    while (!closed) {
      long began = System.nanoTime();
      // Again at once: one look is not of one moment.
      twice().filter(first -> twice().isPresent()).ifPresent(this::keep);
      countAll();
      LockSupport.parkNanos(countEvery.toNanos() - (System.nanoTime() - began));
    }
  }

  private void countAll() {
    List<StartedProcess> seen = hosts.startedProcesses();
    // Those that still run after the look have all run at the same moment.
    List<StartedProcess> counted =
        seen.stream()
            .filter(isCommand.negate())
            .filter(process -> process.counts() && process.isRunning())
            .toList();
    highest.accumulateAndGet(counted.size(), Math::max);
    if (counted.size() > PROCESSES_MAX) {
      keep(counted.size() + " processes: " + counted);
    }
  }

  private Optional<String> twice() {
    List<ServiceProcess> running = hosts.processes();
    Set<String> seen = new HashSet<>();
    List<String> twice =
        running.stream().map(ProcessCounter::place).filter(place -> !seen.add(place)).toList();
    return twice.isEmpty()
        ? Optional.empty()
        : Optional.of("more than one " + String.join(", ", twice) + ": " + running);
  }

  private static String place(ServiceProcess process) {
    return process.processKind().label() + " of host " + process.host();
  }

  private synchronized void keep(String violation) {
    if (violations.size() < VIOLATIONS_KEPT_MAX) {
      violations.add(violation);
    }
  }

  /** Returns the highest count so far. */
  public int highest() {
    return highest.get();
  }

  /** Returns the violations that were seen. */
  public synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  /** Throws if there was a violation. */
  public void requireNoViolation() throws IOException {
    if (!violations().isEmpty()) {
      throw new IOException(String.join("; ", violations()));
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
