package parley.timelineservice.state;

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

/**
 * Decides what the sender's role allows in the group of one entry. {@link Permissions} has allowed
 * the entry.
 */
final class GroupOutcomes {
  private final SocialGraph graph;
  private final Entry entry;
  private final Groups.Group group;
  private final GroupRole senderRole;

  /** Whether the sender acts as an administrator or a host, and so in the audit log. */
  private final boolean administers;

  private GroupOutcomes(SocialGraph graph, Entry entry, Groups.Group group) {
    this.graph = graph;
    this.entry = entry;
    this.group = group;
    senderRole = role(entry.sender());
    administers = entry.isAdministration() && graph.community().administers(entry.sender());
  }

  /** Returns DONE if the entry has no group, or its group allows it. */
  static Outcome of(SocialGraph graph, Entry entry, int format) {
    if (entry.group().isNone()) {
      return Outcome.DONE;
    }
    InGroup need = InGroup.of(entry.command(), format);
    if (need == InGroup.UNCHECKED) {
      return Outcome.DONE;
    }
    if (entry.group().isFollowers() && format >= EntryCodec.PROTECTED_FORMAT) {
      return new FollowerAccess(graph).judge(entry, need);
    }
    // Authors need no role to delete their posts, even those that a deleted group left behind.
    if (format >= EntryCodec.STRICT_FORMAT
        && need == InGroup.NEEDS_AUTHOR_OR_MANAGER
        && entry.deed().isNone()
        && graph.groups().findEver(entry.group().name()).equals(Optional.of(entry.group()))) {
      return Outcome.DONE;
    }
    int id = entry.group().id();
    boolean erases =
        entry.deed().by().equals(Deed.DELETION)
            && graph.community().retention().isErasing(entry.group().name());
    return (erases
                || format >= EntryCodec.PROVISIONAL_FORMAT && removesAsAdministrator(graph, entry)
            ? graph.groups().findEvenHidden(id)
            : graph.groups().find(id))
        .filter(group -> group.ref().equals(entry.group()))
        .map(group -> new GroupOutcomes(graph, entry, group).judge(need, format))
        .orElse(Outcome.NO_SUCH_GROUP);
  }

  /** Otherwise a manager could escape moderation by deleting her group, and undoing that later. */
  private static boolean removesAsAdministrator(SocialGraph graph, Entry entry) {
    return entry.isAdministration()
        && graph.community().administers(entry.sender())
        && (entry.command() instanceof Command.RemovePost
            || entry.command() instanceof Command.SetMembership set
                && set.role() == GroupRole.NONE);
  }

  private Outcome judge(InGroup need, int format) {
    return switch (need) {
      case FORBIDDEN -> Outcome.NOT_PROVEN;
      case UNCHECKED -> Outcome.DONE;
      case NEEDS_WRITER ->
          WriteRule.inGroup(
              senderRole,
              group.settings().managersOnly(),
              entry.isPost() && group.settings().deleting(),
              entry.isAnnouncement());
      case NEEDS_MEMBER -> asMember();
      case NEEDS_AUTHOR_OR_MANAGER -> entry.deed().isNone() ? asMember() : asManager();
      case NEEDS_MANAGER -> asManager();
      case NEEDS_ADMINISTRATOR -> administers ? Outcome.DONE : Outcome.NOT_PROVEN;
      case BY_FIELDS -> byFields(entry.command(), format);
    };
  }

  private Outcome byFields(Command command, int format) {
    if (command instanceof Command.RemoveLinks remove) {
      return graph.community().invitations().names(remove.index(), group.ref().name())
          ? asManager()
          : Outcome.NO_SUCH_POST;
    } else if (command instanceof Command.SetGroup set) {
      return settings(set);
    }
    return command instanceof Command.SetMembership set
        ? membership(set, format)
        : Outcome.NOT_PROVEN;
  }

  private Outcome asMember() {
    return senderRole.isMember() ? Outcome.DONE : Outcome.NOT_IN_GROUP;
  }

  private Outcome asManager() {
    if (administers || senderRole == GroupRole.MANAGER) {
      return Outcome.DONE;
    }
    return senderRole.isMember() ? Outcome.NOT_MANAGER : Outcome.NOT_IN_GROUP;
  }

  /** Opening a group would publish what its members wrote for each other. */
  private Outcome settings(Command.SetGroup set) {
    if (asManager() != Outcome.DONE) {
      return asManager();
    }
    if (set.replaces() != group.settingsIndex()) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return group.settings().closed() && !set.closed() ? Outcome.NOT_PROVEN : Outcome.DONE;
  }

  /** Checks the sender's right first, so that no outcome tells an outsider who is a member. */
  private Outcome membership(Command.SetMembership set, int format) {
    boolean isOwn = entry.deed().isNone() && set.name().equals(set.member());
    if ((!isOwn || set.role() == GroupRole.MANAGER) && asManager() != Outcome.DONE) {
      return asManager();
    }
    if (graph.id(set.member()) == SocialGraph.UNKNOWN
        || !isOwn && set.role() == GroupRole.REQUESTED) {
      return Outcome.INVALID_USER;
    }
    GroupRole before = role(set.member());
    boolean keepsHigher = set.keepsHigher() || set.role() == GroupRole.REQUESTED;
    if (before == set.role() || keepsHigher && before.compareTo(set.role()) > 0) {
      return Outcome.ALREADY_FOLLOWING;
    }
    boolean joins = isOwn && !before.isMember() && set.role().isMember();
    if (!set.hasLink() ? joins && group.settings().closed() : !joins || !hasInvitation(set)) {
      return Outcome.NOT_INVITED;
    }
    if (before == GroupRole.MANAGER && isNeededAsManager(set, format)) {
      return Outcome.LAST_MANAGER;
    }
    return before.isMember() || set.role() == GroupRole.NONE ? Outcome.DONE : admission(set);
  }

  private boolean isNeededAsManager(Command.SetMembership set, int format) {
    boolean keepsMembers = group.members() > 1 || set.role().isMember();
    // A request or a link must not preserve the access of somebody whom the provider has removed.
    if (format < EntryCodec.STRICT_FORMAT || entry.deed().by().equals(Deed.SIGN_ON)) {
      return group.managers() == 1 && keepsMembers;
    }
    return graph.isOnlyManager(graph.id(set.member()), group.ref().id())
        && (keepsMembers || group.settings().closed() && expectsMembers(set.timeMs()));
  }

  private boolean expectsMembers(long nowMs) {
    return group.requests() > 0
        || graph.community().invitations().working(nowMs).stream()
            .anyMatch(one -> one.command().groups().contains(group.ref().name()));
  }

  private boolean hasInvitation(Command.SetMembership set) {
    return graph
        .community()
        .invitations()
        .of(set)
        .filter(one -> one.command().groups().contains(group.ref().name()))
        .isPresent();
  }

  private Outcome admission(Command.SetMembership set) {
    int user = graph.id(set.member());
    if (!graph.packedAccount(user).isProtected()
        || graph.community().standing(set.member()) == Standing.WAITING
        || graph.community().parts(entry.sender(), set.member())) {
      return Outcome.INVALID_USER;
    }
    return graph.groups().hasRoom(group, user, set.role()) ? Outcome.DONE : Outcome.TOO_MANY;
  }

  private GroupRole role(String user) {
    return graph.groups().withHidden(graph.id(user), group.ref().id()).role();
  }
}
