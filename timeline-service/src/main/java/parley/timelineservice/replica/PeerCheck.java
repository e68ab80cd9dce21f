package parley.timelineservice.replica;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.timelineservice.state.PeerCheckStorage;

/**
 * Decides whether this replica may talk to another one (R17). Both must belong to the same cluster
 * and name the same voters. One log must be a prefix of the other. Neither replica may have lost
 * records that it once reported. The replication core relies on this. To the core, a replica with
 * another log is one that the network has cut off.
 *
 * <p>Any thread may call it.
 */
public final class PeerCheck {

  private static final Logger log = LoggerFactory.getLogger(PeerCheck.class);

  /** The record count that marks an incarnation whose successor votes. It survives restarts. */
  private static final long REPLACED = Long.MAX_VALUE;

  /** Hosts of two releases recognize an objection by these words, so they must stay. */
  private static final String OTHER_HISTORY = "hold different timelines";

  private final int host;
  private final long incarnation;
  private final SortedSet<Integer> voters;
  private final Set<Integer> observers;
  private final FormatAgreement formats;
  private final PeerCheckStorage storage;
  private final Halt halt;

  /** How many records were durable when this process began. */
  private final long recordsFound;

  /** The objection to each host that has answered; empty if there is none. */
  private final Map<Integer, Optional<String>> verdicts = new ConcurrentSkipListMap<>();

  private volatile long cluster;

  /** Holds a start back until each peer has had time to tell how many records it remembers. */
  private volatile BooleanSupplier isGraceOver = () -> true;

  /** The incarnation with which each other host has last introduced itself. */
  private final Map<Integer, Long> incarnations = new ConcurrentHashMap<>();

  /** The incarnation with which each other host was last heard as a voter. */
  private final Map<Integer, Long> voting = new ConcurrentHashMap<>();

  private final Map<Integer, Long> newcomers = new ConcurrentHashMap<>();

  private record OwnerCheck(String label, Runnable onPassed) {}

  /** Holds null unless this replica's data may be a copy of another host's. */
  private final AtomicReference<OwnerCheck> ownerCheck = new AtomicReference<>();

  /**
   * Creates a check that has heard of no other replica.
   *
   * @param voters the hosts whose majority decides
   * @param observers the hosts that never vote; may be a view that changes
   * @param cluster the digest of the founders' record; 0 while it is unknown
   * @param format the newest format of the log that this host knows
   * @param halt ends a replica that has forgotten records which it reported to others
   */
  public PeerCheck(
      int host,
      long incarnation,
      SortedSet<Integer> voters,
      Set<Integer> observers,
      long cluster,
      int format,
      PeerCheckStorage storage,
      Halt halt) {
    this.host = host;
    this.incarnation = incarnation;
    this.voters = new TreeSet<>(voters);
    this.observers = observers;
    this.cluster = cluster;
    formats = new FormatAgreement(host, this.voters, observers, format);
    this.storage = storage;
    this.halt = halt;
    recordsFound = storage.fingerprint().durableRecords();
  }

  /**
   * Keeps this replica from sending messages until every other voter has shown another incarnation.
   *
   * @param label the name of the file with which an operator can vouch for the data instead
   * @param onPassed runs once, on a thread that may block
   */
  public void requireUniqueIncarnation(String label, Runnable onPassed) {
    ownerCheck.set(new OwnerCheck(label, onPassed));
    maybePassOwnerCheck();
  }

  /**
   * Makes this replica wait for the answers of all voters, not only of a majority, because the one
   * that answers first may not know of its last records.
   *
   * @param graceOver asked only after the first answer; once true, it must stay so
   */
  public void awaitAllAnswersUntil(BooleanSupplier graceOver) {
    isGraceOver = graceOver;
  }

  private boolean hasWaitedForAnswers() {
    for (int other : voters) {
      if (other != host && !verdicts.containsKey(other)) {
        return !verdicts.isEmpty() && isGraceOver.getAsBoolean();
      }
    }
    return true;
  }

  private void maybePassOwnerCheck() {
    OwnerCheck check = ownerCheck.get();
    if (check != null && possibleOwners().isEmpty() && ownerCheck.compareAndSet(check, null)) {
      check.onPassed().run();
    }
  }

  private List<Integer> possibleOwners() {
    return voters.stream()
        .filter(
            other -> other != host && incarnations.getOrDefault(other, incarnation) == incarnation)
        .toList();
  }

  private String ownerProblem(int other, OwnerCheck check) {
    return incarnations.containsKey(other)
        ? "hosts %d and %d run on copies of one folder: stop the host that got the copy, move its folder 'timeline' away and start it again"
            .formatted(host, other)
        : "it does not vote until host %d answers, because its data may be a copy of that host's. If it is not, create the empty file timeline/%s and restart this host"
            .formatted(other, check.label());
  }

  /** Returns what the hosts have said about the log's format. */
  public FormatAgreement formats() {
    return formats;
  }

  long incarnation() {
    return incarnation;
  }

  /** Returns the digest of the founders' record, or 0 while it is unknown. */
  public long cluster() {
    return cluster;
  }

