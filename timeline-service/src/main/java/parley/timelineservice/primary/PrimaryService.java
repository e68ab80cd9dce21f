package parley.timelineservice.primary;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.Result;
import parley.timelineservice.state.StateMachine;

/**
 * Serves frontends while this replica is the serving primary. It takes their commands, answers each
 * one when it is applied, confirms reads, and knows which names are online. Each epoch has a
 * service of its own, so that no answer belongs to another epoch. The replica's loop owns it.
 */
public final class PrimaryService {
  /** The longest submission. {@code batch.bytes.max} cannot be set higher. */
  public static final int SUBMISSION_BYTES_MAX = 1_000_000;

  /** More submissions than a frontend sends before it gets an answer. */
  private static final int WAITING_SUBMISSIONS_PER_STREAM = 16;

  private record Read(FrontendStream stream, long id) {}

  private final PaxosReplica core;
  private final StateMachine timeline;
  private final int batchBytesMax;
  private final ProposalQueue proposals;
  private final PresenceTracker presence;
  private final Set<FrontendStream> streams = new LinkedHashSet<>();

  /**
   * The reads of each confirmation round. Once it is confirmed, they wait for the slot that must be
   * applied first (R14).
   */
  private final TreeMap<Long, List<Read>> readsByRound = new TreeMap<>();

  private final TreeMap<Long, List<Read>> readsBySlot = new TreeMap<>();

  /** The batch that raises the format of the log, until it is proposed (R18). */
  private Optional<Batch> raise = Optional.empty();

  private int raisedTo;

  /** Creates a service without streams. */
  public PrimaryService(
      PaxosReplica core, StateMachine timeline, Set<Integer> hosts, int batchBytesMax) {
    this.core = core;
    this.timeline = timeline;
    this.batchBytesMax = batchBytesMax;
    proposals =
        new ProposalQueue(
            producerSequences(timeline),
            (host, producerId, replaces) ->
                EntryCodec.encode(
                    List.of(new Entry(producerId, 0, new Command.Register(host, replaces)))),
            batchBytesMax,
            (long) WAITING_SUBMISSIONS_PER_STREAM * SUBMISSION_BYTES_MAX);
    presence = new PresenceTracker(hosts);
  }

  private static ProposalQueue.ProducerSequences producerSequences(StateMachine timeline) {
    return new ProposalQueue.ProducerSequences() {
      @Override
      public long next(long producerId) {
        return timeline.nextSequence(producerId);
      }

      @Override
      public boolean knows(long producerId) {
        return timeline.knows(producerId);
      }

      @Override
      public OptionalLong lastOfFenced(long producerId) {
        return timeline.lastOfFenced(producerId);
      }
    };
  }

  public void opened(FrontendStream stream) {
    streams.add(stream);
    proposals.opened(stream);
    presence.opened(stream);
  }

  public void closed(FrontendStream stream) {
    if (streams.remove(stream)) {
      proposals.closed(stream);
      presence.closed(stream);
    }
  }

  /**
   * Handles a message of a frontend. Ignores it if the stream has closed, or if the epoch has ended
   * earlier in this round of the loop. The service itself is closed only at the end of the round.
   */
  public void onMessage(FrontendStream stream, FromFrontend message) {
    if (!streams.contains(stream) || !core.isServing()) {
      return;
    }
    if (message instanceof FromFrontend.Submit submit) {
      proposals.onSubmit(stream, submit);
    } else if (message instanceof FromFrontend.ConfirmRead read) {
      readsByRound
          .computeIfAbsent(core.confirmRead(), round -> new ArrayList<>())
          .add(new Read(stream, read.id()));
    } else if (message instanceof FromFrontend.Hello hello) {
      presence.onHello(stream, hello);
      proposals.onHello(stream, hello);
    } else if (message instanceof FromFrontend.Claim claim) {
      presence.onClaim(stream, claim);
    } else if (message instanceof FromFrontend.Release release) {
      presence.onRelease(stream, release);
    } else if (message instanceof FromFrontend.Held held) {
      presence.onHeld(stream, held);
    }
  }

  /**
   * Takes names offline whose frontend is silent. The driver calls this at each tick.
   *
   * @param nanos the monotonic time
   */
  public void tick(long nanos) {
    presence.tick(nanos / 1_000_000);
  }

  /** Raises the format of the log if the hosts agree on a newer one (R18). */
  public void onCommonFormat(int format) {
    if (format > Math.max(timeline.format(), raisedTo)) {
      raisedTo = format;
      Entry entry = new Entry(0, 0, new Command.RaiseFormat(format));
      raise = Optional.of(new Batch(1, EntryCodec.encode(List.of(entry))));
    }
  }

  /**
   * Returns the batch to propose next, if any. While another slot is in flight, a small batch waits
   * and collects commands (R10). If none is in flight, it goes at once. So a busy primary needs
   * fewer slots, and nobody waits at a quiet one.
   */
  public Optional<Batch> nextBatch() {
    if (raise.isPresent()) {
      Optional<Batch> next = raise;
      raise = Optional.empty();
      return next;
    }
    return core.underWay() > 0 && proposals.waitingBytes() < batchBytesMax / 8
        ? Optional.empty()
        : proposals.nextBatch();
  }

  /** Answers the producers of these entries, and the reads that waited for this slot (R7, R14). */
  public void onApplied(AppliedSlot slot, List<Entry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      onResult(entries.get(i), slot.results().get(i));
    }
    answerReads();
  }

  private void onResult(Entry entry, Result result) {
    long producerId = entry.producerId();
    long sequence = entry.sequence();
    if (result instanceof Result.Executed executed) {
      proposals.onApplied(producerId, sequence, executed.outcome(), executed.index());
    } else if (result instanceof Result.Duplicate duplicate) {
      proposals.onApplied(producerId, sequence, duplicate.outcome(), 0);
    } else if (result instanceof Result.SequenceGap) {
      proposals.onSequenceGap(producerId, sequence);
    } else if (result instanceof Result.UnknownProducer) {
      proposals.onFenced(producerId, sequence);
    } else if (result instanceof Result.Registered registered) {
      proposals.onRegistered(producerId, registered.current());
    }
  }

  public void onReadsConfirmed(long round, long slot) {
    for (Iterator<List<Read>> served = readsByRound.headMap(round, true).values().iterator();
        served.hasNext(); ) {
      readsBySlot.computeIfAbsent(slot, _ -> new ArrayList<>()).addAll(served.next());
      served.remove();
    }
    answerReads();
  }

  private void answerReads() {
    while (!readsBySlot.isEmpty() && readsBySlot.firstKey() <= timeline.appliedSlot()) {
      for (Read read : readsBySlot.pollFirstEntry().getValue()) {
        if (streams.contains(read.stream())) {
          long index = timeline.appliedIndex();
          read.stream().send(new ToFrontend.ReadConfirmed(read.id(), index, timeline.format()));
        }
      }
    }
  }

  public long onlineNames() {
    return presence.onlineNames();
  }

  /**
   * Closes all streams at the end of the epoch. Frontends then look for the new primary, and send
   * again what was not answered.
   */
  public void close(String why) {
    streams.forEach(stream -> stream.close(why));
    streams.clear();
  }
}
