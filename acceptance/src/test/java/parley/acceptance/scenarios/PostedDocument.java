package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.client.v1.ParleyClient;
import parley.common.config.HostFolder;
import parley.common.host.PictureFolder;

/** A post with a large document on real hosts. */
final class PostedDocument {
  private static final String AUTHOR = "archivist";
  private static final int SLOW_READERS = 30;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final byte[] content = new byte[8_000_000];
  private final LocalCluster hosts;
  private final String token;
  private final String index;

  /** Uploads and posts through host 1. */
  PostedDocument(LocalCluster hosts) throws Exception {
    this.hosts = hosts;
    new Random(1).nextBytes(content);
    ByteBuffer.wrap(content).put("%PDF-".getBytes(StandardCharsets.US_ASCII));
    try (ParleyClient client =
        ParleyClient.connect(hosts.frontend(1).toString(), Laboratory.PLAINTEXT_CLIENT)) {
      ParleyClient.await(client.accounts().create(AUTHOR, Apps.PASSWORD));
      token = ParleyClient.await(client.accounts().signIn(AUTHOR, Apps.PASSWORD, "test"));
    }
    JsonNode id =
        call("POST", "/documents?name=letter.pdf", BodyPublishers.ofByteArray(content)).get("id");
    String post =
        "{\"requestId\":\"1\",\"documents\":[{\"id\":%s,\"name\":\"letter.pdf\"}]}".formatted(id);
    index = call("POST", "/posts", BodyPublishers.ofString(post)).get("index").asText();
  }

  /** Checks that each host serves the document at once, and eventually has its own copy. */
  void requireOnEveryHost() throws Exception {
    for (int host : List.of(1, 2, 3)) {
      assertWhole(download(host));
      PATIENCE.await("host " + host + " has the file", () -> isOnDisk(host));
    }
  }

  /** Checks that a restore has ended the author's token. */
  void requireSignedOut() throws Exception {
    for (int host : List.of(1, 2, 3)) {
      HttpRequest asked =
          request(host, "/v1/users/" + AUTHOR + "/tokens")
              .header("authorization", "Bearer " + token)
              .build();
      assertThat(http.send(asked, BodyHandlers.discarding()).statusCode()).isEqualTo(401);
    }
  }

  /** Checks that stalled downloads together hold less memory than one file, and all complete. */
  void requireSlowReadersAreServed() throws Exception {
    List<HttpResponse<InputStream>> stalled = new ArrayList<>();
    while (stalled.size() < SLOW_READERS) {
      stalled.add(download(1));
    }
    double held =
        http.send(request(1, "/metrics").build(), BodyHandlers.ofLines())
            .body()
            .filter(line -> line.startsWith("parley_client_memory_bytes "))
            .mapToDouble(line -> Double.parseDouble(line.split(" ", 2)[1]))
            .sum();
    assertThat(held).isPositive().isLessThan(content.length);
    for (HttpResponse<InputStream> download : stalled) {
      assertWhole(download);
    }
  }

  /** Deletes the post, and checks that no host serves or keeps the file. */
  void delete() throws Exception {
    HttpResponse<InputStream> running = download(1);
    call("DELETE", "/posts/" + index, BodyPublishers.noBody());
    for (int host : List.of(1, 2, 3)) {
      assertThat(download(host).statusCode()).isEqualTo(404);
      PATIENCE.await("host " + host + " has deleted the file", () -> !isOnDisk(host));
    }
    try {
      assertWhole(running); // possible only if the socket buffers had taken the whole file
    } catch (IOException aborted) {
      assertThat(aborted).hasRootCauseInstanceOf(EOFException.class);
    }
  }

  private void assertWhole(HttpResponse<InputStream> download) throws IOException {
    assertThat(download.statusCode()).isEqualTo(200);
    assertThat(Arrays.mismatch(download.body().readAllBytes(), content)).isEqualTo(-1);
  }

  /** Finds the file by its size, because clients never learn its hash. */
  private boolean isOnDisk(int host) throws IOException {
    PictureFolder folder = new PictureFolder(HostFolder.of(hosts.data(host), host).pictures());
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      if (folder.files(part).values().stream().anyMatch(bytes -> bytes >= content.length)) {
        return true;
      }
    }
    return false;
  }

  private HttpResponse<InputStream> download(int host) throws Exception {
    return http.send(
        request(host, "/v1/posts/" + index + "/documents/0").build(), BodyHandlers.ofInputStream());
  }

  private JsonNode call(String method, String path, HttpRequest.BodyPublisher body)
      throws Exception {
    HttpResponse<String> answer =
        http.send(
            request(1, "/v1/users/" + AUTHOR + path)
                .header("authorization", "Bearer " + token)
                .method(method, body)
                .build(),
            BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new ObjectMapper().readTree(answer.body());
  }

  private HttpRequest.Builder request(int host, String path) {
    return HttpRequest.newBuilder(URI.create("http://" + hosts.web(host) + path));
  }
}
