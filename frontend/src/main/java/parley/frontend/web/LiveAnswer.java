package parley.frontend.web;

import com.google.protobuf.ByteString;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends an endless answer as fast as its client reads, until it is closed. On the connection's
 * thread only.
 *
 * <p>An event stream can ask for frequent heartbeats. Each one announces the interval until the
 * next, so a client never expects more than it gets. Example ({@code StreamQueueTest}):
 *
 * <ol>
 *   <li>The frontend has 900 streams. Each gets {@code : heartbeat 1000} once a second.
 *   <li>It has 1,001. Each gets {@code : heartbeat 10000} once, and its timer ends. A new stream
 *       gets neither.
 *   <li>It has 900 again. Frequent heartbeats resume with each stream's next event.
 * </ol>
 */
final class LiveAnswer implements Response.Outlet {
  private static final int FREQUENT_MS = 1_000;

  private final ChannelHandlerContext context;
  private final Framing framing;
  private final Consumer<Object> finisher;
  private boolean closed;
  private boolean isFlushDue;

  /** Whether frequent heartbeats are wanted and affordable. */
  private BooleanSupplier mayBeatOften = () -> false;

  private BooleanSupplier isStuck = () -> false;
  private boolean isBeatingOften;

  /** Runs when the client can take more. */
  private Runnable next = () -> {};

  /** Answers messages of a web socket; an empty text is no answer. */
  private Function<String, String> reply = text -> "";

  /**
   * @param finisher sends the end of the answer
   */
  LiveAnswer(ChannelHandlerContext context, Framing framing, Consumer<Object> finisher) {
    this.context = context;
    this.framing = framing;
    this.finisher = finisher;
  }

  @Override
  public void send(String text, Runnable then) {
    add(text);
    next = then;
    proceed();
  }

  @Override
  public void send(ByteString bytes, Runnable then) {
    if (!closed) {
      context.writeAndFlush(
          framing.text(
              context.alloc().ioBuffer(bytes.size()).writeBytes(bytes.asReadOnlyByteBuffer())));
    }
    next = then;
    proceed();
  }

  /** Continues if the client can take more. */
  void proceed() {
    if (!closed && context.channel().isWritable()) {
      Runnable more = next;
      next = () -> {};
      more.run();
    }
  }

  @Override
  public void add(String text) {
    write(text);
    maybeBeatOften();
  }

  /**
   * Sends frequent heartbeats after the first event, whenever they are affordable. For event
   * streams only.
   *
   * @param hasUnsentBytes whether the client has yet to take earlier bytes
   */
  void beatOften(BooleanSupplier isAffordable, BooleanSupplier hasUnsentBytes) {
    mayBeatOften = isAffordable;
    isStuck = hasUnsentBytes;
  }

  private void maybeBeatOften() {
    if (!isBeatingOften && mayBeatOften.getAsBoolean()) {
      isBeatingOften = true;
      announce(FREQUENT_MS);
      scheduleBeat();
    }
  }

  private void scheduleBeat() {
    var _ = context.executor().schedule(this::beat, FREQUENT_MS, TimeUnit.MILLISECONDS);
  }

  private void beat() {
    if (closed || !context.channel().isOpen()) {
      return;
    }
    // Further bytes would pile up, and hide a stuck client from the idle timer.
    if (!isStuck.getAsBoolean()) {
      isBeatingOften = mayBeatOften.getAsBoolean();
      announce(isBeatingOften ? FREQUENT_MS : 1_000 * HttpConnection.IDLE_S);
    }
    if (isBeatingOften) {
      scheduleBeat();
    }
  }

  private void announce(int intervalMs) {
    write(": heartbeat " + intervalMs + "\n");
  }

  private void write(String text) {
    if (!closed && !text.isEmpty()) {
      byte[] bytes = escapeLineBreaks(text).getBytes(StandardCharsets.UTF_8);
      context.write(framing.text(context.alloc().ioBuffer(bytes.length).writeBytes(bytes)));
      flushSoon();
    }
  }

  /** Lets all texts that are at hand share one TLS record and one system call. */
  private void flushSoon() {
    if (!isFlushDue) {
      isFlushDue = true;
      context
          .executor()
          .execute(() -> {
            isFlushDue = false;
            context.flush();
          });
    }
  }

  /**
   * Escapes the line breaks that JSON allows in a string. Many clients split a stream at them. A
   * user's text is always inside such a string.
   */
  private static String escapeLineBreaks(String text) {
    return text.replace("\u0085", "\\u0085")
        .replace("\u2028", "\\u2028")
        .replace("\u2029", "\\u2029");
  }

  @Override
  public void onText(Function<String, String> replies) {
    reply = replies;
  }

  /** Handles a message of a web socket. */
  void take(WebSocketFrame frame) {
    if (frame instanceof CloseWebSocketFrame) {
      finish(frame);
      return;
    }
    try {
      // A client that does not read gets no answers.
      if (context.channel().isWritable()) {
        if (frame instanceof PingWebSocketFrame) {
          context.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
        } else if (frame instanceof TextWebSocketFrame message) {
          add(reply.apply(message.text()));
        }
      }
    } finally {
      frame.release();
    }
  }

  void sendHeartbeat() {
    if (!closed) {
      context.writeAndFlush(framing.heartbeat());
      maybeBeatOften();
    }
  }

  @Override
  public void end() {
    if (!closed) {
      finish(framing.end());
    }
  }

  @Override
  public void abort() {
    if (!closed) {
      context.flush().close();
    }
  }

  private void finish(Object end) {
    closed = true;
    finisher.accept(end);
  }

  void close() {
    closed = true;
  }
}
