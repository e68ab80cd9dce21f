package parley.timelineservice.state.groups;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.invitations.InvitationRules;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.records.RecordRules;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Change;

/**
 * The rules for groups and their members. {@link GroupAccess} judges the sender's role afterwards,
 * as for any command in a group. For the replica's loop.
 */
public record GroupRules(
    MemberRules members,
    Settings settings,
    Accounts accounts,
    Groups groups,
    InvitationRules links,
    RecordRules records,
    Retention retention) {
  public Rule of(Command.CreateGroup create, Context at) {
    return Rule.of(() -> judge(create), () -> created(create, at));
  }

  private Outcome judge(Command.CreateGroup create) {
    String creator = create.name();
    if (!accounts.isProtected(creator)) {
      return members.users().require(creator, false, Outcome.NOT_PROVEN);
    }
    if (settings.values().onlyStaffCreateGroups() && !members.standings().isOfficial(creator)) {
      return Outcome.NOT_STAFF;
    }
    return groups.withHidden(members.users().id(creator)).size() < Groups.GROUPS_EACH_MAX
        ? members.naming(create.group())
        : Outcome.TOO_MANY;
  }

  private List<Change> created(Command.CreateGroup create, Context at) {
    int id = members.users().created();
    int creator = members.users().id(create.name());
    boolean isOfficial = members.standings().administers(create.name());
    return join(
        ended(members.standings().freedAt(create.group())),
        List.of(
            new Change.GroupCreated(new GroupRef(id, create.group()), creator, isOfficial),
            new Change.UserCreated(
                id, create.group(), at.index(), (int) (create.timeMs() / 1_000))),
        at.inForce(),
        List.of(new Change.MembershipSet(creator, id, GroupRole.MANAGER, at.index())));
  }

  public Rule of(Command.SetGroup set, Context at) {
    return Rule.of(
            () -> require(!at.group().isNone(), Outcome.NO_SUCH_GROUP),
            () -> join(set.deleted() ? deleted(at) : at.inForce(), ended(set.replaces())))
        .sentBy(
            Senders.ALSO_MANAGERS,
            set.deleted() && at.format() >= EntryCodec.PENDING_DELETION_FORMAT);
  }

  private List<Change> deleted(Context at) {
    GroupRef group = at.group();
    return join(
        Stream.of(GroupRole.MEMBER, GroupRole.REQUESTED)
            .flatMapToInt(role -> groups.users(group.id(), role, 0))
            .mapToObj(user -> Change.MembershipSet.ended(user, group.id()))
            .toList(),
        records.withoutRecords(group.name()),
        links.withoutThoseOfStaff(group.name(), one -> one.admitsTo(group), at),
        at.inForce(),
        // Any earlier, a reader could find a hidden group again.
        ended(retention.endingWith(group)));
  }

  public Rule of(Command.SetMembership set, Context at) {
    return Rule.of(
        () ->
            links.isPaused(set, at)
                ? Outcome.NOT_INVITED
                : require(!at.group().isNone(), Outcome.NO_SUCH_GROUP),
        () -> changed(set, at));
  }

  private List<Change> changed(Command.SetMembership set, Context at) {
    int user = members.users().id(set.member());
    Groups.Membership before = groups.withHidden(user, at.group().id());
    long since = before.role().isMember() ? before.since() : at.index();
    return join(
        before.role() == GroupRole.MANAGER
            ? links.withoutThoseOfStaff(
                set.member(), one -> one.isBy(set.member()) && one.admitsTo(at.group()), at)
            : links.used(set, at).orElse(List.of()),
        List.of(new Change.MembershipSet(user, at.group().id(), set.role(), since)));
  }

  /** Returns the memberships that a link gives to a new or waiting user, who has none yet. */
  public List<Change> joinedByLink(int user, Command.Joining joining, Context at) {
    return links.invitations().of(joining).stream()
        .flatMap(invitation -> invitation.command().groups().stream())
        .distinct()
        .flatMap(name -> groups.find(name).stream())
        .filter(group -> groups.hasRoom(group, user, GroupRole.MEMBER))
        .<Change>map(
            group -> new Change.MembershipSet(user, group.ref().id(), GroupRole.MEMBER, at.index()))
        .toList();
  }
}
