package parley.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The daily backup that a host owes before the log's format may rise, so that an upgrade can be
 * taken back. The timeline service asks for it with a file in the host's folder, and the
 * coordinator deletes that file after the backup. Thread-safe.
 */
public final class UpgradeBackup {
  /** What a frontend waits for while a primary leads a log below the floor (R18). */
  public static final String NEWER_FORMAT = "a newer log format; see parley status";

  private final Path request;

  /** Takes the host's folder. */
  public UpgradeBackup(Path host) {
    request = host.resolve("backup.before-upgrade");
  }

  /** Asks for the backup. */
  public void request() throws IOException {
    Files.write(request, new byte[0]);
  }

  /** Returns whether the backup is still owed. */
  public boolean isRequested() {
    return Files.exists(request);
  }

  /** Ends the wait, with or without a backup. Returns whether there was one. */
  public boolean release() throws IOException {
    return Files.deleteIfExists(request);
  }
}
