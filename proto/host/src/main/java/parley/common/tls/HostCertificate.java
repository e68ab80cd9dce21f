package parley.common.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

/**
 * The credentials of one process of a host: its own certificate, and its check of other hosts'
 * certificates. The cluster's key must have signed both. gRPC and ZooKeeper take them in different
 * forms. Immutable.
 */
public final class HostCertificate {
  private final X509KeyManager own;
  private final X509TrustManager others;

  /** Hears which certificate a server has presented, on the thread of the TLS handshake. */
  @FunctionalInterface
  public interface ServerListener {
    /**
     * @param chain the server's own certificate first; the server has not proven yet that it owns
     *     it
     */
    void onCertificate(List<X509Certificate> chain, boolean isTrusted);
  }

  private HostCertificate(X509KeyManager own, X509TrustManager others) {
    this.own = own;
    this.others = others;
  }

  static HostCertificate of(KeyStore own, char[] password, List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(own, password);
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    for (X509Certificate authority : authorities) {
      trusted.setCertificateEntry("authority" + trusted.size(), authority);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    return new HostCertificate(
        (X509KeyManager) keys.getKeyManagers()[0], (X509TrustManager) trust.getTrustManagers()[0]);
  }

  /** Returns the name in all certificates of hosts, for clients that check a name. */
  public static String name() {
    return Certificate.NAME;
  }

  /**
   * Tells whether a host's processes prove to ZooKeeper that they have the key. Those of releases
   * up to 1.5 do not.
   */
  public static boolean provesWrites(X509Certificate host) throws CertificateException {
    return Stream.ofNullable(host.getSubjectAlternativeNames())
        .flatMap(Collection::stream)
        .anyMatch(name -> name.contains(Certificate.PROVES_WRITES));
  }

  /** Returns the certificate that this process presents. */
  public X509Certificate certificate() {
    return own.getCertificateChain(own.chooseServerAlias("EC", null, null))[0];
  }

  /** Returns this process's certificate chain and private key, for a TLS library. */
  public X509KeyManager keyManager() {
    return own;
  }

  /** Returns the check of other hosts' certificates, for a TLS library. */
  public X509TrustManager trustManager() {
    return others;
  }

  /** Tells whether these credentials accept every host that the other ones accept. */
  public boolean acceptsAllOf(HostCertificate other) {
    return List.of(others.getAcceptedIssuers())
        .containsAll(List.of(other.others.getAcceptedIssuers()));
  }

  /** Returns the same credentials, which report each server that they check. */
  public HostCertificate reportingTo(ServerListener listener) {
    return new HostCertificate(own, new ReportingTrust(others, listener));
  }

  /** Returns the credentials of a server that only hosts may call. */
  public ServerCredentials forServer() {
    return TlsServerCredentials.newBuilder()
        .keyManager(own)
        .trustManager(others)
        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
        .build();
  }

  /** Returns the credentials of a channel to such a server. The channel must use {@link #name}. */
  public ChannelCredentials forChannels() {
    return TlsChannelCredentials.newBuilder().keyManager(own).trustManager(others).build();
  }

  /** Returns the credentials of sockets, for either side. */
  public SSLContext forSockets() {
    try {
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(new KeyManager[] {own}, new TrustManager[] {others}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS 1.3, but not this one", e);
    }
  }

  /**
   * Reports whether a server's chain is trusted, whatever the server's name is. Netty accepts a
   * plain {@link X509TrustManager} only where it may use {@code sun.misc.Unsafe}.
   */
  private static final class ReportingTrust extends X509ExtendedTrustManager {
    private final X509ExtendedTrustManager trust;
    private final ServerListener listener;

    ReportingTrust(X509TrustManager trust, ServerListener listener) {
      this.trust = (X509ExtendedTrustManager) trust;
      this.listener = listener;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      checkServerTrusted(chain, authType);
      trust.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      checkServerTrusted(chain, authType);
      trust.checkServerTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      try {
        trust.checkServerTrusted(chain, authType);
      } catch (CertificateException e) {
        listener.onCertificate(List.of(chain), false);
        throw e;
      }
      listener.onCertificate(List.of(chain), true);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      trust.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      trust.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      trust.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return trust.getAcceptedIssuers();
    }
  }
}
