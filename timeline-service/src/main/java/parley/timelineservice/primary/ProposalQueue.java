package parley.timelineservice.primary;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import parley.log.Outcome;
import parley.timelineservice.paxos.Batch;

/**
 * A serving primary's queue of commands for the log. It also knows which stream waits for which
 * result.
 *
 * <p>It accepts a submission only if the producer's sequences continue without a gap (R12). It
 * takes submissions from each stream in turn, so that a flood on one stream does not starve the
 * others. Each submission goes into one batch as a whole, and gets one answer: its results once the
 * batch is applied, or a refusal.
 *
 * <p>A submission may come again while its first copy is in flight. It is not queued twice, and the
 * answer goes to the stream on which it came last. If its sequences are applied already, it is
 * queued again, because applying it finds the stored results. Later submissions of the producer are
 * then queued again, too, because answers come in the order of sequences.
 *
 * <p>The replica's loop owns it, and calls it in the order of the log. Each primary makes a new
 * queue. Nothing is lost, since frontends send again what was not answered.
 */
final class ProposalQueue {

  /** The part of the applied timeline that this queue needs. */
  interface ProducerSequences {

    /** Returns the producer's last sequence + 1, the only one that can take effect next. */
    long next(long producerId);

    /** Returns whether the producer is registered and not fenced (R11). */
    boolean knows(long producerId);

    /** Returns the last sequence that a fenced producer has used up; empty for any other. */
    OptionalLong lastOfFenced(long producerId);
  }

  /** Encodes a Register. */
  interface RegisterEncoder {

    /**
     * Returns encoded Entries with one Register, by which {@code producerId} replaces another
     * producer.
     */
    byte[] encodeRegister(int host, long producerId, long replaces);
  }

  private final ProducerSequences sequences;
  private final RegisterEncoder registers;
  private final int batchBytesMax;
  private final long streamBytesMax;
  // Streams with queued submissions, each once. The first one's turn is next.
  private final ArrayDeque<StreamQueue> turns = new ArrayDeque<>();
  private final Map<FrontendStream, StreamQueue> queues = new LinkedHashMap<>();
  // Producers with submissions that are queued or in the log.
  private final Map<Long, ProducerQueue> producers = new LinkedHashMap<>();
  // Registers that are queued or in the log, by the producer that registers.
  private final Map<Long, PendingSubmission> registering = new LinkedHashMap<>();

  /**
   * Creates an empty queue.
   *
   * @param batchBytesMax the longest batch. A longer submission gets its own batch. Its frontend
   *     may have newer settings than this host
   * @param streamBytesMax a stream with more waiting bytes is closed
   */
  ProposalQueue(
      ProducerSequences sequences,
      RegisterEncoder registers,
      int batchBytesMax,
      long streamBytesMax) {
    this.sequences = sequences;
    this.registers = registers;
    this.batchBytesMax = batchBytesMax;
    this.streamBytesMax = streamBytesMax;
  }

  /** Handles a new stream. */
  void opened(FrontendStream stream) {
    queues.put(stream, new StreamQueue(stream));
  }

  /**
   * Handles the end of a stream. Its submissions stay in the queue, but their results go nowhere.
   */
  public void closed(FrontendStream stream) {
    queues.remove(stream);
  }

  /** Queues a submission that may be next for its producer. Refuses any other at once. */
  void onSubmit(FrontendStream stream, FromFrontend.Submit submit) {
    StreamQueue streamQueue = queues.get(stream);
    if (streamQueue == null) {
      return;
    }
    if (submit.producerId() == 0 || submit.firstSequence() < 1 || submit.count() < 1) {
      drop(
          streamQueue,
          "The stream was closed: a Submit of %d commands from sequence %d of producer %d makes no sense"
              .formatted(submit.count(), submit.firstSequence(), submit.producerId()));
    } else if (!sequences.knows(submit.producerId())) {
      stream.send(new ToFrontend.ProducerFenced(submit.firstSequence()));
    } else {
      take(streamQueue, submit);
    }
  }

  private void take(StreamQueue streamQueue, FromFrontend.Submit submit) {
    ProducerQueue producer = producers.get(submit.producerId());
    long next =
        producer == null
            ? sequences.next(submit.producerId())
            : next(submit.producerId(), producer);
    if (submit.firstSequence() > next) {
      streamQueue.stream.send(new ToFrontend.Resend(submit.firstSequence(), next));
      return;
    }
    if (producer == null) {
      producer = new ProducerQueue(streamQueue);
      producers.put(submit.producerId(), producer);
    }
    producer.moveTo(streamQueue, turns);
    PendingSubmission copy = producer.underWay(submit.firstSequence(), submit.count());
    if (copy != null) {
      copy.stream = streamQueue.stream;
      return;
    }
    PendingSubmission submission =
        new PendingSubmission(
            streamQueue.stream,
            submit.producerId(),
            submit.firstSequence(),
            submit.count(),
            submit.entries(),
            submit.timeMs());
    producer.add(submission);
    enqueue(streamQueue, submission);
  }

