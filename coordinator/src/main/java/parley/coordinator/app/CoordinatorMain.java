package parley.coordinator.app;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.ProcessKind;
import parley.common.host.RepeatedTask;
import parley.coordinator.address.ServiceAddress;
import parley.coordinator.ensemble.EnsemblePeer;
import parley.coordinator.ensemble.PeerState;
import parley.coordinator.supervision.ArchiveMaker;
import parley.coordinator.supervision.DailyBackups;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.ServiceCommand;
import parley.coordinator.supervision.TenthProcess;
import parley.coordinator.zookeeper.HolderElection;
import parley.coordinator.zookeeper.ZooKeeperClient;
import parley.coordinator.zookeeper.ZooKeeperLock;

/**
 * The coordinator's process. It runs this host's ZooKeeper peer, and supervises the timeline
 * service and the frontend. It also makes missing class archives and daily backups.
 *
 * <p>Its own loop, the thread {@code coordinator}, regularly tells people the state of the peer.
 */
public final class CoordinatorMain {
  private static final int LOOK_MS = 250;

  private CoordinatorMain() {}

  /** Takes {@code --conf DIR --host N --data DIR}. */
  public static void main(String[] arguments) {
    HostProcess.run(ProcessKind.COORDINATOR, arguments, CoordinatorMain::start);
  }

  private static void start(HostProcess process) throws Exception {
    ScheduledExecutorService loop =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "coordinator"));
    process.probedBy(() -> CompletableFuture.runAsync(() -> {}, loop));
    DeadSessionCloser sessions = new DeadSessionCloser(process.config(), process.folder());
    process.supervise(ServiceAddress.releasingOnDeath(process, sessions));
    // A peer that has failed may have lost what it had promised. Only a new process may continue.
    EnsemblePeer peer =
        new EnsemblePeer(
            process.config(),
            process.config().host(process.arguments().hostId()),
            process.folder(),
            why -> process.halt(why, null));
    peer.start();
    TenthProcess tenth =
        new TenthProcess(
            process.arguments(), new ZooKeeperLock(process.config(), peer.writeProof()));
    process.beforeStop(tenth::close);
    ArchiveMaker.start(process, tenth);
    DailyBackups.start(process, tenth);
    if (!process.config().settings().service().command().isEmpty()) {
      startServiceCommand(process, tenth);
    }
    AtomicBoolean rehearsed = new AtomicBoolean();
    loop.scheduleWithFixedDelay(
        new RepeatedTask(
            "looking at the ZooKeeper peer",
            () -> {
              if (tell(process, peer) && rehearsed.compareAndSet(false, true)) {
                sessions.rehearse();
              }
            }),
        0,
        LOOK_MS,
        TimeUnit.MILLISECONDS);
  }

  private static void startServiceCommand(HostProcess process, TenthProcess tenth)
      throws ConfigException {
    Host own = process.config().host(process.arguments().hostId());
    ZooKeeperClient zooKeeper = ZooKeeperClient.reader(process.config());
    HolderElection election = new HolderElection(zooKeeper, own.name());
    zooKeeper.start();
    ServiceCommand.start(
        process,
        tenth,
        () ->
            election
                .view()
                .filter(
                    view -> view.holder().equals(own.name()) && view.serving().contains(own.name()))
                .map(view ->
                    new ServiceCommand.Hosts(own.address(), addresses(process, view.serving()))));
  }

  private static List<String> addresses(HostProcess process, Set<String> names) {
    return process.config().hosts().values().stream()
        .filter(host -> names.contains(host.name()))
        .map(Host::address)
        .toList();
  }

  /** Tells people the state of the peer. Returns whether the peer serves. */
  private static boolean tell(HostProcess process, EnsemblePeer peer) {
    PeerState state = peer.state();
    boolean serves = state == PeerState.FOLLOWING || state == PeerState.LEADING;
    if (serves) {
      process.serving();
    } else {
      process.waiting(
          "a majority of the ZooKeeper peers" + peer.keyMismatch().map("; "::concat).orElse(""));
    }
    return serves;
  }
}
