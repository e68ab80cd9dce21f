package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.BackupSettings;
import parley.common.config.DestinationAddress;
import parley.common.host.BackupControl;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.common.host.OwnStorage;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.ClusterLock;
import parley.coordinator.supervision.HelperProcess;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.TenthProcess;
import parley.proto.store.BackupBase;
import parley.timelineservice.backup.destination.DestinationFailure.Reason;
import parley.timelineservice.backup.saving.BackupFolder;
import parley.timelineservice.backup.saving.LocalLog;
import parley.timelineservice.backup.saving.ProgressTracker;

/**
 * Decides when the {@link CopyKeeper} works, and reports the backups of other communities. It does
 * not lock the backup folder, so a destination that hangs delays no backup. For one thread.
 */
public final class BackupCopier {
  private static final Logger log = LoggerFactory.getLogger(BackupCopier.class);
  private static final long REVIEW_MS = TimeUnit.HOURS.toMillis(1);
  private static final long REVIEW_AFTER_WARNING_MS = TimeUnit.MINUTES.toMillis(5);
  private static final long RETRY_MS = 10_000;
  private static final long RETRY_MS_MAX = 120_000;
  private static final int FAILURES_REPORTED = 3;
  private static final String FOREIGN = "histories";

  private final HostArguments host;
  private final LocalLog hostLog;
  private final BackupFolder folder;
  private final Optional<CopyKeeper> keeper;
  private final Optional<Path> localMarker;
  private final ProgressTracker progress;
  private final BackupControl control;

  /** What the last success has seen of the full backups, without touching their disk. */
  private List<?> seenBackups = List.of();

  private long seenSlot;
  private long reviewDueMs = Long.MIN_VALUE;
  private long retryDueMs = Long.MIN_VALUE;
  private int failures;

  BackupCopier(
      HostArguments host,
      LocalLog hostLog,
      BackupFolder folder,
      Optional<CopyKeeper> keeper,
      Optional<Path> localMarker,
      ProgressTracker progress) {
    this.host = host;
    this.hostLog = hostLog;
    this.folder = folder;
    this.keeper = keeper;
    this.localMarker = localMarker;
    this.progress = progress;
    control = new BackupControl(host.folder().path());
  }

  /**
   * Creates the copier for a host's {@code backup.destination}, which may be empty.
   *
   * @throws IOException if the credentials cannot be read
   */
  public static BackupCopier of(
      HostProcess process,
      TenthProcess tenth,
      LocalLog hostLog,
      BackupFolder folder,
      ProgressTracker progress,
      LongSupplier localMs)
      throws IOException {
    HostArguments host = process.arguments();
    BackupSettings settings = process.config().settings().backup();
    Optional<CopyKeeper> keeper = Optional.empty();
    if (!settings.destination().isEmpty()) {
      Path cache = host.data().resolve("restic-cache-" + host.hostId());
      Destination destination =
          Destination.at(
              DestinationAddress.load(settings.destination().text(), host.conf()),
              host.conf(),
              host.data(),
              cache,
              // A single host has room for restic beside a backup or a conversion.
              process.config().hosts().size() == 1 ? atOnce(cache) : inTurn(tenth));
      keeper = Optional.of(new CopyKeeper(destination, progress, localMs, settings.checks()));
    }
    return new BackupCopier(
        host,
        hostLog,
        folder,
        keeper,
        new DestinationAddress(settings.destination().text(), Map.of()).localMarker(),
        progress);
  }

  static Destination.Runner atOnce(Path cache) {
    return program ->
        new HelperProcess(cache, new CompletableFuture<>())
            .run(program, HelperProcess.Limit.BY_PROGRESS);
  }

  private static Destination.Runner inTurn(TenthProcess tenth) {
    return program -> {
      AtomicReference<HelperProcess.Result> result = new AtomicReference<>();
      if (!tenth.tryRun(
          ClusterLock.Claim.IN_TURN,
          helper -> result.set(helper.run(program, HelperProcess.Limit.BY_PROGRESS)))) {
        throw new IOException("restic got no turn, because this host or ZooKeeper does not serve");
      }
      return result.get();
    };
  }

