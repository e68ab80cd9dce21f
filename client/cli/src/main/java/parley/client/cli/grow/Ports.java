package parley.client.cli.grow;

import com.google.common.base.Splitter;
import com.google.common.io.Closer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;
import parley.common.config.Settings;
import parley.common.terminal.PortProblem;

/** Checks that the hosts of a planned cluster can open their ports, and reach each other's. */
final class Ports {
  private static final int CONNECT_MS = 5_000;

  private Ports() {}

  /** Holds a host's ports open, except those that its running predecessor may hold. */
  static void listen(ClusterConfig plan, int id, Optional<Host> running, Closer closer)
      throws IOException, UserError {
    Host host = plan.hosts().get(id);
    boolean keepsAddress =
        running.isPresent()
            && InetAddress.getByName(running.get().address())
                .equals(InetAddress.getByName(host.address()));
    Settings settings = plan.settings();
    Set<Integer> ports = internal(plan, id);
    if (running.isEmpty()) {
      ports.addAll(settings.httpsPorts());
      ports.add(settings.hasTls() ? settings.tlsPort() : 0);
      ports.add(settings.webPort());
      ports.remove(0);
    }
    for (int port : ports) {
      try {
        closer.register(open(host.address(), port));
      } catch (UserError e) {
        if (!keepsAddress) {
          throw e;
        }
      }
    }
  }

  static ServerSocket open(String address, int port) throws IOException, UserError {
    ServerSocket socket = ServerSocketChannel.open().socket();
    try {
      socket.bind(new InetSocketAddress(address, port));
      return socket;
    } catch (IOException e) {
      socket.close();
      throw new UserError(
          "%s:%d cannot be opened: %s".formatted(address, port, PortProblem.words(e.getMessage())),
          e);
    }
  }

  /** Connects to all hosts, each of which holds its ports with {@link #listen}. */
  static void probe(ClusterConfig plan) throws UserError {
    for (Host host : plan.hosts().values()) {
      probe(plan, host, 0);
    }
  }

  /** Connects to a host that may be running, and then opens its peers' port only if it leads. */
  static void probeRunning(ClusterConfig plan, int id) throws UserError {
    probe(plan, plan.hosts().get(id), Integer.parseInt(ofPeers(plan, id).get(0)));
  }

  private static void probe(ClusterConfig plan, Host host, int mayBeClosed) throws UserError {
    Set<Integer> ports = internal(plan, host.id());
    for (int port : ports) {
      try (Socket socket = new Socket(Proxy.NO_PROXY)) {
        socket.connect(new InetSocketAddress(host.address(), port), CONNECT_MS);
      } catch (IOException e) {
        if (port != mayBeClosed || !(e instanceof ConnectException)) {
          throw new UserError(
              "%s cannot be reached (%s); allow ports %s among all hosts"
                  .formatted(host.at(port), e.getMessage(), ports),
              e);
        }
      }
    }
  }

  /** Returns a host's ports for ZooKeeper's peers and elections. */
  static List<String> ofPeers(ClusterConfig config, int id) {
    return Splitter.onPattern("[:;]")
        .trimResults()
        .splitToList(config.serverLine(id))
        .subList(1, 3);
  }

  private static Set<Integer> internal(ClusterConfig plan, int id) {
    Set<Integer> ports =
        new TreeSet<>(
            List.of(
                plan.zooKeeperClientPort(),
                plan.settings().frontendPort(),
                plan.settings().timelinePort()));
    ofPeers(plan, id).forEach(port -> ports.add(Integer.valueOf(port)));
    return ports;
  }
}
