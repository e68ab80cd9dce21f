package parley.timelineservice.pictures;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import parley.common.host.DiskReserve;
import parley.common.host.PictureFolder;

/**
 * Stores files of pictures, as long as this host's disk has room for them. Posts need the same
 * disk, and must go on. Thread-safe.
 */
public final class PictureStore {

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
  private final DiskReserve reserve;
  private volatile Usage usage = new Usage(0, 0);

  private volatile long toCopy;
  private volatile long lost;

  /** The length of the last file if it found no room, or else 0. */
  private volatile int refusedBytes;

  /** The file at which a write has last failed; null if none has. */
  private volatile Path refusedFile;

  /**
   * @param folder need not exist yet
   * @param keptFree see {@link DiskReserve}
   */
  public PictureStore(PictureFolder folder, long keptFree) {
    this.folder = folder;
    this.reserve = new DiskReserve(keptFree);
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
    try {
      writeIfMissing(name, bytes);
    } catch (FileSystemException e) {
      refusedFile = Path.of(Objects.requireNonNullElse(e.getOtherFile(), e.getFile()));
      throw e;
    }
  }

  private void writeIfMissing(String name, byte[] bytes) throws IOException {
    if (folder.read(name).isPresent()) {
      return;
    }
    Optional<String> problem = reserve.refusal(folder.path(), bytes.length);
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
   * Returns why this host takes no pictures, if that is known. The text is for people, and follows
   * a host's name.
   */
  public Optional<String> problem() {
    Optional<Path> unwritable =
        unwritable(folder.path())
            .or(() ->
                Optional.ofNullable(refusedFile).flatMap(file -> unwritable(file.getParent())));
    if (unwritable.isPresent()) {
      return Optional.of(
          "uploads fail, because %s is not a writable folder: check its owner, mode and disk"
              .formatted(unwritable.get()));
    }
    return refusedBytes == 0 ? Optional.empty() : reserve.refusal(folder.path(), refusedBytes);
  }

  /** Checks a folder, or the one in which it would be created. */
  private static Optional<Path> unwritable(Path path) {
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return unwritable(path.getParent());
    }
    boolean isUsable =
        Files.isDirectory(path) && Files.isWritable(path) && Files.isExecutable(path);
    return isUsable ? Optional.empty() : Optional.of(path);
  }
}
