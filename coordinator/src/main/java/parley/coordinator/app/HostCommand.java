package parley.coordinator.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.common.FileProblem;
import parley.common.config.ClosedMarker;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.ProcessKind;
import parley.common.config.Settings;
import parley.common.config.SetupHost;
import parley.common.config.UnfinishedMove;
import parley.common.host.FormatLimit;
import parley.common.host.KeyMode;
import parley.common.host.PrivateFiles;
import parley.common.terminal.Utf8Input;
import parley.common.tls.ClusterKey;
import parley.common.tls.KeyProbe;
import parley.coordinator.supervision.ArchiveMaker;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.HostStart;
import parley.coordinator.supervision.PublicData;
import parley.coordinator.supervision.StartFailure;

/**
 * The part of {@code scripts/start_zk_and_services.sh} that is written in Java.
 *
 * <ul>
 *   <li>{@code plan HOME [OPTION...]} checks that the host can start, and writes the plan of {@link
 *       HostStart} to file descriptor 3. Exit status 5 asks the script to inspect the {@link
 *       PublicData}, and then to call {@code plan-inspected} with the same arguments.
 *   <li>{@code archive-commands HOME LIST} archives the classes of commands.
 *   <li>{@code hosts HOME CONF} prints number, address and page of each host of a configuration, so
 *       that no script has to read it.
 * </ul>
 */
public final class HostCommand {
  private static final Path PLAN_OUTPUT = Path.of("/proc/self/fd/3");

  /** An unreachable host delays the start by this time. */
  private static final Duration KEY_TIMEOUT = Duration.ofSeconds(2);

  private static final int NEEDS_INSPECTION = 5;

  private HostCommand() {}

  /**
   * Exits with status 2 for bad options or a bad configuration, and with 1 if the host cannot
   * start.
   */
  public static void main(String[] arguments) throws InterruptedException {
    try {
      Path home = Path.of(arguments[1]).toRealPath();
      switch (arguments[0]) {
        case "plan", "plan-inspected" ->
            plan(
                home,
                HostArguments.parse(
                    home, Utf8Input.arguments(Arrays.copyOfRange(arguments, 2, arguments.length))),
                !arguments[0].equals("plan"));
        case "archive-commands" -> ArchiveMaker.archiveCommands(home, Path.of(arguments[2]));
        case "hosts" -> printHosts(ClusterConfig.load(Path.of(arguments[2])));
        default -> throw new IllegalArgumentException("unknown command " + arguments[0]);
      }
    } catch (ConfigException e) {
      exit(StartFailure.MISUSED, e.getMessage());
    } catch (StartFailure e) {
      exit(e.exitStatus(), e.getMessage());
    } catch (IOException e) {
      exit(StartFailure.FAILED, e.toString());
    }
  }

  private static void printHosts(ClusterConfig config) {
    Settings settings = config.settings();
    for (Host host : config.hosts().values()) {
      String page = settings.page(host.address()).orElse("");
      System.out.printf("%d %s %s%n", host.id(), host.address(), page);
    }
  }

  private static void plan(Path home, HostArguments arguments, boolean isInspected)
      throws ConfigException, StartFailure, IOException {
    ClusterConfig config = ClusterConfig.load(arguments.conf());
    Host host = config.host(arguments.hostId());
    KeyMode.requireKeyForSettings(config);
    FormatLimit.check(config);
    if (!isInspected
        && PublicData.needsInspection(arguments.folder())
        && KeyMode.of(config) == KeyMode.PUBLIC) {
      System.exit(NEEDS_INSPECTION);
    }
    UnfinishedMove.advice(config).ifPresent(advice -> System.err.println("parley: " + advice));
    SetupHost.requireData(config, arguments.folder());
    ClosedMarker marker = ClosedMarker.of(config, host.id());
    if (arguments.folder().lacksDatabase() && marker.forbidsFounding(config)) {
      System.err.println("parley: " + marker.advice(config, arguments.folder()));
    }
    warnOfOtherKeys(config, host);
    HostStart start = new HostStart(home, arguments, config);
    Map<ProcessKind, String> obstacles = takenPorts(start, new Ports(config, host));
    closeSecrets(config);
    try {
      config.publishPorts();
    } catch (IOException e) {
      // A host must start even if its disk is full.
      System.err.println(
          "parley: other users' commands may use outdated ports: " + FileProblem.words(e));
    }
    String plan = start.plan(host.address(), obstacles);
    // Processes with another key, or without one, could not reach those that run.
    if (start.missing().size() == ProcessKind.values().length) {
      ClusterKey.provide(config, arguments.folder());
    }
    Files.writeString(PLAN_OUTPUT, plan, StandardOpenOption.WRITE);
  }

  private static void closeSecrets(ClusterConfig config) throws StartFailure {
    try {
      PrivateFiles.closeSecrets(config);
    } catch (IOException e) {
      throw new StartFailure(StartFailure.FAILED, FileProblem.words(e));
    }
  }

  /** The host starts all the same, because the other hosts may be the ones with a wrong key. */
  private static void warnOfOtherKeys(ClusterConfig config, Host host) {
    List<Host> others = config.hosts().values().stream().filter(it -> !it.equals(host)).toList();
    try {
      Optional<ClusterKey> key = ClusterKey.of(config.folder());
      if (key.isEmpty() || others.isEmpty()) {
        return;
      }
      others = withOtherKey(others, config, key.get());
      Optional<ClusterKey> next = key.get().next(config.folder());
      if (next.isPresent()) {
        others = withOtherKey(others, config, next.get());
      }
      if (!others.isEmpty()) {
        List<Integer> ids = others.stream().map(Host::id).toList();
        System.err.println("parley: " + KeyProbe.mismatch(host.id(), ids) + ".");
      }
    } catch (ConfigException e) {
      System.err.println("parley: " + e.getMessage());
    }
  }

  private static List<Host> withOtherKey(List<Host> hosts, ClusterConfig config, ClusterKey key) {
    Map<Integer, KeyProbe.Result> found =
        KeyProbe.ask(hosts, config.settings().timelinePort(), key, KEY_TIMEOUT);
    return hosts.stream().filter(host -> found.get(host.id()) == KeyProbe.Result.OTHER).toList();
  }

  /**
   * Returns the processes that lack a port, because another program has it.
   *
   * @throws StartFailure if no process of the host could run
   */
  private static Map<ProcessKind, String> takenPorts(HostStart start, Ports ports)
      throws StartFailure {
    Map<ProcessKind, String> taken = new EnumMap<>(ProcessKind.class);
    for (ProcessKind kind : start.missing()) {
      try {
        ports.refuseUnusable(kind);
      } catch (StartFailure e) {
        // Another process of the host may have started it meanwhile. It then has the port itself.
        if (start.missing().contains(kind)) {
          taken.put(kind, e.getMessage());
        }
        if (e.exitStatus() == StartFailure.MISUSED || taken.size() == ProcessKind.values().length) {
          throw e;
        }
      }
    }
    return taken;
  }

  private static void exit(int status, String message) {
    System.err.println("parley: " + message);
    System.exit(status);
  }
}
