package parley.timelineservice.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.common.PictureFolder;
import parley.common.terminal.FileProblem;
import parley.proto.store.BackupHeader;

/**
 * One host's daily backups: files such as {@code 000012-2030-01-31.backup}, and the folder {@code
 * pictures} that they share. For one process at a time, which may be killed at any step.
 *
 * <p>The number orders the backups, and rotation counts them, so a wrong clock expires none.
 * Nothing is rotated before a newer backup is verified. Files with other names are never deleted.
 */
final class BackupFolder {
  private static final Pattern NAME =
      Pattern.compile("(?<number>\\d{6,18})-(?<day>[-+\\d]+)\\.backup");

  /** Covers the buffers of a backup file, which are written after the check for space. */
  private static final long BUFFERED_BYTES = 1 << 17;

  private record Kept(long number, String day, Path file) {}

  private final Path path;
  private final PictureFolder pictures;
  private final long reserveBytes;
  private final LongSupplier freeBytes;
  private final PrintWriter out;

  /**
   * @param reserveBytes the space that pictures leave free. The log may use half of it, so it is
   *     still backed up when pictures have filled the rest of the disk
   */
  BackupFolder(Path path, long reserveBytes, LongSupplier freeBytes, PrintWriter out) {
    this.path = path;
    this.pictures = new PictureFolder(path.resolve("pictures"));
    this.reserveBytes = reserveBytes;
    this.freeBytes = freeBytes;
    this.out = out;
  }

  /**
   * Adds a backup, and keeps the newest one of each of the last {@code days} days that have one.
   *
   * @return the number of its pictures and documents that neither this folder nor the host has
   */
  long add(BackupHeader header, BackupFile.Log log, PictureFolder host, int days)
      throws IOException {
    prepare();
    long number = newestFirst().stream().findFirst().map(Kept::number).orElse(0L) + 1;
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(header.getTimeMs()), ZoneOffset.UTC);
    Path file = path.resolve(String.format(Locale.ROOT, "%06d-%s.backup", number, day));
    LogSummary summary =
        new BackupFile(file)
            .write(
                header,
                to ->
                    log.copyTo(
                        slots -> {
                          requireSpace(
                              slots.getSerializedSize() + BUFFERED_BYTES, reserveBytes / 2);
                          to.onSlots(slots);
                        }));
    out.printf("%s: %s%n", file, summary);
    Set<String> referenced = summary.files();
    rotate(days);
    deleteUnreferenced(referenced);
    return copy(referenced, host);
  }

  private void prepare() throws IOException {
    if (!Files.isDirectory(path.getParent())) {
      throw new IOException(
          "backup.folder %s does not exist; mount its disk, or create it for the host's user"
              .formatted(path.getParent()));
    }
    Files.createDirectories(
        pictures.path(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    BackupFile.sync(path.getParent());
    try (var leftovers = Files.newDirectoryStream(path, "[0-9]*.backup.unfinished")) {
      for (Path leftover : leftovers) {
        Files.delete(leftover);
      }
    }
  }

  private List<Kept> newestFirst() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .map(file -> NAME.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(
              name ->
                  new Kept(
                      Long.parseLong(name.group("number")),
                      name.group("day"),
                      path.resolve(name.group())))
          .sorted(Comparator.comparingLong(Kept::number).reversed())
          .toList();
    }
  }

  private void rotate(int days) throws IOException {
    Set<String> seen = new HashSet<>();
    for (Kept backup : newestFirst()) {
      if (!seen.add(backup.day() + clusterOf(backup)) || seen.size() > days) {
        Files.delete(backup.file());
      }
    }
    // Otherwise a power cut could bring back a backup whose pictures are gone.
    BackupFile.sync(path);
  }

  /** Keeps a restored or empty cluster from replacing its predecessor's backup of the same day. */
  private String clusterOf(Kept backup) {
    try {
      return Long.toHexString(new BackupFile(backup.file()).header().getCluster());
    } catch (IOException e) {
      out.println(FileProblem.words(e));
      return backup.file().toString();
    }
  }

  private void deleteUnreferenced(Set<String> ofNewest) throws IOException {
    Set<String> unreferenced = new HashSet<>();
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      pictures.files(part).keySet().stream()
          .filter(name -> !ofNewest.contains(name))
          .forEach(unreferenced::add);
    }
    List<Kept> kept = newestFirst();
    for (int i = 1; i < kept.size() && !unreferenced.isEmpty(); i++) {
      try {
        unreferenced.removeAll(new BackupFile(kept.get(i).file()).verify().files());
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
  private long copy(Set<String> names, PictureFolder host) throws IOException {
    long missing = 0;
    for (String name : names) {
      if (pictures.verify(name)) {
        continue;
      }
      Optional<byte[]> file = host.read(name);
      if (file.isPresent()) {
        requireSpace(file.get().length, reserveBytes);
        pictures.write(name, file.get());
      } else {
        missing++;
      }
    }
    return missing;
  }

  private void requireSpace(long bytes, long reserve) throws IOException {
    long free = freeBytes.getAsLong();
    if (free - bytes < reserve) {
      throw new IOException(
          "no room in %s: %d MB are free, and %d MB must stay free; free some space, choose another backup.folder, or lower pictures.disk.free.mb"
              .formatted(path, free / 1_000_000, reserve / 1_000_000));
    }
  }
}
