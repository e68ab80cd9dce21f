package parley.acceptance.evaluation;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.evaluation.reading.LiveStream;

/** Signed-in members who post and read over HTTP/1.1, spread over the hosts. For one thread. */
final class HttpMembers implements AutoCloseable {
  /** All members share one address, and a single one exceeds her usual share. */
  static final String SETTINGS = "web.plaintext=yes\nshare.calls=100000\nshare.posts=100000";

  private static final Gson GSON = new Gson();
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofSeconds(60));

  private final LocalCluster hosts;

  private final EventLoopGroup loops =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private int created;

  record Member(String name, int host, HttpConnection connection, String token) {}

  HttpMembers(LocalCluster hosts) {
    this.hosts = hosts;
  }

  /**
   * Creates members who post as this kind of client, and others who follow them all with such a
   * live stream.
   */
  List<Writers.Client> writers(int count, LiveStream.Kind kind, int followers) {
    List<Member> authors = new ArrayList<>();
    while (authors.size() < count) {
      authors.add(signUp());
    }
    LiveStream.Counts counts = new LiveStream.Counts();
    for (int i = 0; i < followers; i++) {
      Member reader = signUp();
      for (Member author : authors) {
        call(reader, "PUT", "/v1/users/" + reader.name + "/followees/" + author.name, Map.of())
            .join();
      }
      LiveStream stream =
          new LiveStream(
              kind,
              created - 1,
              reader.token,
              List.of(hosts.web(reader.host)),
              loops.next(),
              counts);
      loops.execute(stream::connect);
    }
    PATIENCE.await("the streams are open", () -> counts.opened.get() == followers);
    return authors.stream().<Writers.Client>map(author -> () -> post(author, kind)).toList();
  }

  Member signUp() {
    String name = LiveStream.userName(created);
    int host = 1 + created++ % LocalCluster.COUNT;
    Member stranger = new Member(name, host, new HttpConnection(hosts.web(host), loops.next()), "");
    String password = UUID.randomUUID().toString();
    call(stranger, "POST", "/v1/users", Map.of("name", name, "password", password)).join();
    String signedIn =
        call(stranger, "POST", "/v1/users/" + name + "/tokens", Map.of("password", password))
            .join();
    return new Member(
        name,
        host,
        stranger.connection,
        JsonParser.parseString(signedIn).getAsJsonObject().get("token").getAsString());
  }

  private static CompletableFuture<String> post(Member author, LiveStream.Kind kind) {
    return kind == LiveStream.Kind.APP
        ? call(
            author,
            "POST",
            "/api/v1/statuses",
            Map.of("status", Posting.TEXT, "visibility", "public"))
        : call(
            author,
            "POST",
            "/v1/users/" + author.name + "/posts",
            Map.of("text", Posting.TEXT, "requestId", UUID.randomUUID().toString()));
  }

  private static CompletableFuture<String> call(
      Member member, String method, String path, Map<String, String> body) {
    return member.connection.send(method, path, member.token, GSON.toJson(body));
  }

  @Override
  public void close() {

    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
