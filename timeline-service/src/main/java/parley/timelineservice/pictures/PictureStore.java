package parley.timelineservice.pictures;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import parley.common.PictureFolder;

/**
 * Stores files of pictures, as long as this host's disk has room for them. Posts need the same
 * disk, and must go on. Thread-safe.
 */
public final class PictureStore {

  private static final double GB = 1e9;
  private static final long KEPT_FREE_MIN = 10_000_000_000L;
  private static final int KEPT_FREE_SHARE = 10;

  /** The disk is too full for a picture. The message is for people, and follows a host's name. */
  public static final class NoRoom extends IOException {
    private static final long serialVersionUID = 1;

    NoRoom(String message) {
      super(message);
    }
  }

  /** How many files there are, and how many bytes they have. */
  public record Usage(long files, long bytes) {
    private Usage with(int moreFiles, long moreBytes) {
      return new Usage(files + moreFiles, bytes + moreBytes);
    }
  }

  private final PictureFolder folder;
  private final long keptFree;
  private volatile Usage usage = new Usage(0, 0);

  private volatile long toCopy;
  private volatile long lost;

  /** The length of the last file if it found no room, or else 0. */
  private volatile int refusedBytes;

  /**
   * @param folder need not exist yet
   * @param keptFree so many bytes of the disk stay free; 0 for a tenth of the disk, but at least 10
   *     GB
   */
  public PictureStore(PictureFolder folder, long keptFree) {
    this.folder = folder;
    this.keptFree = keptFree;
  }

  public Path path() {
    return folder.path();
  }

  /** Returns whether there is a file of this name, damaged or not. */
  boolean has(String name) {
    return folder.length(name) > 0;
  }

  /** Returns the bytes of a file; empty if it is missing or damaged. */
  public Optional<byte[]> read(String name) throws IOException {
    return folder.read(name);
  }

  /**
   * Stores a file. When this returns, the file is durable.
   *
   * @throws NoRoom if too little of the disk would stay free
   * @throws IllegalArgumentException if the bytes do not have this name
   */
  public synchronized void write(String name, byte[] bytes) throws IOException {
    if (folder.read(name).isPresent()) {
      return;
    }
    Optional<String> problem = noRoomFor(bytes.length);
    refusedBytes = problem.isPresent() ? bytes.length : 0;
    if (problem.isPresent()) {
      throw new NoRoom(problem.get());
    }
    folder.write(name, bytes);
    usage = usage.with(1, bytes.length);
  }

  /** Deletes a file, if it is there. */
  synchronized void delete(String name) throws IOException {
    long bytes = folder.length(name);
    if (bytes > 0) {
      folder.delete(name);
      usage = usage.with(-1, -bytes);
    }
  }

  /** Returns some of the files; see {@link PictureFolder#files}. */
  SortedMap<String, Long> files(int part) throws IOException {
    return folder.files(part);
  }

  /** See {@link PictureFolder#takeReport}. */
  boolean takeReport() throws IOException {
    return folder.takeReport();
  }

  /**
   * Counts all files again, since an operator may also add or delete some. No other call waits for
   * it. So a file that is written meanwhile may count twice, or not at all, until the next time.
   */
  void count() throws IOException {
    Usage counted = new Usage(0, 0);
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      for (long bytes : folder.files(part).values()) {
        counted = counted.with(1, bytes);
      }
    }
    usage = counted;
  }

  /** Returns the usage, as far as it is known. */
  public Usage usage() {
    return usage;
  }

  /** Returns how many files this host has yet to copy from others. */
  public long toCopy() {
    return toCopy;
  }

  /** Returns how many files the log references that no host has. */
  public long lost() {
    return lost;
  }

  void setLost(long files) {
    lost = files;
  }

  void setToCopy(long files) {
    toCopy = files;
  }

  /**
   * Returns why this host takes no pictures, if it has refused one. The text is for people, and
   * follows a host's name.
   */
  public Optional<String> problem() {
    return refusedBytes == 0 ? Optional.empty() : noRoomFor(refusedBytes);
  }

  /** Returns how many bytes pictures leave free on a file's disk; see the constructor. */
  public static long reserve(File onDisk, long keptFree) {
    return keptFree > 0
        ? keptFree
        : Math.max(KEPT_FREE_MIN, onDisk.getTotalSpace() / KEPT_FREE_SHARE);
  }

  private Optional<String> noRoomFor(long bytes) {
    // The folder need not exist. Any parent tells the same of the disk.
    File onDisk = folder.path().toFile();
    while (!onDisk.exists()) {
      onDisk = onDisk.getParentFile();
    }
    long kept = reserve(onDisk, keptFree);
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
