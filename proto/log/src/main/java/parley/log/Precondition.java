package parley.log;

import parley.proto.store.Expected;

/**
 * Names what a frontend has read or taken from its caches for an entry. The state machine refuses
 * the entry if that has changed, so a write needs no read barrier.
 *
 * @param token the index of the token with which the caller has authenticated; 0 for none
 * @param defaults the index of the preferences from which a post has its defaults; 0 if its author
 *     has none; {@link #ANY_DEFAULTS} if they may have changed
 * @param expected the state on which the sender has decided; {@link #ANY_STATE} for none
 */
public record Precondition(long token, long defaults, Expected expected) {
  public static final long ANY_DEFAULTS = -1;
  public static final Expected ANY_STATE = Expected.getDefaultInstance();

  /** For an entry that depends on no cache. */
  public static final Precondition NONE = new Precondition(0, ANY_DEFAULTS);

  /** Takes the most bytes. Only posts have defaults, and these take more than an expected state. */
  public static final Precondition LARGEST = new Precondition(Long.MAX_VALUE, Long.MAX_VALUE);

  /** Creates a precondition that holds in any state. */
  public Precondition(long token, long defaults) {
    this(token, defaults, ANY_STATE);
  }

  static Precondition of(parley.proto.store.Entry entry) {
    return entry.getToken() == 0 && !entry.hasDefaults() && !entry.hasExpected()
        ? NONE
        : new Precondition(
            entry.getToken(),
            entry.hasDefaults() ? entry.getDefaults() : ANY_DEFAULTS,
            entry.getExpected());
  }

  void addTo(parley.proto.store.Entry.Builder entry) {
    entry.setToken(token);
    if (defaults != ANY_DEFAULTS) {
      entry.setDefaults(defaults);
    }
    if (!expected.equals(ANY_STATE)) {
      entry.setExpected(expected);
    }
  }
}
