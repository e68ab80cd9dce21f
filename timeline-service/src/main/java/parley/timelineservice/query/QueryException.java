package parley.timelineservice.query;

/** A query that this host refuses. The message is for the caller. */
public final class QueryException extends RuntimeException {
  /** Tells the caller whether to retry. */
  public enum Reason {
    /** The request is wrong. Do not retry. */
    INVALID,
    /** The community is closed to the caller. Do not retry. */
    NOT_MEMBER,
    /** This replica lags. Retry later, or at another host. */
    NOT_APPLIED
  }

  private final Reason reason;

  public QueryException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }

  static QueryException invalid(String message) {
    return new QueryException(Reason.INVALID, message);
  }

  static QueryException notMember() {
    return new QueryException(Reason.NOT_MEMBER, "Only members can read here");
  }

  static QueryException notApplied(int host, long upToIndex, long appliedIndex) {
    return new QueryException(
        Reason.NOT_APPLIED,
        "Host %d has applied the timeline up to index %d, not yet up to %d"
            .formatted(host, appliedIndex, upToIndex));
  }
}
