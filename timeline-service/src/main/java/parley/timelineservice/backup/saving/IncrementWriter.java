package parley.timelineservice.backup.saving;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;
import parley.timelineservice.replica.ReplicaStatus;
import parley.timelineservice.state.reads.IdleSlots;

/**
 * Decides when a host writes an increment, or needs a full backup first. While nothing changes, it
 * does not touch the backup disk. For one thread.
 *
 * <p>An increment waits a minute for a picture that the host lacks. It leaves that picture, or one
 * for which there is no room, to the next full backup. If an increment goes missing, the host makes
 * a new full backup.
 */
public final class IncrementWriter {
  private static final Logger log = LoggerFactory.getLogger(IncrementWriter.class);
  private static final long RETRY_MS = 10_000;

  /** A picture may still be on its way from another host. A lost one must not stop increments. */
  private static final int ATTEMPTS_WITH_PICTURES = 6;

  private final LocalLog source;
  private final BackupFolder folder;
  private final BackupControl control;
  private final ProgressTracker progress;
  private final long intervalMs;
  private Optional<BackupBase> knownBase = Optional.empty();
  private long idleSlot;
  private long dueMs = Long.MIN_VALUE;
  private int failures;

  public IncrementWriter(LocalLog source, BackupFolder folder, ProgressTracker progress) {
    this.source = source;
    this.folder = folder;
    this.progress = progress;
    control = new BackupControl(source.host().path());
    intervalMs = TimeUnit.SECONDS.toMillis(progress.get().getIncrementSeconds());
    idleSlot = progress.get().getSavedSlot();
  }

  /**
   * Does what is due. The first change after a quiet time or a restart is due at once.
   *
   * @param localMs by this host's clock, which only dates changes
   */
  public void poll(long monotonicMs, long localMs) {
    ReplicaStatus status = source.status().get();
    if (status.cluster() == 0 || status.isNewcomer() || (failures > 0 && monotonicMs < dueMs)) {
      return;
    }
    try {
      noteChanges(status, localMs);
      if (knownBase.isEmpty()
          || !knownBase.equals(folder.base(status.cluster()))
          || isDue(monotonicMs)) {
        Optional<Closeable> lock = control.tryLock(Duration.ZERO);
        if (lock.isEmpty()) {
          return;
        }
        Closeable held = lock.get();
        try (held) {
          extendChain(monotonicMs, localMs);
        }
      }
      noteCommand();
      failures = 0;
      progress.warn(BackupLag.INCREMENTS, "");
    } catch (IOException | RuntimeException e) {
      onFailure(e, monotonicMs);
    }
  }

  private boolean isDue(long monotonicMs) {
    return intervalMs > 0 && progress.get().getUnsavedMs() != 0 && monotonicMs >= dueMs;
  }

  private void noteChanges(ReplicaStatus status, long localMs) {
    if (progress.get().getUnsavedMs() == 0) {
      idleSlot = new IdleSlots(source.reads()).idleUpTo(idleSlot, status.appliedSlot());
      if (idleSlot < status.appliedSlot()) {
        progress.onChange(localMs);
      }
    }
  }

  private void noteCommand() {
    try {
      BackupState.read(control.host()).ifPresent(progress::onDailyBackups);
    } catch (IOException e) {
      log.debug("The status reports this, and it must not stop increments", e);
    }
  }

  private void extendChain(long monotonicMs, long localMs) throws IOException {
    ReplicaStatus status = source.status().get();
    Optional<BackupHeader> tip =
        folder.tip(status.cluster()).filter(last -> !hasDiverged(last, status));
    if (tip.isEmpty()) {
      knownBase = Optional.empty();
      control.startOver();
      onSaved(0, localMs);
      return;
    }
    knownBase = folder.base(status.cluster());
    onSaved(tip.get().getLastSlot(), localMs);
    noteCommand();
    if (isDue(monotonicMs) && status.appliedSlot() > tip.get().getLastSlot()) {
      onSaved(
          folder.addIncrement(knownBase.orElseThrow(), source, failures < ATTEMPTS_WITH_PICTURES),
          localMs);
      dueMs = monotonicMs + intervalMs;
    }
  }

  /** The log was reverted without its backups. A primary is behind them only for this reason. */
  private boolean hasDiverged(BackupHeader tip, ReplicaStatus status) {
    long hash = source.reads().hashAt(tip.getLastSlot());
    return hash == 0
        ? status.serving() && tip.getLastSlot() > status.committedSlot()
        : tip.getLogHash() != 0 && tip.getLogHash() != hash;
  }

  private void onSaved(long slot, long localMs) {
    progress.onSaved(slot);
    idleSlot = slot;
    noteChanges(source.status().get(), localMs);
  }

  private void onFailure(Exception e, long monotonicMs) {
    String reason = e instanceof IOException file ? FileProblem.words(file) : e.toString();
    log.warn("An increment has failed, and will be retried: {}", reason);
    dueMs = monotonicMs + RETRY_MS;
    if (++failures > ATTEMPTS_WITH_PICTURES) {
      dueMs += intervalMs;
      progress.warn(BackupLag.INCREMENTS, "increments fail: " + reason);
    }
  }
}
