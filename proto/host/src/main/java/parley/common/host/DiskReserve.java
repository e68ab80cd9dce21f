package parley.common.host;

import java.io.File;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * The disk space that users' files leave free, so that posts can go on. Thread-safe.
 *
 * @param keptFree in bytes; 0 for a tenth of the disk, but at least 10 GB
 */
public record DiskReserve(long keptFree) {
  private static final double GB = 1e9;
  private static final long KEPT_FREE_MIN = 10_000_000_000L;
  private static final int KEPT_FREE_SHARE = 10;

  /** Returns how many bytes stay free on an existing file's disk. */
  public long bytes(File onDisk) {
    return keptFree > 0
        ? keptFree
        : Math.max(KEPT_FREE_MIN, onDisk.getTotalSpace() / KEPT_FREE_SHARE);
  }

  /**
   * Returns why a folder has no room for so many more bytes; empty if it has. The text is for
   * people, and follows a host's name.
   */
  public Optional<String> refusal(Path folder, long bytes) {
    // The folder need not exist. Any parent tells the same of the disk.
    File onDisk = folder.toAbsolutePath().toFile();
    while (!onDisk.exists()) {
      onDisk = onDisk.getParentFile();
    }
    long kept = bytes(onDisk);
    long free = onDisk.getUsableSpace();
    return free - bytes >= kept
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "no room for pictures: %.1f GB of its disk are free, and %.1f GB stay free for"
                    + " posts (pictures.disk.free.mb in parley.conf)",
                free / GB,
                kept / GB));
  }
}
