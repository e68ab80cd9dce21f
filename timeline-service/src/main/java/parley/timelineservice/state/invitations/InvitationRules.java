package parley.timelineservice.state.invitations;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import parley.log.Command;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.invitations.Invitations.Invitation;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.values.Change;

/** The rules for making, using and ending invitations. For the replica's loop. */
public record InvitationRules(
    Users users, Standings standings, Records records, Invitations invitations, Targets groups) {
  public static final int LINKS_MAX = 10_000;

  /** The groups to which a link can admit. */
  public interface Targets {
    /** Returns whether a group has exactly this name. */
    boolean exists(String group);

    boolean isManagedBy(String group, String user);
  }

  /** A link for an administrator's password would let its maker act in that name. */
  public Rule of(Command.AddLinks add, Context at) {
    return Rule.of(() -> judge(add, at), () -> join(without(outdated(add, at)), at.inForce()))
        .sentBy(Senders.ONLY_HOSTS, standings.isAdministrator(add.forUser()))
        .sentBy(Senders.THIS_SENDER, mayInviteAsStaff(at.deed().by(), add));
  }

  private Outcome judge(Command.AddLinks add, Context at) {
    if (!add.forUser().isEmpty() && !users.has(add.forUser())) {
      return Outcome.INVALID_USER;
    }
    if (add.links().stream().anyMatch(invitations::hasLink)) {
      return Outcome.ALREADY_POSTED;
    }
    if (!add.groups().stream().allMatch(groups::exists)) {
      return Outcome.NO_SUCH_GROUP;
    }
    long links = invitations.workingLinks(at.deed().timeMs()) + add.digests().size();
    return require(links <= LINKS_MAX, Outcome.TOO_MANY);
  }

  /** Returns the invitations that are stale, or that a restore has ended. */
  private List<Invitation> outdated(Command.AddLinks add, Context at) {
    long nowMs = at.deed().timeMs();
    Predicate<Invitation> stale =
        at.format() < EntryCodec.MODERATION_FORMAT
            ? one -> one.hasEnded(nowMs)
            : invitations.stale(nowMs);
    return invitations.all().stream()
        .filter(stale.or(one -> one.command().cluster() != add.cluster()))
        .toList();
  }

  public Rule of(Command.RemoveLinks remove, Context at) {
    return Rule.of(
        () -> judge(remove),
        () -> remove.link() == 0 ? without(invitations.at(remove.index())) : at.inForce());
  }

  private Outcome judge(Command.RemoveLinks remove) {
    List<Invitations.Link> links = invitations.linksOf(remove.index());
    if (links.isEmpty() || remove.link() < 0 || remove.link() > links.size()) {
      return Outcome.NO_SUCH_POST;
    }
    if (remove.link() != 0) {
      return require(!links.get(remove.link() - 1).isSpent(), Outcome.ALREADY_FOLLOWING);
    }
    return require(
        remove.evenIfFinished() || !links.stream().allMatch(Invitations.Link::isSpent),
        Outcome.NO_SUCH_POST);
  }

  /** Returns whether a user is staff, and the links only admit to groups that the user manages. */
  public boolean mayInviteAsStaff(String user, Command.AddLinks add) {
    return standings.isStaff(user)
        && add.forUser().isEmpty()
        && !add.groups().isEmpty()
        && add.groups().stream().allMatch(group -> groups.isManagedBy(group, user));
  }

  /** Returns whether a command uses a link whose maker is on hold. */
  public boolean isPaused(Command.Joining joining, Context at) {
    return invitations.of(joining).filter(one -> isOnHold(one.deed().by(), at)).isPresent();
  }

  public boolean isOnHold(String user, Context at) {
    return at.format() >= EntryCodec.STRICT_FORMAT && records.isOnHold(user);
  }

  /** Returns whether single sign-on takes a role from a user that it may give back. */
  public boolean pauses(String user, Context at) {
    return at.deed().by().equals(Deed.SIGN_ON) && isOnHold(user, at);
  }

  /** Returns the changes that count the use of a command's link, if it has one that works. */
  public Optional<List<Change>> used(Command.Joining joining, Context at) {
    return invitations
        .of(joining)
        .map(one ->
            at.format() < EntryCodec.MODERATION_FORMAT && one.hasOnePlaceLeft()
                ? without(List.of(one))
                : at.inForce());
  }

  /** Ends the invitations by a user and for a user. */
  public List<Change> withoutAllOf(String user) {
    return without(user, one -> one.isFor(user) || one.isBy(user));
  }

  /** Ends some of the invitations that name a user or a group. */
  public List<Change> without(String name, Predicate<Invitation> which) {
    return without(invitations.naming(name).stream().filter(which).toList());
  }

  /** Does the same when their makers lose a role. Those of administrators need no other role. */
  public List<Change> withoutThoseOfStaff(String name, Predicate<Invitation> which, Context at) {
    return at.format() < EntryCodec.STAFF_FORMAT
        ? List.of()
        : without(
            name,
            which.and(
                one -> !standings.administers(one.deed().by()) && !pauses(one.deed().by(), at)));
  }

  private List<Change> without(List<Invitation> newestFirst) {
    return join(
        ended(invitations.sources(newestFirst)),
        newestFirst.stream()
            .filter(one -> !one.command().labels().isEmpty())
            .<Change>map(one -> new Change.TextRemoved(one.index()))
            .toList());
  }
}
