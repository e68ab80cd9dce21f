package parley.frontend.https;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.web.BodyLength;
import parley.frontend.web.HeaderMemory;
import parley.frontend.web.RequestDecoder;

/**
 * Serves port 80. It answers authorities, and sends all others to HTTPS. Each connection has one
 * request, and 15 s for it.
 */
public final class Port80 {
  private static final int LINE_BYTES_MAX = 4 << 10;
  private static final int HEADERS_BYTES_MAX = 8 << 10;
  private static final int CONNECTION_S = 15;

  private static final Pattern HOST =
      Pattern.compile("(?<address>[\\w.-]+|\\[[\\da-fA-F:.]+])(:\\d*)?");

  private final Challenges challenges;
  private final UnaryOperator<String> httpsAddress;

  /**
   * @param httpsAddress returns the address of HTTPS, for the host name that a browser has
   *     requested
   */
  public Port80(Challenges challenges, UnaryOperator<String> httpsAddress) {
    this.challenges = challenges;
    this.httpsAddress = httpsAddress;
  }

  /**
   * Serves a client that has just connected.
   *
   * @param held counts the memory that is held because of this client
   */
  public void serve(Channel channel, LongConsumer held) {
    HeaderMemory memory = new HeaderMemory(held);
    Client client = new Client(memory);
    channel
        .pipeline()
        .addLast(
            new RequestDecoder(LINE_BYTES_MAX, HEADERS_BYTES_MAX, memory, () -> client.isAnswered),
            new HttpResponseEncoder(),
            client);
  }

  private static FullHttpResponse response(HttpResponseStatus status, byte... body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    HttpUtil.setContentLength(response, body.length);
    return response;
  }

  private FullHttpResponse redirect(HttpRequest request) {
    Matcher host = HOST.matcher(request.headers().get(HttpHeaderNames.HOST, ""));
    if (!host.matches() || !request.uri().startsWith("/")) {
      return response(HttpResponseStatus.BAD_REQUEST);
    }
    // A permanent redirect would survive in browsers, even after an operator has changed the port.
    FullHttpResponse response = response(HttpResponseStatus.TEMPORARY_REDIRECT);
    response
        .headers()
        .set(HttpHeaderNames.LOCATION, httpsAddress.apply(host.group("address")) + request.uri());
    return response;
  }

  /** One connection. On its thread only. */
  private final class Client extends SimpleChannelInboundHandler<HttpObject> {
    private final HeaderMemory memory;

    /** Null before the request. */
    private HttpRequest request;

    private boolean isAnswered;

    private Future<?> end;

    Client(HeaderMemory memory) {
      this.memory = memory;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      end = context.executor().schedule(() -> context.close(), CONNECTION_S, TimeUnit.SECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      end.cancel(false);
      memory.freeAll();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject piece) {
      if (isAnswered) {
        return;
      }
      if (piece instanceof HttpRequest head) {
        request = head;
      }
      if (piece.decoderResult().isFailure() || BodyLength.ambiguity(request).isPresent()) {
        isAnswered = true;
        answer(context, response(HttpResponseStatus.BAD_REQUEST));
      } else if (piece instanceof LastHttpContent) {
        isAnswered = true;
        answer(context, request);
      }
    }

    private void answer(ChannelHandlerContext context, HttpRequest asked) {
      if (!asked.uri().startsWith(Challenges.PATH)) {
        answer(context, redirect(asked));
        return;
      }
      challenges
          .find(
              asked.uri().substring(Challenges.PATH.length()),
              asked.headers().contains(Challenges.ASKED_BY_HOST))
          .thenAccept(found ->
              answer(
                  context,
                  found
                      .map(content -> response(HttpResponseStatus.OK, content))
                      .orElseGet(() -> response(HttpResponseStatus.NOT_FOUND))));
    }

    private void answer(ChannelHandlerContext context, FullHttpResponse response) {
      if (request != null && request.method().equals(HttpMethod.HEAD)) {
        response.content().clear();
      }
      context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable why) {
      context.close(); // the client has gone, or sends nonsense
    }
  }
}
