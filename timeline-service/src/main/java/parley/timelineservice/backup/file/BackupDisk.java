package parley.timelineservice.backup.file;

import java.io.IOException;
import java.nio.file.Path;
import parley.common.host.DiskReserve;

/** The disk of a backup folder, which must not fill up. */
public interface BackupDisk {
  /** A write would use the reserve. */
  final class Full extends IOException {
    private static final long serialVersionUID = 1;

    private Full(String message) {
      super(message);
    }
  }

  /** The disk of a host's backup folder. */
  record Mounted(Path folder, DiskReserve reserve) implements BackupDisk {
    @Override
    public long freeBytes() {
      return folder.toFile().getUsableSpace();
    }

    @Override
    public long reserveBytes() {
      return reserve.bytes(folder.getParent().toFile());
    }
  }

  Path folder();

  long freeBytes();

  long reserveBytes();

  /** Ends a step: makes a file, or the names in a folder, durable. */
  default void sync(Path path) throws IOException {
    BackupFile.sync(path);
  }

  default void requireRoomForPicture(long bytes) throws Full {
    requireRoom(bytes, reserveBytes());
  }

  /**
   * The log may use half of the reserve, so it is still saved when pictures have filled the rest.
   */
  default void requireRoomForLog(long bytes) throws Full {
    requireRoom(bytes, reserveBytes() / 2);
  }

  private void requireRoom(long bytes, long reserve) throws Full {
    long free = freeBytes();
    if (free - bytes < reserve) {
      throw new Full(
          "no room in %s: %d MB are free, and %d MB must stay free; free some space, choose another backup.folder, or lower pictures.disk.free.mb"
              .formatted(folder(), free / 1_000_000, reserve / 1_000_000));
    }
  }
}
