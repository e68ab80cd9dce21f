package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;
import static parley.frontend.fake.PemFiles.DAYS;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.Settings;
import parley.frontend.fake.Browser;
import parley.frontend.fake.Ends;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.LogLines;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.PemFiles;
import parley.frontend.fake.RawHttp;
import parley.frontend.https.Challenges;
import parley.frontend.https.Port80;
import parley.frontend.https.PublicCertificate;
import parley.frontend.replicas.OwnHost;
import parley.proto.v1.Cluster;
import parley.proto.v1.ParleyGrpc;

/** Clients see a host's newest certificate, by gRPC and by HTTP. */
@Tag("system")
class PublicCertificateTest {
  private static final int PATIENCE_S = 40;
  private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

  @TempDir Path folder;
  private PemFiles files;
  private PublicCertificate certificate;
  private FakeStore store;
  private Frontend frontend;

  /** Another problem of the host; empty for none. */
  private volatile String trouble = "";

  @BeforeEach
  void start() throws Exception {
    files = PemFiles.write(folder, "first");
    certificate = new PublicCertificate(files.certificate(), files.key());
    certificate.takeIfNew();
    store = Loopback.store();
    frontend = frontend(Settings.defaults(), Optional.empty());
  }

  private Frontend frontend(Settings settings, Optional<HttpsPorts> ports) throws IOException {
    return new Frontend(
        1,
        store.addresses(),
        store.addresses().keySet(),
        ANY_PORT,
        ANY_PORT,
        settings,
        FakeCluster.filesWithoutClips(folder),
        "",
        new Tls(Tls.NONE.stores(), Tls.NONE.hostName(), Optional.of(certificate), ports),
        answer -> answer.accept(new OwnHost.View(trouble)),
        new Ends(new ArrayList<>()));
  }

  @AfterEach
  void stop() {
    frontend.close();
    store.close();
  }

  @Test
  void renewedFilesAreTakenWithoutARestartAndHalfRenewedOnesAreNot() throws Exception {
    Path first = Files.copy(files.certificate(), folder.resolve("trusted.pem"));
    PemFiles second = PemFiles.write(folder, "second");
    assertServes(first);
    assertThatThrownBy(() -> askByGrpc(second.certificate()))
        .isInstanceOf(StatusRuntimeException.class);
    assertThatThrownBy(() -> askByHttp(second.certificate(), "/livez"))
        .isInstanceOf(SSLException.class);

    replace(files.certificate(), second.certificate());
    certificate.renew();
    assertServes(first);

    replace(files.key(), second.key());
    certificate.renew();
    assertServes(second.certificate());
    assertThatThrownBy(() -> askByGrpc(first)).isInstanceOf(StatusRuntimeException.class);
  }

  @Test
  void httpsStandsBesidePlaintextAndWaitsForItsCertificate() throws Exception {
    frontend.close();
    Path later = folder.resolve("later.pem");
    certificate = new PublicCertificate(later, files.key());
    HttpsPorts ports = startWithHttps(ANY_PORT);
    Browser plain = Loopback.browser(frontend.webPort());
    assertThat(plain.get("/livez").body()).isEqualTo("ok\n");
    assertThat(
            Loopback.browser(port(ports.httpOpened()))
                .get("/livez")
                .headers()
                .firstValue("location"))
        .contains("https://127.0.0.1/livez");
    await().until(() -> plain.get("/readyz").statusCode() == 200);
    certificate.renew();
    await()
        .until(
            () -> plain.get("/v1/cluster").body(),
            answer -> answer.contains("refuse it: %s does not exist".formatted(later)));
    assertThat(ports.httpsOpened()).isNotDone();

    Files.copy(files.certificate(), later);
    certificate.renew();
    int https = port(ports.httpsOpened());
    assertThat(askByHttp(files.certificate(), https, "/")).contains("<html");
    askByGrpc(files.certificate());
  }

