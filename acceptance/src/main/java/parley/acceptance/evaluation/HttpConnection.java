package parley.acceptance.evaluation;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpClientCodec;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderNames;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMethod;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObjectAggregator;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpStatusClass;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import parley.client.ServerAddress;

/**
 * Sends JSON over HTTP/1.1 as cheaply as {@link Etcd}'s client sends its writes: on Netty's event
 * loop, without a thread for each client. Any thread may send, but only one request at a time.
 */
final class HttpConnection {
  private static final int TIMEOUT_S = 30;
  private static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final ServerAddress server;
  private final EventLoop loop;

  /** Null while disconnected. Only the loop uses this and the pending response. */
  private ChannelFuture connected;

  private CompletableFuture<String> pending;

  HttpConnection(ServerAddress server, EventLoop loop) {
    this.server = server;
    this.loop = loop;
  }

  /**
   * Completes with the body of a successful response, and fails with any other.
   *
   * @param token empty for an anonymous request
   */
  CompletableFuture<String> send(String method, String path, String token, String json) {
    FullHttpRequest request =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1,
            HttpMethod.valueOf(method),
            path,
            Unpooled.wrappedBuffer(json.getBytes(StandardCharsets.UTF_8)));
    request
        .headers()
        .set(HttpHeaderNames.HOST, server.toString())
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
        .setInt(HttpHeaderNames.CONTENT_LENGTH, request.content().readableBytes());
    if (path.equals("/api/v1/statuses")) {
      // Otherwise the host would take equal statuses for repeats.
      request.headers().set("idempotency-key", UUID.randomUUID().toString());
    }
    if (!token.isEmpty()) {
      request.headers().set(HttpHeaderNames.AUTHORIZATION, "Bearer " + token);
    }
    CompletableFuture<String> response = new CompletableFuture<>();
    loop.execute(() -> write(request, response));
    return response;
  }

  private void write(FullHttpRequest request, CompletableFuture<String> response) {
    pending = response;
    if (connected == null) {
      connected = connect();
    }
    Channel channel = connected.channel();
    connected.addListener(result -> {
      if (result.isSuccess()) {
        channel.writeAndFlush(request, channel.voidPromise());
      } else {
        response.completeExceptionally(result.cause());
      }
    });
  }

  private ChannelFuture connect() {
    return new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(
                        new ReadTimeoutHandler(TIMEOUT_S),
                        new HttpClientCodec(),
                        new HttpObjectAggregator(RESPONSE_BYTES_MAX),
                        new Responses());
                channel
                    .closeFuture()
                    .addListener(closed -> {
                      connected = null;
                      pending.completeExceptionally(
                          new IOException("the connection to " + server + " closed"));
                    });
              }
            })
        .connect(server.host(), server.port());
  }

  private final class Responses extends SimpleChannelInboundHandler<FullHttpResponse> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
      String body = response.content().toString(StandardCharsets.UTF_8);
      if (response.status().codeClass() == HttpStatusClass.SUCCESS) {
        pending.complete(body);
      } else {
        pending.completeExceptionally(
            new IOException("%s answered %s: %s".formatted(server, response.status(), body)));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      pending.completeExceptionally(cause);
      context.close();
    }
  }
}
