package parley.timelineservice.paxos;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import parley.timelineservice.paxos.Message.Hello;
import parley.timelineservice.paxos.Message.MemberState;

/**
 * Decides whether this replica may vote, and keeps what it has heard of the other hosts (R3, R15).
 *
 * <ul>
 *   <li>{@code EMPTY} becomes {@code VOTER} when all voters are empty and one of them forms the
 *       cluster.
 *   <li>{@code EMPTY} becomes {@code NEWCOMER} when it meets a cluster that exists without it.
 *   <li>{@code NEWCOMER} becomes {@code VOTER} under a primary whose epoch is above all promises
 *       that it was told. An observer stays a newcomer.
 * </ul>
 *
 * <p>Invariant: a replica with a restored log votes only in a cluster whose founders all restored
 * the same backup. It never becomes a newcomer, because its log need not be a prefix of that
 * cluster's log.
 */
final class Membership {

  /** The newest state known of another host's present incarnation. */
  private record Heard(
      long incarnation,
      MemberState memberState,
      Epoch promised,
      long committedSlot,
      long backup,
      boolean answersUs,
      long tick) {}

  private record VoteRecord(long writeNumber, Map<Integer, Long> founders) {}

  private final PaxosConfig config;
  private final long incarnation;
  private final long backup;
  private final TreeMap<Integer, Heard> heard = new TreeMap<>();
  private final TreeMap<Integer, Long> heardIncarnations = new TreeMap<>();

  private MemberState memberState;
  private Map<Integer, Long> founders;

  /** The write that makes this replica a voter, or null. The replica votes once that is durable. */
  private VoteRecord voteRecord;

  /** The highest promise that this newcomer was told, or null while answers are missing. */
  private Epoch floor;

  /** The epoch under which this newcomer copies. It may vote once it holds {@code joiningSlot}. */
  private Epoch joiningEpoch = Epoch.NONE;

  private long joiningSlot;

  Membership(PaxosConfig config, DurableState disk) {
    this.config = config;
    incarnation = disk.incarnation();
    backup = disk.backup();
    founders = sorted(disk.founders());
    if (disk.voter()) {
      memberState = MemberState.VOTER;
    } else {
      boolean belongsSomewhere = disk.lostData() || disk.committedSlot() > 0 && backup == 0;
      memberState = belongsSomewhere ? MemberState.NEWCOMER : MemberState.EMPTY;
    }
  }

  MemberState memberState() {
    return memberState;
  }

  boolean votes() {
    return memberState == MemberState.VOTER;
  }

  /**
   * Returns the hello for another host. It names the newest incarnation heard of that host, and so
   * answers it.
   */
  Hello helloTo(int host, Epoch promised, long committedSlot) {
    return new Hello(
        memberState,
        promised,
        committedSlot,
        heardIncarnations.getOrDefault(host, 0L),
        founders,
        backup);
  }

  /** Notes the sender's incarnation. */
  void onAnyMessage(Envelope envelope) {
    heardIncarnations.put(envelope.from(), envelope.incarnation());
  }

  void onHello(Envelope envelope, Hello hello, long tick) {
    Heard before = heard.get(envelope.from());
    boolean sameIncarnation = before != null && before.incarnation() == envelope.incarnation();
    if (sameIncarnation && hello.memberState().compareTo(before.memberState()) < 0) {
      return; // a delayed hello: within an incarnation the member state only rises
    }
    boolean answers =
        hello.heardIncarnation() == incarnation || sameIncarnation && before.answersUs();
    Epoch told =
        sameIncarnation ? Epoch.max(before.promised(), hello.promised()) : hello.promised();
    heard.put(
        envelope.from(),
        new Heard(
            envelope.incarnation(),
            hello.memberState(),
            told,
            hello.committedSlot(),
            hello.backup(),
            answers,
            tick));
    if (memberState == MemberState.NEWCOMER && founders.isEmpty()) {
      founders = sorted(hello.founders());
    }
    if (memberState == MemberState.EMPTY
        && backup == 0
        && hello.memberState() != MemberState.EMPTY) {
      if (!isFounder(hello.founders()) && hello.heardIncarnation() == incarnation) {
        memberState = MemberState.NEWCOMER;
      }
    }
  }

