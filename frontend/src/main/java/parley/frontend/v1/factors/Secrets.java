package parley.frontend.v1.factors;

import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates secrets, and reads the codes that people type. */
final class Secrets {
  static final BaseEncoding BASE32 = BaseEncoding.base32().omitPadding();

  private static final int RECOVERY_CODES = 10;

  /** 80 bits can't be guessed, even from the hashes in a backup. So a fast hash is enough. */
  private static final int RECOVERY_CODE_BYTES = 10;

  static final int TYPED_CHARS_MAX = 200;
  private static final SecureRandom RANDOM = new SecureRandom();

  private Secrets() {}

  static ByteString random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  /** Returns whether a secret is present. A backup has zeros in its place, which anybody knows. */
  static boolean isIntact(ByteString secret) {
    return IntStream.range(0, secret.size()).anyMatch(at -> secret.byteAt(at) != 0);
  }

  /** Returns new recovery codes, such as {@code k3fa-7qzm-x2nd-b5we}. */
  static List<String> recoveryCodes() {
    return Stream.generate(() -> BASE32.encode(random(RECOVERY_CODE_BYTES).toByteArray()))
        .map(code -> code.toLowerCase(Locale.ROOT).replaceAll("(.{4})(?!$)", "$1-"))
        .limit(RECOVERY_CODES)
        .toList();
  }

  /** Hashes a recovery code. Base32 has no 0 and 1, so these are misread letters. */
  static ByteString recoveryHash(String user, String typed) {
    String code = normalize(typed).replace('0', 'O').replace('1', 'L');
    return ByteString.copyFrom(
        Hashing.sha256().hashString(user + " " + code, StandardCharsets.UTF_8).asBytes());
  }

  /**
   * Returns a typed code in capital letters and ASCII digits, without spaces, hyphens and invisible
   * marks. Returns an empty text for one that is too long to be a code.
   */
  static String normalize(String typed) {
    if (typed.length() > TYPED_CHARS_MAX) {
      return "";
    }
    StringBuilder code = new StringBuilder();
    Normalizer.normalize(typed, Normalizer.Form.NFKC)
        .codePoints()
        .filter(Character::isLetterOrDigit)
        .map(c -> Character.isDigit(c) ? '0' + Character.digit(c, 10) : Character.toUpperCase(c))
        .forEach(code::appendCodePoint);
    return code.toString();
  }
}
