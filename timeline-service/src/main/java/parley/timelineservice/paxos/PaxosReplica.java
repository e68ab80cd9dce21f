package parley.timelineservice.paxos;

import java.util.List;
import java.util.Map;
import java.util.Set;
import parley.timelineservice.paxos.Message.Accept;
import parley.timelineservice.paxos.Message.Ack;
import parley.timelineservice.paxos.Message.Chunk;
import parley.timelineservice.paxos.Message.Fetch;
import parley.timelineservice.paxos.Message.Heartbeat;
import parley.timelineservice.paxos.Message.Hello;
import parley.timelineservice.paxos.Message.MemberState;
import parley.timelineservice.paxos.Message.Nack;
import parley.timelineservice.paxos.Message.Prepare;
import parley.timelineservice.paxos.Message.Promise;

/**
 * The replication core of one host: Multi-Paxos as plain state (design/paxos.md, rules R1–R10,
 * R14–R16). Messages, ticks, durable writes and changes of the latch go in. {@link Effect}s come
 * out of {@link #drain}. One thread owns it. It never uses a clock, a disk or a random source.
 *
 * <p>{@link Role} has the table of all changes of role. Each of them passes {@link #become}.
 */
public final class PaxosReplica {

  /**
   * How many full pipelines of early proposals a copying replica keeps. The primary may propose so
   * much between reading the last chunk and its arrival.
   */
  private static final int EARLY_PIPELINES = 4;

  /**
   * The most that an epoch number may be above the own promise. No replica misses so many
   * elections, and so numbers cannot run out (R1).
   */
  private static final long NUMBERS_AHEAD_MAX = 1L << 32;

  /**
   * A disk may take so many times longer than a majority. It pauses more often than a network, and
   * its pauses end by themselves.
   */
  private static final int DISK_PATIENCE = 5;

  private final PaxosConfig config;
  private final long incarnation;
  private final Effects effects = new Effects();
  private final PendingWrites writes = new PendingWrites(effects);
  private final Acceptor acceptor;
  private final Membership membership;
  private final CatchUp catchUp;
  private final EarlyAccepts earlyAccepts;

  /** The other voters, and then the present observers. */
  private List<Integer> others;

  private Role role = new Role.Standby();
  private long tick;

  /** The last tick at which the disk finished a write, or no committed slot waited for it. */
  private long diskKeptUpTick;

  private boolean latchHeld;

  /** Rises each time this replica should leave the latch and queue again (R3). */
  private long latchRequeues;

  /** The highest epoch number that any replica has named. */
  private long highestNumberSeen;

  /** A refused candidate waits until this tick (R5). */
  private long mayTryTick;

  private long jitter;

  /** The last primary heard, its epoch, and the tick of its last message. */
  private int primaryHost;

  private Epoch primaryEpoch = Epoch.NONE;
  private long primaryHeardTick = Long.MIN_VALUE / 2;

  /** The highest slot that the primary of the entered epoch is known to have proposed. */
  private long primaryLastSlot;

  private long highestRoundHeard;

  /** The last acknowledgement to the primary, and its tick. */
  private Ack acknowledged;

  private long acknowledgedTick;

  public PaxosReplica(PaxosConfig config, DurableState disk) {
    this.config = config;
    others = config.others();
    incarnation = disk.incarnation();
    jitter = config.seed();
    acceptor = new Acceptor(disk, effects, writes);
    membership = new Membership(config, disk);
    catchUp = new CatchUp(config, acceptor, effects);
    earlyAccepts = new EarlyAccepts(EARLY_PIPELINES * config.pipelineDepth());
    highestNumberSeen = disk.promised().number();
    maybeForm();
  }

  // ------------------------------------------------------------------ inputs

