package parley.frontend.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;
import static parley.frontend.fake.Browser.fields;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import parley.frontend.fake.Ends;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.PemFiles;
import parley.frontend.https.PublicCertificate;
import parley.frontend.replicas.OwnHost;

/** The JDK's client and curl negotiate HTTP/2, and can do everything that HTTP/1.1 offers. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class Http2ClientsTest {
  private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);
  private static final Path CURL = Path.of("/usr/bin/curl");
  private static final String DOCUMENT = "%PDF-1.7 " + "0123456789".repeat(100_000);
  private static final String UPLOAD = "/v1/users/ann/documents?name=a.pdf";

  @TempDir Path folder;
  private final FakeStore store = Loopback.store();
  private final String authorization = "Bearer " + store.signUp("ann");
  private PemFiles files;
  private Frontend frontend;
  private HttpClient client;
  private String origin;

  @BeforeEach
  void start() throws Exception {
    files = PemFiles.write(folder, "first");
    PublicCertificate certificate = new PublicCertificate(files.certificate(), files.key());
    certificate.takeIfNew();
    frontend =
        new Frontend(
            1,
            store.addresses(),
            store.addresses().keySet(),
            ANY_PORT,
            ANY_PORT,
            FakeCluster.settings(Map.of()),
            FakeCluster.filesWithoutClips(folder),
            "",
            new Tls(
                Tls.NONE.stores(), Tls.NONE.hostName(), Optional.of(certificate), Optional.empty()),
            OwnHost.UNSEEN,
            new Ends(new ArrayList<>()));
    origin = "https://127.0.0.1:" + frontend.webPort();
    client = HttpClient.newBuilder().sslContext(PemFiles.trusting(files.certificate())).build();
    await().until(() -> send(request("/readyz")).statusCode() == 200);
  }

  @AfterEach
  void stop() {
    frontend.close();
    store.close();
  }

  @Test
  void documentsAreUploadedAndDownloadedBesideAnEventStream() throws Exception {
    try (Stream<String> events =
        client
            .send(request("/v1/users/ann/home/events?withOwn=true").build(), BodyHandlers.ofLines())
            .body()) {
      JsonObject document = JsonParser.parseString(post(UPLOAD, DOCUMENT).body()).getAsJsonObject();
      document.remove("sizeBytes");
      String index =
          fields(
              post(
                  "/v1/users/ann/posts",
                  "{\"requestId\":\"1\",\"documents\":[%s]}".formatted(document)),
              "index");

      HttpRequest download = request("/v1/posts/" + index + "/documents/0").build();
      var downloads =
          Stream.generate(() -> client.sendAsync(download, BodyHandlers.ofString()))
              .limit(2)
              .toList();
      assertThat(downloads).allMatch(each -> each.join().body().equals(DOCUMENT));
      assertThat(events.filter(line -> line.contains("a.pdf")).findFirst()).isPresent();
    }
  }

  @Test
  void aRefusalReachesAClientThatIsStillSending() throws Exception {
    assertThat(send(request("/v1/users").POST(BodyPublishers.ofString(DOCUMENT))).statusCode())
        .isEqualTo(413);
  }

  @Test
  void webSocketsUseHttp11OnTheSamePort() throws Exception {
    CompletableFuture<String> message = new CompletableFuture<>();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            message.complete(text.toString());
            return null;
          }
        };
    WebSocket socket =
        client
            .newWebSocketBuilder()
            .header("authorization", authorization)
            .buildAsync(
                URI.create(origin.replace("https", "wss") + "/api/v1/streaming?stream=user"),
                listener)
            .get();
    store.post("ann", "hello");
    assertThat(message.get()).contains("update");
    socket.abort();
  }

  @Test
  void curlUploadsAndReadsCompressedTimelinesWithBothProtocols() throws Exception {
    store.post("ann", "hello ".repeat(200));
    Path file = Files.writeString(folder.resolve("a.pdf"), DOCUMENT);
    for (String version : List.of("2", "1.1")) {
      String protocol = "--http" + version;
      String ok = "HTTP/" + version + " 200";
      assertThat(output(curl("/api/v1/timelines/home", protocol, "--compressed")))
          .startsWith(ok)
          .contains("content-encoding: gzip", "hello hello", origin + "/@ann");
      assertThat(output(curl("/", protocol, "--head"))).startsWith(ok);
      assertThat(
              output(
                  curl(
                      UPLOAD, protocol, "-H", "Expect: 100-continue", "--data-binary", "@" + file)))
          .contains("HTTP/" + version + " 100", ok);
      assertThat(output(curl("/v1/users", protocol, "--data-binary", "@" + file)))
          .contains("a request may have up to 128 KB");
    }
  }

  @Test
  void curlGetsItsAnswerDuringAnOrderlyStop() throws Exception {
    output(curl("/api/v1/statuses", "-d", "status=hello"));
    store.holdCommits();
    Process writer = curl("/api/v1/statuses", "-d", "status=bye");
    await().until(() -> store.waiting() > 0);

    frontend.ports().prepareHandover();
    assertThat(output(curl("/readyz"))).startsWith("HTTP/2 503").contains("this host is stopping");
    Future<Void> drained = frontend.drain();
    store.release();

    assertThat(output(writer)).startsWith("HTTP/2 200");
    drained.get();
    assertThat(store.posts("ann")).containsExactly("hello", "bye");
  }

  @Test
  void theJdkGetsItsAnswersDuringAnOrderlyStop() throws Exception {
    assertThat(send(status("hello")).statusCode()).isEqualTo(200);
    store.holdCommits();
    // Simultaneous posts may share one submission, which the store counts once.
    var first = client.sendAsync(status("bye").build(), BodyHandlers.ofString());
    await().until(() -> store.waiting() == 1);
    var second = client.sendAsync(status("ciao").build(), BodyHandlers.ofString());
    await().until(() -> store.waiting() == 2);

    frontend.ports().prepareHandover();
    Future<Void> drained = frontend.drain();
    store.release();

    assertThat(first.get().statusCode()).isEqualTo(200);
    assertThat(second.get().statusCode()).isEqualTo(200);
    drained.get();
    assertThat(store.posts("ann")).containsExactly("hello", "bye", "ciao");
  }

  @Test
  void aBusyJdkIsSentAwayWithoutLosingItsSlowRequest() throws Exception {
    assertThat(send(status("hello")).statusCode()).isEqualTo(200);
    store.holdCommits();
    var slow = client.sendAsync(status("bye").build(), BodyHandlers.ofString());
    await().until(() -> store.waiting() == 1);

    frontend.ports().prepareHandover();
    CompletableFuture<Void> busy = requestUntilFailure();
    store.release();

    assertThat(slow.get().statusCode()).isEqualTo(200);
    // A JDK that handles GOAWAY reconnects, so only the closed port ends its requests.
    frontend.drain().get();
    assertThatThrownBy(busy::get).hasCauseInstanceOf(IOException.class);
  }

  private CompletableFuture<Void> requestUntilFailure() {
    return client
        .sendAsync(request("/livez").build(), BodyHandlers.discarding())
        .thenComposeAsync(answered -> requestUntilFailure());
  }

  private HttpRequest.Builder status(String text) {
    return request("/api/v1/statuses")
        .header("user-agent", "newsletter/1.0")
        .header("content-type", "application/x-www-form-urlencoded")
        .POST(BodyPublishers.ofString("status=" + text));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(origin + path)).header("authorization", authorization);
  }

  private HttpResponse<String> post(String path, String body) throws Exception {
    HttpResponse<String> response = send(request(path).POST(BodyPublishers.ofString(body)));
    assertThat(response.statusCode()).as(response::body).isEqualTo(200);
    return response;
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = client.send(request.build(), BodyHandlers.ofString());
    assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
    return response;
  }

  private Process curl(String path, String... options) throws IOException {
    assumeThat(CURL).isExecutable();
    List<String> command =
        new ArrayList<>(List.of(CURL.toString(), "-sSi", "-m60", "--noproxy", "*"));
    command.addAll(List.of("--cacert", files.certificate().toString()));
    command.addAll(List.of("-H", "Authorization: " + authorization, origin + path));
    command.addAll(List.of(options));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  private static String output(Process curl) throws Exception {
    String output = new String(curl.getInputStream().readAllBytes(), UTF_8);
    assertThat(curl.waitFor()).as(output).isZero();
    return output;
  }
}