  private long next(long id, ProducerQueue producer) {
    return Math.max(sequences.next(id), producer.end);
  }

  /**
   * Queues a Register if the Hello asks for it, unless one is in flight. The answer comes when it
   * is applied.
   */
  void onHello(FrontendStream stream, FromFrontend.Hello hello) {
    StreamQueue streamQueue = queues.get(stream);
    if (streamQueue == null || !hello.register()) {
      return;
    }
    List<Long> named = List.of(hello.replaces(), hello.predecessor());
    PendingSubmission copy = registering.get(hello.producerId());
    if (copy != null) {
      copy.stream = stream;
      copy.named = named;
      return;
    }
    byte[] entry = registers.encodeRegister(hello.host(), hello.producerId(), hello.replaces());
    PendingSubmission submission =
        new PendingSubmission(stream, hello.producerId(), 0, 1, entry, 0);
    submission.named = named;
    registering.put(submission.producerId, submission);
    enqueue(streamQueue, submission);
  }

  private void enqueue(StreamQueue streamQueue, PendingSubmission submission) {
    streamQueue.add(submission, turns);
    if (streamQueue.bytes > streamBytesMax) {
      drop(
          streamQueue,
          "The stream was closed: more than %d bytes of commands wait".formatted(streamBytesMax));
    }
  }

  private void drop(StreamQueue streamQueue, String why) {
    queues.remove(streamQueue.stream);
    streamQueue.stream.close(why);
  }

  /** Returns the batch for the next slot; empty if nothing waits. */
  Optional<Batch> nextBatch() {
    List<PendingSubmission> submissions = new ArrayList<>();
    int bytes = 0;
    int count = 0;
    while (!turns.isEmpty()) {
      StreamQueue streamQueue = turns.peek();
      PendingSubmission submission = streamQueue.submissions.peek();
      if (!submissions.isEmpty() && bytes + submission.entries.length > batchBytesMax) {
        break;
      }
      turns.remove();
      streamQueue.remove(turns);
      submissions.add(submission);
      bytes += submission.entries.length;
      count += submission.count;
    }
    return submissions.isEmpty() ? Optional.empty() : Optional.of(join(submissions, count, bytes));
  }

  private static Batch join(List<PendingSubmission> submissions, int count, int bytes) {
    byte[] joined = submissions.size() == 1 ? submissions.get(0).entries : new byte[bytes];
    int at = 0;
    for (PendingSubmission submission : submissions) {
      if (submissions.size() > 1) {
        System.arraycopy(submission.entries, 0, joined, at, submission.entries.length);
        at += submission.entries.length;
      }
      submission.entries = null;
    }
    return new Batch(count, joined);
  }

  /**
   * Handles the outcome of an entry that was executed, now or earlier.
   *
   * @param index 0 if the entry has none, or is a duplicate
   */
  void onApplied(long producerId, long sequence, Outcome outcome, long index) {
    PendingSubmission submission = awaiting(producerId, sequence);
    if (submission != null) {
      if (outcome == Outcome.DONE && !submission.outcomes.contains(Outcome.DONE)) {
        submission.firstIndex = index;
      }
      submission.outcomes.add(outcome);
      maybeAnswer(submission);
    }
  }

  /** Handles an entry that had no effect, because an earlier sequence is missing (R12). */
  void onSequenceGap(long producerId, long sequence) {
    PendingSubmission submission = awaiting(producerId, sequence);
    if (submission != null) {
      submission.hasGap = true;
      submission.refused++;
      maybeAnswer(submission);
    }
  }

  /** Handles an entry whose producer is not registered, or fenced (R11). */
  void onFenced(long producerId, long sequence) {
    PendingSubmission submission = awaiting(producerId, sequence);
    if (submission != null) {
      submission.isFenced = true;
      submission.refused++;
      maybeAnswer(submission);
    }
  }

  /**
   * Handles a Register that was applied.
   *
   * @param current the host's current producer after it
   */
  void onRegistered(long producerId, long current) {
    PendingSubmission submission = registering.get(producerId);
    if (submission != null && submission.isInLog()) {
      registering.remove(producerId);
      Map<Long, Long> lastSequences = new TreeMap<>();
      for (long named : submission.named) {
        sequences.lastOfFenced(named).ifPresent(last -> lastSequences.put(named, last));
      }
      answer(submission.stream, new ToFrontend.Registered(current, lastSequences));
    }
  }

  /**
   * Returns the producer's oldest submission in the log if it waits for this sequence, or else
   * null.
   */
  private PendingSubmission awaiting(long id, long sequence) {
    ProducerQueue producer = producers.get(id);
    PendingSubmission submission = producer == null ? null : producer.submissions.peek();
    boolean fits =
        submission != null
            && submission.isInLog()
            && sequence
                == submission.firstSequence + submission.outcomes.size() + submission.refused;
    return fits ? submission : null;
  }

