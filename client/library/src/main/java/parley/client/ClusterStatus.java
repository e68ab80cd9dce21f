package parley.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state of a cluster, as its frontends reported it at about the same moment.
 *
 * @param users without deleted ones
 * @param lastChange names the last new primary, and the reason; empty if none is known
 * @param copies how many hosts the cluster has, including those that are down or were not asked; 0
 *     if unknown
 * @param backups of the hosts that answer and make daily backups; empty for strangers
 * @param notices lines for people, such as which host holds the service address
 * @param restore the last restore, for seven days; empty for strangers
 * @param keyNotice a line for people if the hosts have no cluster key; otherwise empty
 */
public record ClusterStatus(
    List<Host> hosts,
    long users,
    long posts,
    Optional<Change> lastChange,
    int copies,
    List<Backups> backups,
    List<String> notices,
    Optional<Restore> restore,
    String keyNotice) {

  /**
   * The daily backups of one host.
   *
   * @param days how many it keeps
   * @param age of the last complete one; empty before the first
   * @param hasCommand whether a command copies them off the machine
   * @param hasDestination whether the host itself copies them off the machine
   * @param uncopied the age of the oldest change that has not left the machine; zero for none, and
   *     empty if unknown
   * @param copyOverdue whether that age needs an operator's attention
   */
  public record Backups(
      int host,
      int days,
      Optional<Duration> age,
      boolean hasCommand,
      boolean hasDestination,
      Optional<Duration> uncopied,
      boolean copyOverdue) {}

  /**
   * A restore of the cluster.
   *
   * @param restoredTime the moment that was restored; empty if unknown
   * @param signingOut whether everybody is being signed out
   * @param signedOut whether that has finished
   */
  public record Restore(Optional<Instant> restoredTime, boolean signingOut, boolean signedOut) {}

  /** An event, with the time of the cluster's clock. */
  public record Change(Instant time, String text) {}

  /**
   * The state of one host.
   *
   * @param id 0 if unknown
   * @param problem describes a problem in a line for people; empty if none is known
   * @param zooKeeper the role of the host's ZooKeeper peer; empty if unknown, or if the peer
   *     belongs to no majority
   * @param diskFreeBytes 0 if unknown
   * @param replica the state of its timeline service; empty if no frontend knows it
   * @param joining empty unless the host reports that it is copying the data of the others
   */
  public record Host(
      ServerAddress frontend,
      int id,
      String problem,
      String zooKeeper,
      long diskFreeBytes,
      Optional<Replica> replica,
      Optional<Joining> joining) {}

  /**
   * How far a new host, or one that has lost its disk, is with copying the data.
   *
   * @param step a few words for people, such as "copying the log"
   * @param left an estimate; empty while there is none
   */
  public record Joining(String step, int percent, Optional<Duration> left) {}

  /**
   * The state of a timeline service.
   *
   * @param role {@code primary}, {@code candidate}, {@code standby}, {@code newcomer} or {@code
   *     empty}
   * @param serving whether it is the primary and accepts commands
   * @param epoch of the primary that it knows; 0 for none
   * @param sessions how many users are logged in through hw2, at all hosts; 0 unless it is the
   *     primary
   * @param memoryPercent the used part of the memory for users and follows
   * @param syncMicros the average time of recent writes to its log
   * @param picturesToCopy how many pictures it still has to copy from other hosts
   * @param searchNotice a line about its search index, such as a rebuild; usually empty
   */
  public record Replica(
      String role,
      boolean serving,
      long epoch,
      long appliedIndex,
      long committedSlot,
      long sessions,
      int memoryPercent,
      long dataBytes,
      int syncMicros,
      String version,
      long picturesToCopy,
      String searchNotice) {

    /** Returns false if only role and epoch are known: a closed community's answer to strangers. */
    public boolean hasDetails() {
      return !version.isEmpty() || dataBytes > 0 || appliedIndex > 0;
    }
  }

  public ClusterStatus {
    hosts = List.copyOf(hosts);
    backups = List.copyOf(backups);
    notices = List.copyOf(notices);
  }

  /** Creates the status of hosts that have a cluster key. */
  public ClusterStatus(
      List<Host> hosts,
      long users,
      long posts,
      Optional<Change> lastChange,
      int copies,
      List<Backups> backups,
      List<String> notices,
      Optional<Restore> restore) {
    this(hosts, users, posts, lastChange, copies, backups, notices, restore, "");
  }

  /**
   * Returns the host that accepts commands. Of several, it is the one with the highest epoch: an
   * old primary may not know yet that it was replaced.
   */
  public Optional<Host> primary() {
    return hosts.stream()
        .filter(host -> host.replica().filter(Replica::serving).isPresent())
        .max(Comparator.comparingLong(host -> host.replica().orElseThrow().epoch()));
  }

  /** Tells whether a closed community has kept all numbers to itself. They are 0 then. */
  public boolean isForStrangers() {
    List<Replica> replicas = hosts.stream().flatMap(host -> host.replica().stream()).toList();
    return !replicas.isEmpty() && replicas.stream().noneMatch(Replica::hasDetails);
  }

  /** Returns how many commands a host still has to apply. Empty if this is unknown. */
  public Optional<Long> lag(Host host) {
    Optional<Long> applied =
        primary().flatMap(Host::replica).filter(Replica::hasDetails).map(Replica::appliedIndex);
    // At least 0, because the hosts have not answered at the same moment.
    return host.replica()
        .filter(Replica::hasDetails)
        .flatMap(replica -> applied.map(index -> Math.max(0, index - replica.appliedIndex())));
  }
}
