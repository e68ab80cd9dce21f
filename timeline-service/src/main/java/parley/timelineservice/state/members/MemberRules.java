package parley.timelineservice.state.members;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.values.Change;

/**
 * The rules for names and for users who wait. Signing up, changing a role and erasing an account
 * span several domains, and are in the package {@code community}. For the replica's loop.
 */
public record MemberRules(Users users, Standings standings) {
  public Rule of(Command.SetJoinReason set, Context at) {
    return Rule.of(
        () ->
            users.require(
                set.name(),
                standings.of(set.name()) == Standing.WAITING,
                Outcome.ALREADY_FOLLOWING),
        () -> join(at.inForce(), withoutJoinReason(set.name())));
  }

  /** Judges the name of a new user or group. */
  public Outcome naming(String name) {
    if (users.isGroup(name)) {
      return Outcome.NAME_TOO_SIMILAR;
    }
    if (users.has(name)) {
      return Outcome.USER_EXISTS;
    }
    if (standings.freedAt(name) != 0) {
      return Outcome.DONE;
    }
    if (users.idEver(name) != Users.UNKNOWN) {
      return Outcome.USER_REMOVED;
    }
    return require(!users.hasSimilar(name), Outcome.NAME_TOO_SIMILAR);
  }

  /** Returns whether these are two users. For other users, an applicant does not exist yet. */
  public boolean areTwo(String user, String other) {
    return users.has(user)
        && users.has(other)
        && !user.equals(other)
        && !standings.isApplicant(other);
  }

  /** Returns the end of a user's present standing. The reason of a user who waited goes with it. */
  public List<Change> withoutStanding(String user) {
    return join(ended(standings.ownStatus(user).index()), withoutJoinReason(user));
  }

  private List<Change> withoutJoinReason(String user) {
    return erased(standings.joinReason(user).map(Standings.JoinReason::index).orElse(0L));
  }
}
