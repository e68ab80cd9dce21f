package parley.timelineservice.app;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files that the storage has opened readable, even after they are deleted. It never
 * closes them, because closing any descriptor of a file releases H2's lock on it. Any thread may
 * call it.
 */
final class OpenFiles {

  private static final Logger log = LoggerFactory.getLogger(OpenFiles.class);

  /** A file whose identity is its device and inode. No other file gets those while it is open. */
  private record OpenFile(Path path, Object identity, FileChannel channel) {}

  private final List<OpenFile> files = new ArrayList<>();

  OpenFiles(List<Path> paths) throws IOException {
    for (Path path : paths) {
      files.add(new OpenFile(path, identity(path), FileChannel.open(path)));
    }
  }

  private static Object identity(Path path) throws IOException {
    return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
  }

  /** Returns whether each path still leads to its file, through whatever links. */
  boolean areInPlace() {
    return files.stream().allMatch(OpenFiles::isInPlace);
  }

  private static boolean isInPlace(OpenFile file) {
    try {
      return file.identity().equals(identity(file.path()));
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      // A failing disk or a missing permission is no sign that the file is gone.
      log.debug("{} cannot be checked: {}", file.path(), e.toString());
      return true;
    }
  }

  /** Copies the files durably into a folder, under their names. Nobody may write them meanwhile. */
  void copyTo(Path folder) throws IOException {
    long bytes = 0;
    for (OpenFile file : files) {
      Files.deleteIfExists(folder.resolve(file.path().getFileName()));
      bytes += file.channel().size();
    }
    if (Files.getFileStore(folder).getUsableSpace() < bytes) {
      throw new IOException("they need %d MB of free space".formatted(bytes / 1_000_000 + 1));
    }
    for (OpenFile file : files) {
      copy(file.channel(), folder.resolve(file.path().getFileName()));
    }
  }

  private static void copy(FileChannel from, Path target) throws IOException {
    try (FileChannel to =
        FileChannel.open(target, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      while (to.position() < from.size()) {
        from.transferTo(to.position(), from.size(), to);
      }
      to.force(true);
    }
  }
}