  @Test
  void loneHostResetsAndRefusesHttpsUntilItServesAgain() throws Exception {
    frontend.close();
    HttpsPorts ports = startWithHttps(ANY_PORT);
    int https = port(ports.httpsOpened());
    try (Socket app =
            PemFiles.trusting(files.certificate())
                .getSocketFactory()
                .createSocket("127.0.0.1", https);
        RawHttp operator = new RawHttp(frontend.webPort())) {
      app.setSoTimeout(1_000 * PATIENCE_S);
      ((SSLSocket) app).startHandshake();
      store.dethrone();
      store.stop(2);
      store.stop(3);

      assertThatThrownBy(() -> app.getInputStream().read()).hasMessageContaining("reset");
      await()
          .until(
              () -> catchThrowable(() -> new RawHttp(https).close()) instanceof ConnectException);
      assertThat(operator.send("GET /readyz HTTP/1.1\n\n").readAnswer()).startsWith("HTTP/1.1 503");
      assertThat(Loopback.browser(port(ports.httpOpened())).get("/").statusCode()).isEqualTo(307);
      askByGrpc(files.certificate());
    }

    store.changePrimary(1);
    await()
        .ignoreException(ConnectException.class)
        .until(() -> askByHttp(files.certificate(), https, "/readyz").equals("ok\n"));
  }

  private HttpsPorts startWithHttps(InetSocketAddress http) throws IOException {
    HttpsPorts ports =
        new HttpsPorts(
            ANY_PORT, http, new Port80(new Challenges(folder, List.of()), "https://%s"::formatted));
    frontend = frontend(FakeCluster.settings("httpsPort", 443), Optional.of(ports));
    return ports;
  }

  private static int port(Future<Integer> opened) throws Exception {
    return opened.get(PATIENCE_S, TimeUnit.SECONDS);
  }

