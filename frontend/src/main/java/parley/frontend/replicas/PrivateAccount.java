package parley.frontend.replicas;

import java.util.List;
import parley.log.Command;
import parley.log.Standing;

/**
 * The part of a user's data that only this user and the hosts know.
 *
 * @param id counts users in order of creation, from 0
 * @param password see {@link Command.SetPassword}
 * @param readIndex the user has read the home timeline up to here; 0 for nothing yet
 * @param notificationsIndex the user has read notifications up to here
 * @param clearedIndex notifications up to here are no longer shown
 * @param rule the number of the rule that is the reason for the standing; 0 for none
 */
public record PrivateAccount(
    int id,
    String password,
    List<Command.Token> tokens,
    long readIndex,
    long notificationsIndex,
    long clearedIndex,
    Standing standing,
    int rule) {
  /** Stands for a user who does not exist. */
  public static final PrivateAccount NOBODYS =
      new PrivateAccount(-1, "", List.of(), 0, 0, 0, Standing.MEMBER, 0);

  /** Returns whether the user has a password. Anybody can act in a name without one. */
  public boolean hasPassword() {
    return !password.isEmpty();
  }
}