  /** Handles a message. */
  public void step(Envelope envelope) {
    membership.onAnyMessage(envelope);
    Message message = envelope.message();
    if (message.highestNumber() - acceptor.promised().number() > NUMBERS_AHEAD_MAX) {
      effects.ignored(envelope, "no election has come so far");
    } else if (membership.memberState() == MemberState.EMPTY && !(message instanceof Hello)) {
      effects.ignored(envelope, "this replica is empty");
    } else if (message instanceof Hello hello) {
      onHello(envelope, hello);
    } else if (message instanceof Prepare prepare) {
      onPrepare(envelope, prepare);
    } else if (message instanceof Promise promise) {
      onPromise(envelope, promise);
    } else if (message instanceof Nack nack) {
      onNack(envelope, nack);
    } else if (message instanceof Accept accept) {
      onAccept(envelope, accept);
    } else if (message instanceof Ack ack) {
      onAck(envelope, ack);
    } else if (message instanceof Heartbeat heartbeat) {
      onHeartbeat(envelope, heartbeat);
    } else if (message instanceof Fetch fetch) {
      onFetch(envelope, fetch);
    } else if (message instanceof Chunk chunk) {
      onChunk(envelope, chunk);
    }
    endRound();
  }

  /** Takes the present hosts. Those that are no voters are observers, and count in no majority. */
  public void onHosts(Set<Integer> hosts) {
    others = config.otherVoters();
    hosts.stream()
        .filter(host -> host != config.self() && !config.voters().contains(host))
        .forEach(others::add);
  }

  /** Counts one tick of the driver's clock. */
  public void tick() {
    tick++;
    if (acceptor.appliedSlot() == acceptor.committedSlot()) {
      diskKeptUpTick = tick;
    }
    if (tick % config.heartbeatTicks() == 0) {
      for (int host : others) {
        effects.send(host, membership.helloTo(host, acceptor.promised(), acceptor.committedSlot()));
      }
      if (role instanceof Primary primary) {
        heartbeat(primary);
      } else if (role instanceof Candidate candidate && candidate.asked()) {
        ask(candidate);
      } else if (!primaryHeardLately()) {
        int ahead = membership.hostAhead(acceptor.committedSlot(), tick);
        if (ahead != 0 && membership.memberState() != MemberState.EMPTY) {
          catchUp.want(ahead, tick);
        }
      }
    }
    if (role instanceof Primary primary && (!primary.reachesMajority(tick) || diskHangs())) {
      resign();
    } else if (role instanceof Candidate candidate
        && tick - candidate.sinceTick() > config.quorumLostTicks()) {
      resign();
    } else if (role instanceof Candidate candidate) {
      maybeLead(candidate);
    } else if (role instanceof Role.Standby) {
      maybeStandForElection();
    }
    endRound();
  }

  /**
   * Notes that every write up to this number is durable, and continues what has waited for that.
   */
  public void onDurable(long writeNumber) {
    diskKeptUpTick = tick;
    writes.onDurable(writeNumber);
    membership.onDurable(writes);
    boolean advanced = acceptor.onDurable();
    catchUp.onDurable(tick);
    if (role instanceof Candidate candidate) {
      if (!candidate.asked() && writes.isDurable(candidate.promiseWriteNumber())) {
        candidate.onAsked();
        candidate.onPromise(
            config.self(),
            incarnation,
            new Promise(
                candidate.epoch(), acceptor.committedSlot(), acceptor.acceptedAboveCommitted()));
        ask(candidate);
      }
      maybeLead(candidate);
    } else if (role instanceof Primary primary) {
      if (advanced) {
        countOwn(primary);
      }
    } else if (advanced && followsPrimary()) {
      acknowledge(primaryHost, 0);
    }
    endRound();
  }

  /**
   * Notes whether this replica holds the latch. That only hints which replica should start an epoch
   * (R2, trace 5).
   */
  public void onLatch(boolean held) {
    latchHeld = held;
    if (role instanceof Role.Standby) {
      maybeStandForElection();
    }
    endRound();
  }

  /**
   * Handles a broken connection from this host. If the host was primary, this replica need not wait
   * for its silence.
   */
  public void onLinkDown(int host) {
    if (host == primaryHost && role instanceof Role.Standby) {
      primaryHeardTick = Long.MIN_VALUE / 2;
      maybeStandForElection();
    }
    endRound();
  }

  /**
   * Proposes a batch in the next slot.
   *
   * @return the slot
   * @throws IllegalStateException unless {@link #canPropose}
   */
  public long propose(Batch batch) {
    if (!canPropose()) {
      throw new IllegalStateException("cannot propose as " + roleName());
    }
    long slot = propose((Primary) role, batch);
    endRound();
    return slot;
  }

