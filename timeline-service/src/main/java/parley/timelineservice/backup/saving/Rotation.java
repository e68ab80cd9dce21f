package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.common.host.BackupCopy;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.FullBackup;

/**
 * Decides which daily backups a new one expires. Numbers order the backups, and rotation counts
 * their dates, so a wrong clock expires none. Backups of another history never expire, unless this
 * one was restored from it.
 *
 * <p>Rotation makes no exception for a replayed backup, which would keep deleted content longer
 * than members are told. Instead, a new backup is replayed if no recent replayed one would remain.
 */
public final class Rotation {
  /** One of so many consecutive backups is replayed. */
  private static final int REPLAY_INTERVAL = 7;

  /** A backup, whose header is empty if it is unreadable. */
  private record Kept(FullBackup backup, Optional<BackupHeader> header) {
    /** A restored cluster does not share a day with its predecessor. */
    List<?> dayOfCluster() {
      return List.of(backup.day(), header.isPresent() ? header.get().getCluster() : backup);
    }

    int logFormat() {
      return header.map(BackupHeader::getLogFormat).orElse(0);
    }
  }

  private final BackupHeader newest;
  private final List<Kept> older;
  private final List<Kept> kept;

  Rotation(FullBackup added, BackupHeader header, int days) throws IOException {
    newest = header;
    older =
        FullBackup.newestFirst(added.file().getParent()).stream()
            .filter(backup -> !backup.equals(added))
            .map(backup -> new Kept(backup, backup.anyHeader()))
            .filter(each ->
                each.header().stream()
                    .allMatch(other ->
                        lineage(header).contains(BackupCopy.historyName(other.getCluster()))))
            .toList();
    kept =
        retained(
            Stream.concat(
                    Stream.of(new Kept(added, Optional.of(header))),
                    older.stream().filter(each -> each.backup().exists()))
                .toList(),
            days);
  }

  /** Returns the histories whose backups the writer of a header may expire. */
  public static Set<String> lineage(BackupHeader header) {
    return Stream.concat(Stream.of(header.getCluster()), header.getAncestorsList().stream())
        .map(BackupCopy::historyName)
        .collect(Collectors.toSet());
  }

  boolean needsReplay() {
    return kept.stream()
        .limit(REPLAY_INTERVAL)
        .skip(1)
        .flatMap(each -> each.header().stream())
        .noneMatch(other -> !other.getNotReplayed() && other.getCluster() == newest.getCluster());
  }

  /**
   * If {@code backup.command} has moved the last backup away, its increments stay for the next run.
   */
  List<FullBackup> expired() {
    return older.stream()
        .skip(!older.isEmpty() && !older.get(0).backup().exists() ? 1 : 0)
        .filter(each -> !kept.contains(each))
        .map(Kept::backup)
        .toList();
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
        .flatMap(day ->
            IntStream.range(0, day.size())
                .filter(i ->
                    i == 0
                        || i == day.size() - 1
                        || day.get(i).logFormat() != day.get(i - 1).logFormat())
                .mapToObj(day::get))
        .sorted(Comparator.comparingLong((Kept kept) -> kept.backup().number()).reversed())
        .toList();
  }
}
