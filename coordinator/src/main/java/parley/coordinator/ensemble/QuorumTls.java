package parley.coordinator.ensemble;

import java.util.Properties;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import parley.coordinator.tls.HostCredentials;

/**
 * Gives this process's certificate to ZooKeeper, which creates an instance of this class by its
 * name. So ZooKeeper needs no file with a key, and no password in a setting.
 */
public final class QuorumTls implements Supplier<SSLContext> {
  /** One for the whole process, as in ZooKeeper. */
  private static volatile SSLContext context;

  /** For ZooKeeper. */
  public QuorumTls() {}

  /** Makes a peer with these settings speak TLS with the others, and nothing else. */
  static void use(HostCredentials credentials, Properties peer) {
    context = credentials.forSockets();
    peer.setProperty("sslQuorum", "true");
    peer.setProperty("ssl.quorum.context.supplier.class", QuorumTls.class.getName());
    // The cluster's key has signed the certificates of its hosts. They all have the same name, and
    // no address.
    peer.setProperty("ssl.quorum.hostnameVerification", "false");
    // A host without a key sends nothing that could be recognised. Others wait meanwhile.
    peer.setProperty("ssl.quorum.handshakeDetectionTimeoutMillis", "1000");
  }

  @Override
  public SSLContext get() {
    return context;
  }
}
