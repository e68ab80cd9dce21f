package parley.frontend.outbound;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;
import org.apache.hc.client5.http.ssl.DefaultHostnameVerifier;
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
    // Browsers accept underscores in a host. Java neither sends nor verifies such a name.
    boolean javaAcceptsName = !host.contains("_");
    if (javaAcceptsName) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    } else {
      parameters.setServerNames(
          List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, host.getBytes(US_ASCII)) {}));
    }
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    if (!javaAcceptsName) {
      new DefaultHostnameVerifier(null)
          .verify(host, (X509Certificate) socket.getSession().getPeerCertificates()[0]);
    }
    return socket;
  }
}
