package parley.client.cli.status;

import java.util.List;
import parley.client.ServerAddress;
import parley.client.Trust;
import parley.client.cli.shared.DefaultCluster;
import parley.client.cli.shared.TlsOption;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The value of a {@code --server} option, in the order in which the servers are tried. */
record Servers(String text) {

  /**
   * Addresses of frontends.
   *
   * @param port where none is given
   */
  List<ServerAddress> addresses(int port) {
    return ServerAddress.parseList(text, port);
  }

  /** Returns the frontends for a command that names none. */
  static List<ServerAddress> ofDefaultCluster(TlsOption tls) throws UserError {
    try {
      String frontends = DefaultCluster.ofThisProcess().frontends(tls);
      return new Servers(frontends).addresses(tls.port());
    } catch (IllegalArgumentException e) {
      throw new UserError(DefaultCluster.VARIABLE + ": " + e.getMessage(), e);
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  /** Reads the option, and refuses a text that is no list of addresses. */
  static final class OfFrontends implements ITypeConverter<Servers> {
    @Override
    public Servers convert(String text) {
      Servers servers = new Servers(text);
      try {
        servers.addresses(Trust.ANYBODY.defaultPort());
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
      return servers;
    }
  }
}
