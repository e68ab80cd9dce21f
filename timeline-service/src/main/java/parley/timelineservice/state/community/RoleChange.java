package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.Standing;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.invitations.Invitations.Invitation;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/**
 * Approves, suspends, promotes or demotes a user, with the tokens, requests and invitations that
 * depend on the role. For the replica's loop.
 */
public record RoleChange(Community community, DomainRules rules) {
  public Rule of(Command.SetStanding set, Context at) {
    return Rule.of(() -> judge(set, at), () -> changes(set, at));
  }

  /**
   * Nobody changes their own standing. So two administrators cannot remove each other, and one
   * stays. A name without a password is anybody's, and can only lose a standing.
   */
  private Outcome judge(Command.SetStanding set, Context at) {
    String name = set.name();
    Deed deed = at.deed();
    if (!community.users().has(name)
        || set.standing() != Standing.MEMBER && !community.accounts().isProtected(name)
        || community.standings().isDeletionPending(name)
        || name.equals(deed.by())
        || set.standing() == Standing.WAITING && !mayWait(name, at)) {
      return Outcome.INVALID_USER;
    }
    Standings.Status before = community.standings().status(name);
    if (before.standing() == Standing.SUSPENDED && deed.by().equals(Deed.SIGN_ON)) {
      return Outcome.INVALID_USER; // A claim never lifts a suspension.
    }
    boolean isSame =
        before.standing() == set.standing()
            && before.membershipEnded() == set.membershipEnded()
            && (set.standing() != Standing.SUSPENDED || before.rule() == deed.rule());
    return require(!isSame, Outcome.ALREADY_FOLLOWING);
  }

  /** A user who waits keeps her tokens, so only a closed community can end her streams. */
  private boolean mayWait(String name, Context at) {
    Standings standings = community.standings();
    return at.format() >= EntryCodec.SAFE_DEFAULTS_FORMAT
        && community.settings().isClosed()
        && !standings.isOfficial(name)
        && standings.of(name) != Standing.SUSPENDED;
  }

  private List<Change> changes(Command.SetStanding set, Context at) {
    String name = set.name();
    Standings standings = community.standings();
    List<Change> changes = new ArrayList<>();
    // The roles of a suspended user stay in force, only for Standings.hasRole.
    boolean keepsRoles =
        at.format() >= EntryCodec.POLICY_FORMAT
            && set.standing() == Standing.SUSPENDED
            && !set.membershipEnded();
    Standing before = standings.of(name);
    if (before == Standing.SUSPENDED && !keepsRoles) {
      changes.addAll(ended(standings.suspendedAdministratorSince(name)));
      changes.addAll(ended(standings.staffSince(name)));
    }
    if (set.standing() != Standing.MEMBER) {
      changes.addAll(at.inForce());
    }
    if (before != Standing.ADMINISTRATOR || !keepsRoles) {
      changes.addAll(rules.members().withoutStanding(name));
    }
    changes.addAll(rules.invitations().without(name, one -> ends(one, set, at)));
    if (set.standing() == Standing.ADMINISTRATOR) {
      changes.addAll(rules.accounts().update(name, Account::promoted, at));
    } else if (set.standing() == Standing.SUSPENDED) {
      changes.addAll(rules.accounts().update(name, Account::withoutTokens, at));
      changes.addAll(rules.follows().endRequestsBy(name));
      if (before != Standing.SUSPENDED && !keepsRoles) {
        changes.addAll(ended(standings.staffSince(name)));
      }
    }
    return changes;
  }

  /**
   * An administrator's links end with that standing, except those that the user may create as
   * staff. A new administrator loses links for a new password, because their makers could open
   * them.
   */
  private boolean ends(Invitation invitation, Command.SetStanding set, Context at) {
    String name = set.name();
    if (set.standing() == Standing.ADMINISTRATOR) {
      return invitation.isFor(name);
    }
    boolean mayStay =
        rules.invitations().pauses(name, at) && invitation.isFor("")
            || rules.invitations().mayInviteAsStaff(name, invitation.command());
    return invitation.isBy(name) && !(set.standing() == Standing.MEMBER && mayStay);
  }

  public Rule of(Command.SetStaff set, Context at) {
    String name = set.name();
    return Rule.of(
        () -> judge(set, at.format()),
        () ->
            set.staff()
                ? join(at.inForce(), rules.accounts().update(name, Account::promoted, at))
                : join(
                    ended(community.standings().staffSince(name)),
                    rules.invitations().withoutThoseOfStaff(name, one -> one.isBy(name), at)));
  }

  private Outcome judge(Command.SetStaff set, int format) {
    String name = set.name();
    Standings standings = community.standings();
    if (format >= EntryCodec.POLICY_FORMAT && !set.staff() && standings.staffSince(name) != 0) {
      return Outcome.DONE; // also during a suspension
    }
    if (standings.isStaff(name) == set.staff()) {
      return community.users().require(name, false, Outcome.ALREADY_FOLLOWING);
    }
    return require(
        community.accounts().isProtected(name) && standings.of(name).isMember(),
        Outcome.INVALID_USER);
  }
}
