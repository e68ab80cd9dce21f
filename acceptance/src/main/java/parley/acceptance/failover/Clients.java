package parley.acceptance.failover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;

/** Starts and ends the five clients, each with an account of its own. For one thread. */
final class Clients implements AutoCloseable {
  private static final String ORIGIN = "https://" + NameServer.NAME;
  private static final String PYTHON = "/usr/bin/python3";
  private static final String PASSWORD = "only for the laboratory";

  private final Path folder;
  private final Path libraries;
  private final NameServer dns;
  private final List<ClientProcess> processes = new ArrayList<>();

  /** The build copies each version of OkHttp into a folder in {@code libraries}. */
  Clients(Path folder, Path libraries, NameServer dns) {
    this.folder = folder;
    this.libraries = libraries;
    this.dns = dns;
  }

  static boolean areInstalled() {
    return Stream.of(
            Chromium.PROGRAM, "/usr/bin/openssl", "/usr/lib/python3/dist-packages/requests")
        .map(Path::of)
        .allMatch(Files::exists);
  }

  /** Creates a certificate that the clients trust, and returns the settings that serve it. */
  String createCertificate() throws IOException, InterruptedException {
    Path key = folder.resolve("key.pem");
    CommandRun.start(
            List.of(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=" + NameServer.NAME,
                "-addext",
                "subjectAltName=DNS:" + NameServer.NAME,
                "-keyout",
                key.toString(),
                "-out",
                certificate().toString()),
            folder)
        .awaitSuccess(Duration.ofMinutes(1));
    try (InputStream in = Files.newInputStream(certificate());
        OutputStream out = Files.newOutputStream(trustStore())) {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setCertificateEntry(
          "parley", CertificateFactory.getInstance("X.509").generateCertificate(in));
      store.store(out, PASSWORD.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot write " + trustStore(), e);
    }
    return "https.port=443\ntls.certificate=%s\ntls.key=%s\n".formatted(certificate(), key);
  }

  /** Returns the clients by name. */
  Map<String, Client> start(LocalCluster hosts) throws IOException, InterruptedException {
    Map<String, Client> clients = new LinkedHashMap<>();
    try (ParleyClient parley =
        ParleyClient.connect(hosts.frontends(), Laboratory.PLAINTEXT_CLIENT)) {
      // The timeouts are those of Mastodon for Android, and of Tusky.
      clients.put("OkHttp 3.14", okHttp("okhttp3", token(parley, "ann"), 60, 60));
      clients.put("OkHttp 4.12", okHttp("okhttp4", token(parley, "bob"), 10, 30));
      List<String> python =
          List.of(
              PYTHON,
              extract("requests_app.py"),
              ORIGIN,
              token(parley, "cat"),
              certificate().toString());
      clients.put("requests", new Client.OfApp(launch(python)));
      clients.put(
          "Chromium",
          new Chromium(
              launch(Chromium.command(folder.resolve("profile"))), ORIGIN, token(parley, "dan")));
      ParleyClient.await(parley.createUser("eve"));
      String target = NameServer.NAME + ":" + hosts.frontend(1).port();
      clients.put("hw2", java("lib", Hw2App.class.getName(), target, "eve"));
    } catch (ParleyException e) {
      throw new IOException("cannot create the accounts: " + e.getMessage(), e);
    }
    return clients;
  }

  private static String token(ParleyClient parley, String user)
      throws ParleyException, InterruptedException {
    ParleyClient.await(parley.accounts().create(user, PASSWORD));
    return ParleyClient.await(parley.accounts().signIn(user, PASSWORD, "laboratory"));
  }

  private Client okHttp(String version, String token, int connectSeconds, int readSeconds)
      throws IOException {
    return java(
        version,
        extract("OkHttpApp.java"),
        ORIGIN,
        token,
        Integer.toString(connectSeconds),
        Integer.toString(readSeconds));
  }

  private Client java(String library, String... mainAndArguments) throws IOException {
    Stream<String> java =
        Stream.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            // Standard output carries the replies.
            "-Xlog:disable",
            // Each trial publishes another order of addresses.
            "-Dsun.net.inetaddr.ttl=0",
            "-Djavax.net.ssl.trustStore=" + trustStore(),
            "-Djavax.net.ssl.trustStorePassword=" + PASSWORD,
            "-cp",
            "%1$s/%2$s/*:%1$s/lib/*".formatted(libraries, library));
    return new Client.OfApp(launch(Stream.concat(java, Stream.of(mainAndArguments)).toList()));
  }

  private ClientProcess launch(List<String> command) throws IOException {
    ClientProcess process = new ClientProcess(dns.resolving(command), folder);
    processes.add(process);
    return process;
  }

  private String extract(String resource) throws IOException {
    Path file = Files.createTempDirectory(folder, "source").resolve(resource);
    try (InputStream source = Clients.class.getResourceAsStream(resource)) {
      Files.copy(source, file);
    }
    return file.toString();
  }

  private Path certificate() {
    return folder.resolve("certificate.pem");
  }

  private Path trustStore() {
    return folder.resolve("trusted.p12");
  }

  @Override
  public void close() {
    processes.forEach(ClientProcess::close);
  }
}
