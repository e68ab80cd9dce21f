package parley.client.cli.grow;

import com.google.common.base.Stopwatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import parley.client.ClusterProbe;
import parley.client.ClusterStatus;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;

/**
 * Asks the frontends of a cluster, and the liveness ports of this machine's processes.
 *
 * @param timeout how long a new host may take to start and to copy the log
 * @param progress learns meanwhile what that host is doing
 */
record ClusterQueries(Path data, Duration timeout, Consumer<String> progress)
    implements RunningHosts {
  private static final Duration ANSWER = Duration.ofSeconds(10);
  private static final Duration FOLLOW = Duration.ofSeconds(60);
  private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);
  private static final int POLL_MS = 500;
  private static final Set<String> JOINED = Set.of("primary", "standby", "observer");

  /** A frontend waits only half a second for a replica, which a busy one may miss. */
  private static final int ATTEMPTS = 4;

  private static final Pattern LIVENESS_PORT = Pattern.compile("port (\\d{1,5})");

  /** The request that the coordinator's {@code LivenessServer} answers with the hosts in use. */
  private static final int HOSTS = 'h';

  @Override
  public Map<Integer, String> roles(ClusterConfig config, Set<Integer> hosts) {
    Map<Integer, String> roles = new TreeMap<>();
    try (ClusterProbe probe = probe(config, hosts)) {
      for (int attempt = 0; attempt < ATTEMPTS && roles.size() < hosts.size(); attempt++) {
        for (ClusterStatus.Host host : probe.status(ANSWER).hosts()) {
          host.replica().ifPresent(replica -> roles.put(host.id(), replica.role()));
        }
      }
    }
    return roles;
  }

  @Override
  public void requireFollowing(int host) throws UserError {
    for (ProcessKind kind : ProcessKind.values()) {
      if (hostsInUse(host, kind).isEmpty()) {
        throw new UserError(
            "the %s of host %d in %s does not run; start that host, or pass its --data"
                .formatted(kind.label(), host, data));
      }
    }
  }

  @Override
  public void awaitFollowed(int host, ClusterConfig plan) throws InterruptedException, UserError {
    Optional<String> wanted = Optional.of(plan.describeHosts());
    await(
        FOLLOW,
        () ->
            Stream.of(ProcessKind.values()).allMatch(kind -> hostsInUse(host, kind).equals(wanted)),
        "host %d does not use %s; see its logs, or pass its --conf".formatted(host, plan.zooCfg()));
  }

  @Override
  public void awaitJoined(int host, ClusterConfig plan) throws InterruptedException, UserError {
    awaitHosts(
        plan,
        Set.of(host),
        status -> true,
        "host %d has not joined yet, and keeps trying; see parley status".formatted(host));
  }

  /** Waits until all hosts vote, and one accepts writes. */
  void awaitServing(ClusterConfig config) throws InterruptedException, UserError {
    awaitHosts(
        config,
        config.hosts().keySet(),
        status -> status.primary().isPresent(),
        "not all hosts serve; see parley status");
  }

  private void awaitHosts(
      ClusterConfig config, Set<Integer> hosts, Predicate<ClusterStatus> also, String problem)
      throws InterruptedException, UserError {
    Stopwatch sinceReport = Stopwatch.createStarted();
    try (ClusterProbe probe = probe(config, hosts)) {
      await(
          timeout,
          () -> {
            ClusterStatus status = probe.status(ANSWER);
            List<String> pending = pending(status);
            if (sinceReport.elapsed().compareTo(BETWEEN_REPORTS) >= 0) {
              pending.forEach(progress);
              sinceReport.reset().start();
            }
            return pending.isEmpty() && also.test(status);
          },
          problem);
    }
  }

  /** Returns a line for each host that neither votes nor observes yet. */
  static List<String> pending(ClusterStatus status) {
    return status.hosts().stream()
        .filter(host -> host.replica().filter(its -> JOINED.contains(its.role())).isEmpty())
        .map(host -> "Waiting for %s: %s".formatted(host.frontend().host(), activity(host)))
        .toList();
  }

  private static String activity(ClusterStatus.Host host) {
    return host.joining()
        .map(joining -> "%s, %d %% done".formatted(joining.step(), joining.percent()))
        .or(() -> host.replica().map(its -> "it runs, and is not up to date yet"))
        .orElse(host.problem());
  }

  private static ClusterProbe probe(ClusterConfig config, Set<Integer> hosts) {
    return new ClusterProbe(
        hosts.stream()
            .map(id -> config.hosts().get(id))
            .map(host -> new ServerAddress(host.address(), config.settings().frontendPort()))
            .toList(),
        Trust.ANYBODY);
  }

  private static void await(Duration limit, BooleanSupplier condition, String problem)
      throws InterruptedException, UserError {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        throw new UserError("after %d s, %s".formatted(limit.toSeconds(), problem));
      }
      Thread.sleep(POLL_MS);
    }
  }

  /** Returns nothing if the process does not answer. */
  private Optional<String> hostsInUse(int host, ProcessKind kind) {
    Path info = HostFolder.of(data, host).run().resolve(kind.label() + ".info");
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      Matcher port = LIVENESS_PORT.matcher(Files.readString(info));
      if (!port.find()) {
        return Optional.empty();
      }
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1))),
          (int) ANSWER.toMillis());
      socket.setSoTimeout((int) ANSWER.toMillis());
      socket.getOutputStream().write(HOSTS);
      return Optional.ofNullable(
          new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
              .readLine());
    } catch (IOException notRunning) {
      return Optional.empty();
    }
  }
}
