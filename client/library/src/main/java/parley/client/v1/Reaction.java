package parley.client.v1;

/** A user's reaction to a post. Everybody sees likes and boosts; bookmarks are private. */
public enum Reaction {
  LIKE,

  /** Also shows the post to the user's followers. */
  BOOST,
  BOOKMARK
}
