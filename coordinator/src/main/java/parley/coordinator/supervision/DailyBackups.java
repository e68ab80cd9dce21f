package parley.coordinator.supervision;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.Backoff;
import parley.common.FileProblem;
import parley.common.config.BackupSettings;
import parley.common.host.BackupControl;
import parley.common.host.BackupState;
import parley.common.host.FileTrees;
import parley.common.host.UpgradeBackup;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.supervision.HelperProcess.Limit;
import parley.coordinator.supervision.HelperProcess.Outcome;
import parley.coordinator.supervision.HelperProcess.Result;

/**
 * Schedules a host's daily backup, followed by the operator's {@code backup.command}. Both run as
 * the {@link TenthProcess}. Progress is stored as a {@link BackupState}, so a restart repeats only
 * the interrupted step. Owned by the thread {@code daily-backups}.
 *
 * <p>Only the wall clock outlasts a reboot, so it decides when a backup is due. A jump in either
 * direction causes at most one early backup. A backup is also due if the newest one has left its
 * folder, if increments need one, or if an {@link UpgradeBackup} is requested. A new command only
 * runs, because an early backup would expire an older one early.
 */
public final class DailyBackups {
  private static final Logger log = LoggerFactory.getLogger(DailyBackups.class);

  private static final long INTERVAL_MS = TimeUnit.DAYS.toMillis(1);
  private static final long POLL_MS = 5_000;
  private static final long RETRY_MS_MAX = TimeUnit.HOURS.toMillis(1);
  private static final Limit COMMAND_LIMIT = new Limit(Duration.ofHours(4), false);

  /** An election or a restart may cause fewer failures in a row, and needs no operator. */
  private static final int FAILURES_REPORTED = 3;

  private static final int INTERRUPTIONS_MAX = 3;

  /** An hour of polling. Conversions that follow each other may never leave the lock free. */
  private static final long YIELDING_CLAIMS_MAX = TimeUnit.HOURS.toMillis(1) / POLL_MS;

  /** Runs one program to its end. */
  interface Runner {
    Result run(ProcessBuilder program, Limit limit) throws IOException, InterruptedException;
  }

  private final Path script;
  private final HostArguments host;
  private final BackupSettings settings;
  private final LongSupplier clockMs;
  private final UpgradeBackup upgrade;
  private final BackupControl control;
  private BackupState state;
  private int failures;
  private int interruptions;
  private long claims;

  DailyBackups(Path script, HostArguments host, BackupSettings settings, LongSupplier clockMs) {
    this.script = script;
    this.host = host;
    this.settings = settings;
    this.clockMs = clockMs;
    upgrade = new UpgradeBackup(host.folder().path());
    control = new BackupControl(host.folder().path());
    int destination = Objects.hash(settings.folder(), settings.command().text());
    Optional<BackupState> stored = stored();
    Optional<BackupState> same = stored.filter(old -> old.destination() == destination);
    Optional<BackupState> made =
        same.or(() -> stored.filter(old -> !old.file().isEmpty() && !isGone(old.file())));
    save(
        new BackupState(
            destination,
            settings.days(),
            !settings.command().isEmpty(),
            same.map(BackupState::sinceMs).orElseGet(clockMs::getAsLong),
            made.map(BackupState::madeMs).orElse(0L),
            same.map(BackupState::completeMs).orElse(0L),
            made.map(BackupState::file).orElse(""),
            same.map(BackupState::failure).orElse("")));
  }

  /** Starts the schedule in the background, unless backups are off or the host is an observer. */
  public static void start(HostProcess coordinator, TenthProcess tenth) throws IOException {
    BackupSettings settings = coordinator.config().settings().backup();
    HostArguments host = coordinator.arguments();
    if (settings.isOn() && coordinator.config().voters().contains(host.hostId())) {
      Path script = coordinator.installation().commandScript();
      tenth.start(
          "daily-backups",
          () -> new DailyBackups(script, host, settings, System::currentTimeMillis).run(tenth));
    } else {
      BackupState.delete(host.folder().path());
    }
  }

  private void run(TenthProcess tenth) throws InterruptedException {
    Backoff retries = new Backoff(2 * POLL_MS, RETRY_MS_MAX, new Random());
    while (true) {
      tenth.pause(failures == 0 ? POLL_MS : retries.afterMs(failures));
      try {
        while (hasWork()
            && !tenth.tryBackUp(nextClaim(), helper -> attempt(helper::run, helper.cancelled()))) {
          tenth.pause(POLL_MS);
        }
      } catch (IOException | RuntimeException e) {
        log.warn("The backup could not start", e);
        fail("a program could not start; see the coordinator's log");
      }
    }
  }

  /** Counts a request for the lock. A backup yields to conversions only for so long. */
  Claim nextClaim() {
    return interruptions < INTERRUPTIONS_MAX && claims++ < YIELDING_CLAIMS_MAX
        ? Claim.YIELDING
        : Claim.IN_TURN;
  }

  /** Returns whether a step is due. Forgets the last backup if its file is gone. */
  boolean hasWork() {
    if (isGone(state.file())) {
      log.warn("The backup {} is gone, so a new one is made", folder().resolve(state.file()));
      save(state.withoutBackups());
    }
    return isDue() || state.completeMs() != state.madeMs();
  }

