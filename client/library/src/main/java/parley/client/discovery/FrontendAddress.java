package parley.client.discovery;

import java.net.SocketAddress;
import java.util.List;
import parley.client.ServerAddress;

/**
 * A frontend whose socket addresses are known.
 *
 * @param address as in the registry
 * @param sockets the addresses of its host name, at least one
 */
record FrontendAddress(ServerAddress address, List<SocketAddress> sockets) {
  FrontendAddress {
    sockets = List.copyOf(sockets);
    if (sockets.isEmpty()) {
      throw new IllegalArgumentException(address + " has no socket address");
    }
  }
}
