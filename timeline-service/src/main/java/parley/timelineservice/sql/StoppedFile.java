package parley.timelineservice.sql;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.tables.DatabaseFile;

/** Copies the data of a service that is not running. A copy of files in use would be torn. */
final class StoppedFile {

  private final DatabaseFile database;
  private final Path file;

  /**
   * @param folder the service's folder
   */
  StoppedFile(Path folder) {
    database = new DatabaseFile(folder);
    file = database.path();
  }

  /**
   * Copies the data into the folder and applies everything committed, unless a service has it open.
   *
   * @return whether it was copied
   * @throws IOException in one line for people
   */
  boolean maybeCopyTo(Path folder) throws IOException {
    if (!Files.exists(file)) {
      throw new IOException(
          "there is no " + file + "; name the data folder with --data, or a service with --server");
    }
    if (isInUse()) {
      return false;
    }
    List<Path> copies = new ArrayList<>();
    for (Path original : database.all()) {
      copies.add(Files.copy(original, folder.resolve(original.getFileName())));
    }
    if (isInUse()) {
      for (Path copy : copies) {
        Files.delete(copy);
      }
      return false;
    }
    // Opening the copy brings everything committed into the tables.
    TableRebuild.openOrRebuild(new DatabaseFile(folder)).close();
    return true;
  }

  /**
   * Returns whether a service has the file open. Holds the lock only for a moment, since it would
   * keep a service from starting.
   */
  private boolean isInUse() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        FileLock lock = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return lock == null;
    }
  }
}
