package parley.frontend.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.PemFiles;

/** Plays the server at a loopback port. {@code PushClientTest} covers TLS, proxies and headers. */
@Timeout(120)
@Tag("system")
class OutboundClientTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final int PATIENT_MS = 60_000;
  private static final String FORM = "code=1";
  private static final String EMPTY = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

  @AutoClose private final ServerSocket server = new ServerSocket(0, 10, LOOPBACK);
  private final String own = "127.0.0.1:" + server.getLocalPort();
  private final Network network =
      new Network(
          name -> List.of(LOOPBACK, LOOPBACK, LOOPBACK),
          uri -> Proxy.NO_PROXY,
          Network.SYSTEM.tls());
  @AutoClose private final NimbusSender sender = new NimbusSender(network);

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  OutboundClientTest() throws IOException {
    server.setSoTimeout(PATIENT_MS);
  }

  private Future<HTTPResponse> redeem() {
    HTTPRequest request =
        new HTTPRequest(HTTPRequest.Method.POST, URI.create("http://" + own + "/token?p=1"));
    request.setAuthorization("Basic abc");
    request.setBody(FORM);
    return threads.submit(() -> request.send(sender));
  }

  private OutboundClient client(int deadlineMs) {
    return new OutboundClient(
        network, new OutboundClient.Policy(deadlineMs, 100, Integer.MAX_VALUE, false));
  }

  private OutboundClient.Request request(String scheme) {
    return new OutboundClient.Request(
        "POST", URI.create(scheme + own), Map.of(), FORM.getBytes(UTF_8));
  }

  /** Reads a request, answers it, and returns it. */
  private static String answer(Socket socket, String response) throws IOException {
    socket.setSoTimeout(PATIENT_MS);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    StringBuilder request = new StringBuilder();
    while (request.indexOf(FORM) < 0) {
      request.append((char) in.readByte());
    }
    socket.getOutputStream().write(response.getBytes(UTF_8));
    return request.toString();
  }

  @Test
  void nimbusGetsStatusHeadersAndBody() throws Exception {
    Future<HTTPResponse> response = redeem();
    try (Socket socket = server.accept()) {
      assertThat(
              answer(
                  socket, "HTTP/1.1 401 x\r\nContent-Type: application/json\r\n\r\n{\"a\":\"ü\"}"))
          .startsWith("POST /token?p=1 HTTP/1.1")
          .contains(
              "Host: " + own, "Authorization: Basic abc", "User-Agent: Parley", "Content-Length: 6")
          .doesNotContain("Accept-Encoding");
    }
    assertThat(response.get().getStatusCode()).isEqualTo(401);
    assertThat(response.get().getBodyAsJSONObject()).containsEntry("a", "ü");
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 307, 503})
  void redirectsRetriesAndCookiesAreIgnored(int status) throws Exception {
    Future<HTTPResponse> response = redeem();
    try (Socket socket = server.accept()) {
      answer(
          socket,
          "HTTP/1.1 "
              + status
              + " x\r\nLocation: /b\r\nSet-Cookie: a=b\r\nContent-Length: 0\r\n\r\n");
      assertThat(response.get().getStatusCode()).isEqualTo(status);
      redeem();
      assertThat(answer(socket, EMPTY)).doesNotContain("Cookie");
    }
  }

  @Test
  void providerNeverReceivesARequestTwice() throws Exception {
    Future<HTTPResponse> response = redeem();
    try (Socket socket = server.accept()) {
      answer(socket, EMPTY);
      response.get();
      response = redeem();
      answer(socket, "");
    }
    assertThatThrownBy(response::get).hasCauseInstanceOf(NoHttpResponseException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 408 Timeout\r\n\r\n"})
  void connectionThatEndedWhileIdleIsReplaced(String farewell) throws Exception {
    for (int i = 0; i < 2; i++) {
      Future<HTTPResponse> response = redeem();
      try (Socket socket = server.accept()) {
        socket.setTcpNoDelay(true);
        answer(socket, EMPTY);
        assertThat(response.get().getStatusCode()).isEqualTo(200);
        socket.getOutputStream().write(farewell.getBytes(UTF_8));
      }
    }
  }

  @Test
  void nimbusGetsOnlyCompleteBodiesWithinTheLimit() throws Exception {
    int max = NimbusSender.BODY_BYTES_MAX;

    assertThatThrownBy(() -> body(max + 1, max + 1)).hasMessageContaining("longer than " + max);
    assertThatThrownBy(() -> body(10, 9)).hasMessageContaining("incomplete");
    assertThat(body(max, max)).hasSize(max);
  }

  private String body(int announced, int sent) throws Exception {
    Future<HTTPResponse> response = redeem();
    try (Socket socket = server.accept()) {
      answer(
          socket,
          "HTTP/1.1 200 OK\r\nContent-Length: " + announced + "\r\n\r\n" + "a".repeat(sent));
    }
    return response.get().getBody();
  }

  @Test
  void endlessTrailersEndTheBodyAndFreeTheConnection() throws Exception {
    try (OutboundClient client = client(Integer.MAX_VALUE)) {
      for (int i = 0; i <= OutboundClient.CONNECTIONS_MAX; i++) {
        Future<OutboundClient.Response> response =
            threads.submit(() -> client.send(request("http://")));
        try (Socket socket = server.accept()) {
          answer(
              socket,
              "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n"
                  + ("a: " + "b".repeat(1_000) + "\r\n").repeat(33));
          assertThat(response.get().body()).isEqualTo("ok");
          assertThat(response.get().isComplete()).isFalse();
        }
      }
    }
  }

  @Test
  void noFurtherAddressIsTriedAfterTheDeadline() throws Exception {
    AtomicInteger handshakes = new AtomicInteger();
    Network.Tls outlastsTheDeadline =
        () -> {
          handshakes.incrementAndGet();
          try (Socket socket = server.accept()) {
            socket.setSoTimeout(PATIENT_MS);
            assertThat(socket.getInputStream().read()).isNegative();
          }
          throw new IOException("closed");
        };
    try (OutboundClient client =
        new OutboundClient(
            new Network(network.resolver(), network.proxies(), outlastsTheDeadline),
            new OutboundClient.Policy(300, 100, 100, false))) {
      assertThatThrownBy(() -> client.send(request("https://")))
          .isInstanceOf(SocketTimeoutException.class);
    }
    assertThat(handshakes).hasValueLessThanOrEqualTo(1);
  }

  /** The server is Node.js, because Java's refuses a name with an underscore. */
  @Test
  void handshakeNamesAndVerifiesHostsInPunycodeOrWithUnderscores(@TempDir Path folder)
      throws Exception {
    PemFiles files = PemFiles.write(folder, "unusual", "xn--mller-kva.test", "*.site.test");
    String echoName =
        """
        const [cert, key] = process.argv.slice(1).map((file) => fs.readFileSync(file));
        const server = https.createServer({ cert, key }, (request, response) => response.end(request.socket.servername));
        server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));
        """;
    Process node =
        new ProcessBuilder(
                "node", "-e", echoName, files.certificate().toString(), files.key().toString())
            .start();
    SSLContext trust = PemFiles.trusting(files.certificate());
    try (OutboundClient client =
        new OutboundClient(
            new Network(name -> List.of(LOOPBACK), network.proxies(), trust::getSocketFactory),
            new OutboundClient.Policy(PATIENT_MS, 100, PATIENT_MS, false))) {
      String port = node.inputReader(UTF_8).readLine();
      for (String host : List.of("xn--mller-kva.test", "class_5b.site.test")) {
        assertThat(client.send(get(host + ":" + port)).body()).isEqualTo(host);
      }
      for (String host : List.of("xn--mller-kva.other.test", "class_5b.other.test")) {
        assertThatThrownBy(() -> client.send(get(host + ":" + port)))
            .isInstanceOf(SSLException.class)
            .hasMessageContaining(host);
      }
    } finally {
      node.destroyForcibly().waitFor();
    }
  }

  private static OutboundClient.Request get(String authority) {
    return new OutboundClient.Request(
        "GET", URI.create("https://" + authority), Map.of(), new byte[0]);
  }

  @Test
  void closingEndsRunningAndLaterRequests() throws Exception {
    Future<HTTPResponse> response = redeem();
    try (Socket socket = server.accept()) {
      answer(socket, "");
      sender.close();

      assertThatThrownBy(response::get).hasMessageContaining("client is closed");
      assertThatThrownBy(redeem()::get).hasMessageContaining("client is closed");
    }
  }
}
