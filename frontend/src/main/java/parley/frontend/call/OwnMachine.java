package parley.frontend.call;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import parley.common.Secrets;

/**
 * Recognizes the calls of this host's own machine, which may make irreversible changes for users
 * without a password. A proxy and a browser also connect from there, but for somebody else.
 */
public final class OwnMachine {
  /** Present on the calls of an HTTP request that is this machine's own. No client can set it. */
  public static final Attributes.Key<Boolean> OF_HTTP = Attributes.Key.create("own-machine");

  /** A request with one of these headers has passed a proxy. */
  public static final List<String> PROXY_HEADERS =
      List.of(
          "forwarded",
          "via",
          "x-forwarded-for",
          "x-forwarded-host",
          "x-forwarded-proto",
          "x-real-ip");

  /** No page of Parley calls gRPC, so there each origin is foreign. */
  private static final List<Metadata.Key<String>> OF_OTHERS =
      Stream.concat(PROXY_HEADERS.stream(), Stream.of("origin"))
          .map(name -> Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER))
          .toList();

  private OwnMachine() {}

  /** Returns whether the headers of a gRPC call show that it is made for somebody else. */
  static boolean isForwarded(Metadata headers) {
    return OF_OTHERS.stream().anyMatch(headers::containsKey);
  }

  /**
   * Returns whether a connection is this machine's own. This may ask the operating system.
   *
   * @param proxies the addresses of {@code web.proxies}. A TCP proxy is known only by its address
   */
  static boolean owns(Attributes transport, Set<InetAddress> proxies) {
    if (transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
        && proxies.contains(peer.getAddress())) {
      return false;
    }
    return transport.get(Connections.HTTP) == null
        ? Secrets.staysOnThisMachine(transport)
        : transport.get(OF_HTTP) != null;
  }
}
