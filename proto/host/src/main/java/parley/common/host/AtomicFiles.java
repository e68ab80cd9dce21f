package parley.common.host;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Replaces files so that a crash leaves the old content or the new. For one writer of each file.
 */
public final class AtomicFiles {
  /** Ends the name of a file while it is written. */
  public static final String UNFINISHED = ".unfinished";

  private AtomicFiles() {}

  /** Writes a file durably. Only its owner can read it. */
  public static void write(Path file, byte[] content) throws IOException {
    write(file, new ByteArrayInputStream(content));
  }

  /** Does the same with the rest of a stream. */
  public static void write(Path file, InputStream content) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + UNFINISHED);
    Files.deleteIfExists(next);
    try {
      try (FileChannel to =
          FileChannel.open(
              next,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        content.transferTo(Channels.newOutputStream(to));
        to.force(true);
      }
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
    try (FileChannel folder = FileChannel.open(file.toAbsolutePath().getParent())) {
      folder.force(true);
    }
  }
}
