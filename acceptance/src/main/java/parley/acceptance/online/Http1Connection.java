package parley.acceptance.online;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.websocketx.WebSocketFrame;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import parley.client.ServerAddress;

/** Speaks HTTP/1.1, and reads WebSocket frames after an upgrade. */
final class Http1Connection extends Connection {
  private static final int FRAME_BYTES_MAX = 1 << 20;

  private boolean isUpgraded;

  Http1Connection(Channel channel, ServerAddress host, Listener listener) {
    super(channel, host, listener);
    channel.pipeline().addLast(new HttpResponseDecoder());
  }

  @Override
  void send(String method, String path, Map<String, String> headers) {
    StringBuilder request = new StringBuilder(1_024);
    request.append(method).append(' ').append(path).append(" HTTP/1.1\r\nhost: ").append(host);
    headers.forEach(
        (name, value) -> request.append("\r\n").append(name).append(": ").append(value));
    channel.writeAndFlush(
        Unpooled.wrappedBuffer(
            request.append("\r\n\r\n").toString().getBytes(StandardCharsets.ISO_8859_1)));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpContent part && !isUpgraded) {
      tellData(part.content());
      if (part instanceof LastHttpContent) {
        tell(Listener::onResponseEnd);
      }
    } else if (message instanceof HttpResponse response) {
      if (response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS)) {
        upgrade(context);
      }
      tell(listener -> listener.onStatus(response.status().code()));
    } else if (message instanceof CloseWebSocketFrame) {
      tell(Listener::onResponseEnd);
    } else if (message instanceof WebSocketFrame frame) {
      tellData(frame.content());
      if (frame instanceof PingWebSocketFrame) {
        channel.writeAndFlush(new PongWebSocketFrame(frame.content().retain()));
      }
    }
  }

  /** Leaves the HTTP decoder in place, which passes all further bytes on. */
  private void upgrade(ChannelHandlerContext context) {
    isUpgraded = true;
    context
        .pipeline()
        .addBefore(context.name(), null, new WebSocket13FrameDecoder(false, false, FRAME_BYTES_MAX))
        .addBefore(context.name(), null, new WebSocket13FrameEncoder(true));
  }
}
