package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import java.nio.charset.StandardCharsets;

/** Wraps the parts of an endless answer, and its heartbeats. */
enum Framing {
  /** Server-sent events. Their heartbeat is a comment. */
  EVENTS(":\n"),
  /** Lines of JSON. Their heartbeat is an empty line. */
  LINES("\n"),
  /** The pieces of a file, which a heartbeat must not change. */
  FILE(""),
  /** The messages of a web socket. Each one has one text. */
  MESSAGES("");

  private final String heartbeat;

  Framing(String heartbeat) {
    this.heartbeat = heartbeat;
  }

  Object text(ByteBuf text) {
    return this == MESSAGES ? new TextWebSocketFrame(text) : new DefaultHttpContent(text);
  }

  Object heartbeat() {
    return this == MESSAGES
        ? new PingWebSocketFrame()
        : text(Unpooled.copiedBuffer(heartbeat, StandardCharsets.US_ASCII));
  }

  Object end() {
    return this == MESSAGES
        ? new CloseWebSocketFrame(WebSocketCloseStatus.ENDPOINT_UNAVAILABLE)
        : LastHttpContent.EMPTY_LAST_CONTENT;
  }
}
