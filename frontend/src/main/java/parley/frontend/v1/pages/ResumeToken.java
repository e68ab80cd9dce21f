package parley.frontend.v1.pages;

import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * A token with which a client continues a page or a stream. To the client it is an opaque text. All
 * frontends accept it, for as long as the cluster's history exists.
 *
 * <p>Example: {@code p1.1q8fz0k3m2c7d.zik} continues ListPosts. It has the kind with its version,
 * the cluster, and index 46,028 in base 36. The kind prevents use for another method. The cluster
 * prevents use after a backup was restored, when indexes mean other posts.
 */
public enum ResumeToken {
  /** For ListUsers: the number of earlier users, and the index as of which they were counted. */
  USERS("u1", 2),
  /** For ListFollowees: the index of the last follow on the page. */
  FOLLOWEES("e1", 1),
  /** For ListFollowers: the number of users looked at, and the index as of which they were. */
  FOLLOWERS("r1", 2),
  /** For ListFollowRequests: see {@link #FOLLOWERS}. */
  FOLLOW_REQUESTS("fr1", 2),
  /** For ListMuted: see {@link #FOLLOWERS}. */
  MUTED("m1", 2),
  /** For ListBlocked: see {@link #FOLLOWERS}. */
  BLOCKED("k1", 2),
  /** For ListGroups: see {@link #FOLLOWERS}. */
  GROUPS("q1", 2),
  /** For ListGroupMembers: see {@link #FOLLOWERS}. */
  GROUP_MEMBERS("x1", 2),
  /** For GetReadReceipts: see {@link #FOLLOWERS}. */
  READ_RECEIPTS("rr1", 2),
  /** For ListAnnouncements: the next page has versions before this index. */
  ANNOUNCEMENTS("an1", 1, true),
  /** For ListGroupPosts: see {@link #POSTS}. */
  GROUP_POSTS("y1", 1, true),
  /** For ListPosts: the next page has posts before this index. */
  POSTS("p1", 1, true),
  /** For ListPublicTimeline: see {@link #POSTS}. */
  PUBLIC_TIMELINE("a1", 1, true),
  /** For SearchPosts: see {@link #POSTS}. */
  SEARCH("s1", 1, true),
  /** For ListHomeTimeline: see {@link #POSTS}, and the index as of which page 1 was read. */
  HOME_TIMELINE("h1", 2, true),
  /** For ListNotifications: see {@link #POSTS}. */
  NOTIFICATIONS("n1", 1, true),
  /** For ListReactedPosts: the next page has reactions before this index. */
  REACTED_POSTS("l1", 1, true),
  /** For ListReactors: see {@link #REACTED_POSTS}. */
  REACTORS("b1", 1, true),
  /** For ListQuotes: see {@link #POSTS}. */
  QUOTES("qu1", 1, true),
  /** For SearchPosts with a tag: see {@link #POSTS}. */
  TAG("t1", 1, true),
  /** For ListInvitations: the next page has invitations before this index. */
  INVITATIONS("i1", 1, true),
  /** For ListReports: see {@link #INVITATIONS}. */
  REPORTS("o1", 1, true),
  /** For ListDeeds: see {@link #INVITATIONS}. */
  DEEDS("g1", 1, true),
  /** For ListPendingDeletions: the index of the last deletion on the page. */
  PENDING_DELETIONS("pd1", 1),
  /** For ListTalks: the next page has talks whose last messages are before this index. */
  TALKS("v1", 1, true),
  /** For ListMessages: see {@link #POSTS}. */
  MESSAGES("w1", 1, true),
  /** For GetThread: the next page has replies to the post behind this index. */
  THREAD("d1", 1),
  /**
   * For slices of GetThread: the last ancestor so far, an unused number, the index that a frontend
   * needs, and the cursor if there is one.
   */
  WHOLE_THREAD("d2", 3, true),
  /** For live home timelines: they continue behind this index. */
  CURSOR("c1", 1);

  /**
   * The content of a token.
   *
   * @param cluster the digest of the founders' record, which identifies the cluster
   * @param field the request's field with the token
   */
  public record Place(long cluster, String field, long... numbers) {}

  private static final int LENGTH_MAX = 64;
  private static final String SEPARATOR = ".";

  private final String name;
  private final int numbers;
  private final boolean bounded;

  ResumeToken(String name, int numbers) {
    this(name, numbers, false);
  }

  /**
   * @param bounded whether a further number may come last: the page has only entries behind this
   *     index. 0 is left out
   */
  ResumeToken(String name, int numbers, boolean bounded) {
    this.name = name;
    this.numbers = numbers;
    this.bounded = bounded;
  }

  /**
   * Returns the token with these numbers, which must not be negative.
   *
   * @param cluster the cluster whose timeline they refer to
   */
  public String of(long cluster, long... values) {
    StringBuilder token = new StringBuilder(name);
    token.append(SEPARATOR).append(Long.toUnsignedString(cluster, Character.MAX_RADIX));
    for (int i = 0; i < values.length; i++) {
      if (i < numbers || values[i] != 0) {
        token.append(SEPARATOR).append(Long.toString(values[i], Character.MAX_RADIX));
      }
    }
    return token.toString();
  }

  /**
   * Reads a token.
   *
   * @param field the request's field with the token
   * @throws InvalidInput if no response can have had this token
   */
  public Place read(String field, String token) {
    String[] parts = token.length() > LENGTH_MAX ? new String[0] : token.split("\\.", -1);
    int given = parts.length - 2;
    if (given != numbers && !(bounded && given == numbers + 1) || !parts[0].equals(name)) {
      throw invalid(field, token);
    }
    long[] values = new long[bounded ? numbers + 1 : numbers];
    long cluster;
    try {
      cluster = Long.parseUnsignedLong(parts[1], Character.MAX_RADIX);
      for (int i = 0; i < given; i++) {
        values[i] = Long.parseLong(parts[2 + i], Character.MAX_RADIX);
      }
    } catch (NumberFormatException e) {
      throw invalid(field, token);
    }
    // This also refuses signs, capital letters and leading zeros, which of() never writes.
    if (!of(cluster, values).equals(token) || token.contains("-")) {
      throw invalid(field, token);
    }
    return new Place(cluster, field, values);
  }

  /** Tells whether a token claims to be of this kind. */
  public boolean isKindOf(String token) {
    return token.startsWith(name + SEPARATOR);
  }

  static InvalidInput invalid(String field, String token) {
    return new InvalidInput(
        field,
        ErrorReason.INVALID_CURSOR,
        "the %s %s is not valid: use one from a response".formatted(field, ApiError.quote(token)));
  }
}
