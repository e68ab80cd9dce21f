package parley.client.cli.shared;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.client.ServerAddress;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.Settings;

/**
 * Chooses the cluster for a command without {@code --server} and {@code --conf}: the one in {@code
 * PARLEY_SERVER}; else, on a host, the host's own; else the one that {@code make run} starts.
 *
 * @param variable the value of {@code PARLEY_SERVER}; empty if there is none
 * @param home the folder of this installation; empty if unknown
 */
public record DefaultCluster(String variable, String home) {

  static final String VARIABLE = "PARLEY_SERVER";

  /** For the help of options that name another one. */
  static final String HELP =
      "Default: the environment variable PARLEY_SERVER; on a host, its own cluster; elsewhere,"
          + " the hosts of make run.";

  /** Returns the cluster for the user and machine that run this program. */
  static DefaultCluster ofThisProcess() {
    String variable = System.getenv(VARIABLE);
    return new DefaultCluster(
        variable == null ? "" : variable.strip(), System.getProperty("parley.home", ""));
  }

  /**
   * Returns the cluster's frontends in the form of {@code --server}.
   *
   * @throws ConfigException if the configuration of this installation can't be used
   */
  public String frontends(TlsOption tls) throws ConfigException {
    return variable.isEmpty() ? frontends(config(), tls) : variable;
  }

  /** Returns the frontends of all hosts in a configuration, in the same form. */
  static String frontends(ClusterConfig config, TlsOption tls) {
    Settings settings = config.settings();
    int port = tls.isGiven() ? settings.tlsPort() : settings.frontendPort();
    return config.hosts().values().stream()
        .map(host -> new ServerAddress(host.address(), port).toString())
        .collect(Collectors.joining(","));
  }

  ClusterConfig config() throws ConfigException {
    Path folder = Path.of(home, "zk-conf");
    if (!home.isEmpty() && Files.exists(folder.resolve("zoo.cfg"))) {
      ClusterConfig own = ClusterConfig.loadForClient(folder);
      // If no host is this machine, the file is for other machines, or still as it was shipped.
      if (own.hosts().values().stream().anyMatch(DefaultCluster::isThisMachine)) {
        return own;
      }
    }
    return ClusterConfig.loadOrLocal(null);
  }

  private static boolean isThisMachine(Host host) {
    try {
      return !host.isExample()
          && Stream.of(InetAddress.getAllByName(host.address())).anyMatch(ClusterConfig::isOwn);
    } catch (UnknownHostException elsewhere) {
      return false;
    }
  }
}
