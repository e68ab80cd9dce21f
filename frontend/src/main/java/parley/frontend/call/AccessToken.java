package parley.frontend.call;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Optional;

/**
 * The secret that a user sends with each call: {@code NAME.SECRET}. The cluster keeps only its
 * digest.
 */
public record AccessToken(String text) {
  private static final String BEARER = "Bearer ";
  private static final int SECRET_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  /** Creates a new token. */
  public static AccessToken draw(String user) {
    byte[] secret = new byte[SECRET_BYTES];
    RANDOM.nextBytes(secret);
    return new AccessToken(user + "." + BASE64.encodeToString(secret));
  }

  /**
   * Returns the token in a header of authorization, which proves nothing yet.
   *
   * @param authorization null if there is none
   */
  static Optional<AccessToken> in(String authorization) {
    return Optional.ofNullable(authorization)
        .filter(header -> header.regionMatches(true, 0, BEARER, 0, BEARER.length()))
        .map(header -> new AccessToken(header.substring(BEARER.length()).strip()));
  }

  /** Returns the user whom the token names, which proves nothing; empty if it names none. */
  public String user() {
    return text.substring(0, Math.max(0, text.lastIndexOf('.')));
  }

  /** Returns the digest that the cluster keeps. */
  public ByteString digest() {
    try {
      return ByteString.copyFrom(
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  /** Returns a name for a token that is safe to show: it does not reveal the token. */
  public static String id(ByteString digest) {
    return BASE64.encodeToString(digest.toByteArray());
  }

  /**
   * Returns the digest for an {@link #id}.
   *
   * @throws IllegalArgumentException if no token can have this id
   */
  public static ByteString digest(String id) {
    return ByteString.copyFrom(Base64.getUrlDecoder().decode(id));
  }
}
