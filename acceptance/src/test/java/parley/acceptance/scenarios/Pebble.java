package parley.acceptance.scenarios;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import parley.acceptance.cluster.ProgressWait;

/**
 * The authority that Let's Encrypt offers for tests, with a DNS server of its own: nobody else is
 * ever asked for a certificate. Both run beside the clients, until this is closed.
 */
final class Pebble implements AutoCloseable {
  private static final String PASSWORD = "secret";
  private static final int PORT = 14_000;
  private static final int OWN_PORT = 14_001;
  private static final String ACCOUNT_KEY = "zWNDZM6eQGHWpSRTPal5eIUYFTu7EajVIoguysqZ9wG4";
  private static final int DNS_PORT = 8_053;
  private static final int DNS_MANAGEMENT_PORT = 8_056;

  private final Path folder;
  private final String address;
  private final Process dns;
  private Process authority;
  private PebbleGate gate;

  /**
   * Starts the DNS server.
   *
   * @param host any address that hosts have
   */
  Pebble(Path folder, String host) throws IOException, InterruptedException {
    this.folder = folder;
    try (DatagramSocket towardsHost = new DatagramSocket()) {
      towardsHost.connect(new InetSocketAddress(host, DNS_PORT));
      address = towardsHost.getLocalAddress().getHostAddress();
    }
    makeCertificate();
    dns =
        start(
            "pebble-challtestsrv -dns01 127.0.0.1:%d -management 127.0.0.1:%d -defaultIPv6= -http01= -https01= -tlsalpn01="
                .formatted(DNS_PORT, DNS_MANAGEMENT_PORT));
  }

  /** Whether its programs are there; Debian's package {@code pebble} has them. */
  static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(":"))
        .anyMatch(path -> Files.isExecutable(Path.of(path, "pebble-challtestsrv")));
  }

  /** The settings of an operator who has an account there. */
  static String account() {
    return "https.account.id=kid-1\nhttps.account.secret=%s\n".formatted(ACCOUNT_KEY);
  }

  /** Returns shell commands that make this the authority in a parley.conf. */
  String configure(String file) {
    return "sed -i -E '/^https.(authority|account)/d' %1$s; echo '%2$shttps.authority=%3$s' >>%1$s"
        .formatted(file, account(), directory());
  }

  /** Returns the PEM certificate of its ACME server. */
  Path certificate() {
    return folder.resolve("certificate.pem");
  }

  /** Where its ACME server is. */
  String directory() {
    return "https://%s:%d/dir".formatted(address, PORT);
  }

  /** The options by which a JVM trusts that server. */
  String javaOptions() {
    return "-Djavax.net.ssl.trustStore=%s -Djavax.net.ssl.trustStorePassword=%s"
        .formatted(folder.resolve("pebble.p12"), PASSWORD);
  }

  /** Starts the authority, with a new root; its certificates live for so long. */
  void start(int lifeSeconds) throws IOException, GeneralSecurityException {
    String settings =
        """
        {"pebble": {"listenAddress": "%s:%d", "certificate": "%s", "privateKey": "%s",
                    "httpPort": 80, "tlsPort": 443, "certificateValidityPeriod": %d,
                    "externalAccountBindingRequired": true,
                    "externalAccountMACKeys": {"kid-1": "%s"}}}
        """;
    Path file = folder.resolve("pebble.json");
    Files.writeString(
        file,
        settings.formatted(
            address,
            OWN_PORT,
            folder.resolve("certificate.pem"),
            folder.resolve("key.pem"),
            lifeSeconds,
            ACCOUNT_KEY));
    authority = start("pebble -config %s -dnsserver 127.0.0.1:%d".formatted(file, DNS_PORT));
    gate =
        new PebbleGate(
            new InetSocketAddress(address, PORT), new InetSocketAddress(address, OWN_PORT), tls());
  }

  /** Lets a name lead to some addresses; the authority looks at the first one only. */
  void setAddresses(String name, List<String> addresses, ProgressWait patience) {
    String all = addresses.stream().map("\"%s\""::formatted).collect(Collectors.joining(","));
    URI management = URI.create("http://127.0.0.1:%d/add-a".formatted(DNS_MANAGEMENT_PORT));
    HttpRequest request =
        HttpRequest.newBuilder(management)
            .POST(
                BodyPublishers.ofString(
                    "{\"host\":\"%s\",\"addresses\":[%s]}".formatted(name, all)))
            .build();
    patience.await(
        "the DNS server knows the name",
        () ->
            HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode()
                == 200);
  }

  private Process start(String command) throws IOException {
    String[] words = command.split(" ");
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(words[0] + ".log").toFile());
    // It would wait at random, and take old proofs half of the time.
    builder.environment().putAll(Map.of("PEBBLE_VA_NOSLEEP", "1", "PEBBLE_AUTHZREUSE", "0"));
    return builder.start();
  }

  private void makeCertificate() throws IOException, InterruptedException {
    Path store = folder.resolve("pebble.p12");
    List<String> keytool = new ArrayList<>();
    keytool.add(Path.of(System.getProperty("java.home"), "bin/keytool").toString());
    keytool.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", "own", "-dname", "CN=pebble"));
    keytool.addAll(List.of("-ext", "san=ip:" + address, "-validity", "365"));
    keytool.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    if (new ProcessBuilder(keytool).inheritIO().start().waitFor() != 0) {
      throw new IOException("keytool has made no certificate for " + address);
    }
    try {
      KeyStore made = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
      write("certificate.pem", "CERTIFICATE", made.getCertificate("own").getEncoded());
      write("key.pem", "PRIVATE KEY", made.getKey("own", PASSWORD.toCharArray()).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IOException("what keytool has made cannot be read", e);
    }
  }

  private SSLContext tls() throws IOException, GeneralSecurityException {
    char[] password = PASSWORD.toCharArray();
    KeyStore store = KeyStore.getInstance(folder.resolve("pebble.p12").toFile(), password);
    KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
    own.init(store, password);
    TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
    return tls;
  }

  private void write(String file, String kind, byte[] content) throws IOException {
    Files.writeString(
        folder.resolve(file),
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(kind, Base64.getMimeEncoder().encodeToString(content)));
  }

  @Override
  public void close() throws IOException {
    dns.destroyForcibly().onExit().join();
    if (gate != null) {
      gate.close();
    }
    if (authority != null) {
      authority.destroyForcibly().onExit().join();
    }
  }
}
