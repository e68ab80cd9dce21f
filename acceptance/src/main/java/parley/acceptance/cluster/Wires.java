package parley.acceptance.cluster;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Cuts the cables between three hosts and their clients, with {@code ip}, {@code iptables} and
 * {@code tc}. Each method works at once, also for open connections, until its result is healed. Any
 * thread may call.
 */
public final class Wires {
  private static final String CROWD = "10.78.0.0";

  private final Namespaces namespaces;

  Wires(Namespaces namespaces) {
    this.namespaces = namespaces;
  }

  /** Returns the hosts whose interface has an address. */
  public List<Integer> hostsWith(String address) throws IOException, InterruptedException {
    List<Integer> hosts = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      if (CommandRun.output("ip", "-n", namespaces.host(host), "address", "show", "eth0")
          .contains(" " + address + "/")) {
        hosts.add(host);
      }
    }
    return hosts;
  }

  /** Returns the address of one of 65,000 clients, see {@link #connectCrowd}. */
  public static InetAddress crowdAddress(int client) {
    return InetAddresses.fromInteger(
        InetAddresses.coerceToInteger(InetAddresses.forString(CROWD)) + 1 + client);
  }

  /** Lets clients use each {@link #crowdAddress}. A host loses its route when it is unplugged. */
  public void connectCrowd() throws IOException, InterruptedException {
    List<String> commands = new ArrayList<>();
    commands.add(
        "ip -n %s route replace local %s/16 dev lo".formatted(namespaces.clients(), CROWD));
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      commands.add(
          "ip -n %s route replace %s/16 via %s"
              .formatted(namespaces.host(host), CROWD, namespaces.clientsAddress()));
    }
    run(commands);
  }

  /** Takes a host's network interface down. */
  public ActiveFault unplug(int host) throws IOException, InterruptedException {
    String eth0 = "ip -n %s link set eth0 ".formatted(namespaces.host(host));
    return change(List.of(eth0 + "down"), List.of(eth0 + "up"));
  }

  /** Loses all packets that one host sends to another, and says so to neither. */
  ActiveFault block(int from, int to) throws IOException, InterruptedException {
    return drop(to, "INPUT -s " + namespaces.address(from));
  }

  /** Loses all packets between a host and its clients. */
  ActiveFault blockClients(int host) throws IOException, InterruptedException {
    String clients = namespaces.clientsAddress();
    return drop(host, "INPUT -s " + clients, "OUTPUT -d " + clients);
  }

  /**
   * Loses packets that a host receives, at random.
   *
   * @param share how many of them, from 0 to 1
   */
  ActiveFault lose(int host, double share) throws IOException, InterruptedException {
    String probability = String.format(Locale.ROOT, "%.4f", share);
    return drop(host, "INPUT -i eth0 -m statistic --mode random --probability " + probability);
  }

  private ActiveFault drop(int host, String... matches) throws IOException, InterruptedException {
    String rule = "ip netns exec %s iptables %s %s -j DROP";
    return change(
        Arrays.stream(matches).map(m -> rule.formatted(namespaces.host(host), "-I", m)).toList(),
        Arrays.stream(matches).map(m -> rule.formatted(namespaces.host(host), "-D", m)).toList());
  }

  /** Lets a host send and receive so many kilobits per second, and no more. */
  ActiveFault throttle(int host, int kilobits) throws IOException, InterruptedException {
    String limit = " root tbf rate %dkbit burst 16kb latency 300ms".formatted(kilobits);
    return change(
        queues(host).stream().map(queue -> queue.formatted("replace") + limit).toList(),
        queues(host).stream().map(queue -> queue.formatted("del") + " root").toList());
  }

  /** Those of both ends of a host's cable. */
  private List<String> queues(int host) {
    String queue = "tc -n %s qdisc %%s dev %s";
    return List.of(
        queue.formatted(namespaces.host(host), "eth0"),
        queue.formatted(namespaces.clients(), namespaces.port(host)));
  }

  private static ActiveFault change(List<String> commands, List<String> undoing)
      throws IOException, InterruptedException {
    run(commands);
    return new ActiveFault(() -> run(undoing));
  }

  private static void run(List<String> commands) throws IOException, InterruptedException {
    for (String command : commands) {
      CommandRun.output(command.split(" "));
    }
  }

  /** Heals everything. */
  void healAll() {
    try {
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        String name = namespaces.host(host);
        run(
            List.of(
                "ip -n " + name + " link set eth0 up", "ip netns exec " + name + " iptables -F"));
        for (String queue : queues(host)) {
          // There is nothing to remove from those that were not throttled.
          CommandRun.output("sh", "-c", queue.formatted("del") + " root 2>&1 || true");
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
