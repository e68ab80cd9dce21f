package parley.frontend.push;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import parley.frontend.loop.Platform;
import parley.frontend.trust.WebTrust;

/**
 * Connects to push services, and never to an address that is not public. It looks a name up once,
 * judges all its addresses, and connects to these very addresses. So a name that changes its
 * address in between gains nothing. Behind a proxy, the proxy looks names up and judges them.
 */
record Dialer(Names names, Function<URI, Proxy> proxies, Tls tls) {
  /** Uses the names, the proxies and the trusted authorities of this Java. */
  static final Dialer OF_JAVA =
      new Dialer(
          name -> List.of(InetAddress.getAllByName(name)),
          uri -> ProxySelector.getDefault().select(uri).get(0),
          () -> WebTrust.context().getSocketFactory());

  /** One address that does not answer leaves time for the next one. */
  private static final int CONNECT_MS = 4_000;

  /** Finds the addresses of a name. */
  interface Names {
    List<InetAddress> find(String name) throws UnknownHostException;
  }

  /** Makes sockets that check certificates. */
  interface Tls {
    SSLSocketFactory sockets() throws IOException;
  }

  /** The name of an endpoint leads to an address that is not public. */
  static final class NotPublicException extends IOException {
    NotPublicException() {
      super("its address is not public; name it in push.local if it is your own push service");
    }
  }

  /**
   * Opens a connection without TLS.
   *
   * @param deadlineNanos by {@link System#nanoTime}. The system alone limits the look-up of a name
   */
  Socket connect(Endpoint endpoint, long deadlineNanos) throws IOException {
    Proxy proxy =
        endpoint.isLocal() ? Proxy.NO_PROXY : proxies.apply(URI.create(endpoint.origin()));
    if (proxy.type() != Proxy.Type.DIRECT) {
      InetSocketAddress named = InetSocketAddress.createUnresolved(bare(endpoint), endpoint.port());
      return connect(proxy, named, leftMs(deadlineNanos));
    }
    List<InetAddress> addresses = names.find(endpoint.host());
    if (!endpoint.isLocal() && !PublicAddresses.arePublic(addresses)) {
      throw new NotPublicException();
    }
    IOException failure = new UnknownHostException(endpoint.host());
    for (InetAddress address : addresses) {
      int withinMs = Math.min(CONNECT_MS, leftMs(deadlineNanos));
      try {
        return connect(Proxy.NO_PROXY, new InetSocketAddress(address, endpoint.port()), withinMs);
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure;
  }

  private static Socket connect(Proxy proxy, InetSocketAddress address, int withinMs)
      throws IOException {
    Socket socket = new Socket(proxy);
    try {
      // This limits the wait for a proxy's answer. The client limits everything later.
      socket.setSoTimeout(withinMs);
      socket.connect(address, withinMs);
      socket.setSoTimeout(0);
      socket.setTcpNoDelay(true);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /** Adds TLS if the endpoint has it. The first use of the socket checks the certificate. */
  Socket secure(Endpoint endpoint, Socket plain) throws IOException {
    if (!endpoint.isHttps()) {
      return plain;
    }
    SSLSocket socket =
        (SSLSocket) tls.sockets().createSocket(plain, bare(endpoint), endpoint.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  /** Returns the host without the brackets of an address of IPv6. */
  private static String bare(Endpoint endpoint) {
    return endpoint.host().replace("[", "").replace("]", "");
  }

  private static int leftMs(long deadlineNanos) throws SocketTimeoutException {
    long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - Platform.SYSTEM.nanoTime());
    if (leftMs <= 0) {
      throw new SocketTimeoutException("no connection in time");
    }
    return (int) leftMs;
  }
}
