package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.FileProblem;
import parley.common.config.BackupSettings;
import parley.common.config.HostFolder;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;
import parley.proto.store.BackupProgress;

/**
 * Follows changes into the backup folder and off the machine, for {@link BackupLag}. Thread-safe.
 */
public final class ProgressTracker {
  private static final Logger log = LoggerFactory.getLogger(ProgressTracker.class);

  private final Store store;
  private BackupProgress progress;

  /** Keeps the progress over a restart. */
  public interface Store {
    void write(BackupProgress progress) throws IOException;
  }

  /** Continues from a stored progress. */
  public ProgressTracker(BackupProgress stored, Store store) {
    progress = stored;
    this.store = store;
  }

  /**
   * Continues from a host's folder. Most warnings are found again within minutes. A failed check is
   * not, and the kind of the destination must be known at once.
   */
  public ProgressTracker(HostFolder folder, BackupSettings settings) {
    this(stored(folder), next -> new BackupLag(next).write(folder.path()));
    boolean hasDestination = !settings.destination().isEmpty();
    Map<String, String> lasting = new HashMap<>(progress.getWarningsMap());
    lasting
        .keySet()
        .retainAll(hasDestination ? Set.of(BackupLag.CHECK, BackupLag.OWN_STORAGE) : Set.of());
    update(next ->
        next.clearWarnings()
            .putAllWarnings(lasting)
            .clearNotice()
            .setIncrementSeconds(settings.incrementSeconds())
            .setHasDestination(hasDestination));
    if (settings.keepsOnlyLastSnapshot()) {
      warn(
          "command",
          "backup.command has --keep-last 1, with which a new, empty host deletes the only copy;"
              + " use parley destination instead");
    }
  }

  private static BackupProgress stored(HostFolder folder) {
    try {
      return BackupLag.read(folder.path()).progress();
    } catch (IOException e) {
      log.warn("The lag of the backups is counted from now on: {}", FileProblem.words(e));
      return BackupProgress.getDefaultInstance();
    }
  }

  public synchronized BackupProgress get() {
    return progress;
  }

  void onChange(long nowMs) {
    update(next -> next.setUnsavedMs(oldest(next.getUnsavedMs(), nowMs)));
  }

  /** Takes the last slot in the backup folder, which falls if increments are lost. */
  void onSaved(long slot) {
    update(next -> {
      if (slot > next.getSavedSlot()) {
        next.setWaitingMs(oldest(next.getWaitingMs(), next.getUnsavedMs())).clearUnsavedMs();
      }
      next.setSavedSlot(slot);
    });
  }

  public void onCopyBegun() {
    update(next ->
        next.setCopyingMs(oldest(next.getCopyingMs(), next.getWaitingMs())).clearWaitingMs());
  }

  public void onCopied(String name) {
    update(next -> next.clearCopyingMs().setCopyName(name));
  }

  public boolean warnsOf(String topic) {
    return get().containsWarnings(topic);
  }

  /** Counts a new success of {@code backup.command} as a copy, unless there is a destination. */
  void onDailyBackups(BackupState state) {
    update(next -> {
      if (state.hasCommand()
          && !next.getHasDestination()
          && state.completeMs() != 0
          && state.completeMs() != next.getCommandMs()) {
        next.setCommandMs(state.completeMs()).clearWaitingMs().clearCopyingMs();
      }
    });
  }

  /** Sets the warning about a topic; empty ends it. Anybody may read it. */
  public void warn(String topic, String line) {
    update(next -> {
      next.removeWarnings(topic);
      if (!line.isEmpty()) {
        next.putWarnings(topic, line);
      }
    });
  }

  private static long oldest(long earlierMs, long laterMs) {
    return earlierMs != 0 ? earlierMs : laterMs;
  }

  /** Continues from memory if the data disk is full, because backups may have another disk. */
  public synchronized void update(Consumer<BackupProgress.Builder> change) {
    BackupProgress.Builder next = progress.toBuilder();
    change.accept(next);
    if (!next.build().equals(progress)) {
      progress = next.build();
      try {
        store.write(progress);
      } catch (IOException e) {
        log.warn("The lag of the backups cannot be stored: {}", FileProblem.words(e));
      }
    }
  }
}