  /** Returns whether this founders' record names this replica. */
  boolean isFounder(Map<Integer, Long> record) {
    return Long.valueOf(incarnation).equals(record.get(config.self()));
  }

  /**
   * Returns whether this replica may form the cluster. All other voters must have answered that
   * they are empty (trace 17). They must have restored the same backup, or none.
   */
  boolean mayForm() {
    return memberState == MemberState.EMPTY
        && !config.observes()
        && voteRecord == null
        && config.otherVoters().stream().map(heard::get).allMatch(this::isReady);
  }

  private boolean isReady(Heard other) {
    return other != null
        && other.answersUs()
        && other.memberState() == MemberState.EMPTY
        && other.backup() == backup;
  }

  /** Returns the founders' record of the cluster that this replica forms. */
  Map<Integer, Long> formed() {
    TreeMap<Integer, Long> record = new TreeMap<>();
    record.put(config.self(), incarnation);
    config.otherVoters().forEach(host -> record.put(host, heard.get(host).incarnation()));
    return record;
  }

  /** Returns whether this replica does not vote, and has no vote record under way. */
  boolean needsVoteRecord() {
    return !votes() && voteRecord == null;
  }

  /** Notes which write makes this replica a voter. */
  void onVoteRecord(long writeNumber, Map<Integer, Long> record) {
    voteRecord = new VoteRecord(writeNumber, sorted(record));
  }

  /** Makes this replica a voter once its vote record is durable (R15, trace 25). */
  void onDurable(PendingWrites writes) {
    if (voteRecord != null && writes.isDurable(voteRecord.writeNumber())) {
      founders = voteRecord.founders();
      memberState = MemberState.VOTER;
      voteRecord = null;
    }
  }

  Map<Integer, Long> founders() {
    return founders;
  }

  /** Returns a digest of the founders' record, or 0 while there is none. */
  long cluster() {
    return digest(founders);
  }

  static long digest(Map<Integer, Long> founders) {
    long digest = 0;
    for (Map.Entry<Integer, Long> founder : founders.entrySet()) {
      digest = 0x9E3779B97F4A7C15L * (digest ^ founder.getKey());
      digest = 0x9E3779B97F4A7C15L * (digest ^ digest >>> 32 ^ founder.getValue());
    }
    return digest;
  }

  /**
   * Returns the highest promise that this newcomer was told, or null while answers are missing
   * (R15). Every other host that may vote must have answered, and enough of them must be voters
   * (trace 18).
   *
   * <p>Later promises do not raise this floor, since the lost disk cannot have supported them. If
   * the floor rose with each promise, no epoch would ever be above it (trace 23).
   */
  Epoch newcomersFloor() {
    if (config.observes()) {
      return Epoch.NONE; // it has never promised anything, so it can have forgotten nothing
    }
    if (floor == null) {
      floor = highestPromiseTold();
    }
    return floor;
  }

  private Epoch highestPromiseTold() {
    int voters = 0;
    Epoch highest = Epoch.NONE;
    for (int host : config.otherVoters()) {
      Heard h = heard.get(host);
      if (h == null || !h.answersUs()) {
        return null;
      }
      if (h.memberState() == MemberState.VOTER) {
        voters++;
        highest = Epoch.max(highest, h.promised());
      }
    }
    return voters >= config.quorum().answersForNewcomer() ? highest : null;
  }

