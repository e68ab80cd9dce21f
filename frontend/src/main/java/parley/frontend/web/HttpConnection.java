package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakeException;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker13;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.Arrival;
import parley.frontend.timing.CallOutcome;
import parley.frontend.timing.CallTimer;
import parley.proto.v1.ErrorReason;

/**
 * Answers the requests of one HTTP client, one after the other. On the connection's thread only.
 *
 * <p>A client may send several requests at once. The connection reads further bytes only after it
 * has handled all earlier ones. One idle timer implements all timeouts. It fires when the
 * connection has written nothing for 10 s.
 *
 * <p>If TLS negotiates HTTP/2, an {@link Http2Session} takes over. Each of its streams is then a
 * connection with a single request.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter implements Web.Drainable {
  private static final int BODY_BYTES_MAX = 128 << 10;

  /**
   * Room for the longest description of a picture in a query, where each letter may take 12 bytes.
   */
  static final int LINE_BYTES_MAX = 20 << 10;

  static final int HEADERS_BYTES_MAX = 16 << 10;

  /** Memory of a piece of a request beside its bytes. A client may send a request byte by byte. */
  private static final int PIECE_BYTES = 160;

  static final int IDLE_S = 10;

  /**
   * In an orderly stop, an idle connection stays open this long. Closing it at once could cross a
   * busy client's next request, which would fail. An answer can announce the end safely.
   */
  static final int LAST_REQUEST_MS = 1_000;

  /** The connection closes when the timer has fired this often in a row, which takes a minute. */
  static final int IDLE_TIMES_MAX = 6;

  /** The moment at which the connection was accepted, until its first request. */
  static final AttributeKey<Arrival> ACCEPTED = AttributeKey.valueOf(Arrival.class, "accepted");

  /** A request that is read so soon after a connection's start has probably waited with it. */
  private static final long PROMPT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Clients send next to nothing in a web socket here. */
  private static final int FRAME_BYTES_MAX = 4 << 10;

  /**
   * The states of a connection. Each one may also become {@code CLOSED}.
   *
   * <pre>
   * IDLE           a request begins                READING_BODY; ANSWERING if its body is streamed
   * READING_BODY   the body is complete            ANSWERING
   * ANSWERING      the answer is sent              IDLE
   *                an endless answer begins        STREAMING; UPGRADING for a web socket
   * STREAMING      the end of the answer is sent   IDLE
   * UPGRADING      the upgrade is confirmed        WEB_SOCKET
   * each of these  the last answer ends            SENDING_LAST
   * SENDING_LAST   it is sent                      LINGERING, so that the client can read it
   * </pre>
   *
   * Files and streams of posts are read while they are answered: see {@link BodyStream}.
   */
  private enum State {
    IDLE,
    READING_BODY,
    ANSWERING,
    STREAMING,
    UPGRADING,
    WEB_SOCKET,
    SENDING_LAST,
    LINGERING,
    CLOSED;

    /** Returns whether it is this host's turn to send. */
    boolean isAnswering() {
      return this == ANSWERING || this == STREAMING || this == UPGRADING || this == WEB_SOCKET;
    }

    /** Returns whether the connection discards all further bytes of the client. */
    boolean isEnding() {
      return this == SENDING_LAST || this == LINGERING || this == CLOSED;
    }
  }

  private final Web web;
  private final HttpPeer peer;
  private final HeaderMemory headers;

  // Both are null for HTTP/1.1.
  private final Http2Session session;
  private final Http2StreamCodec http2;

  private final Queue<HttpObject> received = new ArrayDeque<>();
  private ChannelHandlerContext context;
  private State state = State.IDLE;
  private int idleTimes;
  private long startedNanos;

  /** Whether the head of the current answer has announced an orderly stop. */
  private boolean announcedClose;

  /** Whether the client has sent bytes since the timer fired last, although it has its answer. */
  private boolean isTalking;

  // The current request. These fields are null between two requests.
  private HttpRequest head;
  private ByteBuf body;
  private Request current;
  private CallTimer timer;

  /** Reads the body of a streamed request; null for any other. */
  private BodyStream bodyStream;

  /** Sends an endless answer; null for any other. */
  private LiveAnswer live;

  private HttpConnection(Web web, HttpPeer peer, Http2Session session) {
    this.web = web;
    this.peer = peer;
    this.headers = new HeaderMemory(peer.held());
    this.session = session;
    this.http2 = session == null ? null : new Http2StreamCodec(headers, session::onAnswer);
  }

  /** Makes a new connection speak HTTP. */
  static void serve(Channel channel, Web web, HttpPeer peer) {
    HttpConnection connection = new HttpConnection(web, peer, null);
    channel.closeFuture().addListener(closed -> peer.leave());
    channel.config().setAutoRead(false);
    channel
        .pipeline()
        .addLast(
            new RequestDecoder(
                LINE_BYTES_MAX, HEADERS_BYTES_MAX, connection.headers, connection::isEnding),
            connection.new ResponseEncoder(),
            new IdleStateHandler(true, 0, IDLE_S, 0, TimeUnit.SECONDS),
            connection);
  }

  /** Serves a new HTTP/2 stream. */
  static void serveStream(Channel stream, Web web, HttpPeer peer, Http2Session session) {
    HttpConnection connection = new HttpConnection(web, peer, session);
    stream.config().setAutoRead(false);
    stream.pipeline().addLast(new IdleStateHandler(0, IDLE_S, 0), connection.http2, connection);
  }

  /** Hands the connection over if the client has chosen HTTP/2. No request has been read yet. */
  private void onHandshake() {
    ChannelPipeline pipeline = context.pipeline();
    if (ApplicationProtocolNames.HTTP_2.equals(
        pipeline.get(SslHandler.class).applicationProtocol())) {
      pipeline.remove(RequestDecoder.class);
      pipeline.remove(ResponseEncoder.class);
      pipeline.remove(IdleStateHandler.class);
      Http2Session.serve(context.channel(), web, peer);
      pipeline.remove(this);
    }
  }

  private boolean isEnding() {
    return state.isEnding();
  }

  /** Changes the state. A closed connection stays closed. */
  private void become(State next) {
    if (state != State.CLOSED) {
      state = next;
      if (next == State.IDLE) {
        setAwaited(true);
        if (web.isStopping()) {
          drain();
        }
      } else if (next == State.UPGRADING || next == State.LINGERING || next == State.CLOSED) {
        setAwaited(false);
      }
    }
  }

  private void setAwaited(boolean isAwaited) {
    web.setAwaited(this, isAwaited);
    if (session != null) {
      session.setAwaited(this, isAwaited);
    }
  }

  /** Closes the connection unless a last request arrives soon. Any thread may call. */
  @Override
  public void drain() {
    var _ =
        context
            .executor()
            .schedule(
                () -> {
                  if (state == State.IDLE) {
                    become(State.LINGERING);
                    context.close();
                  }
                },
                LAST_REQUEST_MS,
                TimeUnit.MILLISECONDS);
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    startedNanos = added.executor().ticker().nanoTime();
    become(State.IDLE);
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    active.read();
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object message) {
    if (state.isEnding()) {
      ReferenceCountUtil.release(message);
    } else if (message instanceof WebSocketFrame frame) {
      live.take(frame);
    } else {
      peer.held().accept(PIECE_BYTES);
      received.add((HttpObject) message);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext from) {
    isTalking |= state.isEnding();
    proceed();
  }

  /** Handles the received pieces whose turn has come. Reads on when none are left. */
  private void proceed() {
    while (!received.isEmpty()
        && (!state.isAnswering() || bodyStream != null && bodyStream.isWanted())) {
      HttpObject piece = received.remove();
      peer.held().accept(-PIECE_BYTES);
      try {
        take(piece);
      } finally {
        ReferenceCountUtil.release(piece);
        if (piece instanceof LastHttpContent end) {
          headers.free(end.trailingHeaders());
        }
      }
    }
    // Read during a call, too. Only a read notices that the client has gone.
    if (received.isEmpty()) {
      context.read();
    }
  }

  private void take(HttpObject piece) {
    if (state.isEnding()) {
      return;
    }
    if (piece.decoderResult().isFailure()) {
      refuse(piece.decoderResult().cause());
    } else if (piece instanceof HttpRequest request) {
      begin(request);
    } else if (piece instanceof HttpContent content) {
      addToBody(content.content(), content instanceof LastHttpContent);
    }
  }

  private void begin(HttpRequest request) {
    head = request;
    body = context.alloc().buffer(0);
    become(State.READING_BODY);
    if (request.protocolVersion().majorVersion() != 1) {
      refuse(400, "this is no HTTP/1.1, but " + request.protocolVersion());
      return;
    }
    Optional<String> ambiguity = BodyLength.ambiguity(request);
    if (ambiguity.isPresent()) {
      refuse(400, ambiguity.get());
      return;
    }
    if (web.isStreamed(request)) {
      bodyStream = new BodyStream(body, this::proceed);
      answer();
    } else if (HttpUtil.getContentLength(request, 0L) > BODY_BYTES_MAX) {
      refuseLength();
      return;
    }
    if (HttpUtil.is100ContinueExpected(request)) {
      context.writeAndFlush(
          new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }
  }

  private void addToBody(ByteBuf piece, boolean isLast) {
    body.writeBytes(piece);
    if (bodyStream != null) {
      bodyStream.arrived(isLast);
    } else if (body.readableBytes() > BODY_BYTES_MAX) {
      refuseLength();
    } else if (isLast) {
      answer();
    }
  }

  private void refuse(Throwable why) {
    if (why instanceof TooLongHttpLineException) {
      refuse(414, "an address may have up to %d KB".formatted(LINE_BYTES_MAX >> 10));
    } else if (why instanceof TooLongHttpHeaderException) {
      refuse(431, "headers may have up to %d KB".formatted(HEADERS_BYTES_MAX >> 10));
    } else {
      refuse(
          400, "this is no HTTP/%s: %s".formatted(http2 == null ? "1.1" : "2", why.getMessage()));
    }
  }

  private void refuseLength() {
    refuse(413, "a request may have up to %d KB".formatted(BODY_BYTES_MAX >> 10));
  }

  /** Sends an error, and ends the connection, because the next request could begin anywhere. */
  private void refuse(int status, String why) {
    if (state == State.STREAMING) {
      context.close(); // another answer has begun
    } else {
      become(State.SENDING_LAST);
      send(Errors.answer(ErrorReason.MALFORMED_REQUEST, why).withStatus(status));
    }
  }

  private void answer() {
    become(State.ANSWERING);
    boolean isStream = web.isLive(head);
    timer = web.startTimer(head.uri(), bodyStream != null);
    HttpCaller caller =
        web.ownSite().mark(head, peer.caller(head.headers())).with(CallTimer.KEY, timer);
    Optional<Arrival> accepted = takeAccepted();
    HttpCaller client = isStream ? web.forStream(caller, accepted) : caller;
    HttpRequestCalls calls =
        new HttpRequestCalls(
            client, Request.authorization(head), Request.features(head), context.executor());
    current = new Request(head, client, body, bodyStream, web.parley(calls));
    var _ = current.ended().thenRun(calls::end);
    if (isStream) {
      sendWhenReady(web.answerStream(current));
    } else if (session != null && current.method().equals("GET")) {
      session.reads().admit(peer, context.executor(), current.ended(), this::handle);
    } else {
      handle();
    }
  }

  private Optional<Arrival> takeAccepted() {
    return Optional.ofNullable(context.channel().attr(ACCEPTED).getAndSet(null))
        .filter(any -> context.executor().ticker().nanoTime() - startedNanos < PROMPT_NANOS);
  }

  private CompletionStage<Void> handle() {
    return sendWhenReady(web.answer(current));
  }

  private CompletionStage<Void> sendWhenReady(CompletionStage<Response> answer) {
    return answer.thenAccept(response -> peer.thread().execute(() -> answer(response)));
  }

  /** Sends the answer, unless the client has gone or got an error meanwhile. */
  private void answer(Response response) {
    if (state == State.ANSWERING) {
      send(response);
    }
  }

  private void send(Response response) {
    // A malformed request has no timer yet.
    (timer == null ? web.startTimer("", false) : timer)
        .finish(CallOutcome.ofHttp(response.status()));
    HttpResponseStatus status = HttpResponseStatus.valueOf(response.status());
    if (response.live() != null
        && response.framing() != Framing.FILE
        && Request.opensSocket(head)) {
      openSocket(response);
    } else if (response.live() != null && !head.method().equals(HttpMethod.HEAD)) {
      HttpResponse answer = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
      HttpUtil.setTransferEncodingChunked(
          answer, !response.headers().containsKey("content-length"));
      context.write(withHeaders(answer, response));
      become(State.STREAMING);
      setAwaited(response.framing() == Framing.FILE);
      live = new LiveAnswer(context, response.framing(), this::finish);
      if (response.framing() == Framing.EVENTS
          && head.headers().contains("parley-heartbeat", "frequent", true)) {
        live.beatOften(() -> !web.hasCrowd(), this::isStuck);
      }
      response.live().accept(live);
      context.flush(); // after the first event, so that both share a packet
    } else {
      ByteBuf content = context.alloc().ioBuffer(response.body().length);
      content.writeBytes(response.body());
      HttpResponse answer = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, content);
      if (response.status() != 304
          && response.status() != 204
          && response.framing() != Framing.FILE) {
        HttpUtil.setContentLength(answer, response.body().length);
      }
      finish(withHeaders(answer, response));
    }
  }

  private HttpResponse withHeaders(HttpResponse answer, Response response) {
    web.addHeaders(response, answer.headers());
    announcedClose = web.isStopping();
    HttpUtil.setKeepAlive(answer, !isLast());
    return answer;
  }

  /** Turns the connection into a web socket, for good. */
  private void openSocket(Response response) {
    become(State.UPGRADING);
    live = new LiveAnswer(context, Framing.MESSAGES, this::finish);
    try {
      // Accept any protocol that the client names, because browsers insist on one of theirs.
      new WebSocketServerHandshaker13(
              "", WebSocketServerHandshaker.SUB_PROTOCOL_WILDCARD, false, FRAME_BYTES_MAX)
          .handshake(
              context.channel(),
              new DefaultFullHttpRequest(
                  head.protocolVersion(),
                  head.method(),
                  head.uri(),
                  Unpooled.EMPTY_BUFFER,
                  head.headers(),
                  EmptyHttpHeaders.INSTANCE))
          .addListener(open -> {
            if (open.isSuccess() && state == State.UPGRADING) {
              context
                  .pipeline()
                  .addBefore(context.name(), null, new WebSocketFrameAggregator(FRAME_BYTES_MAX));
              become(State.WEB_SOCKET);
              response.live().accept(live);
            }
          });
    } catch (WebSocketServerHandshakeException e) {
      refuse(400, "this opens no web socket: " + e.getMessage());
    }
  }

  /** Returns whether the connection ends with this answer. */
  private boolean isLast() {
    return announcedClose
        || http2 != null
        || state == State.SENDING_LAST
        || state == State.UPGRADING
        || state == State.WEB_SOCKET
        || !HttpUtil.isKeepAlive(head)
        || bodyStream != null && !bodyStream.isComplete();
  }

  /** Sends the end of an answer. The next request's turn comes when the end is sent. */
  private void finish(Object end) {
    if (isLast()) {
      become(State.SENDING_LAST);
    }
    context
        .writeAndFlush(end)
        .addListener(sent -> {
          if (sent.isSuccess()) {
            peer.thread().execute(this::onSent);
          }
        });
  }

  private void onSent() {
    forget();
    if (state == State.SENDING_LAST) {
      // Do not close yet: the client might lose the part of the answer that it has not read.
      if (context.channel() instanceof DuplexChannel socket) {
        socket.shutdownOutput();
      }
      become(State.LINGERING);
    } else {
      become(State.IDLE);
    }
    proceed();
  }

  /** Frees everything that belongs to the request. */
  private void forget() {
    if (live != null) {
      live.close();
      live = null;
    }
    if (current != null) {
      timer.finish(CallOutcome.CANCELLED);
      timer = null;
      current.ended().complete(null);
      current = null;
    }
    if (body != null) {
      body.release();
      body = null;
    }
    if (head != null) {
      headers.free(head.headers());
      head = null;
    }
    bodyStream = null;
    idleTimes = 0;
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext from) {
    if (live != null && from.channel().isWritable()) {
      idleTimes = 0; // a slow client that still reads is not stuck
      live.proceed();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext from, Object event) {
    if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
      onHandshake();
    } else if (event instanceof IdleStateEvent idle && from.channel().isOpen()) {
      if (http2 != null && idle.isFirst()) {
        idleTimes = 0; // a frame was sent since the timer fired last
      }
      onIdle();
    }
  }

  /**
   * Handles the idle timer. A client that is stuck or silent loses its connection. A client that
   * waits for this host gets a heartbeat.
   */
  private void onIdle() {
    boolean isHostsTurn = state.isAnswering() && !isStuck();
    idleTimes = isHostsTurn ? 0 : idleTimes + 1;
    if (idleTimes >= IDLE_TIMES_MAX || state == State.LINGERING && !isTalking) {
      context.close();
    } else if (isHostsTurn && live != null) {
      live.sendHeartbeat();
    }
    // Close only once the client is silent. Many clients read no answer before they have sent a
    // whole file.
    isTalking = false;
  }

  private boolean isStuck() {
    return http2 == null
        ? context.channel().unsafe().outboundBuffer().totalPendingWriteBytes() > 0
        : http2.hasUnsentBytes();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext from) {
    become(State.CLOSED);
    forget();
    while (!received.isEmpty()) {
      ReferenceCountUtil.release(received.remove());
      peer.held().accept(-PIECE_BYTES);
    }
    headers.freeAll();
  }

  /** Closes a broken connection. Its client cannot be told why. */
  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable why) {
    from.close();
  }

  /** Omits the body of the response to a HEAD request. */
  private final class ResponseEncoder extends HttpResponseEncoder {
    @Override
    protected boolean isContentAlwaysEmpty(HttpResponse response) {
      return head != null && head.method().equals(HttpMethod.HEAD)
          || super.isContentAlwaysEmpty(response);
    }
  }
}
