package parley.timelineservice.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.core.StateChecksum;
import parley.timelineservice.state.values.Change;

/**
 * Knows the current producer of each host, and which of its commands have been executed (R11, R12).
 *
 * <p>Invariants: a producer is current on at most one host. Once fenced, it is never current again;
 * its id and its last sequence are kept for ever. Its {@code lastSequence} only grows, by one per
 * executed command.
 *
 * <p>Of a producer's outcomes, only the newest {@value #OUTCOMES_MAX} other than DONE are kept. An
 * executed sequence without a kept outcome was DONE. So a frontend has at most so many commands in
 * flight, not counting posts.
 */
final class Producers {

  /** How many outcomes other than DONE are kept per producer. */
  static final int OUTCOMES_MAX = 4096;

  private static final class Producer {
    final long producerId;
    final int host;
    long lastSequence;

    /**
     * The last sequence in the state's checksum and in storage. It differs from {@code
     * lastSequence} only within a slot.
     */
    long settledSequence;

    final TreeMap<Long, Outcome> outcomes = new TreeMap<>();

    Producer(Change.ProducerAdvanced advanced) {
      producerId = advanced.producerId();
      host = advanced.host();
      lastSequence = advanced.lastSequence();
      settledSequence = lastSequence;
    }

    Change.ProducerAdvanced settled() {
      return new Change.ProducerAdvanced(producerId, host, settledSequence);
    }
  }

  private final Map<Integer, Producer> byHost = new TreeMap<>();
  private final Map<Long, Producer> byId = new LinkedHashMap<>();
  private final Map<Long, Long> lastOfFenced = new LinkedHashMap<>();
  private final StateChecksum checksum;

  Producers(StateChecksum checksum) {
    this.checksum = checksum;
  }

  boolean knows(long producerId) {
    return byId.containsKey(producerId);
  }

  /** Returns the host's current producer; 0 if it has none. */
  long current(int host) {
    Producer producer = byHost.get(host);
    return producer == null ? 0 : producer.producerId;
  }

  /** Returns the last executed sequence of a current producer. */
  long lastSequence(long producerId) {
    return producer(producerId).lastSequence;
  }

  /** Returns the last executed sequence of a fenced producer; empty for any other. */
  OptionalLong lastOfFenced(long producerId) {
    Long last = lastOfFenced.get(producerId);
    return last == null ? OptionalLong.empty() : OptionalLong.of(last);
  }

  /** Returns the outcome of an executed sequence of a current producer. */
  Outcome outcome(long producerId, long sequence) {
    return producer(producerId).outcomes.getOrDefault(sequence, Outcome.DONE);
  }

  /**
   * Executes a Register (R11). It takes effect only if {@code replaces} is the host's current
   * producer, or 0 if there is none. The new producer must never have been registered before. Trace
   * 19 shows a Register that comes too late.
   */
  void register(long producerId, Command.Register register, SlotInProgress slot) {
    boolean everRegistered = knows(producerId) || lastOfFenced.containsKey(producerId);
    long current = current(register.host());
    if (producerId == 0 || everRegistered || register.replaces() != current) {
      return;
    }
    if (current != 0) {
      settle(slot, byHost.get(register.host()));
      Change.ProducerFenced fenced = new Change.ProducerFenced(current, lastSequence(current));
      make(fenced);
      slot.changed(fenced);
    }
    Change.ProducerAdvanced advanced = new Change.ProducerAdvanced(producerId, register.host(), 0);
    make(advanced);
    slot.changed(advanced);
  }

  /** Uses up the producer's next sequence, with this outcome. */
  void take(long producerId, Outcome outcome, SlotInProgress slot) {
    Producer producer = producer(producerId);
    producer.lastSequence++;
    if (outcome == Outcome.DONE) {
      return;
    }
    Change.OutcomeKept kept = new Change.OutcomeKept(producerId, producer.lastSequence, outcome);
    make(kept);
    slot.changed(kept);
    if (producer.outcomes.size() > OUTCOMES_MAX) {
      Change.OutcomeForgotten oldest =
          new Change.OutcomeForgotten(producerId, producer.outcomes.firstKey());
      make(oldest);
      slot.changed(oldest);
    }
  }

  /** Ends a slot. Adds one change per producer that advanced, however many commands it had. */
  void settle(SlotInProgress slot) {
    for (Producer producer : byHost.values()) {
      settle(slot, producer);
    }
  }

  private void settle(SlotInProgress slot, Producer producer) {
    if (producer.settledSequence != producer.lastSequence) {
      checksum.remove(producer.settled());
      producer.settledSequence = producer.lastSequence;
      checksum.add(producer.settled());
      slot.changed(producer.settled());
    }
  }

  void make(Change.ProducerAdvanced advanced) {
    Producer producer = new Producer(advanced);
    Producer other = byHost.put(advanced.host(), producer);
    if (other != null || byId.put(advanced.producerId(), producer) != null) {
      throw new IllegalStateException("two current producers: " + advanced + " beside another one");
    }
    checksum.add(advanced);
  }

  void make(Change.ProducerFenced fenced) {
    Producer producer = byId.remove(fenced.producerId());
    if (producer != null) {
      byHost.remove(producer.host);
      checksum.remove(producer.settled());
      producer.outcomes.forEach((kept, outcome) ->
          checksum.remove(new Change.OutcomeKept(producer.producerId, kept, outcome)));
    }
    lastOfFenced.put(fenced.producerId(), fenced.lastSequence());
    checksum.add(fenced);
  }

  void make(Change.OutcomeKept kept) {
    producer(kept.producerId()).outcomes.put(kept.sequence(), kept.outcome());
    checksum.add(kept);
  }

  void make(Change.OutcomeForgotten forgotten) {
    Outcome outcome = producer(forgotten.producerId()).outcomes.remove(forgotten.sequence());
    checksum.remove(new Change.OutcomeKept(forgotten.producerId(), forgotten.sequence(), outcome));
  }

  private Producer producer(long producerId) {
    Producer producer = byId.get(producerId);
    if (producer == null) {
      throw new IllegalStateException("no current producer has the id " + producerId);
    }
    return producer;
  }
}
