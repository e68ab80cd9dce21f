package parley.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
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

  /** The topic that says where a destination is that would be lost with the machine. */
  public static final String OWN_STORAGE = "own storage";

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

  /**
   * Completes a status that has the daily backups.
   *
   * @param nowMs by this host's clock
   * @param isOnlyHost whether no other host has the data
   * @param hasAllChanges tells whether the log has no change after a slot. The progress alone is
   *     older than the last acknowledged write
   */
  public void addTo(
      StatusReply.Builder status,
      long nowMs,
      BackupControl control,
      boolean isOnlyHost,
      LongPredicate hasAllChanges) {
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
    if (control.hasDrillFailed() && progress.getHasDestination()) {
      backups.setCopyFaulty(true);
      status.addWarnings("the last drill has failed; run parley drill to see why");
    }
    Map<String, String> warnings = new TreeMap<>(progress.getWarningsMap());
    String ownStorage = warnings.remove(OWN_STORAGE);
    boolean hasLog = progress.getSavedSlot() > 0 || progress.getUnsavedMs() != 0;
    if (hasLog && (backups.getHasDestination() || backups.getHasCommand())) {
      Duration limit =
          isContinuous && backups.getHasDestination() ? INCREMENT_LAG_MAX : BackupState.AGE_MAX;
      backups.setCopyOverdue(uncopied.compareTo(limit) > 0);
      if (ownStorage == null) {
        boolean isAllCopied =
            progress.getUnsavedMs() == 0
                && progress.getWaitingMs() == 0
                && progress.getCopyingMs() == 0
                && hasAllChanges.test(progress.getSavedSlot());
        // Only 0 says that all changes have left the machine.
        backups.setUncopiedSeconds(isAllCopied ? 0 : Math.max(1, uncopied.toSeconds()));
      }
    }
    boolean leaves = backups.getHasCommand() || (backups.getHasDestination() && ownStorage == null);
    if (isOnlyHost && !leaves && !control.isOneCopyConfirmed()) {
      status.addWarnings(
          "this machine holds the data and all its backups%s; copy them elsewhere with parley destination PLACE, or accept the risk with parley destination --none"
              .formatted(
                  ownStorage == null ? "" : ", because backup.destination is " + ownStorage));
    }
    status.addAllWarnings(warnings.values());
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
