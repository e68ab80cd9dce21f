package parley.frontend.clips;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.DiskReserve;
import parley.frontend.error.ApiError;
import parley.frontend.loop.Platform;
import parley.proto.v1.ErrorReason;

/**
 * Keeps the originals of clips on this host's disk until they are converted. They still have their
 * metadata, so only Parley's user can read them, and a start deletes what a crash has left. One
 * thread does the work in the order of the calls. Owned by the loop.
 */
public final class Spool {
  private static final Logger LOG = LoggerFactory.getLogger(Spool.class);

  /** Far more than a full queue's uploads can have in flight. */
  private static final int TASKS_MAX = 4_096;

  private static final String PREFIX = "parley-clip-";

  /** The name of the folder of the converter's trial. Uploads count from 1. */
  static final String TRIAL = PREFIX + 0;

  private final Path folder;
  private final DiskReserve reserve;
  private final Executor thread;
  private final AtomicInteger entries = new AtomicInteger();
  private long created;

  private interface Task {
    void run() throws IOException;
  }

  /** Deletes earlier uploads in the background. The folder may be a link, and hold other files. */
  public Spool(Platform platform, Path folder, DiskReserve reserve) {
    this.folder = folder;
    this.reserve = reserve;
    this.thread = platform.newPool("clip-files", 1, TASKS_MAX);
    thread.execute(this::deleteLeftovers);
  }

  /** One upload's folder, with the original and the converter's output. */
  public final class Entry {
    private final Path path = folder.resolve(PREFIX + ++created);

    private Entry() {}

    Path original() {
      return path.resolve("original");
    }

    Path output() {
      return path.resolve("output");
    }

    /**
     * Adds a piece to the original. Fails with {@code DISK_FULL} if it would use the reserve.
     *
     * @param bytesToCome how much more the client has announced
     */
    public CompletableFuture<Void> append(ByteString piece, long bytesToCome) {
      return run(() -> {
        requireRoom(piece.size() + bytesToCome);
        if (!Files.isDirectory(path)) {
          Files.createDirectories(
              path,
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
        try (OutputStream out =
            Files.newOutputStream(
                original(), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
          piece.writeTo(out);
        }
      });
    }

    CompletableFuture<Void> inspect(ClipConverter converter, ClipFormat format) {
      return run(() -> converter.inspect(original(), format));
    }

    void delete() {
      thread.execute(() -> deleteTree(path));
      thread.execute(entries::decrementAndGet);
    }
  }

  Entry create() {
    entries.incrementAndGet();
    return new Entry();
  }

  /** Counts an entry until its files are gone, so that a stalled disk piles up no work. */
  int size() {
    return entries.get();
  }

  private void requireRoom(long bytes) {
    reserve
        .refusal(folder, bytes)
        .ifPresent(why -> {
          throw new ApiError(
              ErrorReason.DISK_FULL, "the file can't be stored: this host has " + why);
        });
  }

  private void deleteLeftovers() {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> all = Files.list(folder)) {
      all.filter(Spool::isUpload).forEach(Spool::deleteTree);
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("Uploaded originals may stay in {}, which can't be listed.", folder, e);
    }
  }

  /**
   * Releases up to 1.2 used bare numbers as names, so only the content identifies their folders.
   */
  private static boolean isUpload(Path path) {
    String name = path.getFileName().toString();
    if (!name.matches("\\d+")) {
      return name.matches(PREFIX + "\\d+");
    }
    String[] files = path.toFile().list();
    return files != null
        && files.length > 0
        && Set.of("original", "output", "output.scratch").containsAll(List.of(files));
  }

  static void deleteTree(Path tree) {
    try {
      if (Files.exists(tree)) {
        MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      LOG.warn("Uploaded originals stay in {} until the frontend's next start.", tree, e);
    }
  }

  private CompletableFuture<Void> run(Task task) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            task.run();
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        thread);
  }
}
