package parley.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.grpc.InsecureServerCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.client.base.DaemonThreads;

/** The client tells people what answers at a port where they expect a frontend. */
@Tag("system")
class WrongPortTest {

  @TempDir private static Path folder;
  private static TestCertificate certificate;
  private static Trust authority;
  private static FrontendProxy withTls;

  private AutoCloseable server = () -> {};

  @BeforeAll
  static void startWithTls() throws Exception {
    certificate = TestCertificate.in(folder);
    authority = Trust.in(certificate.pem());
    withTls = new FrontendProxy(TestCertificate.ADDRESS, certificate.forServer());
  }

  @AfterAll
  static void stopWithTls() {
    withTls.close();
  }

  @AfterEach
  void stop() throws Exception {
    server.close();
  }

  private static Optional<String> explain(int port, Trust trust) {
    return WrongPort.explain(new ServerAddress("127.0.0.1", port), trust, Duration.ofSeconds(60));
  }

  private static FrontendProxy plaintext() {
    return new FrontendProxy(TestCertificate.ADDRESS, InsecureServerCredentials.create());
  }

  private int start(HttpServer page) {
    page.start();
    server = () -> page.stop(0);
    return page.getAddress().getPort();
  }

  /** A server that answers one question, and closes each connection that asks another one. */
  private int start(String question, String answer) throws IOException {
    ServerSocket socket = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
    server = socket;
    DaemonThreads.named("answer", () -> answer(socket, question, answer)).start();
    return socket.getLocalPort();
  }

  private static void answer(ServerSocket socket, String question, String answer) {
    while (true) {
      try (Socket client = socket.accept()) {
        byte[] asked = client.getInputStream().readNBytes(question.length());
        if (new String(asked, StandardCharsets.ISO_8859_1).equals(question)) {
          client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        }
      } catch (IOException closed) {
        if (socket.isClosed()) {
          return;
        }
      }
    }
  }

  @Test
  void thePageIsNamedWhateverTheClientSpeaks() throws IOException {
    InetSocketAddress any = new InetSocketAddress("127.0.0.1", 0);
    int port = start(HttpServer.create(any, 0));
    assertThat(explain(port, Trust.ANYBODY))
        .hasValue("port " + port + " is a web page; frontends usually use port 3055");
    assertThat(explain(port, authority))
        .hasValue("port " + port + " is a web page; frontends usually use port 3057");
  }

  @Test
  void thePageIsNamedWhereItSpeaksHttps() throws Exception {
    HttpsServer page = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    page.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    int port = start(page);
    for (Trust trust : new Trust[] {Trust.ANYBODY, authority, Trust.ofThisMachine()}) {
      assertThat(explain(port, trust)).get().asString().contains("is a web page");
    }
  }

  @Test
  void zooKeeperIsNamed() throws IOException {
    int port = start("srvr", "Zookeeper version: 3.9.6");
    assertThat(explain(port, Trust.ANYBODY)).get().asString().contains(" is ZooKeeper; ");
    assertThat(explain(port, authority)).get().asString().contains(" is ZooKeeper; ");
  }

  @Test
  void anythingElseThatAnswersIsNoFrontend() throws Exception {
    String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    int port = start(preface, "<!DOCTYPE HTML>");
    assertThat(explain(port, Trust.ANYBODY)).get().asString().contains("is a web page");
    server.close();
    port = start(preface, "SSH-2.0-OpenSSH\r\n");
    assertThat(explain(port, Trust.ANYBODY)).get().asString().contains("does not speak gRPC");
  }

  @Test
  void aTlsServerWithoutAHandshakeMayBeABusyFrontend() throws IOException {
    int port = start("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "\025\003\003\0\002\002\120");
    assertThat(explain(port, authority)).isEmpty();
  }

  @Test
  void plaintextAndTlsAreToldFromEachOther() {
    assertThat(explain(withTls.address().port(), Trust.ANYBODY))
        .get()
        .asString()
        .contains("speaks TLS");
    try (FrontendProxy plaintext = plaintext()) {
      assertThat(explain(plaintext.address().port(), authority))
          .get()
          .asString()
          .contains("does not speak TLS");
    }
  }

  @Test
  void aCertificateThatNobodyTrustsIsAMistake() {
    assertThat(explain(withTls.address().port(), Trust.ofThisMachine()))
        .get()
        .asString()
        .contains("a certificate that is not trusted here");
  }

  @Test
  void aFrontendMayComeWhereOneAnswersOrNothingDoes() throws Exception {
    assertThat(explain(withTls.address().port(), authority)).isEmpty();
    try (FrontendProxy frontend = plaintext()) {
      assertThat(explain(frontend.address().port(), Trust.ANYBODY)).isEmpty();
      frontend.kill();
      assertThat(explain(frontend.address().port(), Trust.ANYBODY)).isEmpty();
    }
    // A proxy whose servers are all down closes each connection.
    assertThat(explain(start("nothing", ""), Trust.ANYBODY)).isEmpty();
  }
}
