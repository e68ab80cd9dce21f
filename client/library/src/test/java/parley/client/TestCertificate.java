package parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A certificate for {@link #ADDRESS} that signs itself, with its key. */
public record TestCertificate(Path pem, KeyManager[] keys) {
  public static final String ADDRESS = "127.0.0.1";

  private static final String PASSWORD = "secret";

  /** Makes a certificate with the JDK's own tool, which takes a second. */
  public static TestCertificate in(Path folder) throws Exception {
    Path store = folder.resolve("keys.p12");
    String keytool =
        "%s/bin/keytool -J-XX:TieredStopAtLevel=1 -genkeypair -alias own -keyalg EC -dname CN=a"
            + " -ext san=ip:%s -keystore %s -storepass %s";
    String[] command =
        keytool.formatted(System.getProperty("java.home"), ADDRESS, store, PASSWORD).split(" ");
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream file = Files.newInputStream(store)) {
      keys.load(file, PASSWORD.toCharArray());
    }
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, PASSWORD.toCharArray());
    Path pem = Files.writeString(folder.resolve("authority.pem"), pem(keys.getCertificate("own")));
    return new TestCertificate(pem, managers.getKeyManagers());
  }

  /** Writes a certificate as people save it. */
  static String pem(Certificate certificate) throws Exception {
    byte[] line = "\n".getBytes(StandardCharsets.US_ASCII);
    return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
        .formatted(Base64.getMimeEncoder(64, line).encodeToString(certificate.getEncoded()));
  }

  /** Returns what a gRPC server needs to speak TLS. */
  public ServerCredentials forServer() {
    return TlsServerCredentials.newBuilder().keyManager(keys).build();
  }

  /** Returns what a server of the JDK needs to speak TLS. */
  SSLContext context() throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys, null, null);
    return context;
  }
}
