package parley.frontend.cost;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.math.Quantiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import parley.frontend.cost.Row.Option;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Simulation;
import parley.log.RetentionPolicy;
import parley.timelineservice.store.StoredCopy;

/** Measures the CPU time of rows at a frontend and a replica with real storage, in this JVM. */
final class PriceRun implements AutoCloseable {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /** Handlers that block run on threads of their own. */
  private static final Predicate<String> SERVING = name -> name.matches("main|coroutine.*");

  private static final int REPETITIONS_MAX = 30;
  private static final double REPEATED_MS_MAX = 30;
  private static final int TASK_SECONDS = 15;
  private static final int STEPS_A_SECOND = 4;

  /**
   * @param firstMs of the first request, which finds little in caches
   * @param ms the median of repetitions, or the only request of a write
   */
  record Price(double firstMs, double ms, int bytes) {}

  private final Path folder = Files.createTempDirectory("parley-prices");
  private final Map<String, Price> storageTasks = new HashMap<>();
  private final CostRun run;
  private StoredCopy disk;

  PriceRun(Function<FakeStore, Map<String, String>> fill) throws IOException {
    run = new CostRun(store -> toDisk(store, fill.apply(store)));
  }

  private Map<String, String> toDisk(FakeStore store, Map<String, String> values) {
    double tablesMs =
        cpuMs(
            SERVING.negate(),
            () -> {
              disk = store.useDisk(folder);
              disk.awaitTables();
            });
    double thousands = store.index() / 1e3;
    storageTasks.put("task: tables and postings of 1,000 commands", once(tablesMs / thousands));
    storageTasks.put(
        "task: search index of 1,000 commands", once(cpuMs(any -> true, disk::index) / thousands));
    return values;
  }

  /** Returns what the replica's own threads have taken for the community, by name. */
  Map<String, Price> storageTasks() {
    return storageTasks;
  }

  private static Price once(double ms) {
    return new Price(ms, ms, 0);
  }

  Price measure(Row row) throws IOException {
    run.prepare(row);
    if (row.option(Option.TASK).isPresent()) {
      return measureTask(row, Duration.parse(row.option(Option.TASK).orElseThrow()));
    }
    Price first = send(row);
    List<Double> repeated = new ArrayList<>();
    double spentMs = 0;
    while (row.isRead() && repeated.size() < REPETITIONS_MAX && spentMs < REPEATED_MS_MAX) {
      repeated.add(send(row).ms());
      spentMs += repeated.get(repeated.size() - 1);
    }
    return repeated.isEmpty()
        ? first
        : new Price(first.ms(), Quantiles.median().compute(repeated), first.bytes());
  }

  private Price send(Row row) {
    List<Exchange> sent = new ArrayList<>();
    double ms =
        cpuMs(
            SERVING,
            () -> {
              sent.add(run.send(row));
              Simulation.settle();
            });
    int bytes = sent.get(0).bytes().getAsInt();
    run.check(row, sent.get(0).finish());
    return new Price(ms, ms, bytes);
  }

  /** Includes the request that causes the task. Leaves out the cost of simulating as much time. */
  private Price measureTask(Row row, Duration time) {
    long jumps = time.dividedBy(RetentionPolicy.TICK);
    double idleMs = cpuMs(SERVING, () -> runFor(TASK_SECONDS)) / TASK_SECONDS;
    double ms =
        cpuMs(
            SERVING,
            () -> {
              run.cluster().frontend(1);
              run.check(row, run.send(row).finish());
              for (long jump = 0; jump < jumps; jump++) {
                pass(RetentionPolicy.TICK);
                runFor(1);
              }
              runFor(TASK_SECONDS);
            });
    return once(ms - idleMs * (jumps + TASK_SECONDS));
  }

  private void runFor(int seconds) {
    for (int step = 0; step < seconds * STEPS_A_SECOND; step++) {
      pass(Duration.ofSeconds(1).dividedBy(STEPS_A_SECOND));
    }
  }

  private void pass(Duration time) {
    FakeStore store = run.cluster().store();
    Simulation.platform().skip(time);
    store.setTime(store.timeMs() + time.toMillis());
    Simulation.settle();
  }

  /** Leaves out the collector and the compiler, whose threads are not Java's. */
  private static double cpuMs(Predicate<String> threadName, Runnable work) {
    Map<Long, Long> before = new HashMap<>();
    threads(threadName).forEach(id -> before.put(id, THREADS.getThreadCpuTime(id)));
    long own = Thread.currentThread().threadId();
    before.computeIfPresent(own, (id, early) -> THREADS.getCurrentThreadCpuTime());
    work.run();
    long ownNanos = THREADS.getCurrentThreadCpuTime();
    long nanos = 0;
    for (long id : threads(threadName)) {
      long after = id == own ? ownNanos : THREADS.getThreadCpuTime(id);
      nanos += Math.max(0, after - before.getOrDefault(id, 0L)); // An ended thread has -1.
    }
    return nanos / 1e6;
  }

  private static List<Long> threads(Predicate<String> name) {
    Thread[] all = new Thread[2 * Thread.activeCount()];
    return Arrays.stream(all, 0, Thread.enumerate(all))
        .filter(thread -> name.test(thread.getName()))
        .map(Thread::threadId)
        .toList();
  }

  @Override
  public void close() throws IOException {
    run.close();
    disk.close();
    MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
