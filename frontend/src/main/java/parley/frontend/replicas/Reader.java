package parley.frontend.replicas;

/**
 * The one for whom posts and users are read. Replicas hide from a reader what the reader may not or
 * does not want to see.
 *
 * @param caller the user who has signed in for this; empty for a stranger
 * @param muting the user whose mutes apply; empty for nobody
 */
public record Reader(String caller, String muting) {
  /** Somebody who has shown no identity. */
  public static final Reader STRANGER = new Reader("", "");

  /**
   * This frontend, which sees everything. Only for questions whose answers nobody is shown, such as
   * whether a post exists already. A test of the architecture lists who may use it.
   */
  public static final Reader HOST = new Reader("(host)", "");

  /** Returns a user who sees everything that the user may see, even from muted users. */
  public static Reader of(String user) {
    return new Reader(user, "");
  }

  /** Returns the same reader without what this user has muted; empty for nobody. */
  public Reader withoutMutedBy(String user) {
    return new Reader(caller, user);
  }
}
