package parley.acceptance.evaluation.million.generator;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.reading.Workspace;
import parley.common.config.HostFolder;
import parley.log.PostingKeys;
import parley.timelineservice.store.ReplicaStorage;

/**
 * {@code PostingsMain FOLDER HOSTFOLDER...} gives copies of the generated hosts 1, 2 and 3 the
 * posting index of the release on the class path. Releases differ in their keys, so each version of
 * the index is built once, and kept in the generated folder.
 */
public final class PostingsMain {
  private static final int POSTING_BLOCK_BYTES = 4_096;

  /** In a posting file's last block, after the checksum and the version of the keys. */
  private static final int INCARNATION_OFFSET = 2 * Integer.BYTES;

  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofHours(1)).lookingEvery(Duration.ofMillis(100));

  private PostingsMain() {}

  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    Path folder = Path.of(args[0]);
    // The compiler would inline the constant of this release.
    Path kept = folder.resolve("postings-" + PostingKeys.class.getField("VERSION").get(null));
    if (!Files.exists(kept)) {
      build(folder, kept);
    }
    for (int host = 1; host < args.length; host++) {
      Path timeline = new HostFolder(Path.of(args[host])).timeline();
      for (Path file : postingFiles(timeline)) {
        Files.delete(file);
      }
      HostCopy.copy(kept, timeline);
      for (Path file : postingFiles(timeline)) {
        relabel(file, GeneratorMain.INCARNATIONS.get(host));
      }
    }
  }

  private static void build(Path folder, Path kept) throws IOException {
    long lastIndex = Manifest.read(folder).lastIndex();
    try (Workspace scratch = new Workspace(Files.createTempDirectory(folder, "indexing"))) {
      HostCopy.copy(HostFolder.of(folder, 1).timeline(), scratch.path());
      ReplicaStorage storage =
          ReplicaStorage.open(scratch.path(), () -> GeneratorMain.INCARNATIONS.get(1));
      try (storage) {
        PATIENCE.await(
            "the posting index is complete", () -> isComplete(scratch.path(), lastIndex));
      }
      Path finished = Files.createDirectory(scratch.path().resolve("finished"));
      for (Path file : postingFiles(scratch.path())) {
        Files.move(file, finished.resolve(file.getFileName()));
      }
      Files.move(finished, kept);
    }
  }

  /** The files are named index.FIRST-LAST, and index.FIRST-unfinished during a merge. */
  private static boolean isComplete(Path timeline, long lastIndex) throws IOException {
    long covered = 0;
    for (Path file : postingFiles(timeline)) {
      String[] parts = file.getFileName().toString().split("[.-]", 3);
      if (parts[2].equals("unfinished")) {
        return false;
      }
      covered += Long.parseLong(parts[2]) - Long.parseLong(parts[1]) + 1;
    }
    return covered == lastIndex;
  }

  private static List<Path> postingFiles(Path timeline) throws IOException {
    try (Stream<Path> files = Files.list(timeline)) {
      return files.filter(file -> file.getFileName().toString().startsWith("index.")).toList();
    }
  }

  private static void relabel(Path path, long incarnation) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
      byte[] block = new byte[POSTING_BLOCK_BYTES];
      file.seek(file.length() - block.length);
      file.readFully(block);
      ByteBuffer.wrap(block).putLong(INCARNATION_OFFSET, incarnation);
      CRC32C checksum = new CRC32C();
      checksum.update(block, Integer.BYTES, block.length - Integer.BYTES);
      ByteBuffer.wrap(block).putInt((int) checksum.getValue());
      file.seek(file.length() - block.length);
      file.write(block);
    }
  }
}
