package parley.timelineservice.backup.destination;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.BackupCopy;
import parley.common.BackupState;
import parley.common.ConfigurationArchive;
import parley.common.RestoreReceipt;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.saving.BackupFolder;
import parley.timelineservice.backup.saving.Rotation;

/**
 * A host's backup folder, as it is when a copy begins.
 *
 * @param backups all in the folder, from new to old
 */
record FolderSource(HostArguments host, BackupBase base, List<FullBackup> backups, BackupCopy copy)
    implements Destination.Source {
  static FolderSource of(HostArguments host, BackupBase base, BackupState daily)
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
    return new FolderSource(
        host,
        base,
        backups,
        new BackupCopy(
            BackupCopy.historyName(tip.getCluster()),
            host.hostId(),
            tip.getLastSlot(),
            tip.getId(),
            RestoreReceipt.momentMs(tip),
            generation,
            daily.days()));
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
  public void requirePresent() throws IOException {
    if (!FullBackup.of(base).exists()) {
      throw new IOException(
          base.getPath() + " is gone, so nothing is copied until the next full backup");
    }
  }

  /** Returns the histories of the folder's backups. */
  Stream<String> histories() {
    return backups.stream().flatMap(backup -> backup.history().stream());
  }

  /** Returns whether this host must leave the backups of a history alone. */
  boolean isForeign(String history) {
    return !Rotation.lineage(base.getHeader()).contains(history);
  }

  /**
   * Returns whether another copy can go once this folder is copied. That is a predecessor's copy
   * that was fetched into this folder, or one that nobody has updated for as long as backups are
   * kept.
   */
  boolean supersedes(BackupCopy other) throws IOException {
    if (isForeign(other.history()) || other.name().equals(copy.name())) {
      return false;
    }
    Set<String> ownDays = new HashSet<>();
    for (FullBackup backup : backups) {
      Optional<BackupHeader> header = backup.anyHeader();
      if (header.isPresent() && header.get().getCluster() == base.getHeader().getCluster()) {
        ownDays.add(backup.day());
      } else if (header.isPresent() && backup.hasState(other.id())) {
        return true;
      }
    }
    // The count of days guards against a clock that has jumped.
    return ownDays.size() >= copy.days()
        && copy.timeMs() - other.timeMs() > TimeUnit.DAYS.toMillis(other.days() + 1L);
  }
}
