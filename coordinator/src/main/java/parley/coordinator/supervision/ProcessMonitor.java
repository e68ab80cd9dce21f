package parley.coordinator.supervision;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import parley.common.Backoff;
import parley.common.config.ProcessKind;
import parley.common.host.HostHistory;
import parley.coordinator.supervision.Launcher.LaunchResult;
import parley.proto.store.HostEvent;

/**
 * Watches one other process of this host, and starts it again if it has died or hangs.
 *
 * <p>Its thread {@code watch-ROLE} goes around:
 *
 * <ol>
 *   <li>It finds the process.
 *   <li>It sends probes to the liveness port, until that ends or stays silent.
 *   <li>It restarts the process.
 * </ol>
 *
 * <p>A process counts as hung if it loses probes while this monitor is running. It also does if
 * this monitor finds no liveness port in many turns of its own. The time that has passed never
 * counts, since this process may have been stopped itself.
 */
final class ProcessMonitor {
  /** The known condition of the process. */
  enum Condition {
    /** It has shown no sign of life yet, and may not even run. */
    UNKNOWN,
    ALIVE,
    HUNG,
    DEAD
  }

  private static final Logger log = LoggerFactory.getLogger(ProcessMonitor.class);
  private static final Duration TURN = Duration.ofMillis(100);
  private static final Duration LIVENESS_WITHIN_MAX = Duration.ofMinutes(5);

  /** The held resources are free within milliseconds, unless ZooKeeper does not answer now. */
  private static final Duration FREED_WITHIN = Duration.ofMillis(500);

  private final ProcessKind kind;
  private final RoleFiles files;
  private final MonitorTimings monitorTimings;
  private final RestartBackoff restartBackoff;
  private final Backoff backoff;
  private final BooleanSupplier mayHeal;
  private final Launcher launcher;
  private final DeathListener deaths;
  private final HostHistory history;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  private volatile Condition condition = Condition.UNKNOWN;

  /** The process last seen. */
  private OptionalLong pid = OptionalLong.empty();

  private int turnsWithoutLiveness;

  /**
   * How long a start may take. This doubles after each start in a row that was given up. If the
   * machine is short of processor time, killing and starting at a fixed pace would never end.
   */
  private Duration livenessWithin;

  /**
   * Creates a monitor that has not begun.
   *
   * @param mayHeal whether to restart a dead or hung process now; asked in each turn
   */
  ProcessMonitor(
      ProcessKind kind,
      RoleFiles files,
      MonitorTimings monitorTimings,
      RestartBackoff restartBackoff,
      Backoff backoff,
      BooleanSupplier mayHeal,
      Launcher launcher,
      DeathListener deaths,
      HostHistory history) {
    this.kind = kind;
    this.files = files;
    this.monitorTimings = monitorTimings;
    this.livenessWithin = monitorTimings.livenessWithin();
    this.restartBackoff = restartBackoff;
    this.backoff = backoff;
    this.mayHeal = mayHeal;
    this.launcher = launcher;
    this.deaths = deaths;
    this.history = history;
    thread = new Thread(this::run, "watch-" + kind.label());
    thread.setDaemon(true);
  }

  void begin() {
    thread.start();
  }

  /** Returns the present condition of the process. Any thread may call this. */
  Condition condition() {
    return condition;
  }

  /** Ends the monitor. The process continues, and so does a restart under way. */
  void close() {
    closed.countDown();
    thread.interrupt();
  }

  private void run() {
    try {
      while (closed.getCount() > 0) {
        turn();
      }
    } catch (InterruptedException e) {
      log.debug("No longer watching {}", kind.label());
    }
  }

  /** Takes one turn. The monitor continues after any error, since nobody else would do its work. */
  private void turn() throws InterruptedException {
    try {
      OptionalLong running = find();
      if (running.isEmpty()) {
        onDead();
      } else {
        onRunning(running.getAsLong());
      }
    } catch (RuntimeException | Error e) {
      log.error("Looking after the {} failed; trying again", kind.label(), e);
      pause(TURN.multipliedBy(10));
    }
  }

  /** Finds the process. Looks first at its last pid: after a death, every millisecond counts. */
  private OptionalLong find() {
    OptionalLong found =
        pid.isPresent() && ProcessTable.isProcessOf(pid.getAsLong(), files.lock())
            ? pid
            : ProcessTable.pidOf(files.lock());
    if (found.isPresent() && !found.equals(pid)) {
      pid = found;
      turnsWithoutLiveness = 0;
      condition = Condition.UNKNOWN;
    }
    return found;
  }

  private void onRunning(long running) throws InterruptedException {
    Optional<LivenessAddress> info =
        LivenessAddress.read(files.info()).filter(found -> found.pid() == running);
    Optional<LivenessProbe> connection =
        info.flatMap(found -> LivenessProbe.connect(found.port(), System::nanoTime));
    Optional<String> silence = connection.flatMap(open -> follow(open, running));
    // A live process keeps its information file true. If that has changed, another process was
    // silent.
    if (silence.isPresent() && LivenessAddress.read(files.info()).equals(info)) {
      onHung(running, silence.get());
    } else if (++turnsWithoutLiveness > livenessWithin.dividedBy(TURN)) {
      String symptom = "has opened no liveness port for " + livenessWithin.toSeconds() + " s";
      if (onHung(running, symptom) && livenessWithin.compareTo(LIVENESS_WITHIN_MAX) < 0) {
        livenessWithin = livenessWithin.multipliedBy(2);
      }
    } else if (connection.isEmpty() || ProcessTable.isProcessOf(running, files.lock())) {
      pause(TURN);
    }
  }

