package parley.timelineservice.simulation;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import parley.log.Entry;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.paxos.PaxosConfig;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.replica.ReplicaDriver;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;

/**
 * One host: a real replica and its driver in a simulated world. Dies at any moment, also half way
 * through what the core wants done.
 */
final class SimulatedNode implements ReplicaDriver.Environment {

  static final int PIPELINE_DEPTH = 3;
  static final int CLOSE_SLOTS = 4;
  static final int SILENT_TICKS = 6;

  private static final int HEARTBEAT_TICKS = 2;
  private static final int QUORUM_LOST_TICKS = 12;
  private static final int RETRY_TICKS = 12;
  private static final int CHUNK_SLOTS = 3;
  private static final int BATCH_BYTES = 160;
  private static final int FORMAT_TICKS = 100;
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final int host;
  private final PaxosConfig config;
  private final SimulatedNetwork network;
  private final Invariants invariants;

  private SimulatedDisk disk;
  private PaxosReplica core;
  private StateMachine timeline;
  private List<Entry> effective;
  private ReplicaDriver driver;

  private final Set<SimulatedStream> streams = new LinkedHashSet<>();

  /** How many times it was started. */
  private int life;

  private long ticks;
  private boolean latchHeld;
  private long latchRequeues;

  /** It dies when so many more effects are carried out; negative: it does not. */
  private int effectsLeft = -1;

  /** So many more inputs belong to the round under way: effects are carried out behind the last. */
  private int inputsLeft;

  /** The promise when the round under way began; null in a round of one input. */
  private Epoch promisedBefore;

  SimulatedNode(
      int host,
      Set<Integer> voters,
      Set<Integer> observers,
      long seed,
      SimulatedDisk disk,
      SimulatedNetwork network,
      Invariants invariants) {
    this.host = host;
    this.disk = disk;
    this.network = network;
    this.invariants = invariants;
    config =
        new PaxosConfig(
            host,
            new TreeSet<>(voters),
            new TreeSet<>(observers),
            PIPELINE_DEPTH,
            CLOSE_SLOTS,
            HEARTBEAT_TICKS,
            SILENT_TICKS,
            QUORUM_LOST_TICKS,
            RETRY_TICKS,
            seed);
  }

  int host() {
    return host;
  }

  /** "host 1 ticks", made a text only if it is needed. */
  Object named(String what) {
    return Words.late(() -> "host " + host + " " + what);
  }

  boolean running() {
    return core != null;
  }

  PaxosReplica core() {
    return core;
  }

  SimulatedDisk disk() {
    return disk;
  }

  StateMachine timeline() {
    return timeline;
  }

  /** The entries that took effect here: the one at position i has index i + 1. */
  List<Entry> effective() {
    return effective;
  }

  int life() {
    return life;
  }

  long ticks() {
    return ticks;
  }

  boolean latchHeld() {
    return latchHeld;
  }

  boolean serves() {
    return running() && driver.serves();
  }

  Epoch servedEpoch() {
    return driver.servedEpoch();
  }

  // ------------------------------------------------------------------ what happens to it

  /** Hosts get new releases while they run here: the format grows now and then. */
  @Override
  public int commonFormat() {
    return (int) (ticks / FORMAT_TICKS);
  }

  void start() {
    life++;
    timeline = disk.timeline();
    effective = new ArrayList<>(disk.effective());
    core = new PaxosReplica(config, disk.readTail());
    driver = new ReplicaDriver(core, timeline, Set.of(), BATCH_BYTES, this);
    latchRequeues = 0;
    effectsLeft = -1;
    invariants.onStart(this);
    settle();
  }

  /** The next inputs come in one round of the loop, as they do when it has much to do. */
  void beginRound(int inputs) {
    if (running() && !inRound()) {
      inputsLeft = inputs;
      promisedBefore = core.promised();
    }
  }

  /** At least what was promised when the core said what is being sent now. */
  Epoch promisedWhenSaid() {
    return promisedBefore == null ? core.promised() : promisedBefore;
  }

  boolean inRound() {
    return inputsLeft > 0;
  }

  /** Carries out what the inputs so far have left to do. */
  void endRound() {
    inputsLeft = 0;
    if (running()) {
      settle();
    }
  }

  private void endInput() {
    if (inputsLeft > 0) {
      inputsLeft--;
    }
    if (inputsLeft == 0) {
      settle();
    }
  }

  void crash() {
    disk.crash();
    inputsLeft = 0;
    promisedBefore = null;
    latchHeld = false;
    core = null;
    driver = null;
    streams.forEach(SimulatedStream::tear);
    streams.clear();
  }

