package parley.frontend.push;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.BugCheck;
import parley.frontend.fake.PemFiles;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.OutboundClient;
import parley.frontend.push.Answer.Kind;

/**
 * The client survives whatever the other end of its connection does. The test plays that end, at a
 * loopback port of its own. It looks up no name.
 */
@Timeout(120)
@Tag("system")
class PushClientTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int PATIENT_MS = 60_000;
  private static final String CREATED = "HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\nok";

  @AutoClose private final ServerSocket server = new ServerSocket(0, 10, LOOPBACK);
  private final String own = "127.0.0.1:" + server.getLocalPort();
  private final String named = "ntfy.example.net:" + server.getLocalPort();
  private final ClusterPushKey key = new ClusterPushKey(ClusterPushKey.draw());
  private Proxy proxy = Proxy.NO_PROXY;
  private SSLSocketFactory trust = (SSLSocketFactory) SSLSocketFactory.getDefault();
  private Network.Resolver names = name -> List.of(LOOPBACK);

  PushClientTest() throws IOException {
    server.setSoTimeout(PATIENT_MS);
  }

  private Network network() {
    return new Network(names, any -> proxy, () -> trust);
  }

  private PushClient client(int deadlineMs) {
    Set<String> local = Set.of("http://" + own, "https://" + own, "https://" + named);
    return new PushClient(new PushSettings(true, local, Optional.empty()), network(), deadlineMs);
  }

  private CompletableFuture<Answer> send(PushClient client, String endpoint) {
    Subscription subscription =
        new Subscription(
            endpoint,
            ClusterPushKey.draw().publicKey(),
            ByteString.copyFrom(new byte[Subscription.AUTH_BYTES]),
            true,
            List.of(),
            "all",
            "https://talk.example.org",
            false);
    PushMessage message =
        new PushMessage(
            1, "mention", Text.verbatim("Hello"), Text.verbatim(""), "/", "/", "", true);
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    client.send(
        new PushRequest(key, Optional.empty(), subscription, "", message, Language.ENGLISH, 0),
        answer::complete);
    return answer;
  }

  /** Reads a whole request, answers it, and returns its first line. */
  private static String answer(Socket socket, String answer) throws IOException {
    socket.setSoTimeout(PATIENT_MS);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
    String first = in.readLine();
    int length = 0;
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      if (line.startsWith("Content-Length: ")) {
        length = Integer.parseInt(line.substring(line.indexOf(' ') + 1));
      }
    }
    assertThat(in.skip(length)).isEqualTo(length);
    socket.getOutputStream().write(answer.getBytes(ISO_8859_1));
    return first;
  }

  @Test
  void connectionIsUsedAgainAndReplacedWhenItHasEnded() throws Exception {
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> first = send(client, "http://" + own + "/a?b");
      try (Socket socket = server.accept()) {
        assertThat(answer(socket, "HTTP/1.1 100 Continue\r\n\r\n" + CREATED))
            .isEqualTo("POST /a?b HTTP/1.1");
        assertThat(first.get().kind()).isEqualTo(Kind.ACCEPTED);
        CompletableFuture<Answer> second = send(client, "http://" + own + "/a");
        answer(socket, "HTTP/1.1 429 \r\nretry-after: 7\r\nContent-Length: 0\r\n\r\n");
        assertThat(second.get().waitMs()).hasValue(7_000);
      }
      CompletableFuture<Answer> third = send(client, "http://" + own + "/a");
      try (Socket socket = server.accept()) {
        answer(socket, CREATED);
        assertThat(third.get().kind()).isEqualTo(Kind.ACCEPTED);
      }
    }
  }

  @Test
  void messageBeyondTheQueueIsToldToComeLaterAndAllOthersAreTried() throws Exception {
    CompletableFuture<Void> lookUpEnds = new CompletableFuture<>();
    names =
        name -> {
          lookUpEnds.join();
          throw new UnknownHostException(name);
        };
    try (PushClient client = client(PATIENT_MS)) {
      List<CompletableFuture<Answer>> taken =
          Stream.generate(() -> send(client, "http://" + own + "/a"))
              .limit(2L * PushClient.AT_ONCE)
              .toList();
      CompletableFuture<Answer> further = send(client, "http://" + own + "/a");
      boolean isAnsweredAtOnce = further.isDone();
      lookUpEnds.complete(null);

      assertThat(isAnsweredAtOnce).isTrue();
      assertThat(further.get().kind()).isEqualTo(Kind.LATER);
      assertThat(taken).extracting(answer -> answer.join().kind()).containsOnly(Kind.SILENCE);
    }
  }

  @Test
  void aBugFailsOneMessageAndIsReported() throws Exception {
    names =
        name -> {
          throw new IllegalStateException("injected");
        };
    try (PushClient client = client(PATIENT_MS)) {
      assertThat(send(client, "http://" + own + "/a").get().kind()).isEqualTo(Kind.UNSENT);
    }
    BugCheck.expect(1);
  }

  @Test
  void endlessAndWrongAnswersAreNotReadToTheirEnd() throws Exception {
    assertThat(answered("HTTP/1.1 201 x\r\nContent-Length: 9999999999\r\n\r\n").kind())
        .isEqualTo(Kind.ACCEPTED);
    assertThat(answered("HTTP/1.1 400 x\r\nTransfer-Encoding: chunked\r\n\r\n").kind())
        .isEqualTo(Kind.REFUSED);
    assertThat(answered("HTTP/1.1 201 x\r\n" + "a: b\r\n".repeat(3_000)).why())
        .contains("too many headers");
    assertThat(answered("220 mail ready\r\n").why()).contains("no HTTP");
    assertThat(answered("HTTP/1.1 100 x\r\n\r\n".repeat(1_000)).why()).contains("too many headers");
    assertThat(answered("HTTP/1.1 101 x\r\nUpgrade: TLS/1.2\r\n\r\n").why()).contains("no HTTP");
    assertThat(answered("/secret", "POST /secret HTTP/1.1\r\n").why()).doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 11\r\n\r\nBadJwtToken",
        "Content-Length: 500\r\n\r\nBadJwtToken",
        "Connection: close\r\n\r\n<html>\n<h1>BadJwtToken</h1>\n</html>",
        "Transfer-Encoding: chunked\r\n\r\n3\r\nBad\r\n8;a=b\r\nJwtToken\r\n0\r\n\r\n",
        "X-WNS-Error-Description: BadJwtToken\r\nContent-Length: 0\r\n\r\n"
      })
  void refusalHasTheReasonOfTheService(String rest) throws Exception {
    assertThat(answered("HTTP/1.1 403 Forbidden\r\n" + rest).why())
        .isEqualTo("status 403: BadJwtToken");
  }

  @Test
  void reasonIsOneShortPrintableLineWithoutSecrets() throws Exception {
    String body =
        "no push to /push/AbCd1234?k=s3\r\n\u001b[2J for AbCd1234 with k=%s, %s"
            .formatted(key.publicText(), "sorry ".repeat(1_000));

    String why =
        answered("/push/AbCd1234?k=s3", "HTTP/1.1 400 x\r\nContent-Length: 99999\r\n\r\n" + body)
            .why();

    assertThat(why)
        .startsWith(
            "status 400: no push to (left out) \uFFFD[2J for (left out) with k=(left out), sorry")
        .endsWith("…")
        .hasSize("status 400: ".length() + 200);
  }

  @Test
  void connectionIsUsedAgainAfterALongRefusal() throws Exception {
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> first = send(client, "http://" + own + "/a");
      try (Socket socket = server.accept()) {
        answer(socket, "HTTP/1.1 400 x\r\nContent-Length: 3000\r\n\r\n" + "no ".repeat(1_000));
        assertThat(first.get().kind()).isEqualTo(Kind.REFUSED);
        CompletableFuture<Answer> second = send(client, "http://" + own + "/a");
        answer(socket, CREATED);
        assertThat(second.get().why()).isEqualTo("status 201");
      }
    }
  }

  private Answer answered(String text) throws Exception {
    return answered("/", text);
  }

  private Answer answered(String target, String text) throws Exception {
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> answer = send(client, "http://" + own + target);
      try (Socket socket = server.accept()) {
        answer(socket, text);
        return answer.get(PATIENT_MS / 2, TimeUnit.MILLISECONDS);
      }
    }
  }

  @Test
  void silenceEndsAtTheDeadlineAlsoInTheHandshake() throws Exception {
    try (PushClient client = client(300)) {
      for (String scheme : List.of("http://", "https://")) {
        Answer answer = send(client, scheme + own + "/secret").get();

        assertThat(answer.kind()).isEqualTo(Kind.SILENCE);
        assertThat(answer.why()).contains("Timeout").doesNotContain("secret");
      }
    }
  }

  @Test
  void certificateMustBeTrustedAndHaveTheName(@TempDir Path folder) throws Exception {
    PemFiles files = PemFiles.write(folder, "first");
    SSLContext shown =
        context(SslContextBuilder.forServer(files.certificate().toFile(), files.key().toFile()));

    assertThat(overTls(shown, own).why()).contains("certification path");
    trust =
        context(SslContextBuilder.forClient().trustManager(files.certificate().toFile()))
            .getSocketFactory();
    assertThat(overTls(shown, named).why()).contains("ntfy.example.net");
    assertThat(overTls(shown, own).kind()).isEqualTo(Kind.ACCEPTED);
  }

  /** The options of services empty the JVM's own list of authorities. */
  @Test
  void serviceWithItsRealOptionsLooksForTheAuthorityInJavasList(@TempDir Path folder)
      throws Exception {
    PemFiles files = PemFiles.write(folder, "first");
    SSLContext shown =
        context(SslContextBuilder.forServer(files.certificate().toFile(), files.key().toFile()));
    Process service =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@../scripts/jvm/service.options",
                "-cp",
                System.getProperty("java.class.path"),
                Handshake.class.getName(),
                Integer.toString(server.getLocalPort()))
            .redirectErrorStream(true)
            .start();

    try (Socket plain = server.accept();
        SSLSocket socket = (SSLSocket) shown.getSocketFactory().createSocket(plain, null, true)) {
      assertThatThrownBy(socket::startHandshake).isInstanceOf(IOException.class);
      assertThat(service.getInputStream()).asString(ISO_8859_1).contains("certification path");
    } finally {
      service.destroyForcibly().waitFor();
    }
  }

  /** Begins TLS with a port of this machine, as a frontend does with a push service. */
  static final class Handshake {
    private Handshake() {}

    public static void main(String[] arguments) throws IOException {
      try (PushClient client = new PushClient(new PushSettings(true, Set.of(), Optional.empty()))) {
        post(client, new Endpoint(true, "127.0.0.1", Integer.parseInt(arguments[0]), "/", true));
      }
    }
  }

  private static SSLContext context(SslContextBuilder builder) throws IOException {
    return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
  }

  private Answer overTls(SSLContext shown, String service) throws Exception {
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> answer = send(client, "https://" + service + "/");
      try (Socket plain = server.accept();
          SSLSocket socket = (SSLSocket) shown.getSocketFactory().createSocket(plain, null, true)) {
        socket.startHandshake();
        answer(socket, CREATED);
        assertThat(answer.get().kind()).isEqualTo(Kind.ACCEPTED);
        CompletableFuture<Answer> onTheSameConnection = send(client, "https://" + service + "/");
        // Otherwise closing this end would wait for the client's idle timeout.
        answer(socket, "HTTP/1.1 204 x\r\nConnection: close\r\n\r\n");
        return onTheSameConnection.get();
      } catch (IOException refused) {
        assertThat(answer.get().kind()).as("%s", refused).isEqualTo(Kind.SILENCE);
        return answer.get();
      }
    }
  }

  /** If the guard fails, the request reaches only this test's own port. */
  @ParameterizedTest
  @ValueSource(strings = {"push.example.net", "127.0.0.1"})
  void nameThatLeadsToALoopbackAddressIsNotConnected(String host) {
    Endpoint endpoint = new Endpoint(true, host, server.getLocalPort(), "/", false);

    try (PushClient client = client(PATIENT_MS)) {
      assertThatThrownBy(() -> post(client, endpoint))
          .isInstanceOf(PushClient.NotPublicException.class);
    }
  }

  private static void post(PushClient client, Endpoint endpoint) throws IOException {
    client.post(
        endpoint,
        new OutboundClient.Request("POST", URI.create(endpoint.origin()), Map.of(), new byte[1]));
  }

  @Test
  void refusalOfTheProxyDoesNotEndTheSubscription() throws Exception {
    proxy =
        new Proxy(
            Proxy.Type.HTTP,
            InetSocketAddress.createUnresolved("proxy.test", server.getLocalPort()));
    names =
        name -> {
          assertThat(name).isEqualTo("proxy.test");
          return List.of(LOOPBACK);
        };
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> answer = send(client, "https://push.example.net/a");
      try (Socket socket = server.accept()) {
        answer(socket, "HTTP/1.1 404 x\r\nContent-Length: 0\r\n\r\n");
        assertThat(answer.get().kind()).isEqualTo(Kind.SILENCE);
        assertThat(answer.get().why()).contains("proxy", "404");
      }
    }
  }

  @Test
  void messageIsResentUnchangedIfAReusedConnectionEndsWithoutAResponse() throws Exception {
    String target = "//a/../b:%2f+?c=%2B&&d";
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> first = send(client, "http://" + own + target);
      CompletableFuture<Answer> second;
      try (Socket socket = server.accept()) {
        answer(socket, CREATED);
        first.get();
        second = send(client, "http://" + own + target);
        answer(socket, "");
      }
      try (Socket socket = server.accept()) {
        assertThat(answer(socket, CREATED)).isEqualTo("POST " + target + " HTTP/1.1");
        assertThat(second.get().kind()).isEqualTo(Kind.ACCEPTED);
      }
    }
  }

  @Test
  void serviceThatPushLocalNoLongerNamesIsNotCalled() throws Exception {
    try (PushClient client =
        new PushClient(new PushSettings(true, Set.of(), Optional.empty()), network(), 300)) {
      assertThat(send(client, "http://" + own + "/").get().kind()).isEqualTo(Kind.UNSENT);
    }
  }

  @Test
  void proxyGetsTheNameAndDecides() throws Exception {
    proxy = new Proxy(Proxy.Type.HTTP, new InetSocketAddress(LOOPBACK, server.getLocalPort()));
    names =
        name -> {
          throw new UnknownHostException("only the proxy knows names");
        };
    try (PushClient client = client(PATIENT_MS)) {
      CompletableFuture<Answer> answer = send(client, "https://push.example.net/a");
      try (Socket socket = server.accept()) {
        assertThat(answer(socket, "HTTP/1.1 200 OK\r\n\r\n"))
            .isEqualTo("CONNECT push.example.net:443 HTTP/1.1");
        assertThat(socket.getInputStream().read()).as("a handshake of TLS").isEqualTo(22);
      }
      assertThat(answer.get().kind()).isEqualTo(Kind.SILENCE);
    }
  }

  @Test
  void waitsComeFromSecondsOrDatesAndEndWithinAnHour() {
    assertThat(Answer.of(503, "Thu, 01 Jan 1970 00:02:00 GMT", 20_000).waitMs()).hasValue(100_000);
    assertThat(Answer.of(429, "999999999999999999", 0).waitMs()).hasValue(3_600_000);
    assertThat(Answer.of(406, "7", 0).waitMs()).hasValue(7_000);
    assertThat(Answer.of(429, "0", 0).waitMs()).hasValue(1_000);
    assertThat(Answer.of(429, "soon", 0).waitMs()).isEmpty();
    assertThat(Answer.of(500, "7", 0).waitMs()).isEmpty();
  }
}
