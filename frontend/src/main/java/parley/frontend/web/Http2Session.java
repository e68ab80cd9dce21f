package parley.frontend.web;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2SettingsFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import io.netty.util.ReferenceCountUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Serves an HTTP/2 connection. Each stream gets an {@link HttpConnection} of its own, so both
 * protocols share the limits and timeouts of a request. On the connection's thread only.
 *
 * <p>An orderly stop, or a minute without streams, ends the connection without failing a request:
 *
 * <ol>
 *   <li>A GOAWAY that refuses no stream makes the client start its next requests elsewhere.
 *   <li>Its reply to a PING shows that all earlier requests have arrived. A second GOAWAY refuses
 *       any later ones.
 *   <li>Another PING follows each remaining response. Closing before its reply could truncate the
 *       response, because the client's next window update would cause a TCP reset.
 * </ol>
 *
 * <p>In an orderly stop, the JDK's client gets only the second GOAWAY: see {@link DeferredGoAway}.
 */
final class Http2Session extends ChannelInboundHandlerAdapter implements Web.Drainable {
  static final int STREAMS_MAX = 256;

  /**
   * How many reads are handled at a time, about as many as a browser has HTTP/1.1 connections. More
   * would fill shared queues, and build many large responses before their memory is counted.
   */
  static final int READS_MAX = 8;

  /**
   * A browser resets all its streams when it leaves a page, which it may do a few times in a row.
   */
  static final int RESETS_MAX = 1_000;

  private static final int RESETS_PERIOD_S = 30;

  /** How much of a body a client may send before it is read. Allows 7 Mbit/s at 150 ms. */
  static final int WINDOW_BYTES = 128 << 10;

  /**
   * Uploads that wait must not block the other streams. Netty refills this window only after half
   * of it has been read. Unread bytes count as the client's memory.
   */
  private static final int CONNECTION_WINDOW_BYTES = 2 * STREAMS_MAX * WINDOW_BYTES;

  private static final int IDLE_MS = 1_000 * HttpConnection.IDLE_S * HttpConnection.IDLE_TIMES_MAX;

  private final Http2FrameCodec codec = new CodecBuilder().build();
  private final Web web;
  private final HttpPeer peer;
  private final StreamAdmission reads = new StreamAdmission(READS_MAX);
  private ChannelHandlerContext context;
  private DeferredGoAway deferred;
  private boolean isJdk;
  private int streams;
  private int lastServedStream;
  private boolean hasAnswered;
  private boolean isGoingAway;
  private long lastPing;

  /** The wait for a request, or after GOAWAY for the reply to {@link #lastPing}. */
  private Future<?> timeout = CompletableFuture.completedFuture(null);

  private Http2Session(Web web, HttpPeer peer) {
    this.web = web;
    this.peer = peer;
  }

