package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.BackupControl;
import parley.common.BackupCopy;
import parley.common.BackupState;
import parley.common.terminal.FileProblem;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupBase;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.saving.BackupFolder;
import parley.timelineservice.backup.saving.ProgressTracker;

/**
 * Keeps a destination in step with a host's backup folder, and reports the backups of other
 * histories in both. It takes no lock, so a destination that hangs delays nothing else. For one
 * thread.
 */
public final class BackupCopier {
  private static final Logger log = LoggerFactory.getLogger(BackupCopier.class);
  private static final long REVIEW_MS = TimeUnit.HOURS.toMillis(1);
  private static final long REVIEW_AFTER_WARNING_MS = TimeUnit.MINUTES.toMillis(5);
  private static final long RETRY_MS = 10_000;
  private static final long RETRY_MS_MAX = 120_000;
  private static final int FAILURES_REPORTED = 3;

  private final HostArguments host;
  private final BackupFolder folder;
  private final Optional<Destination> destination;
  private final ProgressTracker progress;

  /** What the last success has seen of the full backups, without touching their disk. */
  private List<?> seenBackups = List.of();

  private long seenSlot;
  private long reviewDueMs = Long.MIN_VALUE;
  private long retryDueMs = Long.MIN_VALUE;
  private int failures;

  public BackupCopier(
      HostArguments host,
      BackupFolder folder,
      Optional<Destination> destination,
      ProgressTracker progress) {
    this.host = host;
    this.folder = folder;
    this.destination = destination;
    this.progress = progress;
  }

  /** Does what is due, once the cluster has a finished full backup. */
  public void poll(long cluster, long monotonicMs) throws InterruptedException {
    if (monotonicMs < retryDueMs) {
      return;
    }
    try {
      Optional<BackupBase> base = folder.base(cluster);
      Optional<BackupState> daily = BackupState.read(host.folder().path());
      if (base.isPresent()
          && daily.isPresent()
          && !new BackupControl(host.folder().path()).isRequested()) {
        update(base.get(), daily.get(), monotonicMs);
      }
    } catch (IOException | RuntimeException e) {
      log.warn(
          "The backups were not copied, which will be retried: {}",
          Printable.of(e instanceof IOException file ? FileProblem.words(file) : e.toString()));
      failures++;
      retryDueMs = monotonicMs + Math.min(RETRY_MS_MAX, failures * RETRY_MS);
      if (failures >= FAILURES_REPORTED) {
        // The reason may name the destination or its credentials.
        progress.warn(
            "copies",
            "copies to backup.destination fail: check that it is mounted or reachable, and has"
                + " room; see the timeline service's log");
      }
    }
  }

  private void update(BackupBase base, BackupState daily, long monotonicMs)
      throws IOException, InterruptedException {
    List<?> backups = List.of(base, daily.madeMs());
    long slot = progress.get().getSavedSlot();
    boolean reviews = !backups.equals(seenBackups) || monotonicMs >= reviewDueMs;
    if (!reviews && (slot == seenSlot || destination.isEmpty())) {
      return;
    }
    progress.onCopyBegun();
    FolderSource source = FolderSource.of(host, base, daily);
    if (reviews) {
      List<BackupCopy> copies = destination.isPresent() ? destination.get().copies() : List.of();
      boolean warns = warnOfForeign(source, copies);
      if (destination.isPresent()) {
        review(destination.get(), source, copies);
      }
      reviewDueMs = monotonicMs + (warns ? REVIEW_AFTER_WARNING_MS : REVIEW_MS);
    } else {
      upload(destination.get(), source);
    }
    seenBackups = backups;
    seenSlot = slot;
    failures = 0;
    progress.warn("copies", "");
  }

  /** Uploads in any case, because the configuration or a certificate may have changed. */
  private void review(Destination target, FolderSource source, List<BackupCopy> copies)
      throws IOException, InterruptedException {
    BackupCopy own = source.copy();
    if (copies.stream()
        .anyMatch(copy -> copy.name().equals(own.name()) && copy.slot() > own.slot())) {
      throw new IOException(
          "the destination has a later state of this host than its backup folder; if the machine"
              + " was reverted, restore that state, or choose another destination");
    }
    upload(target, source);
    if (!progress.get().getPruned().equals(own.generation())) {
      target.prune(source);
      progress.onPruned(own.generation());
    }
    for (BackupCopy copy : copies) {
      if (source.supersedes(copy)) {
        target.remove(copy);
        log.info("The copy {} has expired", copy.name());
      }
    }
  }

  private void upload(Destination target, FolderSource source)
      throws IOException, InterruptedException {
    source.requirePresent();
    target.upload(source);
    if (!FullBackup.newestFirst(source.folder()).equals(source.backups())) {
      throw new IOException("the backups were rotated during the copy");
    }
    progress.onCopied();
  }

  private boolean warnOfForeign(FolderSource source, List<BackupCopy> copies) {
    String foreign =
        Stream.concat(source.histories(), copies.stream().map(BackupCopy::history))
            .filter(source::isForeign)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    progress.warn(
        "histories",
        foreign.isEmpty()
            ? ""
            : "backups of another history never expire (%s); list them with parley destination, and restore them, or delete them with parley destination --remove ID"
                .formatted(foreign));
    return !foreign.isEmpty();
  }
}
