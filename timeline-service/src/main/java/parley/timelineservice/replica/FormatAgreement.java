package parley.timelineservice.replica;

import static parley.log.EntryCodec.FLOOR_FORMAT;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides to which format the log may rise (R18). Every host that takes part knows the floor, so
 * the log rises to it after one backup. Each later format waits for all hosts, and for all their
 * backups. Any thread may call it.
 */
public final class FormatAgreement {
  /** The words by which {@link PeerCheck} recognizes this objection. */
  static final String TOO_OLD = "more than one release behind";

  private static final String SKIP = "to skip it, run parley backup --skip-for-upgrade there";

  /** The state of a host's backup before a rise. The names are those in replication.proto. */
  public enum Backup {
    NONE,
    OWED,
    MADE
  }

  /** The newest format that a host accepts now, and the backup that it makes before a rise. */
  public record Offer(int format, Backup backup) {}

  private final int host;
  private final Set<Integer> voters;
  private final Set<Integer> observers;
  private final int known;
  private final Map<Integer, Offer> offers = new ConcurrentHashMap<>();

  FormatAgreement(int host, Set<Integer> voters, Set<Integer> observers, int known) {
    this.host = host;
    this.voters = voters;
    this.observers = observers;
    this.known = known;
    offers.put(host, new Offer(known, Backup.NONE));
  }

  /** Returns the newest format that this host knows and allows. */
  int known() {
    return known;
  }

  Offer ownOffer() {
    return offers.get(host);
  }

  /** Holds the log at its format, or at the floor, until {@link #onBackupMade}. */
  public void awaitBackup(int logFormat) {
    offers.put(host, new Offer(Math.max(logFormat, FLOOR_FORMAT), Backup.OWED));
  }

  /** Notes that this host has its backup, or that an operator has skipped it. */
  public void onBackupMade() {
    offers.put(host, new Offer(known, Backup.MADE));
  }

  /** Notes another host's offer, unless there is an objection, which both hosts show. */
  Optional<String> onOffer(int other, Offer offer) {
    if (offer.format < FLOOR_FORMAT) {
      return Optional.of(
          ("host %d is %s, with log format %d instead of %d: stop all"
                  + " hosts, install the same release on each, remove format.max, and start them")
              .formatted(other, TOO_OLD, offer.format, FLOOR_FORMAT));
    }
    offers.put(other, offer);
    return Optional.empty();
  }

  /**
   * Returns the format to which the log may rise; at most its present one while it must wait.
   *
   * @param isNewLog whether the log has neither a format nor a command. It then waits for no absent
   *     observer, which has no data yet that a new format could strand
   */
  public int commonFormat(int logFormat, boolean isNewLog) {
    if (logFormat < FLOOR_FORMAT && lacksAnyBackup()) {
      return logFormat;
    }
    boolean allHaveOffered =
        offers.keySet().containsAll(voters) && (isNewLog || offers.keySet().containsAll(observers));
    return allHaveOffered ? lowestOffer() : FLOOR_FORMAT;
  }

  /** Returns, for people, why the log keeps an older format. */
  public List<String> delays(int logFormat, boolean isPrimary) {
    Optional<String> absent =
        Optional.of(absentHosts())
            .filter(hosts ->
                isPrimary && !hosts.isEmpty() && lowestOffer() > Math.max(logFormat, FLOOR_FORMAT))
            .map(hosts ->
                ("the features of log format %d wait for %s: start every host with this"
                        + " release, or remove an unused observer from zoo.cfg")
                    .formatted(lowestOffer(), hosts));
    return Stream.concat(absent.stream(), owedBackup(logFormat).stream()).toList();
  }

  private Optional<String> owedBackup(int logFormat) {
    if (ownOffer().backup != Backup.OWED) {
      return Optional.empty();
    }
    String delay =
        logFormat < FLOOR_FORMAT
            ? "the cluster serves nobody until one host has made a daily backup of its data in"
                + " format %d; "
            : "the log stays in format %d until this host has made a daily backup; ";
    return Optional.of(delay.formatted(logFormat) + SKIP);
  }

  private boolean lacksAnyBackup() {
    return presentOffers().anyMatch(offer -> offer.backup == Backup.OWED)
        && presentOffers().noneMatch(offer -> offer.backup == Backup.MADE);
  }

  private int lowestOffer() {
    return presentOffers().mapToInt(Offer::format).reduce(ownOffer().format, Math::min);
  }

  /** Leaves out the observers that zoo.cfg no longer names. */
  private Stream<Offer> presentOffers() {
    return allHosts().filter(offers::containsKey).map(offers::get);
  }

  private String absentHosts() {
    return allHosts()
        .filter(other -> !offers.containsKey(other))
        .map(other -> "host " + other)
        .collect(Collectors.joining(", "));
  }

  private Stream<Integer> allHosts() {
    return Stream.concat(voters.stream(), observers.stream());
  }
}