  /**
   * Tells the others the committed slot, unless a proposal has told it (R8). Otherwise they would
   * learn of a commit only with the next post. The caller calls this when it has nothing more to
   * propose.
   *
   * @return whether there was something to tell
   */
  public boolean maybeTellCommitted() {
    if (role instanceof Primary primary && primary.toldSlot() < acceptor.committedSlot()) {
      heartbeat(primary);
      return true;
    }
    return false;
  }

  /**
   * Asks a majority to confirm that this replica still leads (R14).
   *
   * @return the round whose {@link Effect.ReadsConfirmed} serves the read; each epoch counts its
   *     own rounds
   * @throws IllegalStateException unless {@link #hasCommittedReproposals}
   */
  public long confirmRead() {
    if (!hasCommittedReproposals()) {
      throw new IllegalStateException("cannot confirm reads as " + roleName());
    }
    long round = ((Primary) role).wantRound();
    endRound();
    return round;
  }

  // ------------------------------------------------------------------ outputs

  /** Returns the effects since the last call. The driver carries them out in this order. */
  public List<Effect> drain() {
    return effects.drain();
  }

  public int host() {
    return config.self();
  }

  public boolean isPrimary() {
    return role instanceof Primary;
  }

  /** Returns whether this replica leads, and everything that it re-proposed is committed. */
  public boolean hasCommittedReproposals() {
    return role instanceof Primary primary && acceptor.committedSlot() >= primary.reproposedSlot();
  }

  /**
   * Returns whether this replica leads, and has handed out everything re-proposed to be applied.
   * Only then does it know enough to judge commands.
   */
  public boolean isServing() {
    return role instanceof Primary primary && acceptor.appliedSlot() >= primary.reproposedSlot();
  }

  /** Returns whether this replica is serving and its pipeline has room. */
  public boolean canPropose() {
    return isServing()
        && ((Primary) role).lastSlot() - acceptor.committedSlot() < config.pipelineDepth();
  }

  /** Returns how many proposed slots are not committed yet; 0 unless primary. */
  public long underWay() {
    return role instanceof Primary primary ? primary.lastSlot() - acceptor.committedSlot() : 0;
  }

  /**
   * Returns the epoch that this replica leads or wants to lead, or else that of the last primary
   * heard.
   */
  public Epoch epoch() {
    return role instanceof Role.Standby ? primaryEpoch : role.epoch();
  }

  /** Returns the host that leads, as far as this replica knows, or 0. */
  public int primaryHost() {
    return role instanceof Primary ? config.self() : primaryHost;
  }

  /** Returns the ticks since a primary was heard; 0 on the primary. */
  public long primarySilentTicks() {
    return role instanceof Primary ? 0 : tick - primaryHeardTick;
  }

  /**
   * Returns whether this replica should queue for the latch. Only a voter that lacks few committed
   * slots does, and only while its disk works (R3, traces 6 and 29).
   */
  public boolean wantsLatch() {
    return membership.votes()
        && !diskHangs()
        && membership.highestCommittedSlot(acceptor.committedSlot(), tick)
                - acceptor.committedSlot()
            <= config.closeSlots();
  }

  /**
   * Returns a counter that rises each time this replica should leave the latch and queue again
   * (R3).
   */
  public long latchRequeues() {
    return latchRequeues;
  }

  public Epoch promised() {
    return acceptor.promised();
  }

  public long committedSlot() {
    return acceptor.committedSlot();
  }

  public long appliedSlot() {
    return acceptor.appliedSlot();
  }

  /**
   * Returns the cluster's identity, a digest of its founders' record (R15); 0 while it is unknown.
   */
  public long cluster() {
    return membership.cluster();
  }

  /** Returns the identity of the log's history, see {@link Lineage}; 0 while it is unknown. */
  public long history() {
    return Lineage.history(membership.founders());
  }

  /** Returns the role for people: primary, candidate, standby, observer, newcomer or empty. */
  public String roleName() {
    if (role instanceof Primary) {
      return "primary";
    }
    if (role instanceof Candidate) {
      return "candidate";
    }
    return switch (membership.memberState()) {
      case VOTER -> "standby";
      case NEWCOMER -> config.observes() ? "observer" : "newcomer";
      case EMPTY -> "empty";
    };
  }

