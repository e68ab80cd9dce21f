package parley.frontend.trust;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Checks servers on the Internet by the authorities that Java trusts. The JVM's default cannot do
 * that: services start without any authority ({@code scripts/jvm/service.options}). Thread-safe.
 */
public final class WebTrust {
  private static final String LIST = "javax.net.ssl.trustStore";

  private static SSLContext context;

  private WebTrust() {}

  /**
   * Returns the context for connections to such servers. The first call reads the list.
   *
   * @throws IOException if the list cannot be read
   */
  public static synchronized SSLContext context() throws IOException {
    if (context == null) {
      try {
        context = read();
      } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
        throw new IOException("Java's list of trusted authorities cannot be read", e);
      }
    }
    return context;
  }

  private static SSLContext read() throws GeneralSecurityException, IOException {
    if (!System.getProperty(LIST, "").equals("NONE")) {
      return SSLContext.getDefault(); // An operator has named another list.
    }
    Path list = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(KeyStore.getInstance(list.toFile(), "changeit".toCharArray()));
    SSLContext made = SSLContext.getInstance("TLS");
    made.init(null, trusted.getTrustManagers(), null);
    return made;
  }
}