  /** Returns whether another cluster's digest equals this one's. An unknown digest equals any. */
  public boolean isOwn(long other) {
    return other == 0 || cluster == 0 || other == cluster;
  }

  void onCluster(long digest) {
    cluster = digest;
  }

  /** Returns the identity to tell another replica first. */
  public Identity introduction() {
    return new Identity(
        host, incarnation, voters, cluster, formats.ownOffer(), storage.fingerprint());
  }

  /**
   * Returns how many records are durable here. Each message to another replica names this number.
   */
  public long durableRecords() {
    return storage.fingerprint().durableRecords();
  }

  /** Notes how many durable records another replica has reported. */
  public void heard(long ofIncarnation, long records) {
    storage.heard(ofIncarnation, records);
  }

  /** Returns the highest number of durable records that a replica has ever reported to this one. */
  public long mostHeard(long ofIncarnation) {
    // The records that a copy has written must not make the original look stale.
    return ofIncarnation == incarnation || isReplaced(ofIncarnation)
        ? 0
        : storage.mostHeard(ofIncarnation);
  }

  /** Notes an incarnation of another host that has no vote yet. */
  public void onNewcomer(int other, long newcomer) {
    newcomers.put(other, newcomer);
  }

  /**
   * Notes that an incarnation votes for another host. Its predecessors are refused from now on,
   * because they lack its promises, and may return at the same address.
   *
   * @return false if it is such a predecessor itself
   */
  public synchronized boolean onVoter(int other, long voter, Map<Integer, Long> founders) {
    if (!voters.contains(host)) {
      return true; // An observer may miss a replacement, and counts in no majority.
    }
    if (isReplaced(voter)) {
      return false;
    }
    long founder = founders.getOrDefault(other, voter);
    long former = voting.getOrDefault(other, voter);
    // A successor gets its vote only after this replica has answered it as a newcomer (R15).
    if (former != voter && former != founder && newcomers.getOrDefault(other, 0L) != voter) {
      storage.heard(voter, REPLACED);
      return false;
    }
    voting.put(other, voter);
    LongStream.of(former, founder)
        .filter(predecessor -> predecessor != voter && predecessor != incarnation)
        .forEach(predecessor -> storage.heard(predecessor, REPLACED));
    return true;
  }

  private boolean isReplaced(long ofIncarnation) {
    return storage.mostHeard(ofIncarnation) == REPLACED;
  }

  /**
   * Returns this replica's objection to another one, in words that are true at both. Both replicas
   * have to ask, because only the one with the longer log can compare. Also notes which format of
   * the log the other replica knows. May block on the disk.
   */
  public Optional<String> objection(Identity other) {
    boolean known = voters.contains(other.host()) || observers.contains(other.host());
    if (other.host() == host || !known) {
      return Optional.of(notNamed(host, other.host()));
    }
    if (!other.voters().equals(voters)) {
      return Optional.of(differ(other, "zoo.cfg names hosts", voters, other.voters()));
    }
    if (!isOwn(other.cluster())) {
      return Optional.of(
          differ(
              other,
              "the data belongs to cluster",
              Long.toHexString(cluster),
              Long.toHexString(other.cluster())));
    }
    if (isReplaced(other.incarnation())) {
      return Optional.of(
          "host %d runs on data that was replaced, and whose successor has voted since"
              .formatted(other.host()));
    }
    Optional<String> tooOld = formats.onOffer(other.host(), other.offer());
    if (tooOld.isPresent()) {
      return tooOld;
    }
    incarnations.put(other.host(), other.incarnation());
    maybePassOwnerCheck();
    long index = other.fingerprint().appliedIndex();
    if (index > 0 && index <= storage.fingerprint().appliedIndex()) {
      OptionalLong digest = storage.digest(index);
      if (digest.isEmpty() || digest.getAsLong() != other.fingerprint().digest()) {
        return Optional.of(
            "hosts %d and %d %s up to index %d"
                .formatted(
                    Math.min(host, other.host()),
                    Math.max(host, other.host()),
                    OTHER_HISTORY,
                    index));
      }
    }
    return Optional.empty();
  }

  /** Hosts of two releases recognize this objection by its words, so they must stay. */
  private static String notNamed(int at, int missing) {
    return "zoo.cfg at host %d does not name host %d as another one".formatted(at, missing);
  }

  /** Returns whether another host has answered that its zoo.cfg does not name this one. */
  public boolean isUnknownTo(int other) {
    return Optional.of(notNamed(other, host)).equals(verdicts.get(other));
  }

  /** Returns the same words at both hosts. */
  private String differ(Identity other, String what, Object here, Object there) {
    return host < other.host()
        ? "%s %s at host %d and %s at host %d".formatted(what, here, host, there, other.host())
        : "%s %s at host %d and %s at host %d".formatted(what, there, other.host(), here, host);
  }

