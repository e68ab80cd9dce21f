package parley.client.cli.status;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import parley.client.ClusterProbe;
import parley.client.ServerAddress;
import parley.client.cli.shared.DefaultCluster;
import parley.client.cli.shared.TlsOption;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose the hosts for commands that ask each host. */
final class FrontendsOption {

  @ArgGroup private Which which = new Which();
  @Mixin private TlsOption tls;

  private static final class Which {
    @Option(
        names = "--conf",
        paramLabel = "DIR",
        description = "The folder with the cluster's zoo.cfg and parley.conf.")
    private Path conf;

    @Option(
        names = "--server",
        paramLabel = "HOST[:PORT],…",
        converter = Servers.OfFrontends.class,
        description = "The frontends. Default port: 3055, or 3057 with TLS. " + DefaultCluster.HELP)
    private Servers servers;
  }

  /** Creates a probe for these frontends. */
  ClusterProbe probe() throws UserError {
    return new ClusterProbe(addresses(), tls.trust());
  }

  /** Returns the addresses of these frontends, as keys and saved tokens name them. */
  Set<String> names() throws UserError {
    return addresses().stream().map(ServerAddress::toString).collect(Collectors.toSet());
  }

  private List<ServerAddress> addresses() throws UserError {
    if (which.servers != null) {
      return which.servers.addresses(tls.port());
    }
    try {
      return which.conf == null
          ? Servers.ofDefaultCluster(tls)
          : DefaultCluster.frontends(ClusterConfig.load(which.conf), tls);
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }
}
