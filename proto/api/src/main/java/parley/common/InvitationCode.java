package parley.common;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the secret code of a link, and finds it in the text that people pass on.
 *
 * <p>A code has 32 hexadecimal digits, because Mastodon's app for Android recognizes only letters
 * and digits. Its last byte is a checksum, which detects any wrong digit and any two swapped
 * neighbors. The checksum only selects the error message: stored links whose codes have none still
 * work.
 */
public final class InvitationCode {
  /** Ends a mailed link for a password reset, which its owner can replace without help. */
  public static final String RESET_MARK = "#reset";

  private static final int BYTES = 16;

  /** Leaves room for a mail filter that wraps the link in its own address. */
  private static final int SEARCHED_CHARS_MAX = 2_000;

  private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})+");
  private static final Pattern INVISIBLE = Pattern.compile("[\\s\\p{Z}\\p{Cf}]");
  private static final Pattern CODE =
      Pattern.compile("(?:^|/invite/)\\P{Alnum}*(\\p{XDigit}{" + 2 * BYTES + "})");

  private InvitationCode() {}

  /** Generates a new code. */
  public static String generate(SecureRandom random) {
    byte[] code = new byte[BYTES];
    random.nextBytes(code);
    code[BYTES - 1] ^= xor(code);
    return HexFormat.of().formatHex(code);
  }

  /**
   * Finds the code in a link, or at the start of a text. Ignores capitals, percent-encoding, line
   * breaks, and whatever follows the code.
   */
  public static Optional<String> find(String link) {
    String decoded =
        ESCAPES
            .matcher(link.substring(0, Math.min(link.length(), SEARCHED_CHARS_MAX)))
            .replaceAll(escapes ->
                Matcher.quoteReplacement(
                    URLDecoder.decode(escapes.group(), StandardCharsets.UTF_8)));
    String folded = Normalizer.normalize(decoded, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    Matcher code = CODE.matcher(INVISIBLE.matcher(folded).replaceAll(""));
    return code.find() ? Optional.of(code.group(1)) : Optional.empty();
  }

  /** Returns whether a link has no complete code, or one with a wrong checksum. */
  public static boolean looksMistyped(String link) {
    return find(link).filter(code -> xor(HexFormat.of().parseHex(code)) == 0).isEmpty();
  }

  /** Explains a link that the cluster has refused. The message does not repeat the code. */
  public static String explainRefusal(String link) {
    if (link.strip().endsWith(RESET_MARK) && !looksMistyped(link)) {
      return "This link has expired or was used. Get a new one at /forgot-password.";
    }
    return looksMistyped(link)
        ? "This link isn't valid. Check that it is complete and has no typos, or ask the person who"
            + " sent it for a new one."
        : "This link no longer works. Ask the person who sent it for a new one.";
  }

  private static byte xor(byte[] bytes) {
    byte result = 0;
    for (byte each : bytes) {
      result ^= each;
    }
    return result;
  }
}
