package parley.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.proto.store.BackupHeader;

/**
 * Says from which backup a host's data was restored. Its file is in the {@code timeline} folder, so
 * other data never inherits it. Immutable.
 *
 * <p>Later backups list its histories as their ancestors. A host that has lost this file treats its
 * predecessor as another history.
 *
 * @param header of the backup, or of the last increment, with the last slot that was restored
 * @param signedOut whether the restore has ended all tokens
 */
public record RestoreReceipt(BackupHeader header, boolean signedOut) {
  private static final String FILE = "restored";
  private static final String SIGNED_OUT_FILE = "restored.signed-out";
  private static final int ANCESTORS_MAX = 32;

  /** Creates the receipt of a restore that has kept the tokens. */
  public RestoreReceipt(BackupHeader header) {
    this(header, false);
  }

  /**
   * Reads the receipt of a timeline folder. Empty if it has none.
   *
   * @throws IOException if the file is unreadable or corrupt
   */
  public static Optional<RestoreReceipt> read(Path timeline) throws IOException {
    try {
      return Optional.of(
          new RestoreReceipt(
              BackupHeader.parseFrom(Files.readAllBytes(timeline.resolve(FILE))),
              Files.exists(timeline.resolve(SIGNED_OUT_FILE))));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Stores the receipt durably in a timeline folder. */
  public void write(Path timeline) throws IOException {
    if (signedOut) {
      AtomicFiles.write(timeline.resolve(SIGNED_OUT_FILE), new byte[0]);
    }
    AtomicFiles.write(timeline.resolve(FILE), header.toByteArray());
  }

  /** Returns the moment of a backup's state, in milliseconds since 1970; 0 if it is unknown. */
  public static long momentMs(BackupHeader header) {
    return header.getTimeMs() == 0 ? 0 : Math.max(header.getTimeMs(), header.getEndMs());
  }

  /** Returns the histories that the restored one succeeds, the latest first. */
  public List<Long> ancestors() {
    return Stream.concat(Stream.of(header.getCluster()), header.getAncestorsList().stream())
        .limit(ANCESTORS_MAX)
        .toList();
  }
}
