package parley.frontend.outbound;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import parley.frontend.trust.WebTrust;

/**
 * The name resolution, proxies and certificate authorities of an {@link OutboundClient}.
 *
 * @param proxies returns the HTTP proxy for a URL, or {@link Proxy#NO_PROXY}
 */
public record Network(Resolver resolver, Function<URI, Proxy> proxies, Tls tls) {
  /** Uses the settings of this JVM. */
  public static final Network SYSTEM =
      new Network(
          name -> List.of(InetAddress.getAllByName(name)),
          uri -> ProxySelector.getDefault().select(uri).get(0),
          () -> WebTrust.context().getSocketFactory());

  /** Resolves names and IP literals. The client connects only to the addresses that it returns. */
  public interface Resolver {
    List<InetAddress> resolve(String name) throws UnknownHostException;
  }

  /** Creates sockets that verify certificate chains. */
  public interface Tls {
    SSLSocketFactory sockets() throws IOException;
  }

  /** Performs the TLS handshake, and verifies that the certificate has the host's name. */
  public SSLSocket secure(Socket plain, String host, int port) throws IOException {
    SSLSocket socket = (SSLSocket) tls.sockets().createSocket(plain, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }
}