  /** It will die while it carries out what the core wants done next. */
  void dieWithin(int effects) {
    effectsLeft = effects;
  }

  void replaceDisk(SimulatedDisk other) {
    crash();
    disk = other;
  }

  void tick() {
    ticks++;
    driver.tick(nanos());
    endRound();
    if (running()) {
      invariants.onTick(this);
    }
  }

  private long nanos() {
    return ticks * TICK_NANOS;
  }

  void receive(Envelope envelope) {
    invariants.onReceived(this, envelope.from(), envelope.message());
    driver.receive(envelope);
    endInput();
  }

  void linkDown(int other) {
    if (running()) {
      core.onLinkDown(other);
      endInput();
    }
  }

  void latch(boolean held) {
    latchHeld = held && running();
    if (running()) {
      boolean led = core.isPrimary();
      Epoch before = core.epoch();
      core.onLatch(held);
      invariants.onLatch(this, led, before);
      endInput();
    }
  }

  /** Leaves the latch when the core is to queue anew or not at all; returns whether it did (R3). */
  boolean leavesLatch() {
    boolean leave = core.latchRequeues() != latchRequeues || !core.wantsLatch();
    latchRequeues = core.latchRequeues();
    if (!leave || core.isPrimary() || !latchHeld) {
      return false;
    }
    latch(false);
    return true;
  }

  void sync(int count) {
    disk.oldest(count).forEach(write -> invariants.onDurable(this, write));
    boolean voted = disk.voter();
    long sequence = disk.sync(count);
    if (disk.voter() && !voted) {
      invariants.onVoter(this);
    }
    driver.onDurable(sequence);
    endInput();
  }

  // ------------------------------------------------------------------ frontends' streams

  SimulatedStream open() {
    SimulatedStream stream = new SimulatedStream(this);
    if (driver.serves()) {
      streams.add(stream);
    }
    driver.opened(stream);
    return stream;
  }

  void onStreamMessage(SimulatedStream stream, FromFrontend message) {
    if (serves()) {
      if (message instanceof FromFrontend.ConfirmRead read) {
        invariants.onReadAsked(this, stream, read.id());
      }
      driver.onMessage(stream, message);
      endInput();
    }
  }

  void onReadAnswered(SimulatedStream stream, long id) {
    invariants.onReadAnswered(this, stream, id);
  }

  void onStreamClosed(SimulatedStream stream) {
    streams.remove(stream);
    if (running()) {
      driver.closed(stream);
    }
  }

  // ------------------------------------------------------------------ the driver

  private void settle() {
    try {
      driver.runEffects();
    } catch (Died died) {
      crash();
      return;
    }
    if (!driver.serves()) {
      streams.clear();
    }
    effectsLeft = -1;
    promisedBefore = null;
    invariants.afterStep(this);
  }

  /** The process ends in the middle of what its core wants done. */
  private static final class Died extends RuntimeException {}

  private void maybeDie() {
    if (effectsLeft >= 0 && effectsLeft-- == 0) {
      throw new Died();
    }
  }

  @Override
  public void send(int to, Message message) {
    maybeDie();
    invariants.onSend(this, message);
    network.send(to, new Envelope(host, disk.incarnation(), message));
  }

  @Override
  public void persist(Effect.Persist persist) {
    maybeDie();
    disk.write(persist);
  }

  @Override
  public void sendCommitted(Effect.SendCommitted request) {
    long stored = disk.committedSlot();
    List<AcceptedBatch> slots = disk.rows(request.fromSlot(), stored, CHUNK_SLOTS);
    send(request.to(), new Message.Chunk(slots, core.appliedSlot()));
  }

  @Override
  public void readsConfirmed(long round, long slot) {
    if (driver.serves()) {
      invariants.onReadsConfirmed(this, round);
    }
  }

  @Override
  public void applied(AcceptedBatch chosen, AppliedSlot applied, List<Entry> entries) {
    maybeDie();
    invariants.onApply(this, chosen);
    invariants.onApplied(this, applied);
    List<Entry> tookEffect = new ArrayList<>(applied.count());
    for (int i = 0; i < entries.size(); i++) {
      if (!applied.ineffective().contains(i)) {
        tookEffect.add(entries.get(i));
      }
    }
    effective.addAll(tookEffect);
    disk.applied(applied, tookEffect);
  }

  @Override
  public String toString() {
    return core == null
        ? "host " + host + " (down)"
        : "host %d (%s %s, promised %s, committed %d, applied %d%s)"
            .formatted(
                host,
                core.roleName(),
                core.epoch(),
                core.promised(),
                core.committedSlot(),
                core.appliedSlot(),
                latchHeld ? ", latch" : "");
  }
}