  /** Returns, for people, what only they can repair; empty if there is nothing. */
  public String obstacle() {
    boolean waitsInVain = tick > config.quorumLostTicks() && !primaryHeardLately();
    return waitsInVain && !(role instanceof Primary) ? membership.obstacle(tick) : "";
  }

  /** Returns, for people, what each other host has answered to an empty replica or a newcomer. */
  public Map<Integer, String> awaited() {
    return membership.awaited();
  }

  // ------------------------------------------------------------------ membership (R15)

  private void onHello(Envelope envelope, Hello hello) {
    membership.onHello(envelope, hello, tick);
    highestNumberSeen = Math.max(highestNumberSeen, hello.promised().number());
    if (membership.needsVoteRecord() && membership.isFounder(hello.founders())) {
      form(hello.founders());
    } else {
      maybeForm();
    }
  }

  private void maybeForm() {
    if (membership.mayForm()) {
      form(membership.formed());
    }
  }

  private void form(Map<Integer, Long> founders) {
    membership.onVoteRecord(writes.persist(new Write.Formed(founders)), founders);
  }

  /** Refuses or ignores an epoch. A newcomer votes for none. */
  private void answerAsNewcomer(Envelope envelope, Epoch epoch) {
    if (!newcomerRefuses(envelope, epoch)) {
      effects.ignored(envelope, "a newcomer does not vote");
    }
  }

  /**
   * Returns whether this newcomer ignores or refuses an epoch. It hears only epochs above all
   * promises that it was told (R15, trace 16).
   */
  private boolean newcomerRefuses(Envelope envelope, Epoch epoch) {
    Epoch floor = membership.newcomersFloor();
    if (floor == null) {
      effects.ignored(envelope, "a newcomer has not been answered by all voters");
      return true;
    }
    if (!epoch.above(floor)) {
      effects.send(envelope.from(), new Nack(epoch, floor));
      return true;
    }
    return refuses(envelope.from(), epoch);
  }

  /** Copies the log until this newcomer may vote. */
  private void onHeartbeatAsNewcomer(Envelope envelope, Heartbeat heartbeat) {
    Epoch epoch = heartbeat.epoch();
    if (newcomerRefuses(envelope, epoch)) {
      return;
    }
    hearPrimary(envelope.from(), epoch);
    if (membership.maybeJoin(
        epoch,
        heartbeat.hasCommittedReproposals(),
        heartbeat.committedSlot(),
        acceptor.committedSlot())) {
      if (membership.needsVoteRecord()) {
        Map<Integer, Long> founders = membership.founders();
        acceptor.promisePersistedWith(epoch);
        membership.onVoteRecord(writes.persist(new Write.BecameVoter(epoch, founders)), founders);
      }
    } else if (heartbeat.committedSlot() > acceptor.committedSlot()) {
      catchUp.want(envelope.from(), tick);
    }
  }

  // ------------------------------------------------------------------ phase 1 (R1–R5)

  private void become(Role next) {
    role = role.stepTo(next);
  }

  private void maybeStandForElection() {
    if (latchHeld && membership.votes() && !primaryHeardLately() && tick >= mayTryTick) {
      standForElection();
    }
  }

  private boolean primaryHeardLately() {
    return tick - primaryHeardTick <= config.silentTicks();
  }

  /**
   * Returns whether the disks of others have long held a slot that this one does not finish. A
   * primary answers only what it has applied, so it would stop all posts (R3, trace 29).
   */
  private boolean diskHangs() {
    return tick - diskKeptUpTick > (long) DISK_PATIENCE * config.quorumLostTicks();
  }

  private void standForElection() {
    long number = Math.max(highestNumberSeen, acceptor.promised().number()) + 1;
    highestNumberSeen = number;
    Epoch epoch = new Epoch(number, config.self(), incarnation);
    acceptor.promise(epoch);
    become(new Candidate(epoch, config.quorum(), writes.last(), tick));
  }

  private void ask(Candidate candidate) {
    for (int host : others) {
      if (!candidate.answeredBy(host)) {
        effects.send(host, new Prepare(candidate.epoch()));
      }
    }
  }

