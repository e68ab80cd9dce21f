package parley.timelineservice.paxos;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs phase 1 of one epoch (R4). It collects one promise per host, and finds out which slots to
 * copy and which to propose again. It asks other hosts only once its own promise is durable (R1).
 */
final class Candidate implements Role {

  private record Answer(long incarnation, Message.Promise promise) {}

  private final Epoch epoch;
  private final Quorum quorum;
  private final long sinceTick;
  private final TreeMap<Integer, Answer> answers = new TreeMap<>();

  /** The write that makes the candidate's own promise durable. */
  private final long promiseWriteNumber;

  private boolean asked;

  Candidate(Epoch epoch, Quorum quorum, long promiseWriteNumber, long sinceTick) {
    this.epoch = epoch;
    this.quorum = quorum;
    this.promiseWriteNumber = promiseWriteNumber;
    this.sinceTick = sinceTick;
  }

  @Override
  public Epoch epoch() {
    return epoch;
  }

  long sinceTick() {
    return sinceTick;
  }

  long promiseWriteNumber() {
    return promiseWriteNumber;
  }

  boolean asked() {
    return asked;
  }

  void onAsked() {
    asked = true;
  }

  boolean answeredBy(int host) {
    return answers.containsKey(host);
  }

  /**
   * Keeps the first promise of each host. Two incarnations of a host never count in one epoch (R15,
   * trace 7).
   */
  void onPromise(int host, long incarnation, Message.Promise promise) {
    answers.putIfAbsent(host, new Answer(incarnation, promise));
  }

  boolean hasMajority() {
    return quorum.reachedBy(answers.size());
  }

  /** Returns the highest committed slot of all answers. The candidate copies the slots up to it. */
  long highestCommittedSlot() {
    return answers.values().stream().mapToLong(a -> a.promise().committedSlot()).max().orElse(0);
  }

  /** Returns a host that has these slots. */
  int hostWithHighestCommittedSlot() {
    long highest = highestCommittedSlot();
    return answers.entrySet().stream()
        .filter(entry -> entry.getValue().promise().committedSlot() == highest)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the batches to propose again above this slot. Each slot gets the batch of the highest
   * epoch among the answers. A gap gets an empty batch.
   *
   * <p>Example: slot 5 is committed. One answer holds slot 6 from epoch 3, another one holds slots
   * 6 and 8 from epoch 4. The candidate proposes both batches of epoch 4, and an empty one in slot
   * 7.
   */
  Collection<Batch> toPropose(long aboveSlot) {
    TreeMap<Long, AcceptedBatch> highest = new TreeMap<>();
    for (Answer answer : answers.values()) {
      for (AcceptedBatch accepted : answer.promise().accepted()) {
        if (accepted.slot() > aboveSlot) {
          highest.merge(accepted.slot(), accepted, (a, b) -> b.epoch().above(a.epoch()) ? b : a);
        }
      }
    }
    TreeMap<Long, Batch> proposals = new TreeMap<>();
    long last = highest.isEmpty() ? aboveSlot : highest.lastKey();
    for (long slot = aboveSlot + 1; slot <= last; slot++) {
      AcceptedBatch accepted = highest.get(slot);
      proposals.put(slot, accepted == null ? Batch.EMPTY : accepted.batch());
    }
    return proposals.values();
  }

  /** Returns the incarnation of each host that answered. */
  Map<Integer, Long> incarnations() {
    TreeMap<Integer, Long> incarnations = new TreeMap<>();
    answers.forEach((host, answer) -> incarnations.put(host, answer.incarnation()));
    return incarnations;
  }
}
