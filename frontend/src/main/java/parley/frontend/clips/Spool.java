package parley.frontend.clips;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.DiskReserve;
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

  private final Path folder;
  private final DiskReserve reserve;
  private final Executor thread;
  private final AtomicInteger entries = new AtomicInteger();
  private long created;

  private interface Task {
    void run() throws IOException;
  }

  /** Deletes the folder with all that it contains, in the background. */
  public Spool(Platform platform, Path folder, DiskReserve reserve) {
    this.folder = folder;
    this.reserve = reserve;
    this.thread = platform.newPool("clip-files", 1, TASKS_MAX);
    delete(folder);
  }

  /** One upload's folder, with the original and the converter's output. */
  public final class Entry {
    private final Path path = folder.resolve(Long.toString(++created));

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
      return run(
          () -> {
            requireRoom(piece.size() + bytesToCome);
            if (!Files.isDirectory(path)) {
              Files.createDirectories(
                  path,
                  PosixFilePermissions.asFileAttribute(
                      PosixFilePermissions.fromString("rwx------")));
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
      Spool.this.delete(path);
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
        .ifPresent(
            why -> {
              throw new ApiError(
                  ErrorReason.DISK_FULL, "the file can't be stored: this host has " + why);
            });
  }

  private void delete(Path tree) {
    thread.execute(
        () -> {
          try {
            if (Files.exists(tree)) {
              MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
            }
          } catch (IOException e) {
            LOG.warn("Uploaded originals stay in {} until the frontend's next start.", tree, e);
          }
        });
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
