package parley.timelineservice.backup.saving;

import com.google.common.collect.Iterables;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import parley.common.FileProblem;
import parley.common.config.HostFolder;
import parley.common.config.Settings;
import parley.common.host.AtomicFiles;
import parley.common.host.BackupControl;
import parley.common.host.DiskReserve;
import parley.common.host.FileTrees;
import parley.common.host.PictureFolder;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupDisk;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;

/**
 * Writes one host's backup folder: each {@link FullBackup} with its increments, and the folder
 * {@code pictures} that they share. A writer may be killed at any step.
 *
 * <p>Nothing expires before a newer backup is verified, and has caught up with the increments of
 * its predecessor. Files with other names are never deleted. For one thread.
 *
 * <p>A daily backup has these steps. A file lock keeps increments out of steps 2, 3 and 5.
 *
 * <ol>
 *   <li>The host writes the whole log to a new file, and verifies it ({@link ResumableBackup}).
 *   <li>If increments have passed that file meanwhile, it gets an increment of its own. Later
 *       increments extend it.
 *   <li>The host deletes the oldest day's backups with their increments, and the pictures that no
 *       remaining backup references.
 *   <li>It copies new pictures, except those deleted since step 1, and replaces corrupt older
 *       copies. Like step 1, this step resumes after an interruption.
 *   <li>The coordinator runs {@code backup.command}. The backup is then complete.
 * </ol>
 */
public final class BackupFolder {
  private static final int PICTURES_PER_CHECKPOINT = 200;

  private final Path path;
  private final BackupDisk disk;
  private final BackupControl control;
  private final PictureFolder hostPictures;
  private final PictureFolder pictures;

  BackupFolder(BackupDisk disk, HostFolder host) {
    this.disk = disk;
    path = disk.folder();
    control = new BackupControl(host.path());
    hostPictures = new PictureFolder(host.pictures());
    pictures = picturesOf(path);
  }

  public static BackupFolder of(Path path, HostFolder host, Settings settings) {
    return new BackupFolder(
        new BackupDisk.Mounted(path, new DiskReserve(settings.diskReserveBytes())), host);
  }

  public static PictureFolder picturesOf(Path folder) {
    return new PictureFolder(folder.resolve("pictures"));
  }

  Path path() {
    return path;
  }

  /** Returns the backup in this folder that a cluster's increments extend, if there is one. */
  public Optional<BackupBase> base(long cluster) throws IOException {
    return control
        .base()
        .filter(base ->
            base.getHeader().getCluster() == cluster
                && path.equals(Path.of(base.getPath()).getParent()));
  }

  /**
   * Adds a full backup, or finishes an interrupted one. Keeps those of the last {@code days} days
   * that have one.
   *
   * @return the number of its pictures and documents that neither this folder nor the host has
   */
  long add(LiveLog log, int days, PrintWriter out) throws IOException {
    create();
    closeToOthers(path, out);
    deleteLeftovers();
    BackupHeader header = log.header();
    ResumableBackup backup = new ResumableBackup(disk, header);
    try {
      if (backup.target().isEmpty()) {
        FullBackup next = next(header);
        backup.write(log, next, new Rotation(next, header, days).needsReplay(), out);
      }
      Closeable lock = control.lock();
      try (lock) {
        FullBackup added = backup.publish();
        switchTo(added, log);
        delete(new Rotation(added, header, days).expired(), out);
      }
      long missing = copyPictures(backup);
      backup.discard();
      return missing;
    } catch (BackupDisk.Full e) {
      backup.discard();
      throw e;
    }
  }

