package parley.common.host;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;

/**
 * The progress of a host's daily backups. The coordinator writes it, and the timeline service
 * reports it. Its file is in the host's folder, because the backup disk may be missing or hang.
 *
 * <p>Times are milliseconds since 1970 by this host's clock, and are compared only with that clock.
 *
 * @param destination a hash of the folder and the command that this state describes
 * @param days how many daily backups are kept
 * @param hasCommand whether a command copies them off the machine
 * @param sinceMs when backups to this destination were turned on
 * @param madeMs when the newest verified backup began; 0 for none
 * @param completeMs the same for the newest one whose command, if any, has also succeeded
 * @param file the name of the newest backup in its folder; empty if none is expected there
 * @param failure why attempts keep failing, in one line without secrets; empty if they do not
 */
public record BackupState(
    int destination,
    int days,
    boolean hasCommand,
    long sinceMs,
    long madeMs,
    long completeMs,
    String file,
    String failure) {

  /** Leaves half a day for retries. The alert ParleyBackupTooOld has the same limit. */
  static final Duration AGE_MAX = Duration.ofHours(36);

  private static final String FILE = "backup.state";

  /**
   * Reads the state from a host's folder; empty if backups are off.
   *
   * @throws IOException if the file is unreadable or corrupt
   */
  public static Optional<BackupState> read(Path host) throws IOException {
    Properties values = new Properties();
    try (Reader in = Files.newBufferedReader(host.resolve(FILE))) {
      values.load(in);
      return Optional.of(
          new BackupState(
              Integer.parseInt(values.getProperty("destination")),
              Integer.parseInt(values.getProperty("days")),
              Boolean.parseBoolean(values.getProperty("command")),
              Long.parseLong(values.getProperty("since")),
              Long.parseLong(values.getProperty("made")),
              Long.parseLong(values.getProperty("complete")),
              values.getProperty("file", ""),
              values.getProperty("failure", "")));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      throw new IOException(host.resolve(FILE) + " is corrupt; the next backup replaces it", e);
    }
  }

  /** Replaces the state in a host's folder atomically. For one writer at a time. */
  public void write(Path host) throws IOException {
    Properties values = new Properties();
    values.setProperty("destination", Integer.toString(destination));
    values.setProperty("days", Integer.toString(days));
    values.setProperty("command", Boolean.toString(hasCommand));
    values.setProperty("since", Long.toString(sinceMs));
    values.setProperty("made", Long.toString(madeMs));
    values.setProperty("complete", Long.toString(completeMs));
    values.setProperty("file", file);
    values.setProperty("failure", failure);
    Path next = host.resolve(FILE + ".unfinished");
    try (var out =
        Files.newBufferedWriter(
            next,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.SYNC)) {
      values.store(out, null);
    }
    Files.move(next, host.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Records in a host's folder that backups are off. */
  public static void delete(Path host) throws IOException {
    Files.deleteIfExists(host.resolve(FILE));
  }

  /** Returns this state with the results of an attempt. */
  public BackupState with(long made, long complete, String newFailure) {
    return new BackupState(
        destination, days, hasCommand, sinceMs, made, complete, file, newFailure);
  }

  /** Returns this state with another name of the newest backup. */
  public BackupState withFile(String name) {
    return new BackupState(
        destination, days, hasCommand, sinceMs, madeMs, completeMs, name, failure);
  }

  /** Returns this state after the backups were lost. The time without a complete one runs on. */
  public BackupState withoutBackups() {
    long since = completeMs == 0 ? sinceMs : completeMs;
    return new BackupState(destination, days, hasCommand, since, 0, 0, "", failure);
  }

  /** Returns the time without a complete backup. A clock that was set back hides no old backup. */
  public Duration age(long nowMs) {
    return Duration.ofMillis(nowMs - (completeMs == 0 ? sinceMs : completeMs)).abs();
  }

  /** Returns whether the last complete backup is too old. */
  public boolean isOverdue(long nowMs) {
    return age(nowMs).compareTo(AGE_MAX) > 0;
  }

  /** Returns a line for operators if backups are overdue or keep failing. */
  public Optional<String> problem(long nowMs) {
    if (isOverdue(nowMs)) {
      return Optional.of(
          "no complete backup for %d hours: %s"
              .formatted(
                  age(nowMs).toHours(), failure.isEmpty() ? "see the coordinator's log" : failure));
    }
    return failure.isEmpty() ? Optional.empty() : Optional.of("backups fail: " + failure);
  }
}
