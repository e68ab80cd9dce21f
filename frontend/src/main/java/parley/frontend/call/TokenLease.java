package parley.frontend.call;

/**
 * A token's place in the log and its end, as far as this frontend knows them. Calls and streams
 * share it with the cache of tokens, so that all see a renewal. Owned by the loop.
 */
public final class TokenLease {
  /** For work in a user's name that no client has asked for with a token. */
  static final TokenLease NONE = new TokenLease(0, Long.MAX_VALUE);

  /** The index of the token's entry; 0 for a frontend's own work. */
  final long index;

  /** In cluster time, like {@link #dueMs}. Another frontend may have extended it. */
  long expiresMs;

  /** From when on a use renews the token. */
  long dueMs;

  TokenLease(long index, long expiresMs) {
    this.index = index;
    this.expiresMs = expiresMs;
    dueMs = TokenRenewal.dueMs(expiresMs);
  }
}