  private void onPrepare(Envelope envelope, Prepare prepare) {
    Epoch epoch = prepare.epoch();
    highestNumberSeen = Math.max(highestNumberSeen, epoch.number());
    if (!membership.votes()) {
      answerAsNewcomer(envelope, epoch);
      return;
    }
    if (refuses(envelope.from(), epoch)) {
      return;
    }
    raisePromise(epoch);
    acceptor.promise(epoch);
    writes.sendWhenDurable(
        envelope.from(),
        new Promise(epoch, acceptor.committedSlot(), acceptor.acceptedAboveCommitted()));
  }

  /** Refuses an epoch below the promise (R5, R6, R8). Returns whether it did. */
  private boolean refuses(int host, Epoch epoch) {
    if (!acceptor.promised().above(epoch)) {
      return false;
    }
    effects.send(host, new Nack(epoch, acceptor.promised()));
    return true;
  }

  /**
   * Raises the promise. Only here can another replica's epoch end this one's leadership (R2, trace
   * 11).
   */
  private void raisePromise(Epoch epoch) {
    acceptor.promiseInMemory(epoch);
    highestNumberSeen = Math.max(highestNumberSeen, epoch.number());
    boolean deposed = !(role instanceof Role.Standby) && epoch.above(role.epoch());
    if (deposed) {
      resign();
    }
  }

  /** Becomes standby, moves to the end of the latch's queue, and waits a random time. */
  private void resign() {
    become(new Role.Standby());
    latchRequeues++;
    waitAWhile();
  }

  private void waitAWhile() {
    jitter = jitter * 6364136223846793005L + 1442695040888963407L;
    mayTryTick = tick + 1 + Long.remainderUnsigned(jitter >>> 33, config.retryTicks());
  }

  private void onPromise(Envelope envelope, Promise promise) {
    if (!(role instanceof Candidate candidate) || !candidate.epoch().equals(promise.epoch())) {
      effects.ignored(envelope, "promise for an epoch that is no longer asked for");
      return;
    }
    candidate.onPromise(envelope.from(), envelope.incarnation(), promise);
    maybeLead(candidate);
  }

  /** Becomes primary once a majority has promised and all committed slots are copied (R4). */
  private void maybeLead(Candidate candidate) {
    if (!candidate.hasMajority()) {
      return;
    }
    if (acceptor.committedSlot() < candidate.highestCommittedSlot()) {
      catchUp.want(candidate.hostWithHighestCommittedSlot(), tick);
      return;
    }
    Epoch epoch = candidate.epoch();
    acceptor.enterEpoch(epoch);
    Primary primary =
        new Primary(epoch, config, candidate.incarnations(), acceptor.committedSlot(), tick);
    become(primary);
    primaryHost = config.self();
    primaryEpoch = epoch;
    for (Batch batch : candidate.toPropose(acceptor.committedSlot())) {
      propose(primary, batch);
    }
    primary.reproposed();
    countOwn(primary);
    heartbeat(primary);
  }

  private void onNack(Envelope envelope, Nack nack) {
    highestNumberSeen = Math.max(highestNumberSeen, nack.promised().number());
    boolean current = !(role instanceof Role.Standby) && role.epoch().equals(nack.refused());
    // A refused primary that holds the latch starts a higher epoch. Otherwise the refusing replica
    // would be lost as a voter (trace 4). Without the latch it resigns, to avoid a duel (trace 20).
    if (!current || !refusesForHigher(nack)) {
      effects.ignored(envelope, "refusal of an epoch that this replica does not lead");
    } else if (role instanceof Primary && latchHeld) {
      standForElection();
    } else if (role instanceof Primary) {
      resign();
    } else {
      become(new Role.Standby());
      waitAWhile();
    }
  }

  /**
   * Returns whether the refusing replica promised the refused epoch or a higher one. A newcomer
   * also refuses an epoch that equals its floor (R15).
   */
  private static boolean refusesForHigher(Nack nack) {
    return !nack.refused().above(nack.promised());
  }

  // ------------------------------------------------------------------ phase 2 (R6–R8, R10)

  private long propose(Primary primary, Batch batch) {
    long slot = primary.takeNextSlot();
    acceptor.accept(primary.epoch(), slot, batch, acceptor.committedSlot());
    Accept accept = new Accept(primary.epoch(), slot, batch, acceptor.committedSlot());
    primary.told(acceptor.committedSlot());
    for (int host : config.otherVoters()) {
      if (primary.keepsUp(host)) {
        effects.send(host, accept);
      }
    }
    return slot;
  }

