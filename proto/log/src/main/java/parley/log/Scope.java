package parley.log;

/**
 * The set of users who may read an entry, before blocks apply.
 *
 * @param id identifies the talk, the group or the followed user; 0 for other kinds
 * @param thread for followers, the index of the thread's first post; 0 for other kinds
 */
public record Scope(Kind kind, long id, long thread) {
  public static final Scope PUBLIC = new Scope(Kind.PUBLIC, 0);
  public static final Scope ADMINISTRATORS = new Scope(Kind.ADMINISTRATORS, 0);
  public static final Scope NOBODY = new Scope(Kind.NOBODY, 0);

  /** The kinds of scopes. */
  public enum Kind {
    /** Everybody who may read in the community. */
    PUBLIC,
    /** The users who have a seat in a talk now. */
    TALK,
    /** The present members of a group. */
    GROUP,
    /** The present managers of a group. */
    MANAGERS,
    /**
     * A user, and those present followers who were approved or followed before the thread began.
     */
    FOLLOWERS,
    /** Administrators and hosts. */
    ADMINISTRATORS,
    /** Readers see only the effects of the entry. */
    NOBODY
  }

  private Scope(Kind kind, long id) {
    this(kind, id, 0);
  }

  /** Returns the scope of the talk that begins at an index. */
  public static Scope talk(long talk) {
    return new Scope(Kind.TALK, talk);
  }

  /** Returns the scope of the members of a group. */
  public static Scope group(int group) {
    return new Scope(Kind.GROUP, group);
  }

  /** Returns the scope of the entry at an index. */
  public static Scope of(long index, Entry entry) {
    if (entry.isAdministration()) {
      return ADMINISTRATORS;
    }
    if (entry.isCorrection()) {
      return entry.group().scope();
    }
    return switch (CommandType.of(entry.command()).readers) {
      case PUBLIC -> entry.group().at(index).scope();
      case MANAGERS -> new Scope(Kind.MANAGERS, entry.group().id());
      case TALK -> talk(((Command.InTalk) entry.command()).talkAt(index));
      case ADMINISTRATORS -> ADMINISTRATORS;
      case NOBODY, UNRECOGNIZED -> NOBODY;
    };
  }
}
