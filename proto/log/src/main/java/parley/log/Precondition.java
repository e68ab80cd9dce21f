package parley.log;

/**
 * Names what a frontend has taken from its caches for an entry. The state machine refuses the entry
 * if that has changed, so a write needs no read barrier.
 *
 * @param token the index of the token with which the caller has authenticated; 0 for none
 * @param defaults the index of the preferences from which a post has its defaults; 0 if its author
 *     has none; {@link #ANY_DEFAULTS} if they may have changed
 */
public record Precondition(long token, long defaults) {
  public static final long ANY_DEFAULTS = -1;

  /** For an entry that depends on no cache. */
  public static final Precondition NONE = new Precondition(0, ANY_DEFAULTS);

  /** Takes the most bytes. */
  public static final Precondition LARGEST = new Precondition(Long.MAX_VALUE, Long.MAX_VALUE);

  static Precondition of(parley.proto.store.Entry entry) {
    return entry.getToken() == 0 && !entry.hasDefaults()
        ? NONE
        : new Precondition(
            entry.getToken(), entry.hasDefaults() ? entry.getDefaults() : ANY_DEFAULTS);
  }

  void addTo(parley.proto.store.Entry.Builder entry) {
    entry.setToken(token);
    if (defaults != ANY_DEFAULTS) {
      entry.setDefaults(defaults);
    }
  }
}
