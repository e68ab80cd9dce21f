package parley.client.cli.status;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import parley.client.ClusterStatus;
import parley.client.ClusterStatus.Host;
import parley.client.ClusterStatus.Replica;
import parley.client.cli.shared.Style;
import parley.common.terminal.Printable;

/**
 * Writes a cluster's status as text: one line for each host, then lines about the whole cluster,
 * then all problems.
 */
final class StatusTable {

  private static final List<String> HEADER =
      List.of(
          "host",
          "address",
          "role",
          "lag",
          "memory",
          "data",
          "disk free",
          "sync",
          "zookeeper",
          "version");
  private static final String NO_ANSWER = "no answer";
  private static final String LOADING = "the timeline-service is loading: ";
  private static final String NOTHING = "-";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);
  private static final List<String> UNITS = List.of("B", "KB", "MB", "GB", "TB");

  private final Style style;

  StatusTable(Style style) {
    this.style = style;
  }

  String of(ClusterStatus cluster) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(HEADER);
    cluster.hosts().forEach(host -> rows.add(row(cluster, host)));
    int[] widths = widths(rows);
    List<String> lines = new ArrayList<>();
    lines.add(style.faint(line(HEADER, widths)));
    for (int i = 0; i < cluster.hosts().size(); i++) {
      lines.add(styled(line(rows.get(i + 1), widths), cluster.hosts().get(i)));
    }
    cluster
        .primary()
        .flatMap(Host::replica)
        .filter(Replica::hasDetails)
        .ifPresent(primary ->
            lines.add(
                "%s, %s, %d online through hw2; epoch %d"
                    .formatted(
                        count(cluster.users(), "user"),
                        count(cluster.posts(), "post"),
                        primary.sessions(),
                        primary.epoch())));
    if (cluster.isForStrangers()) {
      lines.add(
          "Only members see more: type this on a host (with its --data DIR, if it has one), or sign"
              + " in with parley account NAME");
    }
    if (cluster.copies() == 1
        && cluster.backups().stream().noneMatch(its -> its.hasCommand() || its.hasDestination())) {
      lines.add(
          cluster.backups().isEmpty()
              ? "There is only one copy of the data. Keep backups on another machine: see"
                  + " parley destination, or parley backup."
              : "There is only one copy of the data, and its backups are on the same host. To copy"
                  + " them elsewhere, run: sudo parley destination PLACE");
    }
    cluster.backups().forEach(backups -> lines.add(backups(backups)));
    cluster.restore().ifPresent(restore -> lines.add(restore(restore)));
    if (!cluster.keyNotice().isEmpty()) {
      lines.add(Printable.of(cluster.keyNotice()));
    }
    cluster.notices().forEach(notice -> lines.add(Printable.of(notice)));
    cluster.lastChange().ifPresent(change -> lines.add(told(change)));
    for (Host host : cluster.hosts()) {
      host.replica()
          .map(Replica::picturesToCopy)
          .filter(pictures -> pictures > 0)
          .ifPresent(pictures -> lines.add(name(host) + ": " + picturesToCopy(pictures)));
      host.replica()
          .map(Replica::searchNotice)
          .filter(notice -> !notice.isEmpty())
          .ifPresent(notice -> lines.add(name(host) + ": " + Printable.of(notice)));
      if (!host.problem().isEmpty()) {
        lines.add(style.bad(name(host) + ": " + Printable.of(host.problem())));
      }
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static String backups(ClusterStatus.Backups backups) {
    return "host %d: %s; backups are kept for %s%s"
        .formatted(
            backups.host(),
            backups
                .age()
                .map(age ->
                    "last backup %d h %d min ago".formatted(age.toHours(), age.toMinutesPart()))
                .orElse("no complete backup yet"),
            count(backups.days(), "day"),
            backups.uncopied().map(StatusTable::uncopied).orElse(""));
  }

  private static String uncopied(Duration age) {
    if (age.isZero()) {
      return "; all changes have left the machine";
    }
    String text =
        age.toHours() == 0
            ? "%d min %d s".formatted(age.toMinutes(), age.toSecondsPart())
            : "%d h %d min".formatted(age.toHours(), age.toMinutesPart());
    return "; changes of the last %s have not left the machine".formatted(text);
  }

  private static String restore(ClusterStatus.Restore restore) {
    String state =
        restore
            .restoredTime()
            .map(time -> "its state of %s UTC".formatted(TIME.format(time.atZone(ZoneOffset.UTC))))
            .orElse("an earlier state");
    String next = "The web UI's Community page lists what to repeat.";
    if (restore.signedOut()) {
      next = "Everybody has been signed out. " + next;
    } else if (restore.signingOut()) {
      next = "Everybody is being signed out.";
    }
    return "The community was restored to %s. %s".formatted(state, next);
  }

  private static String count(long number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private static String picturesToCopy(long pictures) {
    return String.format(Locale.ROOT, "%,d picture%s to copy", pictures, pictures == 1 ? "" : "s");
  }

  private static String told(ClusterStatus.Change change) {
    return TIME.format(change.time().atZone(ZoneId.systemDefault())) + "  " + change.text();
  }

  private static String name(Host host) {
    return "host " + (host.id() == 0 ? "at " + host.frontend().host() : host.id());
  }

  private static List<String> row(ClusterStatus cluster, Host host) {
    Optional<Replica> replica = host.replica().filter(Replica::hasDetails);
    return List.of(
        host.id() == 0 ? NOTHING : Integer.toString(host.id()),
        host.frontend().host(),
        host.replica().map(Replica::role).orElse(roleBeforeServing(host)),
        cluster.lag(host).map(lag -> Long.toString(lag)).orElse(NOTHING),
        cell(replica, its -> its.memoryPercent() + "%"),
        cell(replica, its -> size(its.dataBytes())),
        host.diskFreeBytes() == 0 ? NOTHING : size(host.diskFreeBytes()),
        cell(
            replica.filter(its -> its.syncMicros() > 0),
            its -> String.format(Locale.ROOT, "%.1f ms", its.syncMicros() / 1_000.0)),
        host.zooKeeper().isEmpty() ? NOTHING : host.zooKeeper(),
        cell(replica, Replica::version));
  }

  private static String roleBeforeServing(Host host) {
    if (host.joining().isPresent()) {
      return "joining";
    }
    return host.problem().contains(LOADING) ? "loading" : NO_ANSWER;
  }

  private static String cell(Optional<Replica> replica, Function<Replica, String> text) {
    return replica.map(text).orElse(NOTHING);
  }

  private static String size(long bytes) {
    double shown = bytes;
    int unit = 0;
    while (shown >= 1_000 && unit < UNITS.size() - 1) {
      shown /= 1_000;
      unit++;
    }
    return String.format(Locale.ROOT, shown < 10 && unit > 0 ? "%.1f " : "%.0f ", shown)
        + UNITS.get(unit);
  }

  private static int[] widths(List<List<String>> rows) {
    int[] widths = new int[HEADER.size()];
    for (List<String> row : rows) {
      for (int column = 0; column < row.size(); column++) {
        widths[column] = Math.max(widths[column], row.get(column).length());
      }
    }
    return widths;
  }

  private static String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.size(); column++) {
      line.append(String.format("%-" + (widths[column] + 2) + "s", row.get(column)));
    }
    return line.toString().stripTrailing();
  }

  private String styled(String line, Host host) {
    if (host.replica().isEmpty()) {
      return style.bad(line);
    }
    return host.replica().get().serving() ? style.strong(line) : line;
  }
}
