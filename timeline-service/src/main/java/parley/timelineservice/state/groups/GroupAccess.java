package parley.timelineservice.state.groups;

import java.util.Optional;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.InGroup;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.WriteRule;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.follows.FollowerAccess;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.moderation.Blocks;
import parley.timelineservice.state.retention.Retention;

/**
 * Decides what the sender's role allows in the group of an entry, which {@code Permissions} and the
 * command's own rule have allowed. For the replica's loop.
 */
public record GroupAccess(
    Users users,
    Standings standings,
    Accounts accounts,
    Blocks blocks,
    FollowerAccess followers,
    Retention retention,
    Invitations invitations,
    Groups groups) {

  /** Returns DONE if the entry has no group, or its group allows it. */
  public Outcome judge(Entry entry, int format) {
    if (entry.group().isNone()) {
      return Outcome.DONE;
    }
    InGroup need = InGroup.of(entry.command(), format);
    if (need == InGroup.UNCHECKED) {
      return Outcome.DONE;
    }
    if (entry.group().isFollowers() && format >= EntryCodec.PROTECTED_FORMAT) {
      return followers.judge(entry, need);
    }
    // Authors need no role to delete their posts, even those that a deleted group left behind.
    if (format >= EntryCodec.STRICT_FORMAT
        && need == InGroup.NEEDS_AUTHOR_OR_MANAGER
        && entry.deed().isNone()
        && groups.findEver(entry.group().name()).equals(Optional.of(entry.group()))) {
      return Outcome.DONE;
    }
    int id = entry.group().id();
    boolean erases =
        entry.deed().by().equals(Deed.DELETION) && retention.isErasing(entry.group().name());
    return (erases || format >= EntryCodec.PROVISIONAL_FORMAT && removesAsAdministrator(entry)
            ? groups.findEvenHidden(id)
            : groups.find(id))
        .filter(group -> group.ref().equals(entry.group()))
        .map(group -> judge(entry, group, need, format))
        .orElse(Outcome.NO_SUCH_GROUP);
  }

  /** Otherwise a manager could escape moderation by deleting her group, and undoing that later. */
  private boolean removesAsAdministrator(Entry entry) {
    return administers(entry)
        && (entry.command() instanceof Command.RemovePost
            || entry.command() instanceof Command.SetMembership set
                && set.role() == GroupRole.NONE);
  }

  private Outcome judge(Entry entry, Groups.Group group, InGroup need, int format) {
    return switch (need) {
      case FORBIDDEN -> Outcome.NOT_PROVEN;
      case UNCHECKED -> Outcome.DONE;
      case NEEDS_WRITER ->
          WriteRule.inGroup(
              role(entry.sender(), entry),
              group.settings().managersOnly(),
              entry.isPost() && group.settings().deleting(),
              entry.isAnnouncement());
      case NEEDS_MEMBER -> asMember(entry);
      case NEEDS_AUTHOR_OR_MANAGER -> entry.deed().isNone() ? asMember(entry) : asManager(entry);
      case NEEDS_MANAGER -> asManager(entry);
      case NEEDS_ADMINISTRATOR -> administers(entry) ? Outcome.DONE : Outcome.NOT_PROVEN;
      case BY_FIELDS -> byFields(entry, group, format);
    };
  }

  private Outcome byFields(Entry entry, Groups.Group group, int format) {
    Command command = entry.command();
    return switch (command.commandCase()) {
      case REMOVE_LINKS ->
          invitations.names(((Command.RemoveLinks) command).index(), group.ref().name())
              ? asManager(entry)
              : Outcome.NO_SUCH_POST;
      case SET_GROUP -> settings(entry, group, (Command.SetGroup) command);
      case SET_MEMBERSHIP -> membership(entry, group, (Command.SetMembership) command, format);
      default -> Outcome.NOT_PROVEN;
    };
  }

  /** Returns whether the sender acts as an administrator or a host, and so in the audit log. */
  private boolean administers(Entry entry) {
    return entry.isAdministration() && standings.administers(entry.sender());
  }

  private Outcome asMember(Entry entry) {
    return role(entry.sender(), entry).isMember() ? Outcome.DONE : Outcome.NOT_IN_GROUP;
  }

  private Outcome asManager(Entry entry) {
    if (administers(entry) || role(entry.sender(), entry) == GroupRole.MANAGER) {
      return Outcome.DONE;
    }
    return role(entry.sender(), entry).isMember() ? Outcome.NOT_MANAGER : Outcome.NOT_IN_GROUP;
  }

  /** Opening a group would publish what its members wrote for each other. */
  private Outcome settings(Entry entry, Groups.Group group, Command.SetGroup set) {
    if (asManager(entry) != Outcome.DONE) {
      return asManager(entry);
    }
    if (set.replaces() != group.settingsIndex()) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return group.settings().closed() && !set.closed() ? Outcome.NOT_PROVEN : Outcome.DONE;
  }

  /** Checks the sender's right first, so that no outcome tells an outsider who is a member. */
  private Outcome membership(
      Entry entry, Groups.Group group, Command.SetMembership set, int format) {
    boolean isOwn = entry.deed().isNone() && set.name().equals(set.member());
    if ((!isOwn || set.role() == GroupRole.MANAGER) && asManager(entry) != Outcome.DONE) {
      return asManager(entry);
    }
    if (users.id(set.member()) == Users.UNKNOWN || !isOwn && set.role() == GroupRole.REQUESTED) {
      return Outcome.INVALID_USER;
    }
    GroupRole before = role(set.member(), entry);
    boolean keepsHigher = set.keepsHigher() || set.role() == GroupRole.REQUESTED;
    if (before == set.role() || keepsHigher && before.compareTo(set.role()) > 0) {
      return Outcome.ALREADY_FOLLOWING;
    }
    boolean joins = isOwn && !before.isMember() && set.role().isMember();
    if (!set.hasLink()
        ? joins && group.settings().closed()
        : !joins || !hasInvitation(group, set)) {
      return Outcome.NOT_INVITED;
    }
    if (before == GroupRole.MANAGER && isNeededAsManager(entry, group, set, format)) {
      return Outcome.LAST_MANAGER;
    }
    return before.isMember() || set.role() == GroupRole.NONE
        ? Outcome.DONE
        : admission(entry, group, set);
  }

  private boolean isNeededAsManager(
      Entry entry, Groups.Group group, Command.SetMembership set, int format) {
    boolean keepsMembers = group.members() > 1 || set.role().isMember();
    // A request or a link must not preserve the access of somebody whom the provider has removed.
    if (format < EntryCodec.STRICT_FORMAT || entry.deed().by().equals(Deed.SIGN_ON)) {
      return group.managers() == 1 && keepsMembers;
    }
    return groups.isOnlyManager(users.id(set.member()), group.ref().id())
        && (keepsMembers || group.settings().closed() && expectsMembers(group, set.timeMs()));
  }

  private boolean expectsMembers(Groups.Group group, long nowMs) {
    return group.requests() > 0
        || invitations.working(nowMs).stream().anyMatch(one -> one.admitsTo(group.ref()));
  }

  private boolean hasInvitation(Groups.Group group, Command.SetMembership set) {
    return invitations.of(set).filter(one -> one.admitsTo(group.ref())).isPresent();
  }

  private Outcome admission(Entry entry, Groups.Group group, Command.SetMembership set) {
    int user = users.id(set.member());
    if (!accounts.packed(user).isProtected()
        || standings.of(set.member()) == Standing.WAITING
        || blocks.separate(entry.sender(), set.member())) {
      return Outcome.INVALID_USER;
    }
    return groups.hasRoom(group, user, set.role()) ? Outcome.DONE : Outcome.TOO_MANY;
  }

  private GroupRole role(String user, Entry entry) {
    return groups.withHidden(users.id(user), entry.group().id()).role();
  }
}
