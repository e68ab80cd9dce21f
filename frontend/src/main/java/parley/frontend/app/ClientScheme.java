package parley.frontend.app;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpScheme;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import parley.frontend.call.PlaintextRule;

/**
 * Shows {@link PlaintextRule} the {@code :scheme} of a call, which gRPC hides from interceptors.
 * Behind a TCP proxy, nothing else tells whether the client has used TLS.
 */
final class ClientScheme extends Http2FrameListenerDecorator {
  private static final AsciiString HEADER = AsciiString.of(PlaintextRule.CLIENT_HAS_TLS.name());

  private ClientScheme(Http2FrameListener grpc) {
    super(grpc);
  }

  static void addTo(Http2ConnectionDecoder grpc) {
    grpc.frameListener(new ClientScheme(grpc.frameListener()));
  }

  /** Netty's decoder reports all headers through this overload. */
  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int stream,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean isExclusive,
      int padding,
      boolean isLast)
      throws Http2Exception {
    if (HttpScheme.HTTPS.name().contentEquals(headers.scheme())) {
      headers.add(HEADER, AsciiString.EMPTY_STRING);
    }
    super.onHeadersRead(context, stream, headers, dependency, weight, isExclusive, padding, isLast);
  }
}
