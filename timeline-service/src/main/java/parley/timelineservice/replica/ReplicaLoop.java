package parley.timelineservice.replica;

import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.concurrent.TurnScheduler;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Envelope;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.paxos.Write;
import parley.timelineservice.primary.FromFrontend;
import parley.timelineservice.primary.FrontendStream;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.ApplyFailure;
import parley.timelineservice.state.StateMachine;

/**
 * Runs a replica on its network thread. It takes queued inputs, counts ticks, and lets the {@link
 * ReplicaDriver} carry out the effects. It halts the process if an invariant is broken or the disk
 * fails.
 */
public final class ReplicaLoop implements Replica, ReplicaDriver.Environment, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ReplicaLoop.class);

  /**
   * The soft bound of a chunk of copied slots. It is so large that a copy outruns new posts, and so
   * small that it delays no heartbeat.
   */
  private static final int CHUNK_BYTES = 2 << 20;

  private static final int INPUTS_PER_TURN = 256;

  private final ReplicaSettings settings;
  private final PeerCheck peerCheck;
  private final PaxosReplica core;
  private final ReplicaDriver driver;
  private final Disk disk;
  private final DiskThread diskThread;
  private final AppliedSink sink;
  private final PeerTransport peerTransport;
  private final ElectionLatch electionLatch;
  private final Executor readers;
  private final Halt halt;

  /** Bounded by flow control: a stream requests further messages only as the loop takes them. */
  private final Queue<Runnable> inputs = new ConcurrentLinkedQueue<>();

  private final ReplicaMetrics metrics = new ReplicaMetrics();
  private final CopyOnWriteArrayList<Runnable> statusListeners = new CopyOnWriteArrayList<>();
  private final TurnScheduler turns = new TurnScheduler(this::takeTurn);

  private final CommitNotices notices = new CommitNotices(System.nanoTime());

  private int logFormat;
  private boolean inLatchQueue;
  private long latchRequeues;
  private long advertisedEpoch;
  private String loggedRole = "";

  /** The last host that this replica has known as primary; 0 for none. */
  private int lastPrimary;

  /** The last primary, if its connection has ended since it was heard. */
  private int lostPrimary;

  private final Set<Integer> copyingTo = new HashSet<>();
  private Future<?> ticks;
  private long noticeInNanos;

  /** Why this replica has stopped for good; empty while it runs. */
  private String suspension = "";

  private volatile ReplicaStatus status;
  private volatile long onlineNames;

  /**
   * Creates a replica that begins with {@link #start}.
   *
   * @param peerCheck decides which hosts this replica talks to
   * @param timeline the state after the core's applied slot
   * @param readers runs tasks that may block on the disk; may reject them
   */
  public ReplicaLoop(
      ReplicaSettings settings,
      PeerCheck peerCheck,
      PaxosReplica core,
      StateMachine timeline,
      Disk disk,
      AppliedSink sink,
      PeerTransport peerTransport,
      ElectionLatch electionLatch,
      Executor readers,
      Halt halt) {
    this.settings = settings;
    this.peerCheck = peerCheck;
    this.core = core;
    this.driver =
        new ReplicaDriver(core, timeline, settings.hosts(), settings.batchBytesMax(), this);
    this.disk = disk;
    this.sink = sink;
    this.peerTransport = peerTransport;
    this.electionLatch = electionLatch;
    this.readers = readers;
    this.halt = halt;
    diskThread =
        new DiskThread(
            disk, writeNumber -> add(() -> driver.onDurable(writeNumber)), metrics, halt);
    status = currentStatus();
    logFormat = timeline.format();
  }

  /** Starts the disk thread, and the loop on this single thread. */
  public void start(ScheduledExecutorService thread) {
    peerCheck.requireKnown(logFormat);
    diskThread.start();
    turns.start(thread);
    // A late tick counts once. This replica's own pause must not look like silence of the others.
    ticks =
        thread.scheduleWithFixedDelay(
            () -> add(this::tick),
            settings.tickMillis(),
            settings.tickMillis(),
            TimeUnit.MILLISECONDS);
  }

  private void tick() {
    core.onHosts(settings.hosts());
    driver.tick(System.nanoTime());
  }

  private boolean takeTurn() {
    try {
      for (int taken = 0; taken < INPUTS_PER_TURN && !inputs.isEmpty(); taken++) {
        inputs.remove().run();
      }
      settle();
    } catch (RuntimeException | Error e) {
      turns.close();
      String why = e instanceof ApplyFailure ? e.getMessage() : "its replica broke a rule";
      halt.halt("Host " + settings.host() + " stops: " + why, e);
    }
    return !inputs.isEmpty();
  }

  private void add(Runnable input) {
    inputs.add(input);
    turns.wake();
  }

  /** Carries out the effects of all inputs, then publishes the changes. */
  private void settle() {
    driver.runEffects();
    if (noticeInNanos > 0) {
      turns.wakeAfter(noticeInNanos);
    } else {
      turns.cancelAlarm();
    }
    onlineNames = driver.onlineNames();
    queueOrLeave();
    advertise();
    publishStatus();
  }

  // ------------------------------------------------------------------ the driver's environment

  @Override
  public void send(int to, Message message) {
    peerTransport.send(to, envelope(message));
  }

  @Override
  public void persist(Effect.Persist persist) {
    if (persist.write() instanceof Write.Accepted accepted && core.isPrimary()) {
      metrics.proposed(accepted.slot(), System.nanoTime());
    }
    diskThread.write(persist);
  }

  @Override
  public void applied(AcceptedBatch chosen, AppliedSlot applied, List<Entry> entries) {
    if (applied.format() != logFormat) {
      logFormat = applied.format();
      peerCheck.requireKnown(logFormat);
      log.info("The log is of format {} from slot {} on", logFormat, applied.slot() + 1);
    }
    metrics.applied(chosen, System.nanoTime());
    sink.applied(applied, chosen.batch());
    diskThread.applied(applied);
  }

  @Override
  public boolean delaysCommitNotice() {
    long waitNanos =
        core.isPrimary() ? notices.waitNanos(core.committedSlot(), System.nanoTime()) : 0;
    // With a slot in flight, a proposal has just told the commit, or the pipeline is busy anyway.
    noticeInNanos = core.underWay() == 0 ? waitNanos : 0;
    return noticeInNanos > 0;
  }

  @Override
  public int commonFormat() {
    if (logFormat == EntryCodec.FORMAT) {
      return logFormat; // The loop asks several times for each slot.
    }
    return peerCheck
        .formats()
        .commonFormat(logFormat, logFormat == 0 && driver.timeline().appliedIndex() == 0);
  }

  @Override
  public void ignored(Effect.Ignored ignored) {
    log.debug("Ignored from {}: {}", ignored.envelope().from(), ignored.why());
  }

  private Envelope envelope(Message message) {
    return new Envelope(settings.host(), peerCheck.incarnation(), message);
  }

  /**
   * Copies committed slots to another replica, on a reader's thread (R16). Each replica gets one
   * chunk at a time.
   */
  @Override
  public void sendCommitted(Effect.SendCommitted request) {
    if (!copyingTo.add(request.to())) {
      return;
    }
    long appliedSlot = core.appliedSlot();
    try {
      readers.execute(() -> sendChunk(request, appliedSlot));
    } catch (RejectedExecutionException e) {
      copyingTo.remove(request.to());
      log.debug("Too many reads under way to copy to host {}; it asks again", request.to());
    }
  }

  private void sendChunk(Effect.SendCommitted request, long appliedSlot) {
    try {
      List<AcceptedBatch> slots = disk.committed(request.fromSlot(), CHUNK_BYTES);
      peerTransport.send(request.to(), envelope(new Message.Chunk(slots, appliedSlot)));
    } catch (RuntimeException | Error e) {
      halt.halt("Cannot read the log", e);
    }
    add(() -> copyingTo.remove(request.to()));
  }

  // ------------------------------------------------------------------ leading

  private void queueOrLeave() {
    boolean wantsLatch = core.wantsLatch() && peerCheck.agreed();
    boolean leave = core.latchRequeues() != latchRequeues || inLatchQueue && !wantsLatch;
    latchRequeues = core.latchRequeues();
    if (leave && !core.isPrimary()) {
      inLatchQueue = false;
      electionLatch.leave();
      core.onLatch(false);
    }
    if (!inLatchQueue && wantsLatch) {
      inLatchQueue = true;
      electionLatch.queue();
    }
  }

  private void advertise() {
    if (core.hasCommittedReproposals() && core.epoch().number() != advertisedEpoch) {
      advertisedEpoch = core.epoch().number();
      electionLatch.advertise(advertisedEpoch);
    }
  }

  // ------------------------------------------------------------------ status

  private void publishStatus() {
    peerCheck.onCluster(core.cluster());
    ReplicaStatus before = status;
    ReplicaStatus now = currentStatus();
    status = now;
    noteLeader(before, now);
    metrics.reached(now.serving(), now.appliedSlot(), driver.timeline().posts(), System.nanoTime());
    boolean hasNewPrimary =
        before.epoch() != now.epoch()
            || before.primaryHost() != now.primaryHost()
            || before.serving() != now.serving();
    if (hasNewPrimary
        || before.logFormat() != now.logFormat()
        || before.appliedIndex() != now.appliedIndex()) {
      statusListeners.forEach(Runnable::run);
    }
    if (hasNewPrimary || !before.role().equals(now.role()) || loggedRole.isEmpty()) {
      logRole(now);
    }
  }

  private void noteLeader(ReplicaStatus before, ReplicaStatus now) {
    if (now.serving() && (!before.serving() || before.epoch() != now.epoch())) {
      metrics.led(reason(), lastPrimary, System.nanoTime());
      lastPrimary = settings.host();
    } else if (now.primaryHost() != 0 && now.primaryHost() != settings.host()) {
      lastPrimary = now.primaryHost();
      if (now.primarySilentMs() <= settings.tickMillis()) {
        lostPrimary = 0;
      }
    }
  }

  private ReplicaMetrics.Reason reason() {
    if (lastPrimary == 0) {
      return ReplicaMetrics.Reason.START;
    } else if (lastPrimary == settings.host()) {
      return ReplicaMetrics.Reason.AGAIN;
    }
    return lastPrimary == lostPrimary
        ? ReplicaMetrics.Reason.CONNECTION
        : ReplicaMetrics.Reason.SILENCE;
  }

  private void logRole(ReplicaStatus now) {
    String role = now.role() + (now.serving() ? ", serving" : "") + ", epoch " + core.epoch();
    if (!role.equals(loggedRole)) {
      loggedRole = role;
      log.info(
          "Host {} is {}; primary {}, promised {}, committed slot {}, applied index {}{}",
          settings.host(),
          role,
          now.primaryHost() == 0 ? "unknown" : "host " + now.primaryHost(),
          now.promised(),
          now.committedSlot(),
          now.appliedIndex(),
          waitsFor(now));
    }
  }

  private String waitsFor(ReplicaStatus now) {
    return now.isNewcomer() ? "; answers of the others so far: " + core.awaited() : "";
  }

  private ReplicaStatus currentStatus() {
    boolean runs = suspension.isEmpty();
    long silentMs = runs ? core.primarySilentTicks() * settings.tickMillis() : Long.MAX_VALUE;
    return new ReplicaStatus(
        settings.host(),
        core.epoch().number(),
        runs ? core.primaryHost() : 0,
        runs && core.isServing(),
        driver.timeline().appliedIndex(),
        driver.timeline().appliedSlot(),
        core.committedSlot(),
        (int) Math.max(0, Math.min(silentMs, Integer.MAX_VALUE)),
        runs ? core.roleName() : "suspended",
        core.promised().toString(),
        peerCheck.incarnation(),
        core.history(),
        driver.timeline().format(),
        runs ? core.obstacle() : suspension);
  }

  // ------------------------------------------------------------------ handed in by other threads

  @Override
  public CompletableFuture<Void> onPeerMessage(Envelope envelope) {
    return handIn(() -> {
      driver.receive(envelope);
      if (envelope.message() instanceof Message.Heartbeat heartbeat) {
        metrics.heardOfCommitted(heartbeat.committedSlot(), System.nanoTime());
      } else if (envelope.message() instanceof Message.Chunk chunk) {
        metrics.copiedFrom(chunk.committedSlot());
      }
    });
  }

  @Override
  public void onPeerLost(int host) {
    add(() -> {
      if (host == lastPrimary) {
        lostPrimary = host;
      }
      core.onLinkDown(host);
    });
  }

  @Override
  public void onStreamOpened(FrontendStream stream) {
    add(() -> driver.opened(stream));
  }

  @Override
  public CompletableFuture<Void> onStreamMessage(FrontendStream stream, FromFrontend message) {
    return handIn(() -> driver.onMessage(stream, message));
  }

  @Override
  public void onStreamClosed(FrontendStream stream) {
    add(() -> driver.closed(stream));
  }

  /**
   * Notes whether this host holds the latch, as far as ZooKeeper has told it. Any thread may call
   * this.
   */
  public void onLatch(boolean held) {
    add(() -> core.onLatch(held && inLatchQueue));
  }

  /**
   * Returns a future that the loop completes at its next round. This shows that the process is
   * alive. A hanging loop never completes it.
   */
  public CompletableFuture<Void> turn() {
    return handIn(() -> {});
  }

  /** Returns a future that completes when the loop has run the task. */
  private CompletableFuture<Void> handIn(Runnable task) {
    CompletableFuture<Void> taken = new CompletableFuture<>();
    add(() -> {
      task.run();
      taken.complete(null);
    });
    return taken;
  }

  @Override
  public PeerCheck peerCheck() {
    return peerCheck;
  }

  @Override
  public ReplicaMetrics metrics() {
    return metrics;
  }

  @Override
  public ReplicaStatus status() {
    return status;
  }

  @Override
  public AutoCloseable onStatus(Runnable listener) {
    statusListeners.add(listener);
    return () -> statusListeners.remove(listener);
  }

  @Override
  public long onlineNames() {
    return onlineNames;
  }

  /**
   * Closes the loop, but keeps the status true: the replica neither votes nor serves until the
   * process restarts. One thread at a time may call this, again whenever the reason changes.
   *
   * @param why one line for people
   */
  public void suspend(String why) {
    close();
    driver.closeService();
    electionLatch.leave();
    suspension = why;
    publishStatus();
  }

  /** Ends the loop, writes what the disk thread still has, and waits for both. */
  @Override
  public void close() {
    ticks.cancel(false);
    turns.close();
    diskThread.close();
  }
}
