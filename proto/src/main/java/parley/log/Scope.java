package parley.log;

/**
 * The set of users who may read an entry, before blocks apply.
 *
 * @param id identifies the talk; 0 for other kinds
 */
public record Scope(Kind kind, long id) {
  public static final Scope PUBLIC = new Scope(Kind.PUBLIC, 0);
  public static final Scope ADMINISTRATORS = new Scope(Kind.ADMINISTRATORS, 0);
  public static final Scope NOBODY = new Scope(Kind.NOBODY, 0);

  /** The kinds of scopes. */
  public enum Kind {
    /** Everybody who may read in the community. */
    PUBLIC,
    /** The users who have a seat in a talk now. */
    TALK,
    /** Administrators and hosts. */
    ADMINISTRATORS,
    /** Readers see only the effects of the entry. */
    NOBODY
  }

  /** Returns the scope of the talk that begins at an index. */
  public static Scope talk(long talk) {
    return new Scope(Kind.TALK, talk);
  }

  /** Returns the scope of the entry at an index. A command that names no readers has none. */
  public static Scope of(long index, Entry entry) {
    Command command = entry.command();
    if (entry.isAdministration()
        || command instanceof Command.Report
        || command instanceof Command.CreateUser) {
      return ADMINISTRATORS;
    }
    if (command instanceof Command.InTalk inTalk) {
      return talk(inTalk.talkAt(index));
    }
    return entry.isPost()
            || command instanceof Command.React
            || command instanceof Command.Follow
            || command instanceof Command.AddPicture
            || command instanceof Command.SetProfile
            || command instanceof Command.RemovePost
            || command instanceof Command.MarkRead
        ? PUBLIC
        : NOBODY;
  }
}
