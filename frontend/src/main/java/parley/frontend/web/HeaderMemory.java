package parley.frontend.web;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import java.util.function.LongConsumer;

/**
 * Counts the memory of one client's headers. A few KB can have thousands of them, and each takes
 * much more memory than its text. On the connection's thread only.
 */
public final class HeaderMemory implements HttpHeadersFactory {
  /** Memory of a header beside its text. */
  private static final int HEADER_BYTES = 160;

  private final LongConsumer held;
  private long all;

  /**
   * @param held adds to the counted memory; a negative number frees some
   */
  public HeaderMemory(LongConsumer held) {
    this.held = held;
  }

  @Override
  public HttpHeaders newHeaders() {
    return new Counted();
  }

  @Override
  public HttpHeaders newEmptyHeaders() {
    return new Counted();
  }

  /** Frees the memory of these headers. */
  void free(HttpHeaders headers) {
    if (headers instanceof Counted counted) {
      hold(counted, -counted.bytes);
    }
  }

  /** Frees the memory of all headers, including those of an incomplete request. */
  public void freeAll() {
    hold(-all);
  }

  /** Counts further memory, at most until {@link #freeAll}. */
  void hold(long bytes) {
    all += bytes;
    held.accept(bytes);
  }

  /** Counts further memory of a request, until its headers are freed. */
  void hold(HttpHeaders headers, long bytes) {
    if (headers instanceof Counted counted) {
      counted.bytes += bytes;
      hold(bytes);
    }
  }

  private final class Counted extends DefaultHttpHeaders {
    private long bytes;

    @Override
    public HttpHeaders add(CharSequence name, Object value) {
      BodyLength.checkNextHeader(this, name, value.toString());
      hold(this, HEADER_BYTES + name.length() + value.toString().length());
      return super.add(name, value);
    }
  }
}
