package parley.timelineservice.backup.destination;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import parley.common.host.FileTrees;

/**
 * A folder that stands in for a restic repository on a failing disk. It links to each readable
 * file, and has a copy of each other pack, with zeros for the unreadable blocks. Restic then finds
 * wrong content at once, and names only the files that need those blocks.
 */
final class SalvagedRepository {
  private static final int BLOCK_BYTES = 4_096;

  private SalvagedRepository() {}

  /** Reads all packs of a repository, and replaces a folder with its stand-in. */
  static void create(Path repository, Path folder) throws IOException {
    FileTrees.delete(folder);
    Files.createDirectories(folder);
    for (String part : List.of("config", "keys", "index", "snapshots")) {
      Files.createSymbolicLink(folder.resolve(part), repository.resolve(part));
    }
    try (var groups = Files.newDirectoryStream(repository.resolve("data"), "??")) {
      for (Path group : groups) {
        Path target = Files.createDirectories(folder.resolve(repository.relativize(group)));
        try (var packs = Files.newDirectoryStream(group, "?".repeat(64))) {
          for (Path pack : packs) {
            if (FolderDestination.isReadable(pack)) {
              Files.createSymbolicLink(target.resolve(pack.getFileName()), pack);
            } else {
              copyReadableBlocks(pack, target.resolve(pack.getFileName()));
            }
          }
        }
      }
    }
  }

  private static void copyReadableBlocks(Path pack, Path copy) throws IOException {
    // The length is 0 if the disk cannot tell it. Restic then finds the pack too short.
    long length = pack.toFile().length();
    try (FileChannel out =
        FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      for (long position = 0; position < length; position += BLOCK_BYTES) {
        out.write(blockOrZeros(pack, position));
      }
    }
  }

  private static ByteBuffer blockOrZeros(Path pack, long position) {
    ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
    try (FileChannel in = FileChannel.open(pack)) {
      in.read(block, position);
      return block.clear();
    } catch (IOException unreadable) {
      return ByteBuffer.allocate(BLOCK_BYTES);
    }
  }
}
