package parley.timelineservice.app;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.DamagedBatch;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.StateCheck;

/**
 * Repeats the {@link StateCheck} on the thread {@code check}, with at most 1 % of a core on
 * average. It halts a replica whose state differs from its log, so that the next start repairs it.
 */
final class BackgroundCheck {

  private static final Logger log = LoggerFactory.getLogger(BackgroundCheck.class);

  private static final Duration FIRST_PASS = Duration.ofSeconds(10);
  private static final Duration BETWEEN_PASSES = Duration.ofMinutes(10);
  private static final int REST_PER_WORK = 99;
  private static final int REST_PER_WORK_IN_SNAPSHOT = 9;

  private final Supplier<StateCheck> passes;
  private final StorageRepair repair;
  private final BooleanSupplier isNewcomer;
  private final Halt halt;

  /** Null between passes. */
  private StateCheck pass;

  private long restOwedNanos;

  BackgroundCheck(
      Supplier<StateCheck> passes, StorageRepair repair, BooleanSupplier isNewcomer, Halt halt) {
    this.passes = passes;
    this.repair = repair;
    this.isNewcomer = isNewcomer;
    this.halt = halt;
  }

  void start() {
    schedule(
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("check").setDaemon(true).build()),
        FIRST_PASS);
  }

  private void schedule(ScheduledExecutorService thread, Duration delay) {
    thread.schedule(() -> run(thread), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void run(ScheduledExecutorService thread) {
    try {
      ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
      long begun = cpu.getCurrentThreadCpuTime();
      Duration pause = step();
      schedule(thread, pause.plusNanos(restNanos(cpu.getCurrentThreadCpuTime() - begun)));
    } catch (IOException | RuntimeException | Error e) {
      halt.halt("The stored data cannot be checked", e);
    }
  }

  /** Returns the rest after a step. Most of it is postponed while a snapshot is open. */
  long restNanos(long workNanos) {
    restOwedNanos += REST_PER_WORK * workNanos;
    long rest =
        pass != null && pass.holdsSnapshot()
            ? REST_PER_WORK_IN_SNAPSHOT * workNanos
            : restOwedNanos;
    restOwedNanos -= rest;
    return rest;
  }

  /** Takes one step, and returns the least pause before the next. */
  Duration step() throws IOException {
    if (isNewcomer.getAsBoolean()) {
      return FIRST_PASS;
    }
    if (pass == null) {
      repair.onRejoined();
      pass = passes.get();
    }
    try {
      if (pass.step()) {
        return Duration.ZERO;
      }
    } catch (StorageFailure e) {
      // A damaged batch is logged once, when it is found.
      if (DamagedBatch.causeOf(e).isEmpty()) {
        log.error("The check of the stored data has failed: {}", e.getMessage());
      }
      if (e.damage() != StorageFailure.Damage.NONE && repair.onDamage(e)) {
        halt.halt("This host stops answering until its data is repaired", e);
      }
    }
    pass = null;
    return BETWEEN_PASSES;
  }
}
