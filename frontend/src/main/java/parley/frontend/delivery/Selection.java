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
 * @param groups the groups whose posts come, too. The client must have a token of the reader
 */
public record Selection(
    boolean withMuted,
    boolean fewerReplies,
    boolean withBoosts,
    boolean withOwn,
    boolean withMessages,
    boolean withLists,
    Groups groups) {
  /** All posts of followed users, and nothing else. */
  public static final Selection POSTS = new Selection(true, false, false, false, false, false);

  /** Selects among the reader's groups. */
  public enum Groups {
    NONE,
    /** Those that the reader does not keep out of the home timeline. */
    IN_HOME,
    ALL
  }

  /** Creates a selection without groups. */
  public Selection(
      boolean withMuted,
      boolean fewerReplies,
      boolean withBoosts,
      boolean withOwn,
      boolean withMessages,
      boolean withLists) {
    this(withMuted, fewerReplies, withBoosts, withOwn, withMessages, withLists, Groups.NONE);
  }

  /** Returns the same selection with these groups. */
  public Selection with(Groups some) {
    return new Selection(
        withMuted, fewerReplies, withBoosts, withOwn, withMessages, withLists, some);
  }

  public boolean withGroups() {
    return groups != Groups.NONE;
  }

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