  private void maybeAnswer(PendingSubmission submission) {
    if (submission.outcomes.size() + submission.refused < submission.count) {
      return;
    }
    ProducerQueue producer = producers.get(submission.producerId);
    producer.removeAnswered();
    if (producer.submissions.isEmpty()) {
      producers.remove(submission.producerId);
    }
    if (submission.isFenced) {
      answer(submission.stream, new ToFrontend.ProducerFenced(submission.firstSequence));
    } else if (submission.hasGap) {
      answer(
          submission.stream,
          new ToFrontend.Resend(submission.firstSequence, sequences.next(submission.producerId)));
    } else {
      answer(
          submission.stream,
          new ToFrontend.Submitted(
              submission.firstSequence,
              List.copyOf(submission.outcomes),
              submission.firstIndex,
              submission.timeMs));
    }
  }

  private void answer(FrontendStream stream, ToFrontend message) {
    if (queues.containsKey(stream)) {
      stream.send(message);
    }
  }

  /** Returns how many bytes of commands wait for a batch. */
  long waitingBytes() {
    long bytes = 0;
    for (StreamQueue streamQueue : turns) {
      bytes += streamQueue.bytes;
    }
    return bytes;
  }

  /** Returns how many commands wait for a batch. */
  int waiting() {
    return turns.stream().mapToInt(streamQueue -> streamQueue.count).sum();
  }

  /** A Submit or a Register. */
  private static final class PendingSubmission {
    final long producerId;
    final long firstSequence;
    final int count;
    final long timeMs;
    final List<Outcome> outcomes = new ArrayList<>();
    long firstIndex;
    // Where the answer goes.
    FrontendStream stream;
    // Null once they are in a batch.
    byte[] entries;
    // The producers whose last sequences the answer to a Register tells.
    List<Long> named = List.of();
    int refused;
    boolean hasGap;
    boolean isFenced;

    PendingSubmission(
        FrontendStream stream,
        long producerId,
        long firstSequence,
        int count,
        byte[] entries,
        long timeMs) {
      this.stream = stream;
      this.producerId = producerId;
      this.firstSequence = firstSequence;
      this.count = count;
      this.entries = entries;
      this.timeMs = timeMs;
    }

    long end() {
      return firstSequence + count;
    }

    boolean isInLog() {
      return entries == null;
    }
  }

  /** A producer's submissions, in the order in which they are in the log, or will be. */
  private static final class ProducerQueue {
    final ArrayDeque<PendingSubmission> submissions = new ArrayDeque<>();
    // Holds the submissions that are not in the log yet. One queue keeps them in order.
    StreamQueue streamQueue;
    // Higher than all sequences of the submissions.
    long end;

    ProducerQueue(StreamQueue streamQueue) {
      this.streamQueue = streamQueue;
    }

    void add(PendingSubmission submission) {
      submissions.add(submission);
      end = Math.max(end, submission.end());
    }

    void removeAnswered() {
      PendingSubmission answered = submissions.remove();
      if (answered.hasGap) {
        end = submissions.stream().mapToLong(PendingSubmission::end).max().orElse(0);
      }
    }

    /**
     * Returns the earlier copy of a submission, if its answer will come in order. So no submission
     * behind the copy may have lower sequences.
     */
    PendingSubmission underWay(long firstSequence, int count) {
      if (firstSequence >= end) {
        return null;
      }
      for (Iterator<PendingSubmission> newest = submissions.descendingIterator();
          newest.hasNext(); ) {
        PendingSubmission submission = newest.next();
        if (submission.firstSequence == firstSequence && submission.count == count) {
          return submission;
        }
        if (submission.firstSequence < firstSequence) {
          return null;
        }
      }
      return null;
    }

    /** Moves the producer's queued submissions to another stream, which the producer uses now. */
    void moveTo(StreamQueue newest, ArrayDeque<StreamQueue> turns) {
      if (newest == streamQueue) {
        return;
      }
      for (PendingSubmission submission : submissions) {
        if (!submission.isInLog()) {
          streamQueue.take(submission, turns);
          newest.add(submission, turns);
        }
      }
      streamQueue = newest;
    }
  }

  /** The waiting submissions of one stream. Invariant: in {@code turns} exactly while not empty. */
  private static final class StreamQueue {
    final FrontendStream stream;
    final ArrayDeque<PendingSubmission> submissions = new ArrayDeque<>();
    long bytes;
    int count;

    StreamQueue(FrontendStream stream) {
      this.stream = stream;
    }

    void add(PendingSubmission submission, ArrayDeque<StreamQueue> turns) {
      if (submissions.isEmpty()) {
        turns.add(this);
      }
      submissions.add(submission);
      bytes += submission.entries.length;
      count += submission.count;
    }

    /**
     * Removes the first submission, for a batch. The stream's next turn comes after all others'.
     */
    void remove(ArrayDeque<StreamQueue> turns) {
      PendingSubmission submission = submissions.remove();
      bytes -= submission.entries.length;
      count -= submission.count;
      if (!submissions.isEmpty()) {
        turns.add(this);
      }
    }

    void take(PendingSubmission submission, ArrayDeque<StreamQueue> turns) {
      submissions.remove(submission);
      bytes -= submission.entries.length;
      count -= submission.count;
      if (submissions.isEmpty()) {
        turns.remove(this);
      }
    }
  }
}
