package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import parley.common.config.HostFolder;
import parley.common.host.PrivateFiles;
import parley.common.host.RestoreReceipt;
import parley.common.host.Restriction;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.Backup;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FileList;
import parley.timelineservice.backup.file.FilePlace;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.files.StorageFailure;
import parley.timelineservice.store.tables.DatabaseFile;

/**
 * The data of a stopped host, which is replaced as a whole. It stays on the disk where it is, even
 * if the host's folder has only a link to it.
 *
 * <p>Some folders cannot be moved, such as the top of a disk. Such a folder gets a new folder
 * inside for the new data, and the link leads there from then on.
 */
public final class HostData {

  private final HostFolder host;
  private final Path folder;
  private final boolean movable;

  /**
   * @throws IOException in one line for people, if the data cannot be moved aside
   */
  public HostData(HostFolder host) throws IOException {
    this(host, true);
  }

  /**
   * @param movable false to leave the folder where it is, even if it could be moved
   */
  public HostData(HostFolder host, boolean movable) throws IOException {
    this.host = host;
    PrivateFiles.closeData(host);
    folder = new FilePlace(host.timeline()).path();
    this.movable = movable && (!exists() || canBeMoved(folder));
    if (!this.movable && !Files.isSymbolicLink(host.timeline())) {
      throw new IOException(
          "%s is the top of a disk, and cannot be moved aside: mount the disk elsewhere, and make a link to it here"
              .formatted(folder));
    }
  }

  private static boolean canBeMoved(Path folder) throws IOException {
    Path parent = folder.getParent();
    return disk(folder).equals(disk(parent))
        // A user who may write neither does not operate this host, and gets an error later.
        && (Files.isWritable(parent) || !Files.isWritable(folder));
  }

  private static Object disk(Path path) throws IOException {
    return Files.getAttribute(path, "unix:dev");
  }

  boolean exists() {
    return Files.exists(folder);
  }

  /** Returns a path beside the data, on the same disk, whose name ends with this suffix. */
  Path beside(String suffix) {
    return movable
        ? folder.resolveSibling(folder.getFileName() + suffix)
        : folder.resolve("timeline" + suffix);
  }

  /** Returns where the old data will be after it was replaced. */
  Path aside() {
    return free(number -> beside(".before-" + number));
  }

  private static Path free(IntFunction<Path> names) {
    int number = 1;
    while (Files.exists(names.apply(number))) {
      number++;
    }
    return names.apply(number);
  }

  /**
   * The result of a restore.
   *
   * @param access has a restriction only if the backup was more open
   */
  public record Restored(LogSummary summary, RestoredAccess access) {}

  /**
   * Replaces the data, once the whole backup is replayed. If this was broken off anywhere, it can
   * be called again.
   */
  public Restored replaceBy(Backup backup, RestoredAccess access, PrintWriter out)
      throws IOException {
    Path next = beside(".unfinished");
    delete(next);
    LogSummary summary;
    Restored restored;
    try {
      restored = replay(backup, access, next);
      summary = restored.summary();
      if (backup instanceof BackupChain && !summary.pictures().isEmpty()) {
        summary = summary.retaining(remainingFiles(next));
      }
    } catch (IOException | RuntimeException e) {
      delete(next);
      throw e;
    }
    Path aside = aside();
    boolean replaced = exists();
    if (movable) {
      if (replaced) {
        Files.move(folder, aside, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.move(next, folder, StandardCopyOption.ATOMIC_MOVE);
    } else {
      Path own = free(number -> beside("-" + number));
      Files.move(next, own, StandardCopyOption.ATOMIC_MOVE);
      leadTo(own);
      moveFiles(aside);
    }
    BackupFile.sync(next.getParent());
    BackupFile.sync(host.path());
    if (replaced) {
      out.printf("The old data is in %s now; delete it when you no longer need it.%n", aside);
    }
    return new Restored(summary, restored.access());
  }

  private Restored replay(Backup backup, RestoredAccess access, Path target) throws IOException {
    SecureRandom random = new SecureRandom();
    try (ReplicaStorage storage =
        ReplicaStorage.restore(
            target, host.acknowledged(), backup.header().getId(), () -> random.nextLong() | 1)) {
      Replay replay = new Replay(storage);
      BackupHeader header = backup.read(replay);
      new RestoreReceipt(
              header.toBuilder().setLastSlot(storage.timeline().appliedSlot()).build(),
              !access.keepsSignIns())
          .write(target);
      Restriction added = access.appendTo(replay, storage, header);
      replay.finish();
      return new Restored(replay.summary(header), new RestoredAccess(access.keepsSignIns(), added));
    } catch (StorageFailure e) {
      throw e; // The disk's fault, not the backup's.
    } catch (RuntimeException e) {
      throw backup.unusable(e);
    }
  }

  /**
   * Returns the pictures and documents that are left after the replay has repeated all erasures.
   */
  private Set<String> remainingFiles(Path target) throws IOException {
    FileList files = new FileList();
    try (ReplicaStorage storage =
        TableRebuild.openOrRebuild(new DatabaseFile(target, host.acknowledged()))) {
      RecoverCommand.copy(storage, storage.durableState().committedSlot(), List.of(), files);
    }
    return files.names();
  }

  /**
   * Makes the link lead to the new data. From this moment on the host no longer has the old data.
   */
  private void leadTo(Path own) throws IOException {
    Path link = host.path().resolve("timeline.link");
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, own);
    Files.move(link, host.timeline(), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Moves the old data aside. Any other file on the disk stays where it is. */
  private void moveFiles(Path aside) throws IOException {
    Files.createDirectory(aside);
    DatabaseFile old = new DatabaseFile(folder);
    old.deleteDerived();
    for (Path file : old.all()) {
      if (Files.exists(file)) {
        Files.move(file, aside.resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
        for (Path file : files) {
          Files.delete(file);
        }
      }
      Files.delete(folder);
    }
  }
}
