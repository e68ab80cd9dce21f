package parley.acceptance.evaluation.million;

import com.google.common.base.Ascii;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.evaluation.million.generator.Population;
import parley.proto.v1.CreatePostRequest;
import parley.proto.v1.ParleyGrpc;

/** Makes blocking calls with the tokens of generated members. Each has a timeout. Thread-safe. */
final class Members implements AutoCloseable {
  private static final int CONNECTIONS_PER_HOST_MAX = 64;
  private static final int TIMEOUT_MS = 30_000;
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final LocalCluster hosts;
  private final List<ManagedChannel> channels = new ArrayList<>();

  Members(LocalCluster hosts) {
    this.hosts = hosts;
    // The JDK would keep only five connections to a host open.
    System.setProperty("http.maxConnections", Integer.toString(CONNECTIONS_PER_HOST_MAX));
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      channels.add(
          NettyChannelBuilder.forAddress(hosts.address(host), hosts.frontend(host).port())
              .usePlaintext()
              .directExecutor()
              .build());
    }
  }

  /** Returns the path of a member in the Mastodon API, whose ids begin with 1. */
  static String account(int member) {
    return "/api/v1/accounts/" + (member + 1);
  }

  /** Sends a request without a body, and throws unless the status is 200. */
  byte[] http(int host, int member, String method, String path) throws IOException {
    HttpURLConnection request =
        (HttpURLConnection)
            URI.create("http://" + hosts.web(host) + path).toURL().openConnection(Proxy.NO_PROXY);
    request.setRequestMethod(method);
    request.setInstanceFollowRedirects(false);
    request.setConnectTimeout(TIMEOUT_MS);
    request.setReadTimeout(TIMEOUT_MS);
    request.setRequestProperty("Accept", "application/json");
    request.setRequestProperty("Authorization", "Bearer " + Population.token(member));
    int status = request.getResponseCode();
    try (InputStream in = status == 200 ? request.getInputStream() : request.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readAllBytes();
      if (status != 200) {
        String text = new String(body, StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        throw new IOException(
            "status %d for %s: %s".formatted(status, path, Ascii.truncate(text, 200, "…")));
      }
      return body;
    }
  }

  JsonElement json(int member, String path) throws IOException {
    return JsonParser.parseString(new String(http(1, member, "GET", path), StandardCharsets.UTF_8));
  }

  /** Returns a stub for one call. */
  ParleyGrpc.ParleyBlockingStub grpc(int host, int member) {
    Metadata headers = new Metadata();
    headers.put(AUTHORIZATION, "Bearer " + Population.token(member));
    return ParleyGrpc.newBlockingStub(channels.get(host - 1))
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .withDeadlineAfter(TIMEOUT_MS, TimeUnit.MILLISECONDS);
  }

  /** Posts as the bystander, and returns the index. */
  long post(int host) {
    return post(
        host, Population.BYSTANDER, CreatePostRequest.newBuilder().setText("Nobody follows me"));
  }

  long post(int host, int member, CreatePostRequest.Builder post) {
    post.setAuthor(Population.name(member)).setRequestId(UUID.randomUUID().toString());
    return grpc(host, member).createPost(post.build()).getIndex();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
