package parley.timelineservice.primary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Effect;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.paxos.Message;
import parley.timelineservice.paxos.PaxosConfig;
import parley.timelineservice.paxos.PaxosReplica;
import parley.timelineservice.replica.ReplicaDriver;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;

/** What goes into one slot together: a cluster of one host, whose disk the test itself is. */
class PrimaryServiceTest {

  private static final long INCARNATION = 7;
  private static final int PIPELINE = 3;
  private static final int BATCH_BYTES_MAX = 1024;
  private static final int LARGE = BATCH_BYTES_MAX / 8;

  private final FrontendStream stream = new HeardStream((from, message) -> {});
  private final StateMachine timeline = new StateMachine();
  private final PaxosReplica core = new PaxosReplica(config(), disk());
  private final PrimaryService service =
      new PrimaryService(core, timeline, Set.of(1), BATCH_BYTES_MAX);
  private long written;
  private long registers;

  @BeforeEach
  void becomePrimary() {
    core.onLatch(true);
    settle();
    assertThat(core.isServing()).as("serving, as %s", core.roleName()).isTrue();
    service.opened(stream);
  }

  // R10: "What arrives while batches are in flight forms the next one."
  @Test
  void whatArrivesWhileASlotIsUnderWayGoesIntoTheNextOneTogether() {
    arrives();
    assertThat(entriesProposed()).isEqualTo(1);
    arrives();
    assertThat(service.nextBatch()).as("beside the slot that is under way").isEmpty();
    arrives();
    assertThat(service.nextBatch()).as("beside the slot that is under way").isEmpty();

    settle();
    assertThat(entriesProposed()).as("once it is committed").isEqualTo(2);
  }

  @Test
  void aLargeBatchDoesNotWaitForTheSlotsUnderWay() {
    arrives();
    assertThat(entriesProposed()).isEqualTo(1);
    for (int slot = 2; slot <= PIPELINE; slot++) {
      int bytes = 0;
      while (bytes < LARGE) {
        assertThat(service.nextBatch()).as("%d bytes, less than %d", bytes, LARGE).isEmpty();
        bytes += arrives();
      }
      assertThat(entriesProposed()).as("in slot %d", slot).isGreaterThan(1);
    }
    assertThat(core.underWay()).isEqualTo(PIPELINE);
  }

  // R18
  @Test
  void theFormatRisesBeforeTheFirstCommandAndReadsReportIt() {
    List<ToFrontend> answers = new ArrayList<>();
    FrontendStream frontend = new HeardStream((from, message) -> answers.add(message));
    ReplicaDriver driver =
        new ReplicaDriver(core, timeline, Set.of(1), BATCH_BYTES_MAX, new NewestRelease());
    driver.runEffects();
    driver.opened(frontend);
    driver.onMessage(frontend, new FromFrontend.Hello(1, 100, List.of(), true, true, 0, 0));
    driver.runEffects();
    driver.onMessage(frontend, new FromFrontend.ConfirmRead(5));
    driver.runEffects();
    assertThat(answers)
        .containsExactly(
            new ToFrontend.Registered(100, Map.of()),
            new ToFrontend.ReadConfirmed(5, 0, EntryCodec.FORMAT));
  }

  // R11
  @Test
  void aSuccessorLearnsTheLastSequencesAgainIfItsFirstAnswerWasLost() {
    List<ToFrontend> answers = new ArrayList<>();
    FrontendStream frontend = new HeardStream((from, message) -> answers.add(message));
    ReplicaDriver driver =
        new ReplicaDriver(core, timeline, Set.of(1), BATCH_BYTES_MAX, new NewestRelease());
    driver.runEffects();
    driver.opened(frontend);
    byte[] command = EntryCodec.encode(List.of(Entry.placeholder(100, 1)));
    FromFrontend third = new FromFrontend.Hello(1, 102, List.of(), true, true, 101, 100);
    for (FromFrontend message :
        List.of(
            new FromFrontend.Hello(1, 100, List.of(), true, true, 0, 0),
            new FromFrontend.Submit(100, 1, 1, command, 0),
            new FromFrontend.Hello(1, 101, List.of(), true, true, 100, 100),
            third,
            third)) {
      driver.onMessage(frontend, message);
      driver.runEffects();
    }
    ToFrontend last = new ToFrontend.Registered(102, Map.of(100L, 1L, 101L, 0L));
    assertThat(answers).endsWith(new ToFrontend.Registered(101, Map.of(100L, 1L)), last, last);
  }

  /** A single host that knows every format, and whose writes are durable at once. */
  private final class NewestRelease implements ReplicaDriver.Environment {
    @Override
    public int commonFormat() {
      return EntryCodec.FORMAT;
    }

    @Override
    public void persist(Effect.Persist persist) {
      core.onDurable(persist.writeNumber());
    }

    @Override
    public void applied(AcceptedBatch chosen, AppliedSlot applied, List<Entry> entries) {}

    @Override
    public void send(int to, Message message) {}

    @Override
    public void sendCommitted(Effect.SendCommitted request) {}
  }

  /** A frontend wants to be registered; returns how long the entry is. */
  private int arrives() {
    long registered = 100 + ++registers;
    service.onMessage(stream, new FromFrontend.Hello(1, registered, List.of(), true, true, 0, 0));
    return EntryCodec.encode(List.of(new Entry(registered, 0, new Command.Register(1, 0)))).length;
  }

  private int entriesProposed() {
    Optional<Batch> batch = service.nextBatch();
    batch.ifPresent(core::propose);
    return batch.map(Batch::count).orElse(0);
  }

  /** Everything written becomes durable, which commits and applies it. */
  private void settle() {
    for (List<Effect> effects = core.drain(); !effects.isEmpty(); effects = core.drain()) {
      effects.forEach(this::carryOut);
      core.onDurable(written);
    }
  }

  private void carryOut(Effect effect) {
    if (effect instanceof Effect.Persist persist) {
      written = persist.writeNumber();
    } else if (effect instanceof Effect.Apply apply) {
      AcceptedBatch slot = apply.slot();
      timeline.apply(slot.slot(), EntryCodec.decode(slot.batch().bytes()));
    }
  }

  private static PaxosConfig config() {
    return new PaxosConfig(
        1, new TreeSet<>(Set.of(1)), new TreeSet<>(), PIPELINE, 64, 4, 10, 20, 8, 1);
  }

  private static DurableState disk() {
    Map<Integer, Long> founders = Map.of(1, INCARNATION);
    return new DurableState(INCARNATION, false, 0, true, founders, Epoch.NONE, 0, 0, List.of());
  }
}
