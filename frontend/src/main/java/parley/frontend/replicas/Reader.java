package parley.frontend.replicas;

import parley.log.Deed;
import parley.log.TokenRights;

/**
 * The one for whom posts and users are read. Replicas hide from a reader what the reader may not or
 * does not want to see.
 *
 * @param caller the user who has signed in for this; empty for a stranger
 * @param muting the user whose mutes apply; empty for nobody
 * @param readsMessages whether answers of the posting index include the caller's talks
 * @param readsGroups whether answers include the entries of the caller's groups
 * @param isScoped whether the caller has a scoped token, and so reads with a member's rights
 * @param onRefused runs on the loop in place of the answer if the community is closed, and the
 *     caller is no member. It must end whatever waits for the answer
 */
public record Reader(
    String caller,
    String muting,
    boolean readsMessages,
    boolean readsGroups,
    boolean isScoped,
    Runnable onRefused) {
  /**
   * This frontend, which sees everything. Only for questions whose answers nobody is shown, such as
   * whether a post exists already, and for the names that an invitation link reveals. A test of the
   * architecture lists who may use it.
   */
  public static final Reader HOST =
      new Reader(
          "(host)",
          "",
          false,
          false,
          false,
          () -> {
            throw new IllegalStateException("a replica has refused a host as no member");
          });

  /**
   * Returns a user who sees everything that the user may see, even from muted users.
   *
   * @param user empty for a stranger. A request may name anything, so a host's name counts as empty
   */
  public static Reader of(String user, Runnable onRefused) {
    return new Reader(Deed.isHost(user) ? "" : user, "", false, false, false, onRefused);
  }

  /** Returns the same reader without what this user has muted; empty for nobody. */
  public Reader withoutMutedBy(String user) {
    return new Reader(caller, user, readsMessages, readsGroups, isScoped, onRefused);
  }

  /**
   * Returns the same reader with the messages of the caller's talks; for a host, with all messages.
   * A test of the architecture lists who may call it.
   */
  public Reader withMessages() {
    return new Reader(caller, muting, true, readsGroups, isScoped, onRefused);
  }

  /**
   * Returns the same reader with the entries of the caller's groups; for a host, of all groups. A
   * test of the architecture lists who may call it.
   */
  public Reader withGroups() {
    return new Reader(caller, muting, readsMessages, true, isScoped, onRefused);
  }

  /** Returns the same reader for an answer that people outside a group will see. */
  public Reader withoutGroups() {
    return new Reader(caller, muting, readsMessages, false, isScoped, onRefused);
  }

  /** Returns the same reader within the rights of a token. */
  public Reader limitedTo(TokenRights rights) {
    return new Reader(caller, muting, readsMessages, readsGroups, !rights.isWhole(), onRefused);
  }
}
