package parley.frontend.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Decides which API responses are compressed, and compresses them.
 *
 * <p>If a secret stands beside text that an eavesdropper controls, the compressed size reveals
 * whether the two match (BREACH). So only the reads listed here are compressed, and a new route is
 * not. Never list one that returns a token, an invitation code, a push subscription, or the direct
 * messages of several conversations. See "Compression" in design/operators/security.md.
 */
final class Compression {
  /** A smaller response fits into one packet anyway. */
  private static final int BYTES_MIN = 1_024;

  private static final Pattern PATHS =
      Pattern.compile(
          String.join(
              "|",
              "/v1/(announcements|cluster|community|groups|posts|users|users:batchGet)",
              "/v1/users/[^/:]+(/(home|posts|upcoming|followees|followers|reactions/\\w+))?",
              "/v1/groups/[^/:]+(/(posts|members))?",
              "/v1/posts/\\d+(/thread)?",
              "/v1/pins/[^/:]+",
              "/api/v[12]/(announcements|bookmarks|directory|favourites|instance)",
              "/api/v1/timelines/(home|public|(list|tag)/[^/]+)",
              "/api/v1/accounts/\\d+(/(statuses|following|followers))?",
              "/api/v1/statuses/\\d+(/(context|favourited_by|reblogged_by))?"));

  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("(?i)(^|,)\\s*+gzip\\s*+($|,|;\\s*+q=(1|0\\.0*+[1-9]))");

  private Compression() {}

  /** Returns the response, compressed if that is safe, useful and accepted by the client. */
  static Response apply(Request request, Response response) {
    if (response.body().length < BYTES_MIN
        || response.status() != 200
        || !request.method().equals("GET")
        || !PATHS.matcher(request.path()).matches()) {
      return response;
    }
    Response varying = response.with("vary", "accept-encoding");
    if (!isAccepted(request)) {
      return varying;
    }
    // This runs on a thread that serves many connections.
    byte[] body = gzip(response.body(), Deflater.BEST_SPEED);
    return new Response(200, varying.headers(), body, null).with("content-encoding", "gzip");
  }

  /** Returns whether the client accepts gzip. */
  static boolean isAccepted(Request request) {
    return ACCEPTS_GZIP.matcher(request.header("accept-encoding").orElse("")).find();
  }

  /** Compresses at one of the levels of {@link Deflater}. */
  static byte[] gzip(byte[] plain, int level) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip =
        new GZIPOutputStream(compressed) {
          {
            def.setLevel(level);
          }
        }) {
      gzip.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot compress %d bytes in memory".formatted(plain.length), e);
    }
    return compressed.toByteArray();
  }
}
