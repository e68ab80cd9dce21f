package parley.timelineservice.store.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** A folder on this machine's disk. It must exist before the first call. */
public record LocalFolder(Path path) implements Folder {

  @Override
  public FileChannel open(String name) throws IOException {
    return FileChannel.open(
        path.resolve(name),
        StandardOpenOption.READ,
        StandardOpenOption.WRITE,
        StandardOpenOption.CREATE);
  }

  @Override
  public FileChannel openForReading(String name) throws IOException {
    return FileChannel.open(path.resolve(name));
  }

  @Override
  public List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Override
  public void rename(String name, String newName) throws IOException {
    Files.move(path.resolve(name), path.resolve(newName), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void delete(String name) throws IOException {
    Files.deleteIfExists(path.resolve(name));
  }

  @Override
  public void sync() throws IOException {
    try (FileChannel folder = FileChannel.open(path)) {
      folder.force(true);
    }
  }
}
