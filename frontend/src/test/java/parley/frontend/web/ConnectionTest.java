package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import parley.frontend.fake.AmbiguousRequests;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.RawHttp;

/** An HTTP connection takes requests in any pieces, and says why it ends. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("system")
class ConnectionTest {
  @AutoClose private final FakeCluster cluster = Loopback.cluster();
  private RawHttp client;

  @BeforeEach
  void connect() throws Exception {
    client = new RawHttp(cluster.frontend(1).webPort());
  }

  @AfterEach
  void disconnect() throws Exception {
    client.close();
  }

  @Test
  void manyRequestsAtOnceAreAnsweredInOrder() throws Exception {
    cluster.store().createUsers("a", "b");
    int times = 300;
    String all =
        "GET /v1/users/a HTTP/1.1\nHost: x\n\nGET /livez HTTP/1.1\nHost: x\n\n"
            + "GET /v1/users/b HTTP/1.1\nHost: x\n\n";
    client.send(all.repeat(times));
    for (int i = 0; i < times; i++) {
      assertThat(client.readAnswer()).contains("\"name\":\"a\"");
      assertThat(client.readAnswer()).endsWith("ok\n");
      assertThat(client.readAnswer()).contains("\"name\":\"b\"");
    }
  }

  @Test
  void anAnswerToHeadHasNoBody() throws Exception {
    client.send("HEAD /livez HTTP/1.1\nHost: x\n\nGET /livez HTTP/1.1\nHost: x\n\n");
    assertThat(client.readTo("\r\n\r\n")).contains("200 OK", "content-length: 3");
    assertThat(client.readAnswer()).contains("200 OK").endsWith("ok\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /livez HTTP/1.0\n\n",
        "GET /livez HTTP/1.1\nConnection: close\n\n",
      })
  void theConnectionEndsWhereTheClientWantsIt(String request) throws Exception {
    client.send(request);
    assertThat(client.readAnswer()).endsWith("ok\n");
    assertThat(client.isEnded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRI * HTTP/2.0\n\nSM\n\n",
        "\u0016\u0003\u0001\u0002\u0000 hello\n\n",
        "GET /livez HTTP/1.1\nno header\n\n",
        "POST /v1/users HTTP/1.1\nContent-Length: many\n\n",
        "POST /v1/users HTTP/1.1\nTransfer-Encoding: chunked\n\nxyz\n",
      })
  void whoSpeaksSomethingElseIsToldAndLeft(String request) throws Exception {
    client.send(request);
    assertThat(client.readAnswer()).contains("400 Bad Request", "this is no HTTP/1.1");
    assertThat(client.isEnded()).isTrue();
  }

  @ParameterizedTest
  @MethodSource(AmbiguousRequests.ALL)
  @ValueSource(
      strings =
          "GET /livez HTTP/1.0\nConnection: keep-alive\nContent-Length: 0\nContent-Length: 5\n\n")
  void ambiguousBodyLengthIsRefusedAndEndsTheConnection(String request) throws Exception {
    assertThat(client.send(request).readAnswer()).startsWith("HTTP/1.1 400 Bad Request");
    assertThat(client.isEnded()).isTrue();
  }

  @Test
  void onlyOneChunkedIsAcceptedInAnyCase() throws Exception {
    String request = "GET /livez HTTP/1.1\nTransfer-Encoding: %s\n\n0\n\n";
    assertThat(client.send(request.formatted(" Chunked ")).readAnswer()).endsWith("ok\n");
    assertThat(client.send(request.formatted("chunked, xchunked")).readAnswer())
        .contains("400 Bad Request", "chunked, xchunked", "send exactly one");
  }

  @ParameterizedTest
  @CsvSource({
    "GET / HTTP/1.1\\n"
        + "X: , 20000, 431 Request Header Fields Too Large, headers may have up to 16 KB",
    "GET /, 21000, 414 Request-URI Too Long, an address may have up to 20 KB",
  })
  void headersMayNotBeEndless(String begin, int length, String status, String message)
      throws Exception {
    client.send(begin.replace("\\n", "\n") + "x".repeat(length) + "\n\n");
    assertThat(client.readAnswer()).contains(status, "\"error\":\"" + message);
    assertThat(client.isEnded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Content-Length: 1000000", "Transfer-Encoding: chunked"})
  void aLargeBodyIsRefusedAndItsSenderHearsIt(String length) throws Exception {
    client.send("POST /v1/users HTTP/1.1\n" + length + "\n\n");
    String piece = "x".repeat(0x1000);
    for (int i = 0; i < 200; i++) {
      client.send(length.startsWith("T") ? "1000\n" + piece + "\n" : piece);
    }
    assertThat(client.readAnswer())
        .contains("413 Request Entity Too Large", "a request may have up to 128 KB");
    assertThat(client.isEnded()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          BREW /livez            | 405 Method Not Allowed     | BREW is not possible at /livez; there is GET
          POST /index.html       | 405 Method Not Allowed     | there is GET
          TRACE /v1/users        | 405 Method Not Allowed     | there is GET, POST
          PUT /v1                | 404 Not Found              | there is nothing at /v1
          GET /v1/users/%zz      | 400 Bad Request            | the path is not escaped as URLs are
          """)
  void whatCannotBeDoneIsToldAndTheConnectionGoesOn(String what, String status, String message)
      throws Exception {
    client.send(what + " HTTP/1.1\nContent-Length: 2\n\n{}GET /livez HTTP/1.1\n\n");
    assertThat(client.readAnswer()).contains(status, message);
    assertThat(client.readAnswer()).endsWith("ok\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application/json                  | name=x         | 400 Bad Request            | the JSON is not what is asked for
          application/x-www-form-urlencoded | name=x         | 415 Unsupported Media Type | JSON is taken here, not application/x-www-form-urlencoded
          application/x-www-form-urlencoded | {"name":"x"}   | 200 OK                     | x
          application/json                  | {"name":"\u00ff"} | 400 Bad Request         | the body is no text in UTF-8
          """)
  void aBodyIsJson(String type, String body, String status, String message) throws Exception {
    client.send(
        "POST /v1/users HTTP/1.1\nContent-Type: %s\nContent-Length: %d\n\n"
            .formatted(type, body.length()));
    client.sendBytes(body.getBytes(StandardCharsets.ISO_8859_1));
    assertThat(client.readAnswer()).contains(status, message);
  }

  @Test
  void aBodyMayComeInTinyPieces() throws Exception {
    client.send("POST /v1/users HTTP/1.1\nTransfer-Encoding: chunked\n\n");
    StringBuilder pieces = new StringBuilder();
    ("{\"name\":\"piecemeal\"}" + " ".repeat(20_000))
        .chars()
        .forEach(c -> pieces.append("1\n").append((char) c).append('\n'));
    client.send(pieces + "0\n\n");
    assertThat(client.readAnswer()).contains("200 OK", "piecemeal");
  }

  @Test
  void whoWantsToBeToldToGoOnIsTold() throws Exception {
    client.send("POST /v1/users HTTP/1.1\nContent-Length: 14\nExpect: 100-continue\n\n");
    assertThat(client.readTo("\r\n\r\n")).contains("100 Continue");
    client.send("{\"name\":\"yes\"}");
    assertThat(client.readAnswer()).contains("200 OK", "yes");
  }
}
