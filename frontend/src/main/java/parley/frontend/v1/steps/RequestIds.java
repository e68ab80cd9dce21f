package parley.frontend.v1.steps;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import java.nio.charset.StandardCharsets;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;

/**
 * Makes keys of the log from the request_id of a post or a message. Each request_id stands for a
 * writer that writes only once.
 */
public final class RequestIds {
  private static final int BYTES_MAX = 64;

  private RequestIds() {}

  /** Refuses a request_id that is empty or too long. */
  public static void check(String id) {
    int bytes = id.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0) {
      throw new InvalidInput(
          "request_id", "the request_id is empty; without one the call cannot be repeated safely");
    }
    if (bytes > BYTES_MAX) {
      throw new InvalidInput(
          "request_id",
          "the request_id %s is too long: it has %d bytes, and the limit is %d"
              .formatted(ApiError.quote(id), bytes, BYTES_MAX));
    }
  }

  /** Returns the writer for a request_id; never 0, which stands for none. */
  public static long writer(String requestId) {
    long writer =
        Longs.fromByteArray(
            Hashing.sha256().hashString(requestId, StandardCharsets.UTF_8).asBytes());
    return writer == 0 ? 1 : writer;
  }
}
