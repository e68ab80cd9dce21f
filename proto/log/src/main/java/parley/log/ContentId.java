package parley.log;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The request_id of a post or a message whose client sends no idempotency key. */
public final class ContentId {
  /** No HTTP header can contain this, so no client's own key begins with it. */
  private static final String PREFIX = "\0content\0";

  private ContentId() {}

  /**
   * Returns the request_id for some content. The log keeps its hash after a deletion, so only the
   * token prevents anybody from testing guesses of the erased text.
   */
  public static String of(String token, List<String> content) {
    Hasher hash = Hashing.sha256().newHasher().putString(token, StandardCharsets.UTF_8);
    content.forEach(part -> hash.putInt(part.length()).putUnencodedChars(part));
    return PREFIX + Base64.getUrlEncoder().encodeToString(hash.hash().asBytes());
  }

  /** Returns whether a request_id is of this kind. */
  public static boolean isOne(String requestId) {
    return requestId.startsWith(PREFIX);
  }
}
