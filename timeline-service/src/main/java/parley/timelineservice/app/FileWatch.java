package parley.timelineservice.app;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.host.RepeatedTask;
import parley.coordinator.supervision.Probe;
import parley.timelineservice.replica.Halt;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * Notices, on the thread {@code files}, that the storage's files are no longer the ones at their
 * paths. This process may then hold the last copy, so it ignores every {@link #halt}, suspends the
 * replica, and saves a {@link RescuedCopy}. It ends the process only if the files come back, or if
 * the copy is saved and the host can rejoin. Any thread may call it.
 */
final class FileWatch implements Halt {

  private static final Logger log = LoggerFactory.getLogger(FileWatch.class);

  private static final long LOOK_MS = 500;

  /** Between slow steps. Other hosts that lose their files too have noticed it by then. */
  static final int LOOKS_PER_ATTEMPT = 6;

  private final HostFolder folder;
  private final ReplicaStorage storage;
  private final OpenFiles files;
  private final RescuedCopy copy;
  private final Optional<BooleanSupplier> othersVote;
  private final Halt process;

  /** Stays complete if the files come back, because a halt may have been ignored. */
  private final CompletableFuture<Void> loss = new CompletableFuture<>();

  private Optional<OperatorKey> operatorKey = Optional.empty();
  private String problem = "";
  private long looksSinceLoss;

  /**
   * Remembers which files the storage has just opened.
   *
   * @param othersVote as for {@link StorageRepair}; empty on a single host
   */
  FileWatch(
      HostFolder folder, ReplicaStorage storage, Optional<BooleanSupplier> othersVote, Halt process)
      throws IOException {
    this.folder = folder;
    this.storage = storage;
    this.othersVote = othersVote;
    this.process = process;
    files = new OpenFiles(new DatabaseFile(folder.timeline()).all());
    copy = new RescuedCopy(folder);
  }

  /**
   * Begins to watch.
   *
   * @param suspend stops the replica for good, and takes a line for its status
   */
  void start(Consumer<String> suspend) {
    var _ =
        Executors.newSingleThreadScheduledExecutor(
                new ThreadFactoryBuilder().setNameFormat("files").setDaemon(true).build())
            .scheduleWithFixedDelay(
                new RepeatedTask("watching the data files", () -> look(suspend)),
                0,
                LOOK_MS,
                TimeUnit.MILLISECONDS);
  }

  @Override
  public void halt(String why, Throwable cause) {
    if (findsLoss()) {
      log.error("{}; this process stays, because it holds the lost files open", why, cause);
    } else {
      process.halt(why, cause);
    }
  }

  /** Answers for a suspended loop, so that no supervisor kills this process as hung. */
  Probe probe(Supplier<CompletableFuture<Void>> loopTurn) {
    return () -> loss.isDone() ? loss : CompletableFuture.anyOf(loopTurn.get(), loss);
  }

  private boolean findsLoss() {
    if (!files.areInPlace()) {
      loss.complete(null);
    }
    return loss.isDone();
  }

  void look(Consumer<String> suspend) {
    if (!findsLoss()) {
      rememberOperatorKey();
    } else if (files.areInPlace()) {
      restartWithFiles();
    } else if (looksSinceLoss++ % LOOKS_PER_ATTEMPT == 0
        && rescue(suspend)
        && looksSinceLoss > LOOKS_PER_ATTEMPT
        && othersVote.filter(BooleanSupplier::getAsBoolean).isPresent()) {
      process.halt("This host has saved its lost files, and rejoins", null);
    }
  }

  /** Saves lost files that no look has saved yet. Call it before an orderly stop. */
  void beforeStop(Consumer<String> suspend) {
    if (findsLoss() && !files.areInPlace()) {
      rescue(suspend);
    }
  }

  private synchronized void restartWithFiles() {
    try {
      copy.delete();
    } catch (IOException e) {
      log.error("{} cannot be deleted: {}", copy.path(), FileProblem.words(e));
    }
    process.halt("The lost files are back in " + folder.timeline(), null);
  }

  /** Returns whether the copy is saved. It saves it again if somebody has deleted it too. */
  private synchronized boolean rescue(Consumer<String> suspend) {
    boolean isSaved = !problem.isEmpty() && copy.isComplete();
    if (problem.isEmpty()) {
      report(suspend, "Do not stop it while it saves them in " + copy.path());
    }
    try {
      // Without its run folder, this process would seem hung, and could not be stopped.
      folder.create();
      restoreOperatorKey();
      if (!isSaved) {
        storage.whileUnchanged(() -> copy.save(files));
      }
    } catch (IOException e) {
      report(
          suspend,
          "Do not stop it: it cannot save them in %s (%s). Make room, replace that folder with a link to another disk, or use parley backup"
              .formatted(copy.path(), FileProblem.words(e)));
      return false;
    }
    report(
        suspend,
        "It has saved them in %s. %s, %s"
            .formatted(
                copy.path(),
                othersVote.isPresent()
                    ? "It rejoins as soon as all other hosts vote. If they cannot"
                    : "To continue",
                copy.wayBack()));
    return true;
  }

  private void report(Consumer<String> suspend, String advice) {
    String line =
        "the files in %s were deleted, moved or replaced, so this host accepts no writes. %s"
            .formatted(folder.timeline(), advice);
    if (!line.equals(problem)) {
      problem = line;
      suspend.accept(line);
      log.error("{}", line);
    }
  }

  private synchronized void rememberOperatorKey() {
    try {
      operatorKey = Optional.of(OperatorKey.read(folder));
    } catch (IOException e) {
      log.trace("The frontend has not written the operator key yet", e);
    }
  }

  /** Lets operators use {@code parley backup} although the whole host's folder was lost. */
  private void restoreOperatorKey() throws IOException {
    if (operatorKey.isPresent()) {
      operatorKey.get().writeIfMissing(folder);
    }
  }
}
