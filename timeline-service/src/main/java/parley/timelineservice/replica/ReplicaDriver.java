package parley.timelineservice.replica;

import java.util.List;
import java.util.Set;
import parley.log.Entry;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.FrontendStream;
import parley.timelineservice.primary.PrimaryService;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.ApplyFailure;
import parley.timelineservice.state.StateMachine;

/**
 * Connects the core, the state machine, and the service for frontends. Inputs go into the core.
 * {@link #runEffects} then carries out the core's effects, in order, through an {@link
 * Environment}. The loop of a real replica and the simulator both run this class, each in its own
 * environment.
 *
 * <p>It has no thread, clock, disk or socket. Its owner calls it from one thread at a time, and
 * runs the effects after each input or after several.
 */
public final class ReplicaDriver {

  /**
   * The surroundings of a replica. The driver calls it in the order of the core's effects. No
   * method blocks.
   */
  public interface Environment {

    /** Sends a message, which may be lost. Messages to one host stay in order. */
    void send(int to, Message message);

    /** Makes a write durable, in order. Then {@link ReplicaDriver#onDurable} is called. */
    void persist(Effect.Persist persist);

    /**
     * Takes an applied slot, whose batch is durable. Its effects must be stored after every earlier
     * write, in one transaction with the applied slot (R9).
     */
    void applied(AcceptedBatch chosen, AppliedSlot applied, List<Entry> entries);

    /** Reads committed slots and sends them (R16). Other effects need not wait for it. */
    void sendCommitted(Effect.SendCommitted request);

    /**
     * Tells that any replica that has applied this slot may answer the reads of this round (R14).
     */
    default void readsConfirmed(long round, long slot) {}

    /** Returns the format to which the log may rise. */
    default int commonFormat() {
      return 0;
    }

    /**
     * Returns whether the newest commit should still wait for a proposal to announce it. To the
     * others, that is a delayed heartbeat. The owner runs the effects again when the wait is over.
     */
    default boolean delaysCommitNotice() {
      return false;
    }

    /** Takes a message that had no effect, for a debug line. */
    default void ignored(Effect.Ignored ignored) {}
  }

  private final PaxosReplica core;
  private final StateMachine timeline;
  private final Set<Integer> hosts;
  private final int batchBytesMax;
  private final Environment environment;

  /** Not null while this replica serves as primary. */
  private PrimaryService service;

  /** The epoch of the service. The core may have lost it since the last {@link #runEffects}. */
  private Epoch servedEpoch = Epoch.NONE;

  /**
   * Creates a driver.
   *
   * @param timeline the state after the core's applied slot; the driver owns it from now on
   * @param hosts a new primary waits for the frontends of these hosts before it judges which names
   *     are online
   */
  public ReplicaDriver(
      PaxosReplica core,
      StateMachine timeline,
      Set<Integer> hosts,
      int batchBytesMax,
      Environment environment) {
    this.core = core;
    this.timeline = timeline;
    this.hosts = hosts;
    this.batchBytesMax = batchBytesMax;
    this.environment = environment;
  }

  public PaxosReplica core() {
    return core;
  }

  public StateMachine timeline() {
    return timeline;
  }

  // ------------------------------------------------------------------ inputs

  /** Handles a message of another replica. */
  public void receive(Envelope envelope) {
    core.step(envelope);
  }

  /**
   * Handles one tick.
   *
   * @param nanos the monotonic time
   */
  public void tick(long nanos) {
    core.tick();
    if (service != null) {
      service.tick(nanos);
    }
  }

  /** Notes that every write up to this number is durable. */
  public void onDurable(long writeNumber) {
    core.onDurable(writeNumber);
  }

  /**
   * Handles a new stream of a frontend. Closes it at once unless this replica serves as primary.
   */
  public void opened(FrontendStream stream) {
    if (service == null) {
      stream.close("Host " + core.host() + " is not the primary");
    } else {
      service.opened(stream);
    }
  }

  /** Handles a message of a frontend. */
  public void onMessage(FrontendStream stream, FromFrontend message) {
    if (service != null) {
      service.onMessage(stream, message);
    }
  }

  /** Handles the end of a stream. */
  public void closed(FrontendStream stream) {
    if (service != null) {
      service.closed(stream);
    }
  }

  // ------------------------------------------------------------------ effects

  /** Carries out effects until there are none. */
  public void runEffects() {
    boolean busy = true;
    while (busy) {
      List<Effect> effects = core.drain();
      effects.forEach(this::carryOut);
      openOrCloseService();
      busy =
          proposeWaiting()
              || (!environment.delaysCommitNotice() && core.maybeTellCommitted())
              || !effects.isEmpty();
    }
  }

  private void carryOut(Effect effect) {
    if (effect instanceof Effect.Send send) {
      environment.send(send.to(), send.message());
    } else if (effect instanceof Effect.Persist persist) {
      environment.persist(persist);
    } else if (effect instanceof Effect.Apply apply) {
      apply(apply.slot());
    } else if (effect instanceof Effect.SendCommitted request) {
      environment.sendCommitted(request);
    } else if (effect instanceof Effect.ReadsConfirmed confirmed) {
      environment.readsConfirmed(confirmed.round(), confirmed.slot());
      if (service != null) {
        service.onReadsConfirmed(confirmed.round(), confirmed.slot());
      }
    } else if (effect instanceof Effect.Ignored ignored) {
      environment.ignored(ignored);
    }
  }

  private void apply(AcceptedBatch chosen) {
    List<Entry> entries = ApplyFailure.decode(chosen.slot(), chosen.batch().bytes());
    AppliedSlot applied = timeline.apply(chosen.slot(), entries);
    environment.applied(chosen, applied, entries);
    if (service != null) {
      service.onApplied(applied, entries);
    }
  }

  private void openOrCloseService() {
    if (core.isServing() && service == null) {
      service = new PrimaryService(core, timeline, hosts, batchBytesMax);
      servedEpoch = core.epoch();
    } else if (!core.isServing()) {
      closeService();
    }
  }

  /** Closes the frontends' streams, if this replica serves. */
  void closeService() {
    if (service != null) {
      service.close("Host " + core.host() + " is no longer the primary");
      service = null;
    }
  }

  private boolean proposeWaiting() {
    boolean proposed = false;
    while (service != null && core.canPropose()) {
      service.onCommonFormat(environment.commonFormat());
      var batch = service.nextBatch();
      if (batch.isEmpty()) {
        break;
      }
      core.propose(batch.get());
      proposed = true;
    }
    return proposed;
  }

  /** Returns whether frontends are served. */
  public boolean serves() {
    return service != null;
  }

  /** Returns the epoch in which frontends are served, or were served last. */
  public Epoch servedEpoch() {
    return servedEpoch;
  }

  /** Returns how many names are online, as frontends have told; 0 unless this replica serves. */
  public long onlineNames() {
    return service == null ? 0 : service.onlineNames();
  }
}