  /** Does what is due, once the cluster has a finished full backup. */
  public void poll(long cluster, long monotonicMs) throws InterruptedException {
    if (monotonicMs < retryDueMs) {
      return;
    }
    try {
      Optional<BackupBase> base = folder.base(cluster);
      Optional<BackupState> daily = BackupState.read(host.folder().path());
      if (base.isPresent() && daily.isPresent() && !control.isRequested()) {
        update(base.get(), daily.get(), monotonicMs);
      }
    } catch (IOException | RuntimeException e) {
      log.warn(
          "The backups were not copied, which will be retried: {}",
          Printable.of(e instanceof IOException file ? FileProblem.words(file) : e.toString()));
      failures++;
      reviewDueMs = Long.MIN_VALUE;
      retryDueMs = monotonicMs + Math.min(RETRY_MS_MAX, failures * RETRY_MS);
      if (failures >= FAILURES_REPORTED) {
        progress.warn("copies", "copies to backup.destination fail: " + Reason.of(e).advice);
      }
    }
  }

  private void update(BackupBase base, BackupState daily, long monotonicMs)
      throws IOException, InterruptedException {
    if (control.takeCheckRequest()) {
      keeper.ifPresent(CopyKeeper::checkAll);
    }
    List<?> backups = List.of(base, daily.madeMs());
    long slot = progress.get().getSavedSlot();
    boolean reviews = !backups.equals(seenBackups) || monotonicMs >= reviewDueMs;
    boolean uploads = slot != seenSlot && keeper.isPresent();
    if (!reviews && !uploads && keeper.filter(it -> it.isCheckDue(monotonicMs)).isEmpty()) {
      return;
    }
    noteOwnStorage();
    progress.onCopyBegun();
    FolderSource source = FolderSource.of(hostLog, host, base, daily);
    if (!source.rule().isInLog().test(source.rule().own())) {
      return; // The log still catches up, or a new full backup is about to be requested.
    }
    if (reviews) {
      warnOfForeign(source, keeper.isPresent() ? keeper.get().review(source) : List.of());
      boolean warns = progress.warnsOf(FOREIGN) || progress.warnsOf(CopyKeeper.DIVERGED);
      reviewDueMs = monotonicMs + (warns ? REVIEW_AFTER_WARNING_MS : REVIEW_MS);
    } else if (uploads) {
      keeper.get().update(source);
    }
    seenBackups = backups;
    seenSlot = slot;
    failures = 0;
    progress.warn("copies", "");
    // A review is long enough for one turn. An upload is not, because a busy host always has one.
    if (!reviews
        && keeper.filter(it -> it.isCheckDue(monotonicMs)).isPresent()
        && keeper.get().check(source, monotonicMs)) {
      control.setDrillFailed(false);
    }
  }

  /** A copy on this machine's own storage has not left it, however the destination was set. */
  private void noteOwnStorage() throws IOException {
    Optional<Path> mounted = localMarker.filter(Files::exists);
    Optional<OwnStorage> own =
        mounted.isEmpty() ? Optional.empty() : OwnStorage.of(mounted.get(), host.data());
    progress.warn(BackupLag.OWN_STORAGE, own.map(OwnStorage::where).orElse(""));
  }

  private void warnOfForeign(FolderSource source, List<BackupCopy> copies) {
    String foreign =
        Stream.concat(source.histories(), copies.stream().map(BackupCopy::history))
            .filter(history -> !source.rule().community().contains(history))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    progress.warn(
        FOREIGN,
        foreign.isEmpty()
            ? ""
            : "backups of another history never expire (%s); list them with parley destination, and restore them, or delete them with parley destination --remove ID"
                .formatted(foreign));
  }
}
