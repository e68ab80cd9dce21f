package parley.timelineservice.backup.destination;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.common.host.BackupCopy;
import parley.common.host.BackupState;
import parley.common.host.ConfigurationArchive;
import parley.common.host.PictureFolder;
import parley.common.host.RestoreReceipt;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.saving.BackupFolder;
import parley.timelineservice.backup.saving.LocalLog;
import parley.timelineservice.backup.saving.Rotation;

/**
 * A host's backup folder, as it is when a copy begins.
 *
 * @param backups all in the folder, from new to old
 */
record FolderSource(
    HostArguments host, BackupBase base, List<FullBackup> backups, DeletionRule rule)
    implements Destination.Source {
  static FolderSource of(LocalLog log, HostArguments host, BackupBase base, BackupState daily)
      throws IOException {
    FullBackup newest = FullBackup.of(base);
    List<FullBackup> backups = FullBackup.newestFirst(newest.file().getParent());
    BackupHeader tip = newest.tip(base.getHeader()).orElse(base.getHeader());
    // A daily backup still copies pictures after it has its name.
    String generation =
        Hashing.farmHashFingerprint64()
            .hashUnencodedChars(
                List.of(backups, base.getHeader().getId(), daily.madeMs()).toString())
            .toString();
    BackupCopy own =
        new BackupCopy(
            BackupCopy.historyName(tip.getCluster()),
            host.hostId(),
            0,
            tip.getLastSlot(),
            tip.getLogHash(),
            tip.getId(),
            RestoreReceipt.read(host.folder().timeline()).map(it -> it.header().getId()).orElse(0L),
            RestoreReceipt.momentMs(tip),
            generation,
            daily.days());
    // Release 1.4 stored no hash. The random id of a backup that is still here proves as much.
    Supplier<Set<Long>> ids =
        Suppliers.memoize(
            () -> backups.stream().flatMap(FullBackup::ids).collect(Collectors.toSet()));
    Predicate<BackupCopy> isInLog =
        copy ->
            copy.hash() == 0
                ? ids.get().contains(copy.id())
                : copy.hash() == log.reads().hashAt(copy.slot());
    return new FolderSource(
        host, base, backups, new DeletionRule(own, Rotation.lineage(base.getHeader()), isInLog));
  }

  @Override
  public String day() {
    return FullBackup.of(base).day();
  }

  @Override
  public boolean isIntact(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (PictureFolder.isName(name)) {
      return BackupFolder.picturesOf(folder()).peek(name).isPresent();
    }
    try {
      if (name.matches(".*\\.(backup|increment)")) {
        BackupFile.increment(file).scan();
      }
      return true;
    } catch (IOException damaged) {
      return false;
    }
  }

  @Override
  public Path folder() {
    return Path.of(base.getPath()).getParent();
  }

  @Override
  public List<Path> filesAfter(long slot) throws IOException {
    FullBackup newest = FullBackup.of(base);
    int count = newest.incrementCount();
    Deque<Path> files = new ArrayDeque<>(List.of(newest.lastMarker(count)));
    for (int number = count; number > 0; number--) {
      BackupFile increment = BackupFile.increment(newest.increment(number));
      if (increment.header().getLastSlot() <= slot) {
        break;
      }
      files.addFirst(increment.name());
      increment.scan().stream()
          .map(BackupFolder.picturesOf(folder())::file)
          .forEach(files::addFirst);
    }
    return List.copyOf(files);
  }

  @Override
  public Path packConfiguration() throws IOException {
    Path file = host.folder().run().resolve(ConfigurationArchive.NAME);
    new ConfigurationArchive(file).pack(host.conf(), host.folder());
    return file;
  }

  @Override
  public void requireUnchanged() throws IOException {
    if (!FullBackup.of(base).exists()) {
      throw new IOException(
          base.getPath() + " is gone, so nothing is copied until the next full backup");
    } else if (!FullBackup.newestFirst(folder()).equals(backups)) {
      throw new IOException("the backups were rotated during the copy");
    }
  }

  /** Returns the histories of the folder's backups. */
  Stream<String> histories() {
    return backups.stream().flatMap(backup -> backup.history().stream());
  }
}
