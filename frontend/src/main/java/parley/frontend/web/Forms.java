package parley.frontend.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;

/** Guards Netty's parsers of forms, which fail in untidy ways at what strangers may send. */
final class Forms {
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  private Forms() {}

  /** A call into a parser. */
  interface Step<T> {
    T run() throws IOException;
  }

  /**
   * Copies bytes for a parser, which takes its other buffers from the same allocator. These need no
   * release. So a client may leave at any time, and a parser that fails leaks nothing.
   */
  static ByteBuf buffer(byte[] bytes) {
    return HEAP.buffer(bytes.length).writeBytes(bytes);
  }

  /** Returns the result of a step, and refuses the request if the form is bad. */
  static <T> T parse(Step<T> step) {
    try {
      return step.run();
    } catch (DecoderException | IOException e) {
      throw Request.invalid("the body is no form, or a field is too long: " + e.getMessage());
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      // The parsers do not check headers before they split them, or look up their charsets.
      throw Request.invalid(
          "the body is no form: check the boundary, the charsets and the headers of its parts");
    }
  }
}
