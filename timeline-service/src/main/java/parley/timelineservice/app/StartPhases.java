package parley.timelineservice.app;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.timelineservice.replica.ReplicaStatus;

/**
 * Times the phases from the JVM's start until the replica votes, and logs them in one line. The
 * starting thread owns it until {@link #logWhenVoting}.
 */
final class StartPhases {
  private static final Logger log = LoggerFactory.getLogger(StartPhases.class);
  private static final long LOOK_MS = 20;

  /** A host that is alone, or that copies the log, still reports its phases. */
  private static final long VOTE_WITHIN_MS = Duration.ofMinutes(1).toMillis();

  private final LongSupplier uptimeMs;
  private final Map<String, Long> msByPhase = new LinkedHashMap<>();
  private String phase = "JVM";
  private long begunMs;

  StartPhases() {
    this(ManagementFactory.getRuntimeMXBean()::getUptime);
  }

  StartPhases(LongSupplier uptimeMs) {
    this.uptimeMs = uptimeMs;
  }

  /** Ends the current phase. The times of a repeated phase add up. */
  void begin(String next) {
    end();
    phase = next;
  }

  private void end() {
    long nowMs = uptimeMs.getAsLong();
    msByPhase.merge(phase, nowMs - begunMs, Long::sum);
    begunMs = nowMs;
  }

  /**
   * Waits on the thread {@code start}, and then begins the work that would have delayed the vote.
   */
  void logWhenVoting(Supplier<ReplicaStatus> status, Runnable deferred) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setNameFormat("start").setDaemon(true).build());
    thread.scheduleWithFixedDelay(
        () ->
            maybeFinish(status.get())
                .ifPresent(line -> {
                  log.info(line);
                  thread.shutdown();
                  new Thread(deferred, "indexes").start();
                }),
        0,
        LOOK_MS,
        TimeUnit.MILLISECONDS);
  }

  /** Ends the last phase and returns the line, unless the replica may yet find a primary. */
  Optional<String> maybeFinish(ReplicaStatus status) {
    boolean takesPart = status.primaryHost() != 0 && !status.isNewcomer();
    if (!takesPart && uptimeMs.getAsLong() - begunMs < VOTE_WITHIN_MS) {
      return Optional.empty();
    }
    end();
    StringJoiner phases = new StringJoiner(", ");
    msByPhase.forEach((name, ms) -> phases.add(name + " " + seconds(ms)));
    return Optional.of(
        "The start %s %s s: %s"
            .formatted(takesPart ? "took" : "is unfinished after", seconds(begunMs), phases));
  }

  private static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.2f", ms / 1e3);
  }
}
