package parley.frontend.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.subethamail.smtp.AuthenticationHandler;
import org.subethamail.smtp.AuthenticationHandlerFactory;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.Session;
import org.subethamail.smtp.server.SessionHandler;
import parley.common.config.MailSettings;
import parley.common.config.Secret;
import parley.frontend.fake.FakeMailServer;
import parley.frontend.fake.LoopbackMailServer;
import parley.frontend.fake.PemFiles;
import parley.frontend.mail.smtp.MailException.Kind;
import parley.frontend.outbound.Network;

/** The client against a real SMTP server. Every host name resolves to loopback. */
@Tag("system")
class SmtpClientTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String PASSWORD = "pässword";
  private static final Mail MAIL = new Mail("7", 0, "ann@example.org", "Hello", "Text", "");

  private static SSLContext trust;

  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final List<String> credentials = new CopyOnWriteArrayList<>();
  private LoopbackMailServer server;
  private String password = "";
  private String tokenEndpoint = "";
  private int deadlineMs = 60_000;

  @BeforeAll
  static void createCertificates(@TempDir Path folder) throws Exception {
    trust = PemFiles.trusting(PemFiles.write(folder, "mail.test").certificate());
    PemFiles.write(folder, "other.test");
  }

  @AfterEach
  void closeResources() throws Exception {
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  @Test
  void mailArrivesWithItsTextAndHeaders() throws Exception {
    String subject = "إعلان جديد 🎉 ".repeat(9).strip();
    String text = "Grüße\n.\n" + "x".repeat(2_000) + "\n";
    String link = FakeMailServer.ORIGIN + "/mail/unsubscribe/ann/1";

    assertThat(plainClient().send(new Mail("7", 86_400_000, MAIL.to(), subject, text, link)))
        .isEqualTo("250 Queued");

    LoopbackMailServer.Received mail = server.mailsTo(MAIL.to()).get(0);
    assertThat(mail.subject()).isEqualTo(subject);
    assertThat(mail.text()).isEqualTo(text);
    MimeMessage message = mail.message();
    assertThat(((InternetAddress) message.getFrom()[0]).getPersonal()).isEqualTo("École, 5b");
    assertThat(message.getSentDate()).hasTime(86_400_000);
    assertThat(message.getAllHeaderLines().asIterator())
        .toIterable()
        .contains(
            "Message-ID: <7@example.org>",
            "Auto-Submitted: auto-generated",
            "X-Auto-Response-Suppress: All",
            "List-Unsubscribe: <" + link + ">",
            "List-Unsubscribe-Post: List-Unsubscribe=One-Click");
  }

  @ParameterizedTest
  @ValueSource(strings = {"smtp", "smtps"})
  void signsInOverTls(String scheme) throws Exception {
    startTlsServer(scheme, "mail.test");
    client(scheme + "://mail.test:" + server.port()).send(MAIL);
    assertThat(credentials).containsExactly("talk:" + PASSWORD);
    assertThat(server.mails()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"smtp,mail.test", "smtps,mail.test", "smtp,other.test", "smtps,other.test"})
  void serverWithWrongNameOrAuthorityGetsNoPassword(String scheme, String certificate)
      throws Exception {
    startTlsServer(scheme, certificate);
    assertThat(outage(client(scheme + "://other.test:" + server.port())))
        .contains("untrusted certificate");
    assertThat(credentials).isEmpty();
  }

  @Test
  void serverWithoutStartTlsGetsNoPassword() {
    start(this::requirePassword);
    assertThat(outage(client("smtp://mail.test:" + server.port()))).contains("STARTTLS");
    assertThat(credentials).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"mistyped,535", "'',530"})
  void wrongOrMissingPasswordNamesTheSetting(String given, String reply) {
    start(this::requirePassword);
    password = given;
    assertThat(outage(client())).contains("(" + reply, "mail.user").doesNotContain("mistyped");
  }

  @Test
  void signsInWithXoauth2() throws Exception {
    startTokenEndpoint(200, "{\"access_token\":\"t0ken\",\"token_type\":\"Bearer\"}");
    start(options -> options.requireAuth().authenticationHandlerFactory(new Xoauth2()));
    client().send(MAIL);
    assertThat(credentials.get(0).split("&"))
        .containsExactlyInAnyOrder(
            "grant_type=client_credentials",
            "client_id=app",
            "client_secret=" + PASSWORD,
            "scope=https://outlook.office365.com/.default");
    assertThat(credentials.get(1)).isEqualTo("user=talk\1auth=Bearer t0ken\1\1");
    assertThat(server.mails()).hasSize(1);
  }

  @Test
  void refusedClientSecretNamesTheSetting() throws Exception {
    startTokenEndpoint(401, "{\"error\":\"invalid_client\"}");
    assertThat(outage(plainClient())).contains("invalid_client", "mail.password");
  }

  @ParameterizedTest
  @CsvSource({
    "ann@example.org, 550 5.1.1 <ANN@example.org> is unknown, UNKNOWN_RECIPIENT",
    "ann@example.org, 550 5.1.10 Not found, UNKNOWN_RECIPIENT",
    "ann@example.org, 450 4.2.0 Greylisted, DEFERRED",
    "ann@example.org, 552 5.2.2 Full, REJECTED",
    "ann@example.org, 421 4.3.2 Shutting down, UNAVAILABLE",
    "ann@example.org, 550 5.1.1 Sender address rejected, UNAVAILABLE",
    "talk@example.org, 550 5.1.1 Unknown sender, UNAVAILABLE",
    "Hello, 550 5.4.5 Daily limit, UNAVAILABLE",
    "Hello, 554 5.2.0 SubmissionQuotaExceededException, UNAVAILABLE",
    "Hello, 451 4.3.0 Later, DEFERRED",
    "Hello, 554 5.7.1 Spam https://talk.example.org/join#c0de, REJECTED"
  })
  void replyDecidesWhatIsRetried(String refused, String reply, Kind kind) throws Exception {
    SmtpClient client = plainClient();
    server.refuse(refused, reply);
    MailException failure = assertThrows(MailException.class, () -> client.send(MAIL));
    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.getMessage())
        .contains(reply.substring(0, 9))
        .doesNotContainIgnoringCase("ann@", "c0de", "\n");

    server.heal();
    client.send(MAIL);
    assertThat(server.mails()).hasSize(1);
  }

  @Test
  void quotedRecipientCannotPassForAnOutage() throws Exception {
    String to = "SendAsDenied@example.org";
    SmtpClient client = plainClient();
    server.refuse(to, "550 5.1.1 <" + to + "> is unknown");

    Mail mail = new Mail("id", 0, to, "Hello", "Text", "");
    assertThat(assertThrows(MailException.class, () -> client.send(mail)).kind())
        .isEqualTo(Kind.UNKNOWN_RECIPIENT);
  }

  @Test
  void connectionIsReusedUntilEitherSideClosesIt() throws Exception {
    List<Socket> connections = new CopyOnWriteArrayList<>();
    SessionHandler recorder =
        new SessionHandler() {
          @Override
          public SessionAcceptance accept(Session session) {
            connections.add(session.getSocket());
            return SessionAcceptance.success();
          }

          @Override
          public void onSessionEnd(Session session) {}
        };
    start(options -> options.sessionHandler(recorder));
    SmtpClient client = client();
    client.send(MAIL);
    client.send(MAIL);
    assertThat(connections).hasSize(1);

    connections.get(0).close();
    client.send(MAIL);
    client.close();
    client.send(MAIL);
    assertThat(connections).hasSize(3);
    assertThat(server.mails()).hasSize(4);
  }

  @Test
  void anotherThreadCanAbortAMail() {
    SmtpClient client = plainClient();
    // A read that is blocked during close() can still receive a reply, so the server withholds it.
    CompletableFuture<Void> reply = new CompletableFuture<>();
    server.beforeReply(mail -> {
      client.close();
      reply.join();
    });
    try {
      assertThat(outage(client)).contains("unavailable").doesNotContain("no reply");
    } finally {
      reply.complete(null);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"smtp", "smtps"})
  void silentServerTimesOut(String scheme) throws Exception {
    deadlineMs = 200;
    try (ServerSocket silent = new ServerSocket(0, 1, LOOPBACK)) {
      assertThat(outage(client(scheme + "://mail.test:" + silent.getLocalPort())))
          .contains("no reply", "mail.server");
    }
  }

  private static String outage(SmtpClient client) {
    MailException failure = assertThrows(MailException.class, () -> client.send(MAIL));
    assertThat(failure.kind()).isEqualTo(Kind.UNAVAILABLE);
    return failure.getMessage();
  }

  private SmtpClient plainClient() {
    start(options -> {});
    return client();
  }

  private SmtpClient client() {
    return client("smtp://127.0.0.1:" + server.port());
  }

  private SmtpClient client(String url) {
    MailSettings settings =
        new MailSettings(
            url,
            "École, 5b <talk@example.org>",
            password.isEmpty() ? "" : "talk",
            new Secret(password),
            tokenEndpoint,
            "app",
            1,
            0,
            FakeMailServer.ORIGIN);
    Network network =
        new Network(name -> List.of(LOOPBACK), uri -> Proxy.NO_PROXY, trust::getSocketFactory);
    SmtpClient client = new SmtpClient(settings, network, deadlineMs);
    resources.push(client);
    return client;
  }

  private void start(Consumer<SMTPServer.Builder> options) {
    server = new LoopbackMailServer(options);
    resources.push(server);
  }

  private void startTlsServer(String scheme, String certificate) throws Exception {
    SSLContext tls = PemFiles.serving(certificate);
    start(options ->
        requirePassword(
            scheme.equals("smtps")
                ? options.serverSocketFactory(tls)
                : options.enableTLS().requireTLS().startTlsSocketFactory(tls, false)));
  }

  private void requirePassword(SMTPServer.Builder options) {
    password = PASSWORD;
    options
        .requireAuth()
        .authenticationHandlerFactory(
            new EasyAuthenticationHandlerFactory((user, given, context) -> {
              credentials.add(user + ":" + given);
              if (!given.equals(PASSWORD)) {
                throw new LoginFailedException();
              }
            }));
  }

  private void startTokenEndpoint(int status, String json) throws Exception {
    HttpServer endpoint = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    endpoint.createContext(
        "/token",
        exchange -> {
          credentials.add(
              URLDecoder.decode(
                  new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8));
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(status, json.length());
          exchange.getResponseBody().write(json.getBytes(UTF_8));
          exchange.close();
        });
    endpoint.start();
    resources.push(() -> endpoint.stop(0));
    tokenEndpoint = "http://127.0.0.1:" + endpoint.getAddress().getPort() + "/token";
    password = PASSWORD;
  }

  /** Also offers LOGIN, which the client must not choose. */
  private final class Xoauth2 implements AuthenticationHandlerFactory, AuthenticationHandler {
    @Override
    public List<String> getAuthenticationMechanisms() {
      return List.of("LOGIN", "XOAUTH2");
    }

    @Override
    public AuthenticationHandler create() {
      return this;
    }

    @Override
    public Optional<String> auth(String line, MessageContext context) {
      credentials.add(
          new String(Base64.getDecoder().decode(line.replace("AUTH XOAUTH2 ", "")), UTF_8));
      return Optional.empty();
    }

    @Override
    public Object getIdentity() {
      return "talk";
    }
  }
}
