package parley.timelineservice.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs phase 2 of one epoch. It knows the proposed slots, the acknowledgements of each replica
 * (R7), and the confirmation rounds of reads (R14).
 *
 * <p>Invariants: {@code committed <= last}; only acknowledgements of this epoch, and of one
 * incarnation per host, count; {@code confirmedRound <= round}.
 */
final class Primary implements Role {

  /** The progress that one replica has acknowledged in this epoch. */
  private static final class Acknowledged {
    final long incarnation;
    long slot;
    long round;
    long tick;
    long resentTick = Long.MIN_VALUE / 2;

    Acknowledged(long incarnation) {
      this.incarnation = incarnation;
    }
  }

  private final Epoch epoch;
  private final PaxosConfig config;
  private final TreeMap<Integer, Acknowledged> acknowledged = new TreeMap<>();

  /** The committed slot when this epoch began to propose. */
  private final long firstCommittedSlot;

  private long lastSlot;

  /** Every slot up to here was re-proposed, or committed before this epoch (R14). */
  private long reproposedSlot;

  /** The committed slot that the others were told last. */
  private long toldSlot;

  private long round;
  private long confirmedRound;

  /** The committed slot when the newest round began. */
  private long roundSlot;

  private boolean roundWanted;

  Primary(
      Epoch epoch,
      PaxosConfig config,
      Map<Integer, Long> incarnations,
      long committedSlot,
      long tick) {
    this.epoch = epoch;
    this.config = config;
    firstCommittedSlot = committedSlot;
    lastSlot = committedSlot;
    reproposedSlot = committedSlot;
    toldSlot = committedSlot;
    incarnations.forEach((host, incarnation) -> {
      Acknowledged entry = new Acknowledged(incarnation);
      entry.tick = tick;
      acknowledged.put(host, entry);
    });
  }

  @Override
  public Epoch epoch() {
    return epoch;
  }

  long lastSlot() {
    return lastSlot;
  }

  long takeNextSlot() {
    return ++lastSlot;
  }

  /** Ends the re-proposals. All slots proposed so far belong to them. */
  void reproposed() {
    reproposedSlot = lastSlot;
  }

  long reproposedSlot() {
    return reproposedSlot;
  }

  /** Notes the committed slot that the others are being told. */
  void told(long committedSlot) {
    toldSlot = committedSlot;
  }

  long toldSlot() {
    return toldSlot;
  }

  /**
   * Counts an acknowledgement.
   *
   * @return false if it belongs to another epoch (trace 14), or to another incarnation of the host
   *     (trace 24)
   */
  boolean onAck(int host, long incarnation, Message.Ack ack, long tick) {
    if (!ack.epoch().equals(epoch)) {
      return false;
    }
    Acknowledged entry =
        acknowledged.computeIfAbsent(host, unknown -> new Acknowledged(incarnation));
    if (entry.incarnation != incarnation) {
      return false;
    }
    entry.slot = Math.max(entry.slot, ack.durableSlot());
    entry.round = Math.max(entry.round, ack.round());
    entry.tick = tick;
    return true;
  }

  /**
   * Returns the highest slot that a majority has acknowledged in this epoch. The primary's own disk
   * counts as one (R7).
   */
  long committedByMajority() {
    List<Long> slots = new ArrayList<>();
    acknowledged.values().forEach(entry -> slots.add(entry.slot));
    return Math.min(config.quorum().reached(slots), lastSlot);
  }

  /** Returns whether to resend to a replica now, at most once per heartbeat interval. */
  boolean maybeResend(int host, long tick) {
    Acknowledged entry = acknowledged.get(host);
    if (entry == null || tick - entry.resentTick < config.heartbeatTicks()) {
      return false;
    }
    entry.resentTick = tick;
    return true;
  }

  /**
   * Returns whether to send proposals to a replica. One that is far behind copies the log instead.
   * It could only drop the proposals, or pile them up if its disk is slow (trace 27).
   */
  boolean keepsUp(int host) {
    Acknowledged entry = acknowledged.get(host);
    long slot = entry == null ? 0 : entry.slot;
    return lastSlot - Math.max(slot, firstCommittedSlot) <= config.closeSlots();
  }

  /** Returns whether a majority, this replica included, was heard lately (R3). */
  boolean reachesMajority(long tick) {
    int reached = 1;
    for (Map.Entry<Integer, Acknowledged> entry : acknowledged.entrySet()) {
      boolean lately = tick - entry.getValue().tick <= config.quorumLostTicks();
      if (entry.getKey() != config.self() && lately) {
        reached++;
      }
    }
    return config.quorum().reachedBy(reached);
  }

  long round() {
    return round;
  }

  /**
   * Returns the round that will serve a new read. It is the next one, never one that was already
   * sent (trace 9).
   */
  long wantRound() {
    roundWanted = true;
    return round + 1;
  }

  /** Begins the wanted round, unless another one is under way. Returns whether it did. */
  boolean maybeBeginRound(long committedSlot) {
    if (!roundWanted || confirmedRound < round) {
      return false;
    }
    roundWanted = false;
    round++;
    roundSlot = committedSlot;
    acknowledged.get(config.self()).round = round;
    return true;
  }

  /**
   * Returns whether a majority has answered the round under way. Returns true once for each round.
   */
  boolean maybeConfirmRound() {
    if (confirmedRound == round) {
      return false;
    }
    List<Long> rounds = new ArrayList<>();
    acknowledged.values().forEach(entry -> rounds.add(entry.round));
    if (config.quorum().reached(rounds) < round) {
      return false;
    }
    confirmedRound = round;
    return true;
  }

  long roundSlot() {
    return roundSlot;
  }
}
