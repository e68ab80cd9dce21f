package parley.timelineservice.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.common.PictureFolder;
import parley.common.config.BackupSettings;
import parley.common.terminal.FileProblem;
import parley.proto.store.BackupHeader;

/**
 * One host's daily backups: files such as {@code 000012-2030-01-31.backup}, and the folder {@code
 * pictures} that they share. For one process at a time, which may be killed at any step.
 *
 * <p>The number orders the backups, and rotation counts their dates, so a wrong clock expires none.
 * Nothing is rotated before a newer backup is verified. Files with other names are never deleted.
 *
 * <p>Rotation makes no exception for a replayed backup, which would keep deleted content longer
 * than members are told. Instead, a new backup is replayed if no recent replayed one would remain.
 *
 * <p>Each backup has a {@link FileList} beside it, so that finding unreferenced pictures does not
 * read the older backups. A missing or corrupt list is rebuilt.
 */
final class BackupFolder {
  private static final String LIST_SUFFIX = ".files";

  /** One of so many consecutive backups is replayed. */
  private static final int REPLAY_INTERVAL = 7;

  /** Covers the buffers of a backup file, which are written after the check for space. */
  private static final long BUFFERED_BYTES = 1 << 17;

  /**
   * @param cluster empty if the header is unreadable
   */
  private record Kept(
      long number, String day, Path file, OptionalLong cluster, int logFormat, boolean replayed) {
    /** A restored or empty cluster does not share a day with its predecessor. */
    List<?> dayOfCluster() {
      return List.of(day, cluster.isPresent() ? cluster : file);
    }
  }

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
   * Adds a backup, and keeps those of the last {@code days} days that have one.
   *
   * @return the number of its pictures and documents that neither this folder nor the host has
   */
  long add(BackupHeader header, BackupFile.Log log, PictureFolder host, int days)
      throws IOException {
    prepare();
    List<Kept> older = newestFirst();
    long number = older.isEmpty() ? 1 : older.get(0).number() + 1;
    LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(header.getTimeMs()), ZoneOffset.UTC);
    Path file = path.resolve(String.format(Locale.ROOT, "%06d-%s.backup", number, day));
    Kept added =
        new Kept(
            number,
            day.toString(),
            file,
            OptionalLong.of(header.getCluster()),
            header.getLogFormat(),
            false);
    List<Kept> kept = retained(Stream.concat(Stream.of(added), older.stream()).toList(), days);
    boolean replays =
        kept.stream()
            .limit(REPLAY_INTERVAL)
            .noneMatch(backup -> backup.replayed() && backup.cluster().equals(added.cluster()));
    Set<String> referenced = write(file, header, withinSpace(log), replays);
    FileList.write(listOf(file), referenced);
    for (Kept backup : older) {
      if (!kept.contains(backup)) {
        Files.delete(backup.file());
        Files.deleteIfExists(listOf(backup.file()));
      }
    }
    // Otherwise a power cut could bring back a backup whose pictures are gone.
    BackupFile.sync(path);
    deleteUnreferenced(referenced, kept.subList(1, kept.size()));
    return copy(referenced, host);
  }

  /** Returns the names of the new backup's pictures and documents. */
  private Set<String> write(Path file, BackupHeader header, BackupFile.Log log, boolean replays)
      throws IOException {
    BackupFile backup = new BackupFile(file);
    if (replays) {
      LogSummary summary = backup.write(header, log);
      out.printf("%s, replayed: %s%n", file, summary);
      summary.lost().report(out);
      return summary.files();
    }
    Set<String> files = backup.writeWithoutReplay(header, log);
    out.printf(
        "%s, checksummed: %s of the log in %s, and %s%n",
        file,
        LogSummary.count(backup.header().getLastSlot(), "slot"),
        LogSummary.count(backup.size(), "byte"),
        LogSummary.count(files.size(), "file"));
    return files;
  }

  private BackupFile.Log withinSpace(BackupFile.Log log) {
    return to ->
        log.copyTo(
            slots -> {
              requireSpace(slots.getSerializedSize() + BUFFERED_BYTES, reserveBytes / 2);
              to.onSlots(slots);
            });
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
    try (var lists = Files.newDirectoryStream(path, "[0-9]*.backup" + LIST_SUFFIX)) {
      for (Path list : lists) {
        String name = list.getFileName().toString();
        if (Files.notExists(path.resolve(name.substring(0, name.lastIndexOf('.'))))) {
          Files.delete(list);
        }
      }
    }
  }

  private static Path listOf(Path backup) {
    return backup.resolveSibling(backup.getFileName() + LIST_SUFFIX);
  }

  private List<Kept> newestFirst() throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      return files
          .map(file -> BackupSettings.FILE_NAME.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(this::describe)
          .sorted(Comparator.comparingLong(Kept::number).reversed())
          .toList();
    }
  }

  private Kept describe(Matcher name) {
    long number = Long.parseLong(name.group("number"));
    String day = name.group("day");
    Path file = path.resolve(name.group());
    try {
      BackupHeader header = new BackupFile(file).header();
      return new Kept(
          number,
          day,
          file,
          OptionalLong.of(header.getCluster()),
          header.getLogFormat(),
          !header.getNotReplayed());
    } catch (IOException e) {
      out.println(FileProblem.words(e));
      return new Kept(number, day, file, OptionalLong.empty(), 0, false);
    }
  }

  /**
   * Returns the first and the last backup of each of the newest days, newest first. The first may
   * have posts that were deleted by mistake since. Keeping all would let retries fill the disk. The
   * last backup of each log format stays too, because it takes an upgrade back.
   */
  private static List<Kept> retained(List<Kept> newestFirst, int days) {
    Map<List<?>, List<Kept>> byDay = new HashMap<>();
    for (Kept backup : newestFirst) {
      if (byDay.size() == days && !byDay.containsKey(backup.dayOfCluster())) {
        break;
      }
      byDay.computeIfAbsent(backup.dayOfCluster(), day -> new ArrayList<>()).add(backup);
    }
    return byDay.values().stream()
        .flatMap(
            day ->
                IntStream.range(0, day.size())
                    .filter(
                        i ->
                            i == 0
                                || i == day.size() - 1
                                || day.get(i).logFormat() != day.get(i - 1).logFormat())
                    .mapToObj(day::get))
        .sorted(Comparator.comparingLong(Kept::number).reversed())
        .toList();
  }

  private void deleteUnreferenced(Set<String> ofNewest, List<Kept> older) throws IOException {
    Set<String> unreferenced = new HashSet<>();
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      pictures.files(part).keySet().stream()
          .filter(name -> !ofNewest.contains(name))
          .forEach(unreferenced::add);
    }
    for (int i = 0; i < older.size() && !unreferenced.isEmpty(); i++) {
      try {
        unreferenced.removeAll(filesOf(older.get(i).file()));
      } catch (IOException e) {
        out.println("No pictures are deleted until this backup expires: " + FileProblem.words(e));
        return;
      }
    }
    for (String name : unreferenced) {
      pictures.delete(name);
    }
  }

  private static Set<String> filesOf(Path backup) throws IOException {
    try {
      return FileList.read(listOf(backup));
    } catch (IOException missingOrCorrupt) {
      Set<String> files = new BackupFile(backup).scan();
      FileList.write(listOf(backup), files);
      return files;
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
