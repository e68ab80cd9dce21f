package parley.timelineservice.backup.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.common.config.BackupSettings;
import parley.common.host.AtomicFiles;
import parley.common.host.BackupCopy;
import parley.common.host.FileTrees;
import parley.proto.store.BackupBase;
import parley.proto.store.BackupHeader;

/**
 * A daily backup in a host's backup folder, with the paths of what belongs to it:
 *
 * <pre>
 * 000012-2030-01-31.backup
 * 000012-2030-01-31.backup.files
 * increments/000012-2030-01-31/000001.increment
 * increments/000012-2030-01-31/000001.last
 * </pre>
 *
 * <p>The empty {@code .last} file shows that the last increment is missing, which no chain can. The
 * backup's own file is missing if {@code backup.command} has moved it away.
 */
public record FullBackup(Path file) {
  public static final String INCREMENTS = "increments";
  static final String SUFFIX = ".backup";
  private static final Pattern NUMBERED = Pattern.compile("(\\d{6,9})\\.(increment|last)");

  public static FullBackup of(BackupBase base) {
    return new FullBackup(Path.of(base.getPath()));
  }

  /** Lists a folder's backups, including those of which only increments are left. */
  public static List<FullBackup> newestFirst(Path folder) throws IOException {
    return Stream.concat(
            names(folder).stream(),
            names(folder.resolve(INCREMENTS)).stream().map(name -> name + SUFFIX))
        .filter(BackupSettings.FILE_NAME.asMatchPredicate())
        .distinct()
        .map(name -> new FullBackup(folder.resolve(name)))
        .sorted(
            Comparator.comparingLong(FullBackup::number).thenComparing(FullBackup::day).reversed())
        .toList();
  }

  /** Lists a folder that may be missing. */
  public static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private String stem() {
    return file.getFileName().toString().replace(SUFFIX, "");
  }

  public long number() {
    return Long.parseLong(stem().substring(0, stem().indexOf('-')));
  }

  public String day() {
    return stem().substring(stem().indexOf('-') + 1);
  }

  public boolean exists() {
    return Files.exists(file);
  }

  /** Returns its header, or else that of its first increment; empty if both are unreadable. */
  public Optional<BackupHeader> anyHeader() {
    return headerOf(file).or(() -> headerOf(increment(1)));
  }

  private static Optional<BackupHeader> headerOf(Path path) {
    try {
      return Optional.of(BackupFile.increment(path).header());
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  public Optional<String> history() {
    return anyHeader().map(header -> BackupCopy.historyName(header.getCluster()));
  }

  /** Returns the ids of this backup and its increments. */
  public Stream<Long> ids() {
    return Stream.concat(
            Stream.of(file),
            Stream.iterate(1, number -> number + 1).map(this::increment).takeWhile(Files::exists))
        .flatMap(path -> headerOf(path).stream())
        .map(BackupHeader::getId);
  }

  public Path fileList() {
    return file.resolveSibling(file.getFileName() + ".files");
  }

  public Path increments() {
    return file.resolveSibling(INCREMENTS).resolve(stem());
  }

  public Path increment(int number) {
    return increments().resolve(String.format(Locale.ROOT, "%06d.increment", number));
  }

  public Path lastMarker(int number) {
    return increments().resolve(String.format(Locale.ROOT, "%06d.last", number));
  }

  /** Returns the number of the last increment that was written, even if it is missing now. */
  public int incrementCount() throws IOException {
    return names(increments()).stream()
        .map(NUMBERED::matcher)
        .filter(Matcher::matches)
        .mapToInt(name -> Integer.parseInt(name.group(1)))
        .max()
        .orElse(0);
  }

  /**
   * Returns the header that the next increment continues; empty if the chain is broken.
   *
   * @param own the header of this backup
   */
  public Optional<BackupHeader> tip(BackupHeader own) throws IOException {
    int count = incrementCount();
    if (names(increments()).stream().filter(name -> name.endsWith(".increment")).count() < count) {
      return Optional.empty();
    }
    return count == 0 ? Optional.of(own) : headerOf(increment(count));
  }

  /**
   * Returns the pictures and documents of the backup and its increments. Rebuilds a missing or
   * corrupt {@link FileList}.
   */
  public Set<String> pictures() throws IOException {
    Set<String> names = new HashSet<>();
    try {
      names.addAll(exists() ? FileList.read(fileList()) : Set.of());
    } catch (IOException missingOrCorrupt) {
      names.addAll(new BackupFile(file).scan());
      FileList.write(fileList(), names);
    }
    for (int number = 1; Files.exists(increment(number)); number++) {
      names.addAll(BackupFile.increment(increment(number)).scan());
    }
    return names;
  }

  /** Deletes all but the pictures. The increments vanish at once, so a crash leaves no gap. */
  public void delete(BackupDisk disk) throws IOException {
    if (Files.exists(increments())) {
      Path discarded = increments().resolveSibling(stem() + AtomicFiles.UNFINISHED);
      Files.move(increments(), discarded, StandardCopyOption.ATOMIC_MOVE);
      disk.sync(discarded.getParent());
      FileTrees.delete(discarded);
    }
    Files.deleteIfExists(file);
    // Otherwise a power cut could bring back a backup whose pictures are gone.
    disk.sync(file.getParent());
    Files.deleteIfExists(fileList());
  }
}
