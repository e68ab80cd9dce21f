package parley.timelineservice.sql;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import parley.common.FileProblem;

/** A folder for the copy. It is deleted when it is closed, or when the process ends before that. */
final class TemporaryFolder implements AutoCloseable {

  private final Path path;
  private final Thread atExit = new Thread(this::delete);

  /**
   * Creates the folder.
   *
   * @param parent the folder for temporary files
   */
  TemporaryFolder(Path parent) throws IOException {
    try {
      path = Files.createTempDirectory(parent, "parley-sql");
    } catch (IOException e) {
      throw new IOException(
          "there is no room for a copy in %s; name another folder: TMPDIR=DIR parley sql … (%s)"
              .formatted(parent, FileProblem.words(e)),
          e);
    }
    Runtime.getRuntime().addShutdownHook(atExit);
  }

  Path path() {
    return path;
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    delete();
  }

  private void delete() {
    try {
      List<Path> files;
      try (var listed = Files.list(path)) {
        files = listed.toList();
      }
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new UncheckedIOException("the copy " + path + " cannot be deleted", e);
    }
  }
}