  /**
   * Sends probes to a liveness port. Returns nothing when the connection ends, or the symptom if it
   * stays silent although the process runs.
   *
   * <p>A hung frontend's clients wait until it is killed, whereas nobody waits for another process.
   * So a frontend gets fewer probes if the kernel shows that it is neither busy nor starved.
   */
  private Optional<String> follow(LivenessProbe connection, long running) {
    try (connection) {
      int lost = 0;
      int motionless = 0;
      boolean isUrgent = false;
      while (closed.getCount() > 0) {
        OptionalLong ticks = isUrgent ? ProcessTable.cpuTicks(running) : OptionalLong.empty();
        switch (connection.probe(monitorTimings.answerWithin())) {
          case ALIVE -> {
            condition = Condition.ALIVE;
            turnsWithoutLiveness = 0;
            livenessWithin = monitorTimings.livenessWithin();
            lost = 0;
            motionless = 0;
            isUrgent = kind == ProcessKind.FRONTEND;
            if (!connection.rest(monitorTimings.probe())) {
              return Optional.empty();
            }
          }
          case UNSURE -> {
            lost = 0;
            motionless = 0;
          }
          case SILENT -> {
            if (++lost >= monitorTimings.probesLost()) {
              return Optional.of("has lost " + lost + " probes in a row");
            }
            motionless = isUrgent && ProcessTable.isMotionless(running, ticks) ? motionless + 1 : 0;
            if (motionless >= monitorTimings.probesLostMotionless()) {
              return Optional.of("does not answer, and uses no processor time");
            }
          }
          case ENDED -> {
            return Optional.empty();
          }
        }
      }
      return Optional.empty();
    }
  }

  /**
   * Handles a hung process. Returns whether it was killed; that may be the task of another process.
   */
  private boolean onHung(long hung, String symptom) throws InterruptedException {
    if (condition != Condition.HUNG) {
      condition = Condition.HUNG;
      log.warn("The {} (pid {}) is hung: it {}.", kind.label(), hung, symptom);
    }
    if (mayHeal.getAsBoolean()) {
      log.warn("Killing the {} (pid {}) and starting it again.", kind.label(), hung);
      deaths.onDeath(kind);
      start(
          OptionalLong.of(hung),
          "The %s hung, and was killed and restarted: it %s.".formatted(kind.label(), symptom));
      deaths.onExit(kind);
      return true;
    }
    pause(TURN);
    return false;
  }

  private void onDead() throws InterruptedException {
    if (condition != Condition.DEAD) {
      condition = Condition.DEAD;
      deaths.onExit(kind);
      awaitFreed(deaths.onDeath(kind));
    }
    if (mayHeal.getAsBoolean()) {
      Duration pause = restartBackoff.pause(backoff);
      String ending = howItEnded();
      // At the start of a host, nobody has died either.
      boolean expected = pid.isEmpty() || ending.contains(HostProcess.STOPPED);
      log.atLevel(expected ? Level.INFO : Level.WARN)
          .log(
              "The {} {}{}",
              kind.label(),
              ending,
              pause.isZero() ? "" : " Restarting it in " + pause.toMillis() + " ms.");
      String why = whyStarted();
      pause(pause);
      start(OptionalLong.empty(), why);
    } else {
      pause(TURN);
    }
  }

  /**
   * Waits a moment until others can take over. A JVM that starts keeps a processor busy for
   * seconds, and would delay them.
   */
  private void awaitFreed(Future<Void> freed) throws InterruptedException {
    try {
      freed.get(FREED_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      log.debug("What the {} held is not freed yet", kind.label());
    } catch (ExecutionException e) {
      log.warn("What the {} held was not freed", kind.label(), e.getCause());
    }
  }

  /**
   * @param event what the history says if the process starts
   */
  private void start(OptionalLong hung, String event) throws InterruptedException {
    // Record the start first: this process may end before it hears the result.
    restartBackoff.begun();
    LaunchResult launchResult = launcher.start(kind, hung);
    if (launchResult instanceof LaunchResult.Started started) {
      pid = OptionalLong.of(started.pid());
      turnsWithoutLiveness = 0;
      condition = Condition.UNKNOWN;
      log.info("Started the {}, pid {}.", kind.label(), started.pid());
      history.put(HostEvent.Kind.RESTART, kind.label() + "-" + System.nanoTime(), 0, event);
    } else if (launchResult instanceof LaunchResult.Running) {
      log.info("The {} was started by another process meanwhile.", kind.label());
    } else if (launchResult instanceof LaunchResult.Failed failed) {
      log.error("The {} could not be started: {}", kind.label(), failed.reason());
    }
  }

  /** A process that this monitor has never seen may have ended with its machine. */
  private String whyStarted() {
    OutputFile output = new OutputFile(files.out());
    return pid.isEmpty()
        ? "The %s did not run, and was started.%s"
            .formatted(kind.label(), output.lastWords(kind, 0).map(" "::concat).orElse(""))
        : "The %s ended, and was restarted. %s"
            .formatted(kind.label(), output.whyEnded(kind, pid.getAsLong()));
  }

  private String howItEnded() {
    if (pid.isEmpty()) {
      return "does not run.";
    }
    return "(pid %d) has ended, %d s after its start. %s"
        .formatted(
            pid.getAsLong(),
            restartBackoff.lived().toSeconds(),
            new OutputFile(files.out()).whyEnded(kind, pid.getAsLong()));
  }

  private void pause(Duration pause) throws InterruptedException {
    closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
  }
}
