package parley.common.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;

/**
 * The credentials of one process of a host: its own certificate, and its check of other hosts'
 * certificates. The cluster's key must have signed both. gRPC and ZooKeeper take them in different
 * forms.
 */
public final class HostCertificate {
  private final KeyManager[] own;
  private final TrustManager[] others;

  private HostCertificate(KeyManager[] own, TrustManager[] others) {
    this.own = own;
    this.others = others;
  }

  static HostCertificate of(KeyStore own, char[] password, X509Certificate authority)
      throws GeneralSecurityException, IOException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(own, password);
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("authority", authority);
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    return new HostCertificate(keys.getKeyManagers(), trust.getTrustManagers());
  }

  /** Returns the name in all certificates of hosts, for clients that check a name. */
  public static String name() {
    return Certificate.NAME;
  }

  /** Returns the certificate that this process presents. */
  public X509Certificate certificate() {
    X509KeyManager keys = (X509KeyManager) own[0];
    return keys.getCertificateChain(keys.chooseServerAlias("EC", null, null))[0];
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
      context.init(own, others, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS 1.3, but not this one", e);
    }
  }
}
