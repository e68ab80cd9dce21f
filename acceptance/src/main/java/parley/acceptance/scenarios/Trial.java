package parley.acceptance.scenarios;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.acceptance.cluster.Fault;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.ServiceProcess;
import parley.acceptance.load.Load;
import parley.client.ServerAddress;
import parley.common.config.ProcessKind;

/**
 * One repetition of a cell: all is brought to rest, a window is measured, and then an equally long
 * one that begins with the fault, or with its end; longer only if it takes the fault longer to
 * strike. For one thread.
 */
final class Trial {
  private static final Duration CALM = Duration.ofSeconds(2);
  private static final Duration GROWN_UP = Duration.ofSeconds(31);
  private static final int SITUATIONS_TRIED_MAX = 20;

  private final LocalCluster hosts;
  private final Load load;
  private final Cell cell;
  private final ProgressWait progressWait;

  Trial(LocalCluster hosts, Load load, Cell cell, ProgressWait progressWait) {
    this.hosts = hosts;
    this.load = load;
    this.cell = cell;
    this.progressWait = progressWait;
  }

  /** Returns the costs. */
  Measurement run() throws IOException, InterruptedException {
    HostRoles hostRoles = arrange();
    if (cell.before().isPresent()) {
      undergo(cell.before().get().apply(hostRoles));
      hostRoles = settle();
    }
    Fault fault = cell.fault().apply(hostRoles);
    Cell.Time time = cell.time();
    awaitGrownUp(GROWN_UP.minus(time.window()));
    long quietFrom = System.nanoTime();
    long quietTo = quietFrom + time.window().toNanos();
    load.passUntil(quietTo);
    Set<Integer> aside = cell.aside().apply(hostRoles);
    try (FaultRun run = new FaultRun(hosts, load, fault, aside, time.healsItself())) {
      load.passUntil(run.beganAt() + time.lasts().toNanos());
      long longer = 0;
      if (!time.healsItself() && !time.watchesReturn()) {
        // A fault that is healed before it has done anything shows nothing.
        long before = System.nanoTime();
        progressWait.await("what dies of it has died: " + fault.name(), run::hasStruck);
        longer = System.nanoTime() - before;
      }
      run.heal();
      long from = time.watchesReturn() ? run.healedAt() : run.beganAt();
      long to = from + time.window().toNanos() + longer;
      awaitEnd(run, fault);
      load.passUntil(to);
      return run.cost(quietFrom, quietTo, from, to);
    }
  }

  // A JVM keeps a processor busy for half a minute after its start. A process that dies younger is
  // not restarted at once.
  private void awaitGrownUp(Duration age) {
    progressWait.await(
        "all processes have lived for a while",
        () -> {
          for (ServiceProcess each : hosts.processes()) {
            if (each.age().compareTo(age) < 0) {
              return false;
            }
          }
          return true;
        });
  }

  private void awaitEnd(FaultRun run, Fault fault) {
    progressWait.await("what " + fault.name() + " hit serves again", run::isOver);
  }

  private void undergo(Fault fault) throws IOException, InterruptedException {
    try (FaultRun run = new FaultRun(hosts, load, fault, Set.of(), true)) {
      awaitEnd(run, fault);
      run.heal();
    }
  }

  // Brings about a situation in which the cell can be tried.
  private HostRoles arrange() throws IOException, InterruptedException {
    for (int attempt = 0; attempt < SITUATIONS_TRIED_MAX; attempt++) {
      HostRoles hostRoles = settle();
      if (!cell.wanted().test(hostRoles)) {
        undergo(Kind.KILL.of(ProcessKind.TIMELINE_SERVICE, hostRoles.primary()));
      } else if (isNoticedByLibrary(hostRoles)) {
        return hostRoles;
      } else {
        bringLibraryTo(cell.frontendsHit(hostRoles));
      }
    }
    throw new IOException(
        "the situation for %s did not come about in %d changes"
            .formatted(cell.id(), SITUATIONS_TRIED_MAX));
  }

  // The library gets over nothing if none of its users is at the victim.
  private boolean isNoticedByLibrary(HostRoles hostRoles) {
    Set<Integer> used = cell.frontendsHit(hostRoles);
    return cell.time().watchesReturn()
        || used.isEmpty()
        || !Collections.disjoint(used, hostRoles.libraryAt());
  }

  // Users of the library stay where they are as long as it serves: all other frontends are killed.
  private void bringLibraryTo(Set<Integer> frontends) throws IOException, InterruptedException {
    awaitGrownUp(GROWN_UP);
    List<Fault> kills = new ArrayList<>();
    for (int host : cell.clientsAt()) {
      if (!frontends.contains(host)) {
        kills.add(Kind.KILL.of(ProcessKind.FRONTEND, host));
      }
    }
    undergo(new Together(kills));
  }

  private HostRoles settle() throws IOException, InterruptedException {
    hosts.awaitServing();
    progressWait.await(
        "all users are at home",
        () -> {
          load.goHome();
          return load.isHome();
        });
    load.passUntil(System.nanoTime() + CALM.toNanos());
    return new HostRoles(hosts.awaitPrimary(), hosts.awaitZooKeeperLeader(), hostsUsedByLibrary());
  }

  private Set<Integer> hostsUsedByLibrary() {
    List<ServerAddress> used = load.libraryFrontends();
    return IntStream.rangeClosed(1, LocalCluster.COUNT)
        .filter(host -> used.contains(hosts.frontend(host)))
        .boxed()
        .collect(Collectors.toSet());
  }
}