  /**
   * Handles the heartbeat of a primary whose epoch is above the floor. The newcomer must reach the
   * first committed slot that this primary names after it has committed its re-proposals (trace
   * 15).
   *
   * @param ownCommittedSlot how far this newcomer has copied the log
   * @return whether this newcomer may vote
   */
  boolean maybeJoin(
      Epoch epoch, boolean hasCommittedReproposals, long committedSlot, long ownCommittedSlot) {
    if (config.observes()) {
      return false;
    }
    if (!hasCommittedReproposals) {
      return false;
    }
    if (!epoch.equals(joiningEpoch)) {
      joiningEpoch = epoch;
      joiningSlot = committedSlot;
    }
    return ownCommittedSlot >= joiningSlot;
  }

  /** Returns the highest committed slot of this replica and the voters heard lately (R3). */
  long highestCommittedSlot(long own, long tick) {
    long highest = own;
    for (Heard h : heard.values()) {
      boolean reached = tick - h.tick() <= config.silentTicks();
      if (reached && h.memberState() == MemberState.VOTER) {
        highest = Math.max(highest, h.committedSlot());
      }
    }
    return highest;
  }

  /** Returns a host from which slots above {@code own} can be copied, or 0. */
  int hostAhead(long own, long tick) {
    int best = 0;
    long highest = own;
    for (Map.Entry<Integer, Heard> entry : heard.entrySet()) {
      Heard h = entry.getValue();
      if (tick - h.tick() <= config.silentTicks() && h.committedSlot() > highest) {
        best = entry.getKey();
        highest = h.committedSlot();
      }
    }
    return best;
  }

  /** Returns, for people, why the cluster needs them to begin or continue; empty if it does not. */
  String obstacle(long tick) {
    List<Heard> voters =
        config.otherVoters().stream().map(heard::get).filter(Objects::nonNull).toList();
    if (memberState == MemberState.EMPTY) {
      if (backup != 0 && voters.stream().anyMatch(h -> h.memberState() != MemberState.EMPTY)) {
        return "restored from a backup, but others go on without it: restore that on every host, or"
            + " move the folder 'timeline' away";
      }
      if (!voters.stream().allMatch(h -> h.backup() == backup)) {
        return "not all hosts were restored from the same backup: do it on every one, with parley"
            + " restore and the options that it has printed";
      }
    }
    List<String> missing = new ArrayList<>();
    for (int host : config.otherVoters()) {
      Heard h = heard.get(host);
      if (h == null || tick - h.tick() > config.quorumLostTicks()) {
        missing.add("host " + host + " does not answer");
      } else if (memberState != MemberState.EMPTY && h.memberState() != MemberState.VOTER) {
        missing.add("host " + host + " has lost its data");
      }
    }
    if (memberState == MemberState.EMPTY) {
      return missing.isEmpty()
          ? ""
          : "a cluster begins when all its hosts have met, and " + String.join(", ", missing);
    }
    if (memberState == MemberState.NEWCOMER && !config.observes()) {
      return newcomersObstacle(missing);
    }
    int left = config.otherVoters().size() + 1 - missing.size();
    return votes() && !config.quorum().reachedBy(left)
        ? "no majority is left: %s. If that is for good, see parley recover --help"
            .formatted(String.join(", ", missing))
        : "";
  }

  private String newcomersObstacle(List<String> missing) {
    String remedy =
        ". If its data disk is not mounted, stop the host and mount it. To restore a backup or"
            + " start over, see Missing data in recovery.md";
    if (config.otherVoters().isEmpty()) {
      return "its data is missing" + remedy;
    }
    return missing.isEmpty()
        ? ""
        : "its data is missing, and it cannot rejoin because "
            + String.join(", ", missing)
            + remedy;
  }

  /** Returns, for people, the hosts for which a newcomer or an empty replica waits. */
  Map<Integer, String> awaited() {
    Map<Integer, String> awaited = new LinkedHashMap<>();
    for (int host : config.otherVoters()) {
      Heard h = heard.get(host);
      if (h == null || !h.answersUs()) {
        awaited.put(host, "no answer");
      } else {
        awaited.put(host, h.memberState().toString());
      }
    }
    return awaited;
  }

  private static Map<Integer, Long> sorted(Map<Integer, Long> record) {
    return new TreeMap<>(record);
  }
}
