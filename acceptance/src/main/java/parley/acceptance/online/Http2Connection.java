package parley.acceptance.online;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import java.util.Map;
import parley.client.ServerAddress;

/** Speaks HTTP/2 in bare frames. Its windows outlast any run, so it needs no flow control. */
final class Http2Connection extends Connection {
  private static final int WINDOW_BYTES = 6 << 20;

  private final DefaultHttp2FrameReader reader = new DefaultHttp2FrameReader(false);
  private final DefaultHttp2FrameWriter writer = new DefaultHttp2FrameWriter();
  private final Frames frames = new Frames();
  private int nextStream = 1;

  Http2Connection(Channel channel, ServerAddress host, Listener listener) {
    super(channel, host, listener);
    // A frame begins with three bytes of length, and six more bytes of header.
    channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(WINDOW_BYTES, 0, 3, 6, 0));
  }

  @Override
  void send(String method, String path, Map<String, String> headers) {
    ChannelHandlerContext context = channel.pipeline().context(this);
    if (nextStream == 1) {
      context.write(Http2CodecUtil.connectionPrefaceBuf());
      Http2Settings settings = new Http2Settings().initialWindowSize(WINDOW_BYTES);
      writer.writeSettings(context, settings, context.newPromise());
      writer.writeWindowUpdate(context, 0, WINDOW_BYTES, context.newPromise());
    }
    Http2Headers all = new DefaultHttp2Headers(false);
    all.method(method).scheme("https").authority(host.toString()).path(path);
    headers.forEach(all::add);
    writer.writeHeaders(context, nextStream, all, 0, true, context.newPromise());
    nextStream += 2;
    context.flush();
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, Object frame) throws Http2Exception {
    reader.readFrame(context, (ByteBuf) frame, frames);
  }

  private final class Frames extends Http2FrameAdapter {
    @Override
    public void onHeadersRead(
        ChannelHandlerContext context, int id, Http2Headers headers, int padding, boolean isLast) {
      tell(listener -> listener.onStatus(Integer.parseInt(headers.status().toString())));
      if (isLast) {
        tell(Listener::onResponseEnd);
      }
    }

    @Override
    public void onHeadersRead(
        ChannelHandlerContext context,
        int id,
        Http2Headers headers,
        int dependency,
        short weight,
        boolean isExclusive,
        int padding,
        boolean isLast) {
      onHeadersRead(context, id, headers, padding, isLast);
    }

    @Override
    public int onDataRead(
        ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
      tellData(data);
      if (isLast) {
        tell(Listener::onResponseEnd);
      }
      return 0;
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int id, long error) {
      close("HTTP/2 error " + error);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings)
        throws Http2Exception {
      if (settings.headerTableSize() != null) {
        writer.headersConfiguration().maxHeaderTableSize(settings.headerTableSize());
      }
      writer.writeSettingsAck(context, context.newPromise());
      context.flush();
    }

    @Override
    public void onPingRead(ChannelHandlerContext context, long data) {
      writer.writePing(context, true, data, context.newPromise());
      context.flush();
    }
  }
}
