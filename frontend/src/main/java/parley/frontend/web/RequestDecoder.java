package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decodes HTTP/1.1 requests, and charges the client for the memory that Netty's decoder keeps. On
 * the connection's thread only.
 *
 * <p>Parley does not use {@code HttpServerCodec}. It remembers each unanswered request outside this
 * accounting, and fails all of them if a client pipelines too many.
 */
public final class RequestDecoder extends HttpRequestDecoder {
  private final HeaderMemory memory;
  private final BooleanSupplier isEnding;
  private final int lineBytesMax;

  /** Netty copies each line into a buffer that doubles as needed, and never shrinks. */
  private int longestLineBytes;

  /**
   * @param lineBytesMax the limit for the request line
   * @param headersBytesMax the limit for all headers of a request
   * @param memory counts the memory. The caller frees it
   * @param isEnding tells whether the connection answers no further request. The decoder then
   *     discards its input
   */
  public RequestDecoder(
      int lineBytesMax, int headersBytesMax, HeaderMemory memory, BooleanSupplier isEnding) {
    super(
        new HttpDecoderConfig()
            .setMaxInitialLineLength(lineBytesMax)
            .setMaxHeaderSize(headersBytesMax)
            .setHeadersFactory(memory)
            .setTrailersFactory(memory));
    this.memory = memory;
    this.isEnding = isEnding;
    this.lineBytesMax = Math.max(lineBytesMax, headersBytesMax);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf input, List<Object> decoded)
      throws Exception {
    if (isEnding.getAsBoolean()) {
      input.skipBytes(input.readableBytes());
      return;
    }
    int before = input.readableBytes();
    super.decode(context, input, decoded);
    int lineBytes = Math.min(before - input.readableBytes(), lineBytesMax);
    if (lineBytes > longestLineBytes) {
      memory.hold(2L * (lineBytes - longestLineBytes));
      longestLineBytes = lineBytes;
    }
  }

  @Override
  protected HttpMessage createMessage(String[] requestLine) throws Exception {
    HttpMessage request = super.createMessage(requestLine);
    for (String word : requestLine) {
      memory.hold(request.headers(), word.length());
    }
    return request;
  }
}
