package parley.coordinator.address;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.Host;
import parley.common.config.ProcessKind;
import parley.common.config.ServiceSettings;
import parley.coordinator.address.HolderRule.Action;
import parley.coordinator.address.HolderRule.Claim;
import parley.coordinator.supervision.DeathListener;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.ServiceCommand;
import parley.coordinator.zookeeper.HolderElection;
import parley.coordinator.zookeeper.ZooKeeperClient;

/**
 * Drives a frontend's {@link HolderRule} on the thread {@code service-address}. With only {@code
 * service.command}, it just takes part in the election. Any thread may close it.
 */
public final class ServiceAddress implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ServiceAddress.class);
  private static final long TICK_MS = 50;
  private static final long CLOSE_MS_MAX = 2_000;

  /** The frontend that answers at the address. The thread {@code service-address} calls it. */
  public interface Server {
    /** Returns whether clients should come to this host. */
    boolean isAvailable();

    /** Returns false while HTTPS is configured, but cannot be served yet. */
    boolean hasCertificate();

    /** Learns, repeatedly, that this host has the address and has announced it. */
    void onTaken();

    /** Learns, repeatedly, that some host is the holder. */
    void onHeld();

    /**
     * Ends the connections to the address while their clients can still be told, and then runs its
     * removal. May block for a second.
     */
    void vacate(Runnable removal);

    /**
     * Takes lines for {@code parley status}: who the holder is, and this host's problem. Each may
     * be empty.
     */
    void report(String notice, String problem);
  }

  private final HostProcess process;
  private final Host host;
  private final ServiceSettings settings;
  private final Server server;
  private final HolderElection election;
  private final AddressScript script;
  private final HolderRule rule;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::run, "service-address");
  private String reportedProblem = "";

  private ServiceAddress(HostProcess process, Host host, ZooKeeperClient zooKeeper, Server server) {
    this.process = process;
    this.host = host;
    this.server = server;
    settings = process.config().settings().service();
    election = new HolderElection(zooKeeper, host.name());
    script = AddressScript.of(process);
    rule = new HolderRule(process.config().hosts().headMap(host.id()).size() + 1);
  }

  /** Starts to compete for the address. Returns empty if no {@code service.*} setting is given. */
  public static Optional<ServiceAddress> start(
      HostProcess frontend, Host host, ZooKeeperClient zooKeeper, Server server) {
    if (!frontend.config().settings().service().isOn()) {
      return Optional.empty();
    }
    ServiceAddress address = new ServiceAddress(frontend, host, zooKeeper, server);
    address.thread.setDaemon(true);
    address.thread.start();
    return Optional.of(address);
  }

  /**
   * Extends a coordinator's listener to remove a dead frontend's address, so that no successor
   * waits for it to expire.
   */
  public static DeathListener releasingOnDeath(HostProcess coordinator, DeathListener next) {
    if (!coordinator.config().settings().service().hasAddress()) {
      return next;
    }
    AddressScript script = AddressScript.of(coordinator);
    return new DeathListener() {
      @Override
      public CompletableFuture<Void> onDeath(ProcessKind kind) {
        return next.onDeath(kind);
      }

      @Override
      public void onExit(ProcessKind kind) {
        // Not earlier: the kernel needs the address to reset the connections of waiting clients.
        if (kind == ProcessKind.FRONTEND) {
          new Thread(() -> release(script), "address-release").start();
        }
        next.onExit(kind);
      }
    };
  }

  private static void release(AddressScript script) {
    try {
      script.run(Action.RELEASE);
    } catch (IOException e) {
      log.warn("{} cannot be removed, and will expire: {}", script.address(), e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    long startNanos = System.nanoTime();
    try {
      boolean stops = false;
      while (!stops) {
        stops = closed.await(TICK_MS, TimeUnit.MILLISECONDS);
        boolean serves = !stops && server.isAvailable();
        if (settings.hasAddress()) {
          perform(
              rule.next(
                  TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
                  serves,
                  server.hasCertificate(),
                  claim()));
        }
        election.publish(serves, serves && (rule.claims() || !settings.hasAddress()));
        if (rule.holds()) {
          server.onTaken();
        }
        if (rule.holds() || claim() == Claim.OTHER) {
          server.onHeld();
        }
        report();
      }
    } catch (InterruptedException | RuntimeException e) {
      process.halt("The service address cannot be managed", e);
    }
  }

  private Claim claim() {
    HolderElection.View view = election.view().orElse(null);
    if (view == null) {
      return Claim.UNKNOWN;
    } else if (view.isOwn()) {
      return Claim.OWN;
    }
    // The claim of this host's previous session is about to expire.
    return view.holder().isEmpty() || view.holder().equals(host.name())
        ? Claim.VACANT
        : Claim.OTHER;
  }

  private void perform(Action action) throws InterruptedException {
    if (action == Action.RELEASE) {
      server.vacate(() -> release(script));
      rule.onDone(action, false);
      log.info("This host has released {}", settings.address());
    } else if (action != Action.NONE) {
      if (action == Action.HOLD && !rule.holds()) {
        log.info("This host takes {}", settings.address());
      }
      try {
        rule.onDone(action, script.run(action));
      } catch (IOException e) {
        rule.onFailed(e.getMessage());
      }
    }
  }

  private void report() {
    String problem =
        rule.problem().isEmpty()
            ? ""
            : "service.address %s cannot be used: %s".formatted(settings.address(), rule.problem());
    if (!problem.isEmpty() && !problem.equals(reportedProblem)) {
      log.warn("{}", problem);
    }
    reportedProblem = problem;
    server.report(notice(), problem.isEmpty() ? commandProblem() : problem);
  }

  private String commandProblem() {
    return !settings.command().isEmpty()
            && claim() == Claim.OWN
            && ServiceCommand.hasFailed(process.folder())
        ? "service.command failed; see the coordinator's log"
        : "";
  }

  private String notice() {
    if (!settings.hasAddress()) {
      return claim() == Claim.OWN ? "runs service.command" : "";
    } else if (rule.holds()) {
      return "holds service.address " + settings.address();
    }
    return server.isAvailable() ? "" : "cannot hold service.address until it serves";
  }

  /** Hands the address over. Waits at most two seconds for its removal. */
  @Override
  public void close() {
    closed.countDown();
    try {
      thread.join(CLOSE_MS_MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