  private FullBackup next(BackupHeader header) throws IOException {
    Stream<FullBackup> base = base(header.getCluster()).map(FullBackup::of).stream();
    long number =
        1
            + Stream.concat(base, FullBackup.newestFirst(path).stream())
                .mapToLong(FullBackup::number)
                .max()
                .orElse(0);
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(header.getTimeMs()), ZoneOffset.UTC);
    return new FullBackup(path.resolve(String.format(Locale.ROOT, "%06d-%s.backup", number, day)));
  }

  /** Makes increments extend a new backup. Those of the old one may have passed it meanwhile. */
  private void switchTo(FullBackup added, LiveLog log) throws IOException {
    BackupHeader header = new BackupFile(added.file()).header();
    BackupBase next =
        BackupBase.newBuilder().setPath(added.file().toString()).setHeader(header).build();
    long savedSlot = tip(header.getCluster()).map(BackupHeader::getLastSlot).orElse(0L);
    if (added.tip(header).filter(tip -> tip.getLastSlot() < savedSlot).isPresent()) {
      addIncrement(next, log, false);
    }
    control.setBase(next);
    disk.sync(path);
  }

  /** Returns the header of a cluster's newest saved state; empty without an unbroken chain. */
  Optional<BackupHeader> tip(long cluster) throws IOException {
    Optional<BackupBase> base = base(cluster);
    return base.isEmpty()
        ? Optional.empty()
        : FullBackup.of(base.get()).tip(base.get().getHeader());
  }

  /**
   * Saves the slots since the last increment. Their pictures are durable before the increment has
   * its name. The caller holds the lock.
   *
   * @param needsPictures whether it fails if the host lacks a picture
   * @return the last slot
   */
  long addIncrement(BackupBase base, LiveLog log, boolean needsPictures) throws IOException {
    create();
    FullBackup full = FullBackup.of(base);
    BackupHeader previous =
        full.tip(base.getHeader())
            .orElseThrow(() ->
                new IOException("an increment is missing or damaged in " + full.increments()));
    int number = full.incrementCount() + 1;
    if (number == 1) {
      FileTrees.createPrivate(full.increments());
      disk.sync(full.increments().getParent());
      disk.sync(path);
    }
    BackupHeader header =
        log.header().toBuilder()
            .setNotReplayed(true)
            .setPreviousId(previous.getId())
            .setPreviousSlot(previous.getLastSlot())
            .build();
    long lastSlot =
        BackupFile.increment(full.increment(number))
            .writeAndCheck(
                header,
                to ->
                    log.copy(
                        previous.getLastSlot() + 1,
                        0,
                        slots -> {
                          disk.requireRoomForLog(slots.getSerializedSize());
                          to.onSlots(slots);
                        }),
                written -> {
                  copyNewPictures(written.scan(), needsPictures);
                  return written.header().getLastSlot();
                });
    Files.write(full.lastMarker(number), new byte[0]);
    disk.sync(full.increments());
    Files.deleteIfExists(full.lastMarker(number - 1));
    return lastSlot;
  }

  private void copyNewPictures(Set<String> names, boolean needsAll) throws IOException {
    for (String name : names) {
      // The log matters more than a picture, which the next full backup copies or reports.
      boolean fits = disk.freeBytes() - hostPictures.length(name) >= disk.reserveBytes();
      if (pictures.length(name) == 0 && fits && !copy(name, "increment") && needsAll) {
        hostPictures.reportMissing();
        throw new IOException("the host has still to copy a new picture from the others");
      }
    }
  }

  private void create() throws IOException {
    if (!Files.isDirectory(path.getParent())) {
      throw new IOException(
          "backup.folder %s does not exist; mount its disk, or create it for the host's user"
              .formatted(path.getParent()));
    }
    if (!Files.isDirectory(pictures.path())) {
      FileTrees.createPrivate(pictures.path());
      disk.sync(path.getParent());
    }
  }

  /**
   * Lets only its owner enter a folder, if it exists. A backup is still made on a disk that has no
   * permissions, such as some network shares.
   */
  static void closeToOthers(Path folder, PrintWriter out) {
    try {
      if (Files.isDirectory(folder)) {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
      }
    } catch (IOException e) {
      out.println("Warning: other users may be able to read the backup: " + FileProblem.words(e));
    }
  }

  private void deleteLeftovers() throws IOException {
    for (String name : FullBackup.names(path)) {
      if (name.matches("\\d.*\\.backup\\.unfinished")
          || (name.matches("\\d.*\\.backup\\.files")
              && Files.notExists(path.resolve(name.substring(0, name.lastIndexOf('.')))))) {
        Files.delete(path.resolve(name));
      }
    }
    Path increments = path.resolve(FullBackup.INCREMENTS);
    for (String name : FullBackup.names(increments)) {
      if (name.endsWith(AtomicFiles.UNFINISHED)) {
        FileTrees.delete(increments.resolve(name));
      }
    }
  }

  /** Deletes backups, and the pictures that no other one references. The caller holds the lock. */
  public void delete(List<FullBackup> backups, PrintWriter out) throws IOException {
    for (FullBackup backup : backups) {
      backup.delete(disk);
    }
    Set<String> unreferenced = new HashSet<>();
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      unreferenced.addAll(pictures.files(part).keySet());
    }
    List<FullBackup> kept = FullBackup.newestFirst(path);
    for (int i = 0; i < kept.size() && !unreferenced.isEmpty(); i++) {
      try {
        unreferenced.removeAll(kept.get(i).pictures());
      } catch (IOException e) {
        out.println("No pictures are deleted until this backup expires: " + FileProblem.words(e));
        return;
      }
    }
    for (String name : unreferenced) {
      pictures.delete(name);
    }
  }

  /** Copies new files, and replaces corrupt ones. Returns how many the host lacks. */
  private long copyPictures(ResumableBackup backup) throws IOException {
    long missing = 0;
    for (List<String> names : Iterables.partition(backup.picturesLeft(), PICTURES_PER_CHECKPOINT)) {
      for (String name : names) {
        missing += pictures.verify(name) || copy(name, "daily") ? 0 : 1;
      }
      backup.copiedUpTo(names.get(names.size() - 1));
    }
    return missing;
  }

  /** Returns false if the host lacks the file. */
  private boolean copy(String name, String writer) throws IOException {
    Optional<byte[]> file = hostPictures.read(name);
    if (file.isPresent()) {
      disk.requireRoomForPicture(file.get().length);
      pictures.write(name, file.get(), writer + AtomicFiles.UNFINISHED);
    }
    return file.isPresent();
  }
}
