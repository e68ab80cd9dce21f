package parley.frontend.delivery;

/**
 * Selects the posts of a home timeline. Posts of followed users are always in it.
 *
 * @param withMuted also posts of users whom the reader has muted
 * @param fewerReplies only replies to the reader, to their own author, or to followed users
 * @param withBoosts also posts that followed users boost
 * @param withOwn also the reader's own posts, as if the reader followed themselves
 * @param withMessages also what happens in the reader's talks. The client must have a token of the
 *     reader
 * @param withLists also the posts of the reader's lists
 */
public record Selection(
    boolean withMuted,
    boolean fewerReplies,
    boolean withBoosts,
    boolean withOwn,
    boolean withMessages,
    boolean withLists) {
  /** All posts of followed users, and nothing else. */
  public static final Selection POSTS = new Selection(true, false, false, false, false, false);

  /**
   * Returns whether the reader's {@link parley.log.TimelineSettings} apply. They do wherever mutes
   * do.
   */
  boolean isPersonal() {
    return !withMuted;
  }

  /** The reader can be a member of a list. */
  boolean needsOwn() {
    return withOwn || withLists;
  }
}
