package parley.frontend.v1.pages;

import parley.frontend.replicas.PostQuery;

/**
 * The part of a timeline that a page and the following ones show.
 *
 * @param kind the kind of tokens for the next page
 * @param asOf the index as of which the first page was read
 */
public record Stretch(
    ResumeToken kind, long cluster, long behind, long upTo, boolean oldest, long asOf) {

  /** Returns a query for the posts in this part. */
  public PostQuery query(PostQuery.Whose whose, PostQuery.Filter filter) {
    return new PostQuery(whose, behind, upTo, oldest, filter);
  }

  /** Returns as much of this part as comes after an index. */
  public Stretch after(long index) {
    return new Stretch(kind, cluster, Math.max(behind, index), upTo, oldest, asOf);
  }

  /** Returns as much of this part as comes before an index. */
  public Stretch before(long index) {
    return new Stretch(kind, cluster, behind, Math.min(upTo, index - 1), oldest, asOf);
  }

  /**
   * Returns the token for the next page; empty if there is none.
   *
   * @param next the next page begins before this index; 0 if there is none
   */
  public String token(long next) {
    if (next == 0) {
      return "";
    }
    return kind == ResumeToken.HOME_TIMELINE
        ? kind.of(cluster, next, asOf, behind)
        : kind.of(cluster, next, behind);
  }
}