  private boolean isGone(String file) {
    return !file.isEmpty() && !Files.exists(folder().resolve(file));
  }

  private boolean isDue() {
    long ageMs = clockMs.getAsLong() - state.madeMs();
    return state.madeMs() == 0
        || ageMs < 0
        || ageMs >= INTERVAL_MS
        || upgrade.isRequested()
        || control.isRequested();
  }

  /**
   * Makes a backup if one is due, and then runs the operator's command.
   *
   * @param preempted completes when Parley itself kills the program, which is not a failure
   */
  void attempt(Runner runner, CompletionStage<?> preempted)
      throws IOException, InterruptedException {
    Optional<String> failure = isDue() ? backUp(runner) : Optional.empty();
    if (failure.isEmpty() && !settings.command().isEmpty()) {
      Closeable lock = control.lock();
      try (lock) {
        failure = runCommand(runner);
        if (failure.isEmpty()) {
          // Before the next increment, which would otherwise count as copied.
          save(state.with(state.madeMs(), state.madeMs(), ""));
        }
      }
      if (isGone(state.file())) {
        save(state.withFile("")); // The command moves the backups away.
      }
    }
    if (failure.isEmpty()) {
      failures = 0;
      interruptions = 0;
      claims = 0;
      save(state.with(state.madeMs(), state.madeMs(), ""));
    } else if (preempted.toCompletableFuture().isDone()) {
      interruptions++;
      log.info(
          "The backup gave way to a conversion or service.command, or lost its ZooKeeper lock");
    } else {
      fail(failure.get());
    }
  }

  /** Returns why the backup failed; empty if it succeeded. */
  private Optional<String> backUp(Runner runner) throws IOException, InterruptedException {
    long begunMs = clockMs.getAsLong();
    if (!Path.of(settings.folder()).isAbsolute()) {
      FileTrees.createPrivate(folder().getParent());
    }
    List<String> command =
        new ArrayList<>(List.of(script.toString(), "daily-backup", "--days=" + settings.days()));
    command.addAll(host.toOptions());
    command.add(folder().toString());
    Result result =
        execute(runner, "The daily backup", new ProcessBuilder(command), Limit.BY_PROGRESS);
    if (result.outcome() != Outcome.SUCCEEDED) {
      String lastLine = result.output().substring(result.output().lastIndexOf('\n') + 1);
      return Optional.of(
          result.outcome() == Outcome.FAILED && lastLine.startsWith("parley: ")
              ? lastLine.substring("parley: ".length())
              : "the backup %s; see the coordinator's log"
                  .formatted(describe(result, Limit.BY_PROGRESS)));
    }
    save(state.with(begunMs, state.completeMs(), state.failure()).withFile(newestFile()));
    upgrade.release();
    control.clearRequest();
    return Optional.empty();
  }

  private String newestFile() throws IOException {
    try (Stream<Path> files = Files.list(folder())) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> BackupSettings.FILE_NAME.matcher(name).matches())
          .max(Comparator.naturalOrder())
          .orElse("");
    }
  }

  /** Returns why the command failed; empty if it succeeded. */
  private Optional<String> runCommand(Runner runner) throws IOException, InterruptedException {
    for (List<String> program : settings.programs()) {
      Result result =
          execute(
              runner,
              "backup.command",
              new ProcessBuilder(program).directory(folder().toFile()),
              COMMAND_LIMIT);
      if (result.outcome() != Outcome.SUCCEEDED) {
        // Anybody can read a host's problems, and the output may contain credentials.
        return Optional.of(
            "backup.command %s; see the coordinator's log"
                .formatted(describe(result, COMMAND_LIMIT)));
      }
    }
    return Optional.empty();
  }

  private static Result execute(Runner runner, String name, ProcessBuilder program, Limit limit)
      throws IOException, InterruptedException {
    Result result = runner.run(program.redirectErrorStream(true), limit);
    String output = Printable.of(result.output().replaceAll("\\s*\\R\\s*", " | "));
    if (result.outcome() == Outcome.SUCCEEDED) {
      log.info("{} {}: {}", name, describe(result, limit), output);
    } else {
      log.warn("{} {}, and will be retried: {}", name, describe(result, limit), output);
    }
    return result;
  }

  private static String describe(Result result, Limit limit) {
    return switch (result.outcome()) {
      case SUCCEEDED -> "succeeded";
      case FAILED -> "failed";
      case TIMED_OUT -> "was killed after " + limit;
      case POSTPONED -> "was killed, or found the data folder locked by another process";
    };
  }

  private Path folder() {
    return settings.folderOf(host.data(), host.hostId());
  }

  private void fail(String reason) {
    if (++failures >= FAILURES_REPORTED) {
      save(state.with(state.madeMs(), state.completeMs(), reason));
    }
  }

  private Optional<BackupState> stored() {
    try {
      return BackupState.read(host.folder().path());
    } catch (IOException e) {
      log.warn("The time of the last backup is unknown: {}", FileProblem.words(e));
      return Optional.empty();
    }
  }

  /** Continues from memory if the data disk is full, because backups may have another disk. */
  private void save(BackupState next) {
    state = next;
    try {
      next.write(host.folder().path());
    } catch (IOException e) {
      log.warn("The state of the backups cannot be stored: {}", FileProblem.words(e));
    }
  }
}
