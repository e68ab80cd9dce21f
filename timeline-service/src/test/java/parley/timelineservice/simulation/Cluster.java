package parley.timelineservice.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.simulation.SimulatedNetwork.Packet;

/**
 * Everything of one simulated cluster: hosts, network, frontends, the checks, and the last steps as
 * a trace for people.
 */
final class Cluster {

  private static final int TRACE_LINES = 80;

  /** All of them; those after the {@link #voters} observe. */
  final int hosts;

  final int voters;
  final SplittableRandom random;
  final SimulatedNetwork network;
  final Invariants invariants;
  final Tally tally;
  final List<SimulatedNode> nodes = new ArrayList<>();

  /** The one that speaks for host i + 1. */
  final List<SimulatedFrontend> frontends = new ArrayList<>();

  /** Two clients of one user, and one of another. */
  private final List<SimulatedWriter> writers;

  private final Object[] trace = new Object[TRACE_LINES];
  private long steps;
  private long readsOfTheGone;

  /** What its hosts were restored from; empty and 0 for nothing. */
  private final List<AcceptedBatch> log;

  private final long backup;

  /** Whether callers may leave while their frontend has no primary. */
  boolean abandonsCommands;

  /** Whether a host that has lost its disk may copy a voter's state (R19). */
  boolean copiesState;

  Cluster(int voters, int observers, SplittableRandom random, Tally tally) {
    this(voters, observers, random, tally, new History(), List.of());
  }

  /** One that goes on from a backup of another one. */
  private Cluster(
      int voters,
      int observers,
      SplittableRandom random,
      Tally tally,
      History before,
      List<AcceptedBatch> log) {
    this.voters = voters;
    hosts = voters + observers;
    this.log = log;
    backup = log.isEmpty() ? 0 : random.nextLong() | 1;
    this.random = random;
    this.tally = tally;
    network = new SimulatedNetwork(hosts);
    invariants = new Invariants(hosts, voters, nodes);
    invariants.history().onRestored(before);
    String ann = SimulatedFrontend.NAMES.get(0);
    String bob = SimulatedFrontend.NAMES.get(1);
    // Of a writer that the backup knows nobody could say here how far it has come.
    long first = log.size() + 1L;
    writers =
        List.of(
            new SimulatedWriter(ann, first),
            new SimulatedWriter(ann, first + 1),
            new SimulatedWriter(bob, first));
    Set<Integer> voting = range(1, voters);
    Set<Integer> observing = range(voters + 1, hosts);
    for (int host = 1; host <= hosts; host++) {
      SimulatedDisk disk = host <= voters ? restoredDisk() : newDisk();
      nodes.add(
          new SimulatedNode(host, voting, observing, random.nextLong(), disk, network, invariants));
      frontends.add(newFrontend(host));
    }
    nodes.forEach(SimulatedNode::start);
    nodes.get(random.nextInt(hosts)).latch(true);
  }

  private static Set<Integer> range(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().collect(Collectors.toSet());
  }

  boolean votes(SimulatedNode node) {
    return node.host() <= voters;
  }

  /** How many hosts may fail together. */
  int minority() {
    return (voters - 1) / 2;
  }

  /** What a backup would hold that is made now of any host, or of all that is left of one. */
  Cluster restored() {
    SimulatedDisk disk = nodes.get(random.nextInt(hosts)).disk();
    List<AcceptedBatch> copied =
        new ArrayList<>(disk.rows(1, disk.committedSlot(), Integer.MAX_VALUE));
    if (random.nextBoolean()) {
      copied.addAll(disk.read().acceptedAlone());
    }
    return new Cluster(voters, hosts - voters, random, tally, invariants.history(), copied);
  }

  SimulatedDisk restoredDisk() {
    return new SimulatedDisk(random.nextLong() | 1, backup, log);
  }

  SimulatedDisk newDisk() {
    return new SimulatedDisk(random.nextLong() | 1);
  }

  /**
   * Returns what a host starts with after it has lost its disk. The source may be cut off or far
   * behind. A copy that fails leaves an empty disk.
   */
  SimulatedDisk replacementDisk(SimulatedNode node) {
    if (!copiesState) {
      return newDisk();
    }
    SimulatedNode source = nodes.get(random.nextInt(voters));
    if (source == node || !source.disk().voter() || source.disk().effective().isEmpty()) {
      return newDisk();
    }
    tally.fault(Tally.Fault.STATE_COPIED);
    SimulatedDisk copy = source.disk().stateCopy(random.nextLong() | 1);
    copy.rows(1, Long.MAX_VALUE, Integer.MAX_VALUE)
        .forEach(row -> invariants.onStateCopied(node, row));
    return copy;
  }

  private SimulatedFrontend newFrontend(int host) {
    long from = random.nextBoolean() ? 0 : invariants.history().effects();
    return new SimulatedFrontend(
        host,
        random.nextLong() | 1,
        from,
        random.split(),
        writers,
        invariants.history(),
        this::maybeAbandon);
  }

  private boolean maybeAbandon() {
    boolean abandons = abandonsCommands && random.nextInt(4) == 0;
    if (abandons) {
      tally.fault(Tally.Fault.COMMAND_ABANDONED);
    }
    return abandons;
  }

  /** The host's frontend has ended, whatever it still had on its stream; a new process begins. */
  void replaceFrontend(int host) {
    readsOfTheGone += frontends.get(host - 1).readsDone();
    frontends.set(host - 1, newFrontend(host));
  }

  SimulatedNode node(int host) {
    return nodes.get(host - 1);
  }

  long steps() {
    return steps;
  }

  long reads() {
    return readsOfTheGone + frontends.stream().mapToLong(SimulatedFrontend::readsDone).sum();
  }

  /** One more step: what it is, as something that says so when it is asked. */
  void step(Object what) {
    trace[(int) (++steps % TRACE_LINES)] = what;
  }

  void deliver(Packet packet) {
    step(packet);
    node(packet.to()).receive(packet.envelope());
  }

  /** The last steps, the newest last, and how the hosts stand. */
  String story() {
    StringBuilder story = new StringBuilder();
    for (long step = Math.max(1, steps - TRACE_LINES + 1); step <= steps; step++) {
      story.append(step).append("  ").append(trace[(int) (step % TRACE_LINES)]).append('\n');
    }
    nodes.forEach(node -> story.append(node).append('\n'));
    return story.toString();
  }
}
