package parley.frontend.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.Loopback;

/** Compares the memory that HTTP clients are charged for with the memory that the JVM uses. */
@Tag("system")
class UnchargedMemoryTest {
  private static final int CLIENTS = 200;

  /** Covers both ends of an idle connection, and the noise of the measurement. */
  private static final int ALLOWANCE_BYTES = 16 << 10;

  private static final String GET = "GET /readyz HTTP/1.1\r\nHost: a\r\n";

  @AutoClose private final FakeCluster cluster = Loopback.cluster();
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    sockets.clear();
  }

  static Stream<Named<String>> inputs() {
    String upload =
        "POST /api/v2/media HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer TOKEN\r\n"
            + "Content-Type: multipart/form-data; boundary=b\r\nContent-Length: 900000\r\n\r\n";
    String field = "--b\r\nContent-Disposition: form-data; name=\"f%d\"\r\n\r\n%s\r\n";
    return Stream.of(
        Named.of("a long request line", "GET /" + "a".repeat(20_000) + " HTTP/1.1\r\n"),
        Named.of("many headers", GET + "a: b\r\n".repeat(2_000)),
        Named.of(
            "an unfinished body",
            "POST /v1/users HTTP/1.1\r\nContent-Length: 131000\r\n\r\n" + "a".repeat(70_000)),
        Named.of(
            "the fields of an unfinished upload",
            upload
                + IntStream.range(0, 10)
                    .mapToObj(i -> field.formatted(i, "a".repeat(10_000)))
                    .collect(Collectors.joining())));
  }

  @ParameterizedTest
  @MethodSource("inputs")
  void aClientIsChargedForWhatItMakesTheFrontendKeep(String input) throws Exception {
    String request = input.replace("TOKEN", cluster.store().signUp("ann"));
    connect(request);
    long chargedBefore = charged();
    long usedBefore = used();

    for (int i = 0; i < CLIENTS; i++) {
      connect(request);
    }

    await().until(() -> charged() - chargedBefore >= (long) CLIENTS * request.length() * 9 / 10);
    long used = used() - usedBefore;
    assertThat(used).isLessThan(charged() - chargedBefore + (long) CLIENTS * ALLOWANCE_BYTES);
    disconnect();
    await().until(() -> charged() < 100_000);
  }

  @Test
  void requestsAfterTheLastResponseAreDiscarded() throws Exception {
    charged(); // starts the frontend
    long usedBefore = used();
    Socket client = connect(GET + "Connection: close\r\n\r\n");
    assertThat(new String(client.getInputStream().readAllBytes(), US_ASCII)).startsWith("HTTP/1.1");
    // HttpServerCodec would keep four bytes for each request.
    byte[] requests = "GET / HTTP/1.1\r\n\r\n".repeat(60_000).getBytes(US_ASCII);

    for (int i = 0; i < 50; i++) {
      client.getOutputStream().write(requests);
    }

    assertThat(used() - usedBefore).isLessThan(4 << 20);
    assertThat(charged()).isLessThan(1 << 20);
  }

  @Test
  void aLongPipelineIsAnsweredInOrder() throws Exception {
    String pair = "HEAD /openapi.json HTTP/1.1\r\nHost: a\r\n\r\n" + GET + "\r\n";
    Socket client = connect(pair.repeat(300) + GET + "Connection: close\r\n\r\n");

    String responses = new String(client.getInputStream().readAllBytes(), US_ASCII);

    assertThat(responses.split("HTTP/1.1 ")).hasSize(602);
    assertThat(responses).as("the bodies of HEAD requests").doesNotContain("\"paths\"");
  }

  private Socket connect(String input) throws IOException {
    Socket socket = new Socket("127.0.0.1", cluster.frontend(1).webPort());
    sockets.add(socket);
    socket.getOutputStream().write(input.getBytes(US_ASCII));
    return socket;
  }

  private long charged() throws Exception {
    return cluster
        .browser(1)
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("parley_client_memory_bytes "))
        .mapToLong(line -> (long) Double.parseDouble(line.split(" ")[1]))
        .sum();
  }

  /** Returns the live heap. Direct buffers are charged as they are allocated. */
  private static long used() {
    System.gc();
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