  /**
   * Handles another replica's answer to the introduction.
   *
   * @param knownRecords the most records that the other replica has ever heard of from this one
   * @param objection the objection of either replica to the other
   * @return whether to talk to it
   */
  public boolean onAnswer(int other, long knownRecords, Optional<String> objection) {
    // Only the first answer counts, because later ones may know of records that this process has
    // reported itself. Nor does it count once this replica has agreed with a majority. It then
    // continues with them, and a replica with another log will differ from that.
    if (!verdicts.containsKey(other) && !agreed() && knownRecords > recordsFound) {
      storage.forgotten(knownRecords);
      halt.halt(
          "Host %d has forgotten some of what it told host %d: its data was put back from an older"
                  .formatted(host, other)
              + " copy. It copies the data as soon as all other hosts vote",
          null);
      return false;
    }
    Optional<String> before = verdicts.put(other, objection);
    if (objection.isPresent() && !objection.equals(before)) {
      log.error(
          "Not talking to host {}: {}. {}", other, objection.get(), remedy(other, objection.get()));
    }
    return objection.isEmpty() && ownerCheck.get() == null;
  }

  /** A fresh copy of the data helps only if the data is what the hosts disagree about. */
  private String remedy(int other, String objection) {
    if (objection.contains(FormatAgreement.TOO_OLD)) {
      return "See upgrading.md";
    }
    if (isUnknownTo(other)) {
      return "If this host was removed, stop it. Otherwise correct that file";
    }
    return objection.startsWith("zoo.cfg") || objection.contains(" answers host ")
        ? "Give all hosts the same server lines in zoo.cfg"
        : "If the other hosts serve without this one, move its folder 'timeline' away and start"
            + " again: it then copies what they hold";
  }

  /**
   * Returns whether this replica has passed the rollback check far enough to take another one's
   * messages. They cause writes, and after a restart these would hide that records are missing.
   */
  public boolean listensTo(int other) {
    return verdicts.containsKey(other) && hasWaitedForAnswers() || agreed();
  }

  /** Returns whether there is an objection to another replica. */
  public boolean objectsTo(int other) {
    return verdicts.getOrDefault(other, Optional.empty()).isPresent();
  }

  /**
   * Returns whether a majority of the voters was found to hold one log since this process began.
   * This replica counts if it votes. Only then may others see what it holds.
   */
  public boolean agreed() {
    int agreeing = 0;
    for (int voter : voters) {
      agreeing += voter == host || agreesWith(voter) ? 1 : 0;
    }
    return agreeing > voters.size() / 2 && ownerCheck.get() == null && hasWaitedForAnswers();
  }

  private boolean agreesWith(int other) {
    Optional<String> objection = verdicts.get(other);
    return objection != null && objection.isEmpty();
  }

  /**
   * Halts a replica that does not know the format of the log. It could not execute the commands
   * that the log may hold by now (R18).
   */
  void requireKnown(int logFormat) {
    if (logFormat > formats.known()) {
      halt.halt(
          "The log is of format %d by now, and host %d knows format %d: start the release that the"
                  .formatted(logFormat, host, formats.known())
              + " other hosts have, without format.max",
          null);
    }
  }

  /**
   * Returns, for people, what they must repair before this replica can serve; empty for nothing.
   *
   * @param ofCore the core's answer. It takes a host with an objection for a lost one, and its
   *     advice would discard that host's posts
   */
  public String obstacle(String ofCore) {
    List<Integer> refused = voters.stream().filter(this::objectsTo).toList();
    List<Integer> differing = refused.stream().filter(this::hasOtherHistory).toList();
    if (differing.size() > voters.size() / 2) {
      return ("its history differs from the majority's (%s). If they serve, stop this host, move"
              + " its folder 'timeline' away, and start it. Keep that folder for the posts that"
              + " they lack: see Different histories in recovery.md")
          .formatted(named(differing));
    }
    if (refused.isEmpty() || ofCore.isEmpty()) {
      return ofCore;
    }
    List<Integer> others =
        voters.stream().filter(other -> other != host && !refused.contains(other)).toList();
    return differing.isEmpty() || others.isEmpty()
        ? "it has no majority without %s. %s"
            .formatted(
                named(refused), remedy(refused.get(0), verdicts.get(refused.get(0)).orElse("")))
        : ("its history differs from that of %s, and it has no majority. Start or reconnect %s:"
                + " see Different histories in recovery.md")
            .formatted(named(differing), named(others));
  }

  private boolean hasOtherHistory(int other) {
    return verdicts.get(other).filter(why -> why.contains(OTHER_HISTORY)).isPresent();
  }

  private static String named(List<Integer> hosts) {
    return hosts.stream().map(other -> "host " + other).collect(Collectors.joining(" and "));
  }

  /** Returns, for people, why this replica does not talk to some hosts. */
  public Map<Integer, String> objections() {
    Map<Integer, String> objections = new TreeMap<>();
    OwnerCheck check = ownerCheck.get();
    if (check != null) {
      possibleOwners().forEach(other -> objections.put(other, ownerProblem(other, check)));
    }
    verdicts.forEach((other, why) -> why.ifPresent(text -> objections.put(other, text)));
    objections.keySet().removeIf(other -> !voters.contains(other) && !observers.contains(other));
    return objections;
  }
}
