package parley.log;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Identifies a person at a single sign-on provider. At most one account is linked to an identity.
 *
 * @param sha256 empty for {@link #NONE}
 */
public record Identity(ByteString sha256) {
  /** The identity of an account that is not linked. */
  public static final Identity NONE = new Identity(ByteString.EMPTY);

  /** The password hash of a linked account. It protects the name, and no password matches it. */
  public static final String LOCKED_PASSWORD = "!";

  /**
   * Returns the identity for the claims {@code iss} and {@code sub}. The log stores it, so the
   * formula never changes.
   */
  public static Identity of(String issuer, String subject) {
    // A URL has no space, so no two pairs give the same text.
    return new Identity(digest(issuer + " " + subject));
  }

  /** Returns the {@link Command.Token#session} for the claim {@code sid}. */
  public static ByteString session(String sid) {
    return digest(sid);
  }

  private static ByteString digest(String text) {
    try {
      return ByteString.copyFrom(
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  public boolean isNone() {
    return sha256.isEmpty();
  }

  /** Returns a hash that is the same on all hosts; 0 for {@link #NONE}. */
  public long hash64() {
    return Hash64.of(sha256.toString(StandardCharsets.ISO_8859_1));
  }
}
