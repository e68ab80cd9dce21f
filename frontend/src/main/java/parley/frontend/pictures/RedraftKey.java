package parley.frontend.pictures;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import parley.frontend.call.AccessToken;

/**
 * The secret with which an author's app still loads a picture of a deleted post, for a redraft.
 * Apps send no token for pictures, so it is a part of the address. It derives from the digest of
 * the app's token, which every host knows until that token ends.
 */
public final class RedraftKey {
  private RedraftKey() {}

  /** Returns what replaces {@code /media/} in an address. Apps may rely on how an address ends. */
  public static String folder(String key) {
    return "/media/own/" + key + "/";
  }

  /** Returns a token's key for the picture with this name. */
  public static String of(String token, String name) {
    return of(new AccessToken(token).digest(), name);
  }

  private static String of(ByteString tokenDigest, String name) {
    return Hashing.hmacSha256(tokenDigest.toByteArray())
        .hashString(name, StandardCharsets.UTF_8)
        .toString();
  }

  /** Checks a key in constant time. */
  public static boolean matches(String key, ByteString tokenDigest, String name) {
    return MessageDigest.isEqual(
        of(tokenDigest, name).getBytes(StandardCharsets.UTF_8),
        key.getBytes(StandardCharsets.UTF_8));
  }
}
