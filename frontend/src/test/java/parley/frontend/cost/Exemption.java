package parley.frontend.cost;

/** Why a request may cost more in a larger community, and what protects other members from it. */
enum Exemption {
  /** No index has the members who are in no other group. Only administrators can ask. */
  GROUP_FILTER(Bound.EXPENSIVE_LANE),
  /** A page sorts all requests to the caller, which are at most 1,000. */
  FOLLOW_REQUESTS(Bound.EXPENSIVE_LANE),
  /** The response itself grows, up to 4,096 replies. */
  WHOLE_THREAD(Bound.EXPENSIVE_LANE),
  /** Each page orders all conversations of the caller, and counts the unread ones. */
  OWN_CONVERSATIONS(Bound.EXPENSIVE_LANE),
  /** The counts need a lookup for each member, up to 10,000 in a call, and all invitations. */
  READ_RECEIPTS(Bound.EXPENSIVE_LANE),
  /** Inviters read all invitations. At most 10,000 links work, and as many finished ones stay. */
  INVITATION_LIST(Bound.EXPENSIVE_LANE),
  /** A frontend loads all addresses once, when it first needs one. */
  ADDRESS_BOOK(Bound.EXPENSIVE_LANE),
  /** Each call deletes up to 500 of the group's posts. */
  GROUP_DELETION(Bound.EXPENSIVE_LANE),
  /** The totals need a search by time, and each expired entry, for at most three seconds. */
  RETENTION_PREVIEW(Bound.EXPENSIVE_LANE),
  /** The response itself grows, up to 4,096 later messages. */
  WHOLE_CONVERSATION(Bound.SMALL_QUERIES),
  /**
   * No posting list has everybody's posts with pictures, or those with two tags. At most 100 pages
   * are tried.
   */
  UNINDEXED_FILTER(Bound.SMALL_QUERIES),
  /** A new link is checked against the limit of 10,000, and drops stale invitations. */
  NEW_LINK(Bound.ONE_COMMAND),
  /** The command ends each follow of the account. */
  POPULAR_ACCOUNT_DELETION(Bound.ONE_COMMAND),
  /** A home timeline merges one posting list for each user whom its reader follows. */
  OWN_FOLLOWEES(Bound.ONE_QUERY);

  enum Bound {
    /** The request advances through the replica's one reader for expensive queries. */
    EXPENSIVE_LANE,
    /** The request makes more queries, but none of them grows. */
    SMALL_QUERIES,
    /** No lane: the replica's loop applies a command, and no read grows. */
    ONE_COMMAND,
    /** No lane: one ordinary query grows, but returns no more. */
    ONE_QUERY
  }

  final Bound bound;

  Exemption(Bound bound) {
    this.bound = bound;
  }
}