  private void onAccept(Envelope envelope, Accept accept) {
    if (!membership.votes()) {
      answerAsNewcomer(envelope, accept.epoch());
      return;
    }
    if (refuses(envelope.from(), accept.epoch())) {
      return;
    }
    hearPrimary(envelope.from(), accept.epoch());
    primaryLastSlot = Math.max(primaryLastSlot, accept.slot());
    if (accept.slot() == acceptor.verifiedSlot() + 1) {
      acceptor.accept(accept.epoch(), accept.slot(), accept.batch(), accept.committedSlot());
      acceptEarly();
    } else if (accept.slot() > acceptor.verifiedSlot()) {
      earlyAccepts.keep(accept);
      acceptor.maybeCommit(accept.committedSlot());
      ifBehind(envelope.from(), accept.committedSlot());
    } else {
      acceptor.maybeCommit(accept.committedSlot());
      acknowledge(envelope.from(), 0);
    }
  }

  /** Accepts the early proposals that follow the verified slot. */
  private void acceptEarly() {
    Epoch epoch = acceptor.verifiedEpoch();
    Accept accept = earlyAccepts.take(epoch, acceptor.verifiedSlot() + 1);
    while (accept != null) {
      acceptor.accept(epoch, accept.slot(), accept.batch(), accept.committedSlot());
      accept = earlyAccepts.take(epoch, acceptor.verifiedSlot() + 1);
    }
  }

  /**
   * Acknowledges, and asks for missing slots. Committed ones come from the log, later ones from the
   * primary's window.
   */
  private void ifBehind(int host, long primaryCommittedSlot) {
    if (acceptor.verifiedSlot() < primaryCommittedSlot) {
      catchUp.want(host, tick);
      acknowledge(host, 0);
    } else if (acceptor.verifiedSlot() < primaryLastSlot) {
      acknowledge(host, acceptor.verifiedSlot() + 1);
    } else {
      acknowledge(host, 0);
    }
  }

  /**
   * Acknowledges to a host, but says the same only once per tick. A commit that is told right after
   * its slot needs no answer.
   */
  private void acknowledge(int host, long wantedSlot) {
    Ack ack =
        new Ack(acceptor.verifiedEpoch(), acceptor.durableSlot(), highestRoundHeard, wantedSlot);
    if (tick != acknowledgedTick || !ack.equals(acknowledged)) {
      acknowledged = ack;
      acknowledgedTick = tick;
      effects.send(host, ack);
    }
  }

  private void onAck(Envelope envelope, Ack ack) {
    if (!(role instanceof Primary primary)
        || !primary.onAck(envelope.from(), envelope.incarnation(), ack, tick)) {
      effects.ignored(envelope, "acknowledgement of another epoch or incarnation");
      return;
    }
    acceptor.maybeCommit(primary.committedByMajority());
    if (ack.wantedSlot() > 0 && primary.maybeResend(envelope.from(), tick)) {
      resend(primary, envelope.from(), ack.wantedSlot());
    }
  }

  /**
   * Sends the slots of the window again. Applied slots are not in it; the other replica copies them
   * from the log.
   */
  private void resend(Primary primary, int host, long fromSlot) {
    long first = Math.max(fromSlot, acceptor.appliedSlot() + 1);
    for (long slot = first; slot <= primary.lastSlot(); slot++) {
      AcceptedBatch row = acceptor.row(slot);
      if (row != null) {
        effects.send(
            host, new Accept(primary.epoch(), slot, row.batch(), acceptor.committedSlot()));
      }
    }
  }

  /** Counts the primary's own durable slots as one acknowledgement (R7). */
  private void countOwn(Primary primary) {
    primary.onAck(
        config.self(), incarnation, new Ack(primary.epoch(), acceptor.durableSlot(), 0, 0), tick);
    acceptor.maybeCommit(primary.committedByMajority());
  }

  private void heartbeat(Primary primary) {
    primary.told(acceptor.committedSlot());
    Heartbeat heartbeat =
        new Heartbeat(
            primary.epoch(),
            primary.lastSlot(),
            acceptor.committedSlot(),
            primary.round(),
            hasCommittedReproposals());
    others.forEach(host -> effects.send(host, heartbeat));
  }

