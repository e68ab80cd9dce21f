package parley.client.cli.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import parley.client.ClusterStatus;
import parley.client.ClusterStatus.Host;
import parley.client.ClusterStatus.Replica;
import parley.client.cli.shared.Json;

/** Writes a cluster's status as one JSON object, without unknown fields. */
final class StatusJson {

  private record ClusterFields(
      Integer primary,
      Long users,
      Long posts,
      Integer copies,
      ChangeFields lastChange,
      List<HostFields> hosts,
      List<BackupFields> backups,
      List<String> notices,
      RestoreFields restore,
      String keyNotice) {}

  private record RestoreFields(String restoredTime, boolean signingOut, boolean signedOut) {}

  private record BackupFields(
      int host,
      int days,
      Long ageSeconds,
      boolean hasCommand,
      boolean hasDestination,
      Long uncopiedSeconds,
      boolean copyOverdue) {}

  private record JoiningFields(String step, int percent, Long secondsLeft) {}

  private record ChangeFields(String time, String text) {}

  private record HostFields(
      String frontend,
      boolean reachable,
      String problem,
      Integer host,
      String role,
      Long epoch,
      Long appliedIndex,
      Long lag,
      Long committedSlot,
      Long sessions,
      Integer memoryPercent,
      Long dataBytes,
      Long diskFreeBytes,
      Integer syncMicros,
      Long picturesToCopy,
      String searchNotice,
      JoiningFields joining,
      String zooKeeper,
      String version) {}

  private StatusJson() {}

  static String of(ClusterStatus cluster) {
    return Json.of(
        new ClusterFields(
            cluster.primary().map(Host::id).orElse(null),
            cluster.isForStrangers() ? null : cluster.users(),
            cluster.isForStrangers() ? null : cluster.posts(),
            cluster.copies() == 0 ? null : cluster.copies(),
            cluster
                .lastChange()
                .map(change -> new ChangeFields(change.time().toString(), change.text()))
                .orElse(null),
            cluster.hosts().stream().map(host -> fields(cluster, host)).toList(),
            cluster.backups().isEmpty()
                ? null
                : cluster.backups().stream().map(StatusJson::fields).toList(),
            cluster.notices().isEmpty() ? null : cluster.notices(),
            cluster.restore().map(StatusJson::fields).orElse(null),
            cluster.keyNotice().isEmpty() ? null : cluster.keyNotice()));
  }

  private static BackupFields fields(ClusterStatus.Backups backups) {
    return new BackupFields(
        backups.host(),
        backups.days(),
        backups.age().map(Duration::toSeconds).orElse(null),
        backups.hasCommand(),
        backups.hasDestination(),
        backups.uncopied().map(Duration::toSeconds).orElse(null),
        backups.copyOverdue());
  }

  private static RestoreFields fields(ClusterStatus.Restore restore) {
    return new RestoreFields(
        restore.restoredTime().map(Instant::toString).orElse(null),
        restore.signingOut(),
        restore.signedOut());
  }

  private static JoiningFields fields(ClusterStatus.Joining joining) {
    return new JoiningFields(
        joining.step(), joining.percent(), joining.left().map(Duration::toSeconds).orElse(null));
  }

  private static HostFields fields(ClusterStatus cluster, Host host) {
    Optional<Replica> replica = host.replica().filter(Replica::hasDetails);
    return new HostFields(
        host.frontend().toString(),
        host.replica().isPresent(),
        host.problem().isEmpty() ? null : host.problem(),
        host.id() == 0 ? null : host.id(),
        orNull(host.replica(), Replica::role),
        orNull(replica, Replica::epoch),
        orNull(replica, Replica::appliedIndex),
        cluster.lag(host).orElse(null),
        orNull(replica, Replica::committedSlot),
        orNull(replica, Replica::sessions),
        orNull(replica, Replica::memoryPercent),
        orNull(replica, Replica::dataBytes),
        host.diskFreeBytes() == 0 ? null : host.diskFreeBytes(),
        orNull(replica, Replica::syncMicros),
        orNull(replica, Replica::picturesToCopy),
        replica.map(Replica::searchNotice).filter(notice -> !notice.isEmpty()).orElse(null),
        host.joining().map(StatusJson::fields).orElse(null),
        host.zooKeeper().isEmpty() ? null : host.zooKeeper(),
        orNull(replica, Replica::version));
  }

  private static <T> T orNull(Optional<Replica> replica, Function<Replica, T> field) {
    return replica.map(field).orElse(null);
  }
}
