package parley.timelineservice.backup.file;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The place to which a typed file name leads. A file there may be replaced. A device, a pipe or a
 * file that the caller has opened, such as {@code /dev/stdout}, may not.
 */
public final class FilePlace {

  /** As many links as Linux follows. */
  private static final int LINKS_MAX = 40;

  private static final Path PROCESSES = Path.of("/proc");
  private static final Path OPEN =
      PROCESSES.resolve(Path.of(Long.toString(ProcessHandle.current().pid()), "fd"));

  /** The name that people type for standard input or output. */
  private static final Path STANDARD = Path.of("-");

  private final Path path;
  private final boolean standard;

  /**
   * Follows links, also to a file that does not exist yet.
   *
   * @throws IOException if the file's folder does not exist, or links form a circle
   */
  public FilePlace(Path typed) throws IOException {
    standard = typed.equals(STANDARD);
    Path next = inRealFolder(typed.toAbsolutePath());
    for (int links = 0; Files.isSymbolicLink(next) && !next.startsWith(PROCESSES); links++) {
      if (links == LINKS_MAX) {
        throw new FileSystemLoopException(typed.toString());
      }
      next = inRealFolder(next.resolveSibling(Files.readSymbolicLink(next)));
    }
    path = next;
  }

  private static Path inRealFolder(Path path) throws IOException {
    Path folder = path.getParent();
    return folder == null ? path : folder.toRealPath().resolve(path.getFileName());
  }

  public Path path() {
    return path;
  }

  /** Returns whether it takes or gives bytes only once, and in order. */
  boolean isStream() {
    return standard
        || path.startsWith(PROCESSES)
        || Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
  }

  /** Reads a file, or what is left of a stream. */
  InputStream read() throws IOException {
    if (standard || path.equals(OPEN.resolve("0"))) {
      // Use the open stream. Opening it again may be forbidden, and is impossible for a socket.
      return System.in;
    }
    // Files.newInputStream asks for a position, which a pipe does not have.
    return isStream() ? new FileInputStream(path.toFile()) : Files.newInputStream(path);
  }

  /** Writes to a stream. */
  OutputStream writeOn() throws IOException {
    return standard || path.equals(OPEN.resolve("1"))
        ? new FileOutputStream(FileDescriptor.out)
        : Files.newOutputStream(path, StandardOpenOption.WRITE);
  }
}