  private void onHeartbeat(Envelope envelope, Heartbeat heartbeat) {
    if (!membership.votes()) {
      onHeartbeatAsNewcomer(envelope, heartbeat);
      return;
    }
    if (refuses(envelope.from(), heartbeat.epoch())) {
      return;
    }
    hearPrimary(envelope.from(), heartbeat.epoch());
    primaryLastSlot = Math.max(primaryLastSlot, heartbeat.lastSlot());
    highestRoundHeard = Math.max(highestRoundHeard, heartbeat.round());
    acceptor.maybeCommit(heartbeat.committedSlot());
    ifBehind(envelope.from(), heartbeat.committedSlot());
  }

  /** Returns whether this replica may acknowledge to the primary without being asked. */
  private boolean followsPrimary() {
    // The last condition: a replica that has promised a higher epoch must not acknowledge to the
    // old primary (trace 21). Five replicas, A to E.
    //   1. A leads epoch 1 and proposes x in slot 1. B accepts x, but its Ack is delayed.
    //   2. C leads epoch 2 with the promises of D and E, which know nothing of x. It commits y in
    //      slot 1 with B and D.
    //   3. E has missed this, and copies slot 1 = y from D.
    //   4. If E now told A "durable up to slot 1 in epoch 1", A would count itself, E and B's late
    //      Ack: three of five. A would commit x where C has committed y.
    return role instanceof Role.Standby
        && membership.votes()
        && primaryHost != 0
        && primaryHost != config.self()
        && acceptor.promised().equals(acceptor.verifiedEpoch());
  }

  private void hearPrimary(int host, Epoch epoch) {
    raisePromise(epoch);
    if (!epoch.equals(acceptor.verifiedEpoch())) {
      acceptor.enterEpoch(epoch);
      primaryLastSlot = 0;
      highestRoundHeard = 0;
    }
    primaryHost = host;
    primaryEpoch = epoch;
    primaryHeardTick = tick;
  }

  // ------------------------------------------------------------------ catch-up (R16)

  private void onFetch(Envelope envelope, Fetch fetch) {
    if (fetch.fromSlot() > acceptor.appliedSlot()) {
      effects.ignored(envelope, "nothing applied from that slot on");
      return;
    }
    effects.add(new Effect.SendCommitted(envelope.from(), fetch.fromSlot()));
  }

  private void onChunk(Envelope envelope, Chunk chunk) {
    if (role instanceof Primary) {
      effects.ignored(envelope, "a primary holds everything committed");
      return;
    }
    long beforeSlot = acceptor.committedSlot();
    boolean copied = false;
    for (AcceptedBatch chosen : chunk.slots()) {
      if (acceptor.maybeCopy(chosen)) {
        raisePromise(chosen.epoch());
        copied = true;
      }
    }
    catchUp.onChunk(envelope.from(), chunk.slots(), beforeSlot, tick);
    if (!copied) {
      effects.ignored(envelope, "no slot of it is the next one");
      return;
    }
    if (followsPrimary()) {
      acceptEarly();
    }
    if (role instanceof Candidate candidate) {
      maybeLead(candidate);
    } else if (chunk.committedSlot() > acceptor.committedSlot()) {
      catchUp.want(envelope.from(), tick);
    } else if (followsPrimary() && acceptor.verifiedSlot() < primaryLastSlot) {
      acknowledge(primaryHost, acceptor.verifiedSlot() + 1);
    }
  }

  // ------------------------------------------------------------------ end of each round

  /**
   * Confirms reads and begins the next round. This comes last, and so sees all that the input has
   * changed.
   */
  private void endRound() {
    if (role instanceof Primary primary) {
      if (primary.maybeConfirmRound()) {
        effects.add(new Effect.ReadsConfirmed(primary.round(), primary.roundSlot()));
      }
      if (hasCommittedReproposals() && primary.maybeBeginRound(acceptor.committedSlot())) {
        heartbeat(primary);
        if (primary.maybeConfirmRound()) {
          effects.add(new Effect.ReadsConfirmed(primary.round(), primary.roundSlot()));
        }
      }
    }
  }
}
