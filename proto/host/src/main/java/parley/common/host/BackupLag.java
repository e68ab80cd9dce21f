package parley.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import java.util.stream.LongStream;
import parley.proto.store.BackupProgress;
import parley.proto.store.StatusReply;

/**
 * Judges how far a host's backups and their copies are behind its changes. It works from a file in
 * the host's folder, so it also reports a writer that hangs on its disk. Immutable.
 */
public record BackupLag(BackupProgress progress) {
  /** The topics of the warnings that make a copy faulty. */
  public static final String CHECK = "check";

  public static final String PRUNING = "pruning";

  /** The topic of the warning that increments keep failing. */
  public static final String INCREMENTS = "increments";

  /** Three times the promised delay, so that a retry or a restart raises no alarm. */
  private static final Duration INCREMENT_LAG_MAX = Duration.ofMinutes(15);

  private static final String FILE = "backup.progress";

  /**
   * Reads the progress from a host's folder, where it may be missing.
   *
   * @throws IOException if the file is unreadable or corrupt
   */
  public static BackupLag read(Path host) throws IOException {
    try {
      return new BackupLag(BackupProgress.parseFrom(Files.readAllBytes(host.resolve(FILE))));
    } catch (NoSuchFileException e) {
      return new BackupLag(BackupProgress.getDefaultInstance());
    }
  }

  /** Replaces the progress in a host's folder. For one writer at a time. */
  public void write(Path host) throws IOException {
    AtomicFiles.write(host.resolve(FILE), progress.toByteArray());
  }

  /** Returns the name of the host's copy at its destination; empty if it has none. */
  public String copyName() {
    return progress.getCopyName();
  }

  /** Completes a status that has the daily backups. Takes this host's time. */
  public void addTo(StatusReply.Builder status, long nowMs, boolean hasDrillFailed) {
    boolean isContinuous = progress.getIncrementSeconds() > 0;
    Duration unsaved = age(nowMs, progress.getUnsavedMs());
    Duration uncopied =
        age(nowMs, progress.getUnsavedMs(), progress.getWaitingMs(), progress.getCopyingMs());
    var backups =
        status
            .getBackupsBuilder()
            .setIncrementSeconds(progress.getIncrementSeconds())
            .setHasDestination(progress.getHasDestination())
            .setNotice(progress.getNotice())
            .setCopyFaulty(progress.containsWarnings(CHECK) || progress.containsWarnings(PRUNING));
    if (hasDrillFailed && progress.getHasDestination()) {
      backups.setCopyFaulty(true);
      status.addWarnings("the last drill has failed; run parley drill to see why");
    }
    boolean hasLog = progress.getSavedSlot() > 0 || progress.getUnsavedMs() != 0;
    if (hasLog && (backups.getHasDestination() || backups.getHasCommand())) {
      Duration limit =
          isContinuous && backups.getHasDestination() ? INCREMENT_LAG_MAX : BackupState.AGE_MAX;
      backups
          .setUncopiedSeconds(uncopied.toSeconds())
          .setCopyOverdue(uncopied.compareTo(limit) > 0);
    }
    status.addAllWarnings(new TreeMap<>(progress.getWarningsMap()).values());
    // A command may hold the folder for hours, and the first backup may take as long.
    if (isContinuous
        && backups.getExists()
        && !backups.getHasCommand()
        && unsaved.compareTo(INCREMENT_LAG_MAX) > 0) {
      status.addWarnings(
          "changes of the last %d minutes are in no backup; check the disk of backup.folder"
              .formatted(unsaved.toMinutes()));
    } else if (backups.getCopyOverdue() && backups.getHasDestination()) {
      status.addWarnings(
          "changes of the last %d minutes have not left this machine; see the timeline service's log"
              .formatted(uncopied.toMinutes()));
    }
  }

  /** Returns the greatest age. A clock that was set back hides none. */
  private static Duration age(long nowMs, long... timesMs) {
    return Duration.ofMillis(
        LongStream.of(timesMs)
            .filter(ms -> ms != 0)
            .map(ms -> Math.abs(nowMs - ms))
            .max()
            .orElse(0));
  }
}
