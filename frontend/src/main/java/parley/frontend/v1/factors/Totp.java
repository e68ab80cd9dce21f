package parley.frontend.v1.factors;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Computes the time-based one-time codes of RFC 6238, with the parameters that all authenticator
 * apps support: HMAC-SHA-1, six digits and steps of 30 seconds.
 */
final class Totp {
  static final int SECRET_BYTES = 20;
  static final long STEP_MS = 30_000;

  private static final int MODULUS = 1_000_000;

  private Totp() {}

  /** Returns whether a text has the form of a code. */
  static boolean isCode(String text) {
    return text.matches("[0-9]{6}");
  }

  /** Returns the latest step that has this code. A phone's clock may be one step off. */
  static OptionalLong stepOf(ByteString secret, String code, long nowMs) {
    long now = nowMs / STEP_MS;
    return LongStream.rangeClosed(now - 1, now + 1)
        .filter(step -> MessageDigest.isEqual(ascii(code(secret, step)), ascii(code)))
        .max();
  }

  static String code(ByteString secret, long step) {
    byte[] mac =
        Hashing.hmacSha1(secret.toByteArray()).hashBytes(Longs.toByteArray(step)).asBytes();
    int truncated = ByteBuffer.wrap(mac).getInt(mac[mac.length - 1] & 0xf) & Integer.MAX_VALUE;
    return String.format(Locale.ROOT, "%06d", truncated % MODULUS);
  }

  private static byte[] ascii(String code) {
    return code.getBytes(StandardCharsets.US_ASCII);
  }
}
