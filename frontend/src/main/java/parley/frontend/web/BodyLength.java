package parley.frontend.web;

import static io.netty.handler.codec.http.HttpHeaderNames.CONTENT_LENGTH;
import static io.netty.handler.codec.http.HttpHeaderNames.TRANSFER_ENCODING;

import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.Optional;

/**
 * Finds requests whose body could end at one place for Netty and at another for a proxy. That
 * allows request smuggling, so each HTTP port answers them with 400 and closes the connection.
 *
 * <p>Netty itself rejects {@code chunked} together with {@code Content-Length}, and {@code
 * Transfer-Encoding} in HTTP/1.0.
 */
public final class BodyLength {
  private BodyLength() {}

  /**
   * Checks a header before it is added. In HTTP/1.0, Netty keeps only the first of several lengths,
   * so the decoded request no longer shows the others.
   *
   * @throws IllegalArgumentException if the header contradicts an earlier {@code Content-Length},
   *     or names an encoding other than a single {@code chunked}
   */
  static void checkNextHeader(HttpHeaders earlier, CharSequence name, String value) {
    if (CONTENT_LENGTH.contentEqualsIgnoreCase(name) && !earlier.get(name, value).equals(value)) {
      throw new IllegalArgumentException(
          "Content-Length is both %s and %s".formatted(earlier.get(name), value));
    }
    if (TRANSFER_ENCODING.contentEqualsIgnoreCase(name)) {
      String encoding = earlier.contains(name) ? earlier.get(name) + ", " + value : value;
      if (!HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(encoding)) {
        throw new IllegalArgumentException(
            "Transfer-Encoding is '%s'; send exactly one 'chunked', or use Content-Length"
                .formatted(encoding));
      }
    }
  }

  /** Returns why the length of the request's body is ambiguous; empty if it is not. */
  public static Optional<String> ambiguity(HttpRequest request) {
    // Netty infers a body of 8 bytes from the headers of an obsolete WebSocket handshake.
    if (!request.headers().contains(CONTENT_LENGTH) && HttpUtil.getContentLength(request, 0L) > 0) {
      return Optional.of("Sec-WebSocket-Key1 and -Key2 are obsolete; use WebSocket version 13");
    }
    return Optional.empty();
  }
}
