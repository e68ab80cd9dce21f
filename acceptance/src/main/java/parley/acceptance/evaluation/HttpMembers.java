package parley.acceptance.evaluation;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.reading.LiveStream;

/** Signed-in members who post and read over HTTP/1.1, spread over the hosts. For one thread. */
final class HttpMembers implements AutoCloseable {
  /** All members share one address, and a single one exceeds her usual share. */
  static final String SETTINGS = "web.plaintext=yes\nshare.calls=100000\nshare.posts=100000";

  private static final int TIMEOUT_MS = 30_000;
  private static final Gson GSON = new Gson();
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));

  private final LocalCluster hosts;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final EventLoopGroup streams =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private int created;

  private record Member(String name, int host, String token) {}

  HttpMembers(LocalCluster hosts) {
    this.hosts = hosts;
  }

  /**
   * Creates members who post as this kind of client, and others who follow them all with such a
   * live stream.
   */
  List<Writers.Client> writers(int count, LiveStream.Kind kind, int followers) throws IOException {
    List<Member> authors = new ArrayList<>();
    while (authors.size() < count) {
      authors.add(signUp());
    }
    LiveStream.Counts counts = new LiveStream.Counts();
    for (int i = 0; i < followers; i++) {
      Member reader = signUp();
      for (Member author : authors) {
        call(reader, "PUT", "/v1/users/" + reader.name + "/followees/" + author.name, Map.of());
      }
      LiveStream stream =
          new LiveStream(
              kind,
              created - 1,
              reader.token,
              List.of(hosts.web(reader.host)),
              streams.next(),
              counts);
      streams.execute(stream::connect);
    }
    PATIENCE.await("the streams are open", () -> counts.opened.get() == followers);
    return authors.stream()
        .<Writers.Client>map(
            author -> () -> CompletableFuture.runAsync(() -> post(author, kind), threads))
        .toList();
  }

  private Member signUp() throws IOException {
    Member member = new Member(LiveStream.userName(created), 1 + created % LocalCluster.COUNT, "");
    created++;
    String password = UUID.randomUUID().toString();
    call(member, "POST", "/v1/users", Map.of("name", member.name, "password", password));
    String signedIn =
        call(member, "POST", "/v1/users/" + member.name + "/tokens", Map.of("password", password));
    return new Member(
        member.name,
        member.host,
        JsonParser.parseString(signedIn).getAsJsonObject().get("token").getAsString());
  }

  private void post(Member author, LiveStream.Kind kind) {
    try {
      if (kind == LiveStream.Kind.APP) {
        call(
            author,
            "POST",
            "/api/v1/statuses",
            Map.of("status", Posting.TEXT, "visibility", "public"));
      } else {
        call(
            author,
            "POST",
            "/v1/users/" + author.name + "/posts",
            Map.of("text", Posting.TEXT, "requestId", UUID.randomUUID().toString()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String call(Member member, String method, String path, Map<String, String> body)
      throws IOException {
    URI address = URI.create("http://" + hosts.web(member.host) + path);
    var request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    request.setRequestMethod(method);
    request.setConnectTimeout(TIMEOUT_MS);
    request.setReadTimeout(TIMEOUT_MS);
    request.setRequestProperty("Accept", "application/json");
    request.setRequestProperty("Content-Type", "application/json");
    if (!member.token.isEmpty()) {
      request.setRequestProperty("Authorization", "Bearer " + member.token);
    }
    request.setDoOutput(true);
    request.getOutputStream().write(GSON.toJson(body).getBytes(StandardCharsets.UTF_8));
    try (InputStream answer = request.getInputStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    streams.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