  /** Makes an active connection speak HTTP/2. */
  static void serve(Channel channel, Web web, HttpPeer peer) {
    Http2Session session = new Http2Session(web, peer);
    ChannelInitializer<Http2StreamChannel> streams =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(Http2StreamChannel stream) {
            session.onStreamOpened(stream);
          }
        };
    channel.pipeline().addLast(session.codec, new Http2MultiplexHandler(streams), session);
    // This shares a packet with the acknowledgment of the client's settings.
    channel.write(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW_BYTES));
    channel.config().setAutoRead(true);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    deferred = new DeferredGoAway(added, this::goAwayAfterResponses);
    web.setAwaited(this, true);
    awaitRequest();
  }

  private void awaitRequest() {
    setTimeout(web.isStopping() ? HttpConnection.LAST_REQUEST_MS : IDLE_MS, this::goAway);
  }

  private void onStreamOpened(Http2StreamChannel stream) {
    if (!deferred.isAccepting()) {
      // Netty discards its frames. A reset would make the client retry on this connection.
      return;
    }
    lastServedStream = stream.stream().id();
    streams++;
    if (!isGoingAway) {
      timeout.cancel(false);
    }
    stream.closeFuture().addListener(closed -> onStreamClosed());
    // The connection's allocator counts buffers as the client's memory.
    stream.config().setAllocator(context.alloc());
    HttpConnection.serveStream(stream, web, peer, this);
  }

  StreamAdmission reads() {
    return reads;
  }

  /** Records whether an orderly stop must wait for a stream. */
  void setAwaited(HttpConnection stream, boolean isAwaited) {
    deferred.setAwaited(stream, isAwaited);
  }

  /** Runs before the head of a response is sent. */
  void onAnswer() {
    hasAnswered = true;
    if (web.isStopping()) {
      goAway();
    }
  }

  private void onStreamClosed() {
    streams--;
    if (!context.channel().isActive()) {
      return;
    }
    if (isGoingAway) {
      ping(IDLE_MS);
    } else if (streams == 0) {
      awaitRequest();
    }
  }

  /**
   * A new connection gets its GOAWAY with its first response. If it came before the first request,
   * OkHttp would fail that request unless the name has another address.
   */
  @Override
  public void drain() {
    context
        .executor()
        .execute(() -> {
          if (hasAnswered) {
            goAway();
          } else if (streams == 0 && !isGoingAway) {
            awaitRequest();
          }
        });
  }

  private void goAway() {
    if (isGoingAway || !context.channel().isActive()) {
      return;
    }
    if (isJdk && web.isStopping()) {
      deferred.start();
    } else {
      isGoingAway = true;
      context.write(
          new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
      ping(HttpConnection.LAST_REQUEST_MS);
    }
  }

  private void goAwayAfterResponses() {
    if (!isGoingAway && context.channel().isActive()) {
      isGoingAway = true;
      ping(HttpConnection.LAST_REQUEST_MS);
      refuseUnservedStreams();
    }
  }

  private void refuseUnservedStreams() {
    codec.goAway(
        context.pipeline().context(codec),
        lastServedStream,
        Http2Error.NO_ERROR.code(),
        Unpooled.EMPTY_BUFFER,
        context.newPromise());
    context.flush();
  }

  private void ping(int timeoutMs) {
    web.setAwaited(this, true);
    setTimeout(timeoutMs, this::onCaughtUp);
    Http2PingFrame ping = new DefaultHttp2PingFrame(++lastPing);
    // Streams close in the middle of a flush, where a nested one may have no effect.
    context.executor().execute(() -> context.writeAndFlush(ping));
  }

  /** Runs when the client has read everything before the last PING, or has taken too long. */
  private void onCaughtUp() {
    timeout.cancel(false);
    refuseUnservedStreams();
    web.setAwaited(this, false);
    if (streams == 0) {
      context.close();
    }
  }

  private void setTimeout(int delayMs, Runnable task) {
    timeout.cancel(false);
    timeout = context.executor().schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object frame) {
    if (frame instanceof Http2SettingsFrame client) {
      isJdk |= DeferredGoAway.isNeededBy(client.settings());
    } else if (frame instanceof Http2PingFrame ping && ping.ack()) {
      if (!isGoingAway) {
        deferred.onPingAcknowledged(ping.content());
      } else if (ping.content() == lastPing) {
        onCaughtUp();
      }
    }
    ReferenceCountUtil.release(frame);
  }

  /**
   * Closes a broken connection. After a protocol error, the codec does so and tells the client why.
   */
  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable why) {
    if (Http2CodecUtil.getEmbeddedHttp2Exception(why) == null) {
      from.close();
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext from) {
    timeout.cancel(false);
    web.setAwaited(this, false);
  }

  /** Netty lets only a subclass choose the connection's flow controller. */
  private static final class CodecBuilder extends Http2FrameCodecBuilder {
    CodecBuilder() {
      Http2Connection connection = new DefaultHttp2Connection(true);
      // This also limits a client that never acknowledges the settings.
      connection.remote().maxActiveStreams(STREAMS_MAX);
      // Streams take turns. With the client's priorities, a long download could starve the others.
      connection
          .remote()
          .flowController(
              new DefaultHttp2RemoteFlowController(
                  connection, new UniformStreamByteDistributor(connection)));
      connection(connection);
      initialSettings(
          new Http2Settings()
              .maxConcurrentStreams(STREAMS_MAX)
              .initialWindowSize(WINDOW_BYTES)
              .maxHeaderListSize(HttpConnection.LINE_BYTES_MAX + HttpConnection.HEADERS_BYTES_MAX));
      decoderEnforceMaxRstFramesPerWindow(RESETS_MAX, RESETS_PERIOD_S);
      encoderEnforceMaxRstFramesPerWindow(RESETS_MAX, RESETS_PERIOD_S);
      gracefulShutdownTimeoutMillis(0);
    }
  }
}
