package parley.log;

import parley.proto.store.Mark.Sender;

/**
 * Says who sent an entry for somebody else, or for the community, and why. So administrators use
 * the commands that exist, and the entries with a deed are the log of what they did.
 *
 * @param by the name of an administrator, or {@link #host}; empty for {@link #NONE}
 * @param rule the number of the rule that is the reason, from 1; 0 for none. Unlike a text, a
 *     number leaves nothing to erase.
 * @param timeMs as in {@link Command.Post}
 */
public record Deed(String by, int rule, long timeMs) {
  /** For an entry that its user has sent. */
  public static final Deed NONE = new Deed("", 0, 0);

  /** The sender of what a host does on behalf of the sign-on provider. The log stores this name. */
  public static final String SIGN_ON = "(host, single sign-on)";

  /** The sender of password links that members request by email. The log stores this name. */
  public static final String MAIL_RESET = "(host, email reset)";

  /** The sender that erases a {@link PendingDeletion}. The log stores this name. */
  public static final String DELETION = "(host, pending deletion)";

  /** Creates a deed that the primary has not received yet. */
  public Deed(String by, int rule) {
    this(by, rule, 0);
  }

  /** Returns the name that stands for the operators of a host. No user can have it. */
  public static String host(int host) {
    return "(host " + host + ")";
  }

  /** Returns whether a name stands for a host, or for any of them: "(host 2)", "(host)". */
  public static boolean isHost(String name) {
    return name.startsWith("(host");
  }

  /** Returns whether only administrators and hosts can send this command. */
  public static boolean isNeededFor(Command command) {
    return isPossibleFor(command)
        && !command.allows(Sender.ACTING_USER)
        && !command.allows(Sender.AUTHENTICATED_USER);
  }

  /** Returns whether administrators may send this command for any user. */
  public static boolean isPossibleFor(Command command) {
    return command.allows(Sender.ADMINISTRATOR);
  }

  /** Tells whether the entry's own user has sent it. */
  public boolean isNone() {
    return by.isEmpty();
  }
}