  @Test
  void hostServesWithoutPort80UntilAnotherProgramFreesIt() throws Exception {
    frontend.close();
    try (LogLines log = new LogLines(HttpsPorts.class)) {
      HttpsPorts ports;
      int taken;
      String reason;
      // At 127.0.0.1, an outgoing connection could take the port when it is free.
      try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.81.0.1"))) {
        taken = other.getLocalPort();
        reason =
            "ertificates and HTTPS wait until port %d can be opened: another program listens there; end it (ss -ltnp)"
                .formatted(taken);
        ports = startWithHttps((InetSocketAddress) other.getLocalSocketAddress());
        await().until(() -> problem().equals("c" + reason));
      }
      assertThat(port(ports.httpOpened())).isEqualTo(taken);
      await().until(() -> problem().isEmpty());
      assertThat(log.get()).containsExactly("C" + reason, "Port %d is open now.".formatted(taken));
    }
  }

  private String problem() {
    try (ParleyClient client = new ParleyClient(Loopback.channel(frontend.port()))) {
      return host(client).getProblem();
    }
  }

  @Test
  void filesThatCannotBeUsedAreToldOfOnceAndTriedUntilTheyCan() throws Exception {
    byte[] right = Files.readAllBytes(files.key());
    replace(files.key(), PemFiles.write(folder, "second").key());
    assertThat(logOf(3)).singleElement().asString().contains(files.key() + " is not the key of ");
    Files.write(files.key(), right);
    assertThat(logOf(3)).singleElement().asString().startsWith("New clients are shown ");
  }

  @Test
  void keyThatOnlyRootMayReadIsToldOfWithTheUsersName() throws Exception {
    replace(files.key(), files.key());
    Files.setPosixFilePermissions(files.key(), Set.of());
    assumeThat(Files.isReadable(files.key())).as("root may read everything").isFalse();
    assertThat(logOf(3))
        .singleElement()
        .asString()
        .endsWith(
            "%s cannot be read: permission denied for the user %s"
                .formatted(files.key(), System.getProperty("user.name")));
  }

  /** Returns the lines that are logged while the host looks at its files so many times. */
  private List<String> logOf(int looks) {
    try (LogLines log = new LogLines(PublicCertificate.class)) {
      for (int i = 0; i < looks; i++) {
        certificate.renew();
      }
      return log.get();
    }
  }

  @Test
  void certificateThatExpiresSoonIsAWarning() {
    long expiresMs = certificate.expiresMs();
    long day = TimeUnit.DAYS.toMillis(1);
    LocalDate date = LocalDate.ofInstant(Instant.ofEpochMilli(expiresMs), ZoneOffset.UTC);
    assertThat(certificate.warning(0)).isEmpty();
    assertThat(certificate.warning(expiresMs - DAYS * day / 4 - 1)).isEmpty();
    assertThat(certificate.warning(expiresMs - DAYS * day / 4))
        .isEqualTo("its certificate expires on %s: renew it", date);
    assertThat(certificate.warning(expiresMs + day))
        .startsWith("its certificate expired on %s, ".formatted(date));
  }

  @Test
  void metricHasAQuarterOfTheLifetimeAsItsThreshold() throws Exception {
    assertThat(askByHttp(files.certificate(), "/metrics").lines())
        .filteredOn(line -> line.startsWith("parley_certificate_warning_seconds "))
        .map(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
        .containsExactly(TimeUnit.DAYS.toSeconds(DAYS) / 4.0);
  }

  @Test
  void metricSaysWhenTheCertificateExpires() throws Exception {
    String told =
        askByHttp(files.certificate(), "/metrics")
            .lines()
            .filter(line -> line.startsWith("parley_certificate_expiry_timestamp_seconds "))
            .findFirst()
            .orElseThrow();
    assertThat(1_000 * Double.parseDouble(told.split(" ")[1])).isEqualTo(certificate.expiresMs());
  }

  @Test
  void hostTellsOfItsCertificateWhileNothingWorseIsWrong() {
    // The frontend adds the time that has passed since the last status.
    store.setTime(certificate.expiresMs() - TimeUnit.DAYS.toMillis(1));
    try (ParleyClient client = new ParleyClient(Loopback.channel(frontend.port()))) {
      Cluster.Host warned =
          await()
              .until(
                  () -> host(client),
                  host -> host.getProblem().startsWith("its certificate expires on "));
      assertThat(warned.getRole()).isEqualTo("primary");
      trouble = "the disk is full";
      await().until(() -> host(client).getProblem().equals(trouble));
    }
  }

  private static Cluster.Host host(ParleyClient client) {
    return client.call(ParleyGrpc.getGetClusterMethod(), "").getHosts(0);
  }

  private void assertServes(Path trusted) throws Exception {
    askByGrpc(trusted);
    assertThat(askByHttp(trusted, "/livez")).isEqualTo("ok\n");
  }

  private void askByGrpc(Path trusted) throws IOException {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(
                "127.0.0.1",
                frontend.ports().tlsPort(),
                TlsChannelCredentials.newBuilder().trustManager(trusted.toFile()).build())
            .build();
    try {
      HealthGrpc.newBlockingStub(channel)
          .withDeadlineAfter(PATIENCE_S, TimeUnit.SECONDS)
          .check(HealthCheckRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }
  }

  private String askByHttp(Path trusted, String path) throws Exception {
    return askByHttp(trusted, frontend.webPort(), path);
  }

  private static String askByHttp(Path trusted, int port, String path) throws Exception {
    URI page = URI.create("https://127.0.0.1:%d%s".formatted(port, path));
    return HttpClient.newBuilder()
        .sslContext(PemFiles.trusting(trusted))
        .build()
        .send(HttpRequest.newBuilder(page).build(), BodyHandlers.ofString())
        .body();
  }

  /** As a tool does that renews certificates, however coarse the file system's times are. */
  private static void replace(Path file, Path by) throws IOException {
    Files.write(file, Files.readAllBytes(by));
    Files.setLastModifiedTime(file, FileTime.from(Instant.parse("2030-01-01T00:00:00Z")));
  }
}
