package parley.common.host;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import parley.proto.store.BackupBase;

/**
 * The files in a host's folder through which its processes share one backup folder: the timeline
 * service for increments, the daily backup, and the coordinator for {@code backup.command}.
 */
public record BackupControl(Path host) {
  private static final Duration LOCK_WAIT = Duration.ofMinutes(10);
  private static final long POLL_MS = 50;
  private static final String DRILL_FAILED = "backup.drill-failed";
  private static final String ONE_COPY_CONFIRMED = "backup.one-copy-confirmed";
  private static final String CHECK_REQUESTED = "backup.check-requested";

  /**
   * Keeps other processes from changing the backup folder. For one thread of each process.
   *
   * @throws IOException if another process holds the lock for ten minutes
   */
  public Closeable lock() throws IOException {
    return tryLock(LOCK_WAIT)
        .orElseThrow(() ->
            new IOException(
                "another process has used the backup folder for %d minutes; check its disk"
                    .formatted(LOCK_WAIT.toMinutes())));
  }

  /** Does the same, but returns empty after a timeout. */
  public Optional<Closeable> tryLock(Duration timeout) throws IOException {
    long deadline = System.nanoTime() + timeout.toNanos();
    FileChannel file =
        FileChannel.open(
            host.resolve("backup.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    boolean isLocked = false;
    try {
      // The operating system has no lock call with a timeout.
      while (file.tryLock() == null) {
        if (System.nanoTime() - deadline >= 0) {
          return Optional.empty();
        }
        Thread.sleep(POLL_MS);
      }
      isLocked = true;
      return Optional.of(file);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the wait for the backup folder was interrupted", e);
    } finally {
      if (!isLocked) {
        file.close();
      }
    }
  }

  /** Returns the full backup that increments extend; empty if a new one must be made first. */
  public Optional<BackupBase> base() throws IOException {
    try {
      return Optional.of(BackupBase.parseFrom(Files.readAllBytes(baseFile())));
    } catch (NoSuchFileException | InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  /** Makes increments extend another full backup. The caller holds the lock. */
  public void setBase(BackupBase base) throws IOException {
    AtomicFiles.write(baseFile(), base.toByteArray());
  }

  /** Ends the chain of increments, and asks the coordinator for a full backup. Needs the lock. */
  public void startOver() throws IOException {
    Files.deleteIfExists(baseFile());
    Files.write(requestFile(), new byte[0]);
  }

  /** Marks that request as served. */
  public void clearRequest() throws IOException {
    Files.deleteIfExists(requestFile());
  }

  /** Returns whether increments wait for a full backup. */
  public boolean isRequested() {
    return Files.exists(requestFile());
  }

  /** Records the result of a drill. A failure also asks the host to read its whole copy back. */
  public void setDrillFailed(boolean hasFailed) throws IOException {
    if (hasFailed) {
      createMarker(DRILL_FAILED);
      createMarker(CHECK_REQUESTED);
    } else {
      Files.deleteIfExists(host.resolve(DRILL_FAILED));
    }
  }

  /** Records whether the operator accepts that no copy of the backups leaves the machine. */
  public void setOneCopyConfirmed(boolean isConfirmed) throws IOException {
    if (isConfirmed) {
      createMarker(ONE_COPY_CONFIRMED);
    } else {
      Files.deleteIfExists(host.resolve(ONE_COPY_CONFIRMED));
    }
  }

  public boolean isOneCopyConfirmed() {
    return Files.exists(host.resolve(ONE_COPY_CONFIRMED));
  }

  /**
   * Root may run these commands, but a host does not start with a file that its user cannot write.
   */
  private void createMarker(String name) throws IOException {
    Path unfinished = Files.write(host.resolve(name + ".new"), new byte[0]);
    Files.setOwner(unfinished, Files.getOwner(host));
    Files.move(unfinished, host.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  public boolean hasDrillFailed() {
    return Files.exists(host.resolve(DRILL_FAILED));
  }

  /** Returns whether a drill has failed since the last call. */
  public boolean takeCheckRequest() throws IOException {
    return Files.deleteIfExists(host.resolve(CHECK_REQUESTED));
  }

  private Path baseFile() {
    return host.resolve("backup.base");
  }

  private Path requestFile() {
    return host.resolve("backup.requested");
  }
}
