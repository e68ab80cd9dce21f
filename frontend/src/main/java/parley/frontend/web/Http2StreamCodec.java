package parley.frontend.web;

import com.google.common.base.CharMatcher;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2StreamChannelOption;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.PromiseNotifier;
import java.util.Map;

/**
 * Translates between the frames of one HTTP/2 stream and the messages of its {@link
 * HttpConnection}. On the connection's thread only.
 *
 * <p>It passes each frame on at once, because Netty's own queue would neither count its memory nor
 * close a reset stream. Flow control slows the client instead: only {@link #read} opens its window.
 */
final class Http2StreamCodec extends ChannelDuplexHandler {
  /** Long bodies are split, so that the idle timer sees the progress of a slow client. */
  private static final int FRAME_BYTES_MAX = 16 << 10;

  private static final CharMatcher NOT_IN_PATH = CharMatcher.inRange('\0', ' ');

  private final HeaderMemory memory;
  private final Runnable onAnswer;
  private boolean hasRequest;
  private boolean isHead;
  private boolean isAnswered;
  private int unacknowledgedBytes;
  private ChannelFuture lastWrite;

  /**
   * @param onAnswer runs before the head of a response is sent
   */
  Http2StreamCodec(HeaderMemory memory, Runnable onAnswer) {
    this.memory = memory;
    this.onAnswer = onAnswer;
  }

  boolean hasUnsentBytes() {
    return !lastWrite.isDone();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    lastWrite = context.newSucceededFuture();
    context.channel().config().setOption(Http2StreamChannelOption.AUTO_STREAM_FLOW_CONTROL, false);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context.fireChannelActive();
    context.read();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    context.fireChannelReadComplete();
    context.read();
  }

  @Override
  public void read(ChannelHandlerContext context) {
    if (unacknowledgedBytes > 0) {
      Http2Frame update = new DefaultHttp2WindowUpdateFrame(unacknowledgedBytes);
      unacknowledgedBytes = 0;
      context.writeAndFlush(update);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object frame) {
    if (frame instanceof Http2DataFrame data) {
      unacknowledgedBytes += data.initialFlowControlledBytes();
      context.fireChannelRead(
          data.isEndStream()
              ? new DefaultLastHttpContent(data.content())
              : new DefaultHttpContent(data.content()));
    } else if (frame instanceof Http2HeadersFrame headers) {
      // No handler reads trailers.
      if (!hasRequest) {
        hasRequest = true;
        context.fireChannelRead(request(headers));
      }
      if (headers.isEndStream()) {
        context.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT);
      }
    } else {
      ReferenceCountUtil.release(frame);
    }
  }

  /** Converts the head of a request. Reports a bad one as the HTTP/1.1 decoder does. */
  private HttpRequest request(Http2HeadersFrame frame) {
    Http2Headers headers = frame.headers();
    HttpRequest request =
        new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/", memory.newHeaders());
    isHead = HttpMethod.HEAD.asciiName().contentEquals(headers.method());
    try {
      check(headers);
      request.setMethod(HttpMethod.valueOf(headers.method().toString()));
      request.setUri(headers.path().toString());
      memory.hold(request.uri().length());
      HttpConversionUtil.addHttp2ToHttpHeaders(
          frame.stream().id(),
          headers,
          request.headers(),
          HttpVersion.HTTP_1_1,
          /* isTrailer= */ false,
          /* isRequest= */ true);
    } catch (Http2Exception | TooLongFrameException | IllegalArgumentException e) {
      request.setDecoderResult(DecoderResult.failure(e));
    }
    return request;
  }

  private static void check(Http2Headers headers) {
    CharSequence path = headers.path();
    if (headers.method() == null || path == null || NOT_IN_PATH.matchesAnyOf(path)) {
      throw new IllegalArgumentException(
          "send a :method, and a :path without spaces or control characters");
    }
    if (path.length() > HttpConnection.LINE_BYTES_MAX) {
      throw new TooLongHttpLineException();
    }
    int bytes = 0;
    for (Map.Entry<CharSequence, CharSequence> header : headers) {
      bytes += header.getKey().length() + header.getValue().length();
    }
    if (bytes - path.length() > HttpConnection.HEADERS_BYTES_MAX) {
      throw new TooLongHttpHeaderException();
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    ByteBuf body =
        message instanceof HttpContent piece && !isHead ? piece.content() : Unpooled.EMPTY_BUFFER;
    boolean isEnd = message instanceof LastHttpContent;
    try {
      if (message instanceof HttpResponse head) {
        onAnswer.run();
        isEnd &= !head.status().equals(HttpResponseStatus.CONTINUE);
        lastWrite =
            context.write(
                new DefaultHttp2HeadersFrame(
                    HttpConversionUtil.toHttp2Headers(head, true), isEnd && !body.isReadable()));
      } else if (isEnd && !body.isReadable()) {
        lastWrite = context.write(new DefaultHttp2DataFrame(true));
      }
      while (body.isReadable()) {
        ByteBuf part = body.readRetainedSlice(Math.min(body.readableBytes(), FRAME_BYTES_MAX));
        lastWrite = context.write(new DefaultHttp2DataFrame(part, isEnd && !body.isReadable()));
      }
    } finally {
      ReferenceCountUtil.release(message);
    }
    isAnswered |= isEnd;
    PromiseNotifier.cascade(lastWrite, promise);
  }

  /**
   * Resets the stream. Only NO_ERROR lets a client that is still sending use a complete response.
   */
  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    // Netty sends no reset once the last frame is queued, so an unread response would stay for
    // ever.
    boolean isComplete = isAnswered && lastWrite.isSuccess();
    context.writeAndFlush(
        new DefaultHttp2ResetFrame(isComplete ? Http2Error.NO_ERROR : Http2Error.CANCEL));
    context.close(promise);
  }

  /**
   * Leaves protocol errors to Netty, whose reset names them and counts toward the limit of resets.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable why) {
    if (!(why instanceof Http2Exception)) {
      context.fireExceptionCaught(why);
    }
  }
}
