package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A certificate for 127.0.0.1 that vouches for itself, and its key, as operators have them. */
public record PemFiles(Path certificate, Path key) {
  /** How long each certificate is valid from now on. */
  public static final int DAYS = 45;

  private static final String PASSWORD = "secret";

  /** By name: the JDK's keytool, which makes them, takes a second. */
  private static final Map<String, KeyStore> MADE = new HashMap<>();

  /**
   * Writes both files. Those of one name are always the same.
   *
   * @param hosts the certificate's DNS names. Without any, its own name counts as one
   */
  public static synchronized PemFiles write(Path folder, String name, String... hosts)
      throws Exception {
    if (!MADE.containsKey(name)) {
      MADE.put(name, make(folder.resolve(name + ".p12"), name, hosts));
    }
    KeyStore made = MADE.get(name);
    return new PemFiles(
        write(
            folder.resolve(name + ".pem"), "CERTIFICATE", made.getCertificate("own").getEncoded()),
        write(
            folder.resolve(name + ".key"),
            "PRIVATE KEY",
            made.getKey("own", PASSWORD.toCharArray()).getEncoded()));
  }

  private static KeyStore make(Path store, String name, String... hosts) throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin/keytool").toString();
    String options =
        "-genkeypair -keyalg EC -alias own -validity %d -dname CN=%s -ext san=ip:127.0.0.1"
                .formatted(DAYS, name)
            + Stream.of(hosts).map(host -> ",dns:" + host).collect(Collectors.joining())
            + " -storepass %s -keystore".formatted(PASSWORD);
    List<String> command = new ArrayList<>(List.of(keytool));
    command.addAll(List.of(options.split(" ")));
    command.add(store.toString());
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
  }

  private static Path write(Path file, String kind, byte[] content) throws Exception {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return Files.writeString(
        file, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(kind, text));
  }

  /** Returns TLS settings for a server with the certificate that was written under this name. */
  public static synchronized SSLContext serving(String name) throws Exception {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(MADE.get(name), PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  /** Returns TLS settings for a client that trusts only this certificate. */
  public static SSLContext trusting(Path trusted) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry(
        "trusted",
        CertificateFactory.getInstance("X.509").generateCertificate(Files.newInputStream(trusted)));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
