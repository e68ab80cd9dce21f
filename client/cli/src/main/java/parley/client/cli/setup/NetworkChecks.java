package parley.client.cli.setup;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.Settings;
import parley.common.config.SetupHost;
import parley.common.terminal.PortProblem;

/** Finds DNS and port problems early, because certificate authorities limit failed attempts. */
final class NetworkChecks {
  private NetworkChecks() {}

  /**
   * Fails if the domain is unknown. A foreign address is only a warning: it may be a NAT router's.
   */
  static Optional<String> resolve(String domain) throws UserError {
    try {
      String foreign =
          Stream.of(InetAddress.getAllByName(domain))
              .filter(address -> !ClusterConfig.isOwn(address))
              .map(InetAddress::getHostAddress)
              .collect(Collectors.joining(" and "));
      return foreign.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "Warning: %s points to %s, which is not this machine. This works only if ports 80 and 443 are forwarded from there."
                  .formatted(domain, foreign));
    } catch (UnknownHostException e) {
      throw new UserError(
          "%s was not found in DNS; at your domain provider, add an A record with this machine's public address, wait a few minutes, and run parley setup again"
              .formatted(domain),
          e);
    }
  }

  /** Fails if the stopped host could not open one of its ports. */
  static void requireFreePorts(ClusterConfig config) throws UserError {
    Settings settings = config.settings();
    for (int port : List.of(Settings.HTTP_PORT, settings.httpsPort(), settings.tlsPort())) {
      requireFree(new InetSocketAddress(port));
    }
    for (int port :
        List.of(
            settings.frontendPort(),
            settings.webPort(),
            settings.timelinePort(),
            config.zooKeeperClientPort(),
            SetupFiles.PEER_PORT,
            SetupFiles.ELECTION_PORT)) {
      requireFree(new InetSocketAddress(SetupHost.HOST.address(), port));
    }
  }

  private static void requireFree(InetSocketAddress address) throws UserError {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(address);
    } catch (IOException e) {
      throw new UserError(
          "port %d cannot be opened: %s, and run parley setup again"
              .formatted(address.getPort(), PortProblem.words(e.getMessage())),
          e);
    }
  }
}
