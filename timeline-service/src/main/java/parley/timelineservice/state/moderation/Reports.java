package parley.timelineservice.state.moderation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.members.Users;

/**
 * The open reports, which follow from entries in force. No administrator gets one that is about
 * that administrator. The replica's loop changes them, and any thread may read them meanwhile.
 */
public final class Reports {
  private record Report(String name, String about) {}

  private final NavigableMap<Long, Report> byIndex = new TreeMap<>();
  private final Map<String, Set<Long>> byUser = new LinkedHashMap<>();
  private final Map<String, Integer> timesReported = new LinkedHashMap<>();
  private final Users users;

  public Reports(InForce inForce, Users users) {
    this.users = users;
    inForce.on(
        Command.Report.class,
        (report, at) -> open(new Report(report.name(), report.about()), at.index()));
  }

  /** Returns the indexes of the newest open reports, newest first. */
  public List<Long> openFor(String administrator, int limit) {
    return openFor(administrator, Long.MAX_VALUE, limit);
  }

  /** Does the same for the reports up to an index. */
  public synchronized List<Long> openFor(String administrator, long upToIndex, int limit) {
    return Stream.iterate(byIndex.floorKey(upToIndex), Objects::nonNull, byIndex::lowerKey)
        .filter(index -> isOpenFor(administrator, index))
        .limit(limit)
        .toList();
  }

  public synchronized int countFor(String administrator) {
    return byIndex.size() - timesReported.getOrDefault(administrator, 0);
  }

  synchronized boolean isOpenFor(String administrator, long index) {
    return byIndex.containsKey(index) && !byIndex.get(index).about().equals(administrator);
  }

  /** Returns the indexes of the open reports about removed users. */
  public List<Long> aboutRemovedUsers() {
    return where(report -> !users.has(report.about()));
  }

  /** Returns the indexes of the open reports by a user. */
  public synchronized List<Long> by(String user) {
    return List.copyOf(byUser.getOrDefault(user, Set.of()));
  }

  /** Returns the indexes of the open reports by a user and about a user. */
  public List<Long> naming(String user) {
    return where(report -> report.name().equals(user) || report.about().equals(user));
  }

  private synchronized List<Long> where(Predicate<Report> which) {
    return byIndex.entrySet().stream()
        .filter(open -> which.test(open.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private synchronized Effect open(Report report, long index) {
    byIndex.put(index, report);
    timesReported.merge(report.about(), 1, Integer::sum);
    byUser.computeIfAbsent(report.name(), first -> new TreeSet<>()).add(index);
    return new Effect(() -> close(index));
  }

  private synchronized void close(long index) {
    Report report = byIndex.remove(index);
    timesReported.computeIfPresent(report.about(), (user, times) -> times == 1 ? null : times - 1);
    byUser.get(report.name()).remove(index);
    byUser.remove(report.name(), Set.of());
  }
}
