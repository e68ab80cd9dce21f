package parley.log;

/**
 * Decides who may read, for queries and for live delivery. Each of them only supplies the facts.
 * Mutes are a filter on top of this rule.
 */
public final class ReadRule {
  /** See {@link Facts#readsThreadsAfter}. */
  public static final long NO_THREADS = Long.MAX_VALUE;

  /**
   * What is known about one reader.
   *
   * @param <U> identifies a user: a name or an id
   */
  public interface Facts<U> {
    boolean hasSeat(long talk);

    /**
     * Returns the reader's present role in a group. A reader who has not asked for groups has none.
     */
    default GroupRole role(int group) {
      return GroupRole.NONE;
    }

    /**
     * Returns the index after which a user's followers-only threads must begin for the reader to
     * see them: 0 for that user and for approved followers, the index of any other follow, or
     * {@link #NO_THREADS}.
     */
    default long readsThreadsAfter(int owner) {
      return NO_THREADS;
    }

    /** Returns whether the reader reads as an administrator or a host. */
    boolean administers();

    /** See {@link ReadRule#supervisesTalks}. */
    boolean supervisesTalks();

    boolean blocks(U author);

    boolean isBlockedBy(U author);
  }

  private ReadRule() {}

  /** Returns whether a reader may read what an author has done in a scope. */
  public static <U> boolean mayRead(Scope scope, U author, Facts<U> reader) {
    return switch (scope.kind()) {
      case PUBLIC -> !isBlocked(author, reader);
      case TALK ->
          reader.hasSeat(scope.id()) && (!isBlocked(author, reader) || reader.supervisesTalks());
      case GROUP ->
          switch (reader.role((int) scope.id())) {
            case NONE, REQUESTED -> false;
            case MEMBER -> !isBlocked(author, reader);
            case MANAGER -> !reader.blocks(author);
          };
      case FOLLOWERS ->
          reader.readsThreadsAfter((int) scope.id()) < scope.thread() && !isBlocked(author, reader);
      case MANAGERS -> reader.role((int) scope.id()) == GroupRole.MANAGER;
      case ADMINISTRATORS -> reader.administers();
      case NOBODY -> false;
    };
  }

  /**
   * Returns whether no block hides a message from a reader. Where conversations need staff, a block
   * in either direction would otherwise let one go on that no staff can read.
   *
   * @param isOfficial whether the reader is staff or an administrator
   */
  public static boolean supervisesTalks(CommunitySettings settings, boolean isOfficial) {
    return isOfficial && settings.messages() == CommunitySettings.Messages.WITH_STAFF;
  }

  /** A user cannot escape moderation by blocking the administrators. */
  private static <U> boolean isBlocked(U author, Facts<U> reader) {
    return reader.blocks(author) || reader.isBlockedBy(author) && !reader.administers();
  }
}
