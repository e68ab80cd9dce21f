package parley.frontend.fake;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakerFactory;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketVersion;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** The client's end of a web socket in the {@link Simulation}. */
public final class TestWebSocket implements AutoCloseable {
  private static final int MESSAGE_BYTES_MAX = 1 << 20;

  private final Channel channel;
  private final WebSocketClientHandshaker handshake;
  private final Queue<String> messages = new ArrayDeque<>();
  private boolean hasSeenClose;

  /** Opens the socket, and waits for the handshake. */
  public TestWebSocket(Browser browser, String path, String... subprotocols) {
    channel = ((MemoryHttpClient) browser.client()).connect();
    handshake =
        WebSocketClientHandshakerFactory.newHandshaker(
            URI.create("ws://127.0.0.1:" + browser.port() + path),
            WebSocketVersion.V13,
            String.join(",", subprotocols),
            false,
            EmptyHttpHeaders.INSTANCE,
            MESSAGE_BYTES_MAX);
    channel
        .pipeline()
        .addLast(
            new HttpObjectAggregator(MESSAGE_BYTES_MAX),
            new SimpleChannelInboundHandler<Object>() {
              @Override
              protected void channelRead0(ChannelHandlerContext context, Object message) {
                if (message instanceof FullHttpResponse response) {
                  handshake.finishHandshake(channel, response);
                } else if (message instanceof TextWebSocketFrame frame) {
                  messages.add(frame.text());
                } else if (message instanceof CloseWebSocketFrame) {
                  hasSeenClose = true;
                }
              }
            });
    handshake.handshake(channel);
    Simulation.stepUntil(handshake::isHandshakeComplete);
  }

  public String subprotocol() {
    return handshake.actualSubprotocol();
  }

  /** Sends one message in these frames, and lets the frontend handle it. */
  public void send(String... frames) {
    for (int i = 0; i < frames.length; i++) {
      boolean isLast = i == frames.length - 1;
      channel.writeAndFlush(
          i == 0
              ? new TextWebSocketFrame(isLast, 0, frames[i])
              : new ContinuationWebSocketFrame(isLast, 0, frames[i]));
    }
    Simulation.settle();
  }

  public List<String> unread() {
    return List.copyOf(messages);
  }

  /** Waits for the next message. */
  public String next() {
    Simulation.stepUntil(() -> !messages.isEmpty());
    return messages.remove();
  }

  /** Returns whether the frontend has sent its closing frame. */
  public boolean isInputClosed() {
    return hasSeenClose;
  }

  public void sendClose() {
    channel.writeAndFlush(new CloseWebSocketFrame(WebSocketCloseStatus.NORMAL_CLOSURE));
  }

  @Override
  public void close() {
    channel.close();
  }
}
