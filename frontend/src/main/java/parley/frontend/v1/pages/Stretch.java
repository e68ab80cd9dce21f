package parley.frontend.v1.pages;

/**
 * The part of a timeline that a page and the following ones show.
 *
 * @param kind the kind of tokens for the next page
 * @param asOf the index as of which the first page was read
 * @param isOpen whether a replica may raise {@code upTo} and {@code asOf} to its own applied index
 * @param mayEndEarly whether the caller can continue a search that has reached its time limit
 */
public record Stretch(
    ResumeToken kind,
    long cluster,
    long behind,
    long upTo,
    boolean oldest,
    long asOf,
    boolean isOpen,
    boolean mayEndEarly) {
  /** Creates a closed part, whose newest entries come first. */
  public Stretch(ResumeToken kind, long cluster, long behind, long upTo, long asOf) {
    this(kind, cluster, behind, upTo, false, asOf, false, true);
  }

  /** Returns as much of this part as comes after an index. */
  public Stretch after(long index) {
    return new Stretch(
        kind, cluster, Math.max(behind, index), upTo, oldest, asOf, isOpen, mayEndEarly);
  }

  /** Returns as much of this part as comes before an index, and so closes it. */
  public Stretch before(long index) {
    return new Stretch(
        kind, cluster, behind, Math.min(upTo, index - 1), oldest, asOf, false, mayEndEarly);
  }

  /** Closes this part at the index that a replica has answered with; 0 for its present end. */
  public Stretch closedAt(long index) {
    return new Stretch(
        kind,
        cluster,
        behind,
        Math.max(upTo, index),
        oldest,
        Math.max(asOf, index),
        false,
        mayEndEarly);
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
