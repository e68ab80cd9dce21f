package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erasedWithPictures;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/** Removes a user from every domain. Only the id and the name stay. For the replica's loop. */
public record AccountErasure(Community community, DomainRules rules) {
  public Rule of(Command.RemoveUser remove, Context at) {
    String name = remove.name();
    Users users = community.users();
    return Rule.of(
        () ->
            users.idEver(name) == Users.UNKNOWN || users.isGroup(name)
                ? Outcome.INVALID_USER
                : require(users.has(name), Outcome.USER_REMOVED),
        () -> erasure(users.id(name), name, at));
  }

  private List<Change> erasure(int id, String name, Context at) {
    Standings standings = community.standings();
    boolean freesName = at.format() >= EntryCodec.SAFEGUARD_FORMAT && standings.isApplicant(name);
    return join(
        rules
            .follows()
            .withApprovals(
                join(
                    community.follows().withoutFollowersOf(id),
                    community.mutes().withoutMutesOf(id),
                    community.follows().withoutFolloweesOf(id),
                    community.mutes().withoutMutesBy(id),
                    community.talks().leaveAll(id),
                    community.groups().leaveAll(id))),
        rules.accounts().update(name, account -> Account.NONE, at),
        List.of(new Change.UserRemoved(id)),
        ended(standings.suspendedAdministratorSince(name)),
        rules.members().withoutStanding(name),
        ended(standings.staffSince(name)),
        ended(community.retention().endingWithDeletion(name)),
        ended(community.blocks().indexesOf(name)),
        rules.follows().endRequestsBy(name),
        rules.follows().endRequestsTo(name),
        ended(community.locks().changedAt(name)),
        rules.records().withoutRecords(name),
        rules.secondFactors().withoutFactors(name),
        reportsThatGoWith(name, at).stream()
            .flatMap(report -> erasedWithPictures(report).stream())
            .toList(),
        rules.invitations().withoutAllOf(name),
        freesName ? at.inForce() : List.of());
  }

  /**
   * Users who delete their own accounts take their own reports along, like all that they wrote.
   * Nobody else can end a report by deleting an account: neither the reported user nor an
   * administrator.
   */
  private List<Long> reportsThatGoWith(String user, Context at) {
    if (at.format() < EntryCodec.SAFEGUARD_FORMAT) {
      return community.reports().naming(user);
    }
    return at.deed().isNone() ? community.reports().by(user) : List.of();
  }
}
