package parley.frontend.fake;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLSession;

/** One request of a {@link MemoryHttpClient} and its response. */
final class MemoryExchange<T> extends SimpleChannelInboundHandler<HttpObject>
    implements Flow.Subscription {
  private record Response<B>(HttpRequest request, int statusCode, HttpHeaders headers, B body)
      implements HttpResponse<B>, HttpResponse.ResponseInfo {
    @Override
    public Optional<HttpResponse<B>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public HttpClient.Version version() {
      return HttpClient.Version.HTTP_1_1;
    }
  }

  private final HttpRequest request;
  private final BodyHandler<T> handler;
  private final Channel channel;
  private final Runnable onReusable;
  private final CompletableFuture<HttpResponse<T>> response = new CompletableFuture<>();
  private HttpResponse.BodySubscriber<T> body;
  private boolean keepsAlive;

  MemoryExchange(
      HttpRequest request, BodyHandler<T> handler, Channel channel, Runnable onReusable) {
    this.request = request;
    this.handler = handler;
    this.channel = channel;
    this.onReusable = onReusable;
  }

  CompletableFuture<HttpResponse<T>> start() {
    String host = request.uri().getRawAuthority();
    String target = request.uri().toASCIIString().substring(("http://" + host).length());
    FullHttpRequest sent =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.valueOf(request.method()), target, Unpooled.buffer());
    request.bodyPublisher().ifPresent(publisher -> publisher.subscribe(new Copy(sent.content())));
    long announced = request.bodyPublisher().map(it -> it.contentLength()).orElse(0L);
    sent.headers()
        .set("host", host)
        .set("content-length", Math.max(announced, sent.content().readableBytes()));
    request.headers().map().forEach(sent.headers()::set);
    channel.pipeline().addLast(this);
    if (request.bodyPublisher().filter(it -> it.contentLength() < 0).isPresent()) {
      sendByteByByte(sent);
    } else {
      channel.writeAndFlush(sent);
    }
    var _ =
        response.whenComplete((done, failure) -> {
          if (response.isCancelled()) {
            cancel();
          }
        });
    return response;
  }

  /** Lets the server handle each byte of a body of unknown length before the next one arrives. */
  private void sendByteByByte(FullHttpRequest whole) {
    channel.write(
        new DefaultHttpRequest(
            whole.protocolVersion(), whole.method(), whole.uri(), whole.headers()));
    while (whole.content().isReadable()) {
      channel.writeAndFlush(new DefaultHttpContent(whole.content().readRetainedSlice(1)));
      Simulation.settle();
    }
    whole.release();
    channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
    assertThat(part.decoderResult().cause()).isNull();
    if (part instanceof DefaultHttpResponse head) {
      keepsAlive = HttpUtil.isKeepAlive(head);
      int status = head.status().code();
      HttpHeaders headers =
          HttpHeaders.of(
              Maps.toMap(head.headers().names(), head.headers()::getAll), (name, value) -> true);
      body = handler.apply(new Response<>(request, status, headers, null));
      body.onSubscribe(this);
      body.getBody()
          .thenAccept(whole -> response.complete(new Response<>(request, status, headers, whole)));
    }
    if (part instanceof HttpContent content && content.content().isReadable()) {
      body.onNext(List.of(ByteBuffer.wrap(ByteBufUtil.getBytes(content.content()))));
    }
    if (part instanceof LastHttpContent) {
      context.pipeline().remove(this);
      if (keepsAlive) {
        onReusable.run();
      }
      body.onComplete();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    IOException closed = new IOException("the connection closed during " + request);
    response.completeExceptionally(closed);
    if (body != null) {
      body.onError(closed);
    }
  }

  /** Needs to do nothing, because the body is delivered as it arrives. */
  @Override
  public void request(long parts) {}

  @Override
  public void cancel() {
    if (channel.pipeline().context(this) != null) {
      channel.close();
    }
  }

  /** Java's publishers of strings and arrays deliver everything within {@code subscribe}. */
  private record Copy(ByteBuf to) implements Flow.Subscriber<ByteBuffer> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer bytes) {
      to.writeBytes(bytes);
    }

    @Override
    public void onError(Throwable error) {
      throw new AssertionError(error);
    }

    @Override
    public void onComplete() {}
  }
}
