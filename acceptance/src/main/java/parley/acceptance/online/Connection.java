package parley.acceptance.online;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import parley.client.ServerAddress;

/** An HTTP connection for one request at a time, without request bodies. On its event loop only. */
abstract class Connection extends SimpleChannelInboundHandler<Object> {
  /** Hears nothing after {@link #onClosed}. */
  interface Listener {
    void onConnected();

    void onStatus(int status);

    /** Takes a part of a body, or a WebSocket frame, with one character for each byte. */
    void onData(String data);

    void onResponseEnd();

    void onClosed(String reason);
  }

  final Channel channel;
  final ServerAddress host;
  private Listener listener;
  private boolean isClosed;

  Connection(Channel channel, ServerAddress host, Listener listener) {
    super(Object.class);
    this.channel = channel;
    this.host = host;
    this.listener = listener;
  }

  /** Sends a request. The names of the headers are in lower case. */
  abstract void send(String method, String path, Map<String, String> headers);

  final void connect(InetSocketAddress remote, InetSocketAddress local) {
    channel
        .connect(remote, local)
        .addListener(result -> {
          if (result.isSuccess()) {
            tell(Listener::onConnected);
          } else {
            close("no connection");
          }
        });
  }

  final boolean isClosed() {
    return isClosed;
  }

  /** Gives this idle connection to another listener, which may send its request at once. */
  final void handOver(Listener next) {
    listener = next;
    tell(Listener::onConnected);
  }

  final void tell(Consumer<Listener> event) {
    if (!isClosed) {
      event.accept(listener);
    }
  }

  final void tellData(ByteBuf data) {
    if (!isClosed) {
      listener.onData(data.toString(StandardCharsets.ISO_8859_1));
    }
  }

  final void close(String reason) {
    if (!isClosed) {
      isClosed = true;
      channel.close();
      listener.onClosed(reason);
    }
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) {
    close("closed by the host");
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable why) {
    close(String.valueOf(why.getMessage()));
  }
}
