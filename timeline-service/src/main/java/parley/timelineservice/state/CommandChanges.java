package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.PendingDeletion;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.SignUpPart;
import parley.log.Standing;
import parley.log.TokenDigest;
import parley.timelineservice.state.Invitations.Invitation;
import parley.timelineservice.state.sheets.SheetChanges;

/**
 * Says what one command changes, once {@link CommandOutcomes} has judged it DONE. Posts change only
 * counters, which the state machine keeps itself.
 */
final class CommandChanges implements Command.Cases<List<Change>> {
  private final SocialGraph graph;
  private final Community community;
  private final FollowChanges follows;
  private final int format;
  private final long index;
  private final Entry entry;

  /**
   * @param format the log's format at the command's position, so that older entries replay as they
   *     were applied
   * @param index the command's index in the timeline
   */
  CommandChanges(SocialGraph graph, int format, long index, Entry entry) {
    this.graph = graph;
    community = graph.community();
    follows = new FollowChanges(graph);
    this.format = format;
    this.index = index;
    this.entry = entry;
  }

  @Override
  public List<Change> of(Command.Post post) {
    return List.of();
  }

  @Override
  public List<Change> of(Command.RemovedPost post) {
    return List.of();
  }

  @Override
  public List<Change> of(Command.CreateUser create) {
    int id = graph.users();
    int createdSeconds = (int) (create.timeMs() / 1_000);
    List<Change> changes = new ArrayList<>(joining(create));
    changes.addAll(ended(community.freedAt(create.name())));
    changes.add(new Change.UserCreated(id, create.name(), index, createdSeconds));
    changes.addAll(
        account(
            id,
            Account.NONE
                .withProfile(create.profile(), index)
                .withPassword(create.password(), create.identity(), index)));
    if (!create.password().isEmpty()) {
      changes.addAll(joinedByLink(id, create));
    }
    return changes;
  }

  /** Returns that the new user has used a link, or waits, or neither. */
  private List<Change> joining(Command.CreateUser create) {
    boolean waits =
        !entry.authenticated()
            && create.identity().isNone()
            && community.joiners() == Joiners.APPROVED;
    return community
        .invitations()
        .of(create)
        .map(this::used)
        .orElse(waits ? List.of(inForce()) : List.of());
  }

  /** Returns the memberships that a link gives to a new or waiting user, who has none yet. */
  private List<Change> joinedByLink(int user, Command.Joining joining) {
    return community.invitations().of(joining).stream()
        .flatMap(invitation -> invitation.command().groups().stream())
        .distinct()
        .flatMap(name -> graph.groups().find(name).stream())
        .filter(group -> graph.groups().hasRoom(group, user, GroupRole.MEMBER))
        .<Change>map(
            group -> new Change.MembershipSet(user, group.ref().id(), GroupRole.MEMBER, index))
        .toList();
  }

  private List<Change> used(Invitation invitation) {
    return format < EntryCodec.MODERATION_FORMAT && invitation.hasOnePlaceLeft()
        ? withoutInvitations(List.of(invitation))
        : List.of(inForce());
  }

  @Override
  public List<Change> of(Command.SetJoinReason set) {
    return join(List.of(inForce()), withoutJoinReason(set.name()));
  }

  @Override
  public List<Change> of(Command.UseLink use) {
    int user = graph.id(use.name());
    return join(
        join(used(community.invitations().of(use).orElseThrow()), withoutStanding(use.name())),
        graph.account(user).isProtected() ? joinedByLink(user, use) : List.of());
  }

  /** Returns the end of a user's present standing. The reason of a user who waited goes with it. */
  private List<Change> withoutStanding(String user) {
    return join(ended(community.ownStatus(user).index()), withoutJoinReason(user));
  }

  private List<Change> withoutJoinReason(String user) {
    return community.joinReason(user).map(reason -> erased(reason.index())).orElse(List.of());
  }

  @Override
  public List<Change> of(Command.RemoveUser remove) {
    int id = graph.id(remove.name());
    List<Change> changes = new ArrayList<>(follows.withApprovals(graph.partings(id)));
    changes.addAll(account(id, Account.NONE));
    changes.add(new Change.UserRemoved(id));
    String name = remove.name();
    changes.addAll(ended(community.suspendedAdministratorSince(name)));
    changes.addAll(withoutStanding(name));
    changes.addAll(ended(community.staffSince(name)));
    changes.addAll(ended(community.retention().endingWithDeletion(name)));
    community.blocksOf(name).forEach(block -> changes.addAll(ended(block)));
    changes.addAll(follows.endRequestsBy(name));
    changes.addAll(follows.endRequestsTo(name));
    changes.addAll(ended(community.locks().changedAt(name)));
    changes.addAll(withoutRecords(name));
    changes.addAll(withoutSecondFactors(name));
    reportsThatGoWith(name).forEach(report -> changes.addAll(closed(report)));
    changes.addAll(
        withoutInvitations(name, one -> one.isFor(name) || one.deed().by().equals(name)));
    if (format >= EntryCodec.SAFEGUARD_FORMAT && community.standing(name) == Standing.WAITING) {
      changes.add(inForce());
    }
    return changes;
  }

  /**
   * Users who delete their own accounts take their own reports along, like all that they wrote.
   * Nobody else can end a report by deleting an account: neither the reported user nor an
   * administrator.
   */
  private List<Long> reportsThatGoWith(String user) {
    if (format < EntryCodec.SAFEGUARD_FORMAT) {
      return community.reportsOf(user);
    }
    return entry.deed().isNone() ? community.reportsBy(user) : List.of();
  }

  @Override
  public List<Change> of(Command.Follow follow) {
    return followed(follow.follower(), follow.followee());
  }

  private List<Change> followed(String follower, String followee) {
    return join(
        ended(community.locks().requestedAt(follower, followee)),
        List.of(new Change.Followed(graph.id(follower), graph.id(followee), index)));
  }

  @Override
  public List<Change> of(Command.Unfollow unfollow) {
    return follows.end(unfollow.follower(), unfollow.followee());
  }

  @Override
  public List<Change> of(Command.SetLocked set) {
    return join(List.of(inForce()), ended(community.locks().changedAt(set.name())));
  }

  @Override
  public List<Change> of(Command.RequestFollow request) {
    return List.of(inForce());
  }

  @Override
  public List<Change> of(Command.AnswerFollow answer) {
    return answer.approved()
        ? join(followed(answer.follower(), answer.name()), List.of(inForce()))
        : follows.end(answer.follower(), answer.name());
  }

  /** Returns the end of the present mute, if there is one, and the new mute. */
  @Override
  public List<Change> of(Command.Mute mute) {
    int user = graph.id(mute.name());
    int other = graph.id(mute.muted());
    Change end = new Change.Unmuted(user, other);
    if (mute.off()) {
      return List.of(end);
    }
    Change begin = new Change.Muted(user, other, mute.untilMs());
    boolean isMuted = graph.mutes(user).end(other) != Mutes.NOT_MUTED;
    return isMuted ? List.of(end, begin) : List.of(begin);
  }

  @Override
  public List<Change> of(Command.React react) {
    return react.isEnd() ? List.of(new Change.TextRemoved(react.ends())) : List.of();
  }

  @Override
  public List<Change> of(Command.Answer answer) {
    return new SheetChanges(graph).of(answer, inForce());
  }

  @Override
  public List<Change> of(Command.SheetStep step) {
    return new SheetChanges(graph).of(step, inForce());
  }

  @Override
  public List<Change> of(Command.EndPoll end) {
    return List.of();
  }

  @Override
  public List<Change> of(Command.Vote vote) {
    return List.of();
  }

  @Override
  public List<Change> of(Command.RemovePost remove) {
    // An expired sheet is not cancelled, so it leaves nobody to notify.
    return join(
        remove.keepsPictures()
            ? List.of(new Change.TextRemoved(remove.index()))
            : withPictures(remove.index()),
        remove.expiredBy() == 0 ? List.of() : new SheetChanges(graph).released(remove.index()));
  }

  @Override
  public List<Change> of(Command.AddPicture add) {
    return List.of();
  }

  @Override
  public List<Change> of(Command.RemovePicture remove) {
    return withPictures(remove.index());
  }

  private static List<Change> withPictures(long removed) {
    return List.of(new Change.TextRemoved(removed), new Change.PicturesHidden(removed));
  }

  @Override
  public List<Change> of(Command.SetProfile set) {
    int user = graph.id(set.name());
    return account(user, graph.account(user).withProfile(set.profile(), index));
  }

  @Override
  public List<Change> of(Command.SetPassword set) {
    int user = graph.id(set.name());
    Account before = graph.account(user);
    Account after = before.withPassword(set.password(), set.identity(), index);
    List<Change> changes = new ArrayList<>();
    if (!after.isProtected()) {
      // Anybody can claim a name without a password, and would then read its groups.
      changes.addAll(graph.groups().leaveAll(user));
      community
          .records()
          .of(set.name(), RecordKind.SCHEDULED_POST.number())
          .forEach(stored -> changes.addAll(closed(stored.index())));
      changes.addAll(ended(community.staffSince(set.name())));
    }
    if (before.isProtected() != after.isProtected()) {
      changes.addAll(follows.endAccessOf(set.name()));
    }
    changes.addAll(account(user, after));
    // The provider can never confirm an unlinked account, so its paused invitations end.
    boolean wasOnHold = isOnHold(set.name());
    boolean losesLinks = wasOnHold || !after.isProtected() && community.isStaff(set.name());
    changes.addAll(
        withoutInvitations(
            set.name(),
            one -> one.isFor(set.name()) || losesLinks && one.deed().by().equals(set.name())));
    if (wasOnHold) {
      community
          .records()
          .find(set.name(), RecordKind.SIGN_ON_HOLD, 0)
          .ifPresent(hold -> changes.addAll(erased(hold.index())));
    }
    if (before.isLinked()) {
      Stream.of(RecordKind.REFRESH_TOKEN, RecordKind.PROVISIONAL_REMOVAL)
          .flatMap(kind -> community.records().of(set.name(), kind.number()).stream())
          .forEach(stored -> changes.addAll(erased(stored.index())));
    }
    if (after.isLinked()) {
      // A passkey would outlast the provider's decision that somebody has left.
      changes.addAll(withoutSecondFactors(set.name()));
    }
    if (after.isLinked() && community.standing(set.name()) == Standing.WAITING) {
      changes.addAll(withoutStanding(set.name()));
    }
    return changes;
  }

  @Override
  public List<Change> of(Command.AddToken add) {
    int user = graph.id(add.name());
    return account(user, graph.account(user).withToken(add.token(), index, format));
  }

  @Override
  public List<Change> of(Command.RenewToken renew) {
    int user = graph.id(renew.name());
    return account(user, graph.account(user).after(renew, index));
  }

  @Override
  public List<Change> of(Command.RemoveToken remove) {
    int user = graph.id(remove.name());
    return account(user, graph.account(user).without(remove));
  }

  @Override
  public List<Change> of(Command.SetSecondFactors set) {
    return join(List.of(inForce()), withoutSecondFactors(set.name()));
  }

  @Override
  public List<Change> of(Command.UseSecondFactors use) {
    return join(
        List.of(inForce()), withoutUse(community.secondFactors().of(use.name()).orElseThrow()));
  }

  private static List<Change> withoutUse(SecondFactors.OfUser factors) {
    return ended(factors.use().map(Phones.InForce::index).orElse(0L));
  }

  @Override
  public List<Change> of(Command.RemoveSecondFactors remove) {
    return withoutSecondFactors(remove.name());
  }

  private List<Change> withoutSecondFactors(String user) {
    return community
        .secondFactors()
        .of(user)
        .map(factors -> join(withoutUse(factors), erased(factors.set().index())))
        .orElse(List.of());
  }

  @Override
  public List<Change> of(Command.SetChallengeKey set) {
    return join(List.of(inForce()), set.replaces() == 0 ? List.of() : erased(set.replaces()));
  }

  @Override
  public List<Change> of(Command.MarkRead read) {
    int user = graph.id(read.name());
    long before = graph.talks().readIndex(user, read.talk());
    long after = Math.min(read.talkIndex(), index);
    boolean movesSeat = before != Talks.NO_SEAT && after > before;
    return join(
        account(user, graph.account(user).after(read, index)),
        movesSeat ? List.of(new Change.SeatStands(user, read.talk(), after)) : List.of());
  }

  /**
   * An edit without its text comes from a copied log, in which a later command has removed that
   * text. The post loses its old text all the same.
   */
  @Override
  public List<Change> of(Command.EditPost edit) {
    return List.of(new Change.PostEdited(index, edit));
  }

  /** The author has read the talk up to the own message. */
  @Override
  public List<Change> of(Command.TalkMessage message) {
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.SeatStands(graph.id(message.author()), message.talkAt(index), index));
    if (message.talk() == 0) {
      message
          .others()
          .forEach(other -> changes.add(new Change.SeatStands(graph.id(other), index, 0)));
    }
    return changes;
  }

  @Override
  public List<Change> of(Command.RemoveMessage remove) {
    return withPictures(remove.index());
  }

  @Override
  public List<Change> of(Command.LeaveTalk leave) {
    return List.of(new Change.SeatEnded(graph.id(leave.name()), leave.talk()));
  }

  @Override
  public List<Change> of(Command.SetPush set) {
    return join(
        set.isEnd() ? List.of() : List.of(inForce()), unsubscribed(set.name(), set.tokenId()));
  }

  /** Returns the end of a token's subscription, if it has one. The log loses its texts. */
  private List<Change> unsubscribed(String user, TokenDigest token) {
    return community.phones().of(user, token).map(push -> erased(push.index())).orElse(List.of());
  }

  @Override
  public List<Change> of(Command.MarkPushed mark) {
    Phones phones = community.phones();
    return mark.index() > phones.pushedIndex()
        ? join(List.of(inForce()), ended(phones.markIndex()))
        : List.of();
  }

  @Override
  public List<Change> of(Command.SetPushKey set) {
    long old = community.phones().keyIndex();
    return join(List.of(inForce()), old == 0 ? List.of() : erased(old));
  }

  @Override
  public List<Change> of(Command.Block block) {
    if (block.off()) {
      return ended(community.blocksSince(block.name(), block.blocked()));
    }
    String user = block.name();
    String other = block.blocked();
    return join(List.of(inForce()), join(follows.end(user, other), follows.end(other, user)));
  }

  @Override
  public List<Change> of(Command.SetCommunity set) {
    return join(List.of(inForce()), ended(set.replaces()));
  }

  /**
   * An administrator's links end with that standing, except those that the user may create as
   * staff. A new administrator loses links for a new password, because their makers could open
   * them.
   */
  @Override
  public List<Change> of(Command.SetStanding set) {
    String name = set.name();
    List<Change> changes = new ArrayList<>();
    // The roles of a suspended user stay in force, only for Community.allowsTalk.
    boolean keepsRoles =
        format >= EntryCodec.POLICY_FORMAT
            && set.standing() == Standing.SUSPENDED
            && !set.membershipEnded();
    Standing before = community.standing(name);
    if (before == Standing.SUSPENDED && !keepsRoles) {
      changes.addAll(ended(community.suspendedAdministratorSince(name)));
      changes.addAll(ended(community.staffSince(name)));
    }
    if (set.standing() != Standing.MEMBER) {
      changes.add(inForce());
    }
    if (before != Standing.ADMINISTRATOR || !keepsRoles) {
      changes.addAll(withoutStanding(name));
    }
    boolean isAdministrator = set.standing() == Standing.ADMINISTRATOR;
    Predicate<Invitation> stays =
        one ->
            pauses(name) && one.isFor("")
                || new Permissions(graph).mayInviteAsStaff(name, one.command());
    Predicate<Invitation> revoked =
        one ->
            one.deed().by().equals(name) && !(set.standing() == Standing.MEMBER && stays.test(one));
    changes.addAll(withoutInvitations(name, isAdministrator ? one -> one.isFor(name) : revoked));
    if (isAdministrator) {
      changes.addAll(promoted(name));
    } else if (set.standing() == Standing.SUSPENDED) {
      int user = graph.id(name);
      changes.addAll(account(user, graph.account(user).withoutTokens()));
      changes.addAll(follows.endRequestsBy(name));
      if (before != Standing.SUSPENDED && !keepsRoles) {
        changes.addAll(ended(community.staffSince(name)));
      }
    }
    return changes;
  }

  @Override
  public List<Change> of(Command.SetStaff set) {
    return set.staff()
        ? join(List.of(inForce()), promoted(set.name()))
        : join(
            ended(community.staffSince(set.name())),
            withoutStaffInvitations(set.name(), one -> one.deed().by().equals(set.name())));
  }

  private List<Change> promoted(String name) {
    int user = graph.id(name);
    return account(user, graph.account(user).promoted());
  }

  /** Ends invitations whose creators lose a role. Those of administrators need no other role. */
  private List<Change> withoutStaffInvitations(String name, Predicate<Invitation> which) {
    return format < EntryCodec.STAFF_FORMAT
        ? List.of()
        : withoutInvitations(
            name,
            which.and(one -> !community.administers(one.deed().by()) && !pauses(one.deed().by())));
  }

  /** Returns whether single sign-on takes a role from a user that it may give back. */
  private boolean pauses(String user) {
    return entry.deed().by().equals(Deed.SIGN_ON) && isOnHold(user);
  }

  private boolean namesGroup(Invitation invitation) {
    return invitation.command().groups().contains(entry.group().name());
  }

  /** Also drops the invitations that are stale, or that a restore has ended. */
  @Override
  public List<Change> of(Command.AddLinks add) {
    long nowMs = entry.deed().timeMs();
    Predicate<Invitation> stale =
        format < EntryCodec.MODERATION_FORMAT
            ? one -> one.hasEnded(nowMs)
            : community.invitations().stale(nowMs);
    return join(
        withoutInvitations(
            community.invitations().all().stream()
                .filter(stale.or(one -> one.command().cluster() != add.cluster()))
                .toList()),
        List.of(inForce()));
  }

  @Override
  public List<Change> of(Command.RemoveLinks remove) {
    return remove.link() == 0
        ? withoutInvitations(community.invitations().at(remove.index()))
        : List.of(inForce());
  }

  @Override
  public List<Change> of(Command.Report report) {
    return List.of(inForce());
  }

  @Override
  public List<Change> of(Command.CloseReport close) {
    return closed(close.index());
  }

  @Override
  public List<Change> of(Command.Put put) {
    long replaced = community.records().indexOf(entry.group(), put);
    return join(List.of(inForce()), replaced == 0 ? List.of() : erased(replaced));
  }

  @Override
  public List<Change> of(Command.Drop drop) {
    long dropped = community.records().indexOf(entry.group(), drop);
    if (drop.kind() == RecordKind.PIN.number() && community.retention().rules() > 0) {
      return join(erased(dropped), List.of(inForce()));
    }
    return ScheduledPosts.isWrite(drop) && !drop.keepsPictures()
        ? closed(dropped)
        : erased(dropped);
  }

  @Override
  public List<Change> of(Command.CreateGroup create) {
    int id = graph.users();
    int creator = graph.id(create.name());
    return join(
        ended(community.freedAt(create.group())),
        List.of(
            new Change.GroupCreated(
                new GroupRef(id, create.group()), creator, community.administers(create.name())),
            new Change.UserCreated(id, create.group(), index, (int) (create.timeMs() / 1_000)),
            inForce(),
            new Change.MembershipSet(creator, id, GroupRole.MANAGER, index)));
  }

  @Override
  public List<Change> of(Command.SetGroup set) {
    int group = entry.group().id();
    List<Change> changes = new ArrayList<>();
    if (set.deleted()) {
      Stream.of(GroupRole.MEMBER, GroupRole.REQUESTED)
          .flatMapToInt(role -> graph.groups().users(group, role, 0))
          .forEach(user -> changes.add(Change.MembershipSet.ended(user, group)));
      changes.addAll(withoutRecords(entry.group().name()));
      changes.addAll(withoutStaffInvitations(entry.group().name(), this::namesGroup));
    }
    changes.add(inForce());
    if (set.deleted()) {
      // Any earlier, a reader could find a hidden group again.
      changes.addAll(ended(community.retention().endingWith(entry.group())));
    }
    return join(changes, ended(set.replaces()));
  }

  @Override
  public List<Change> of(Command.SetMembership set) {
    int user = graph.id(set.member());
    Groups.Membership before = graph.groups().withHidden(user, entry.group().id());
    long since = before.role().isMember() ? before.since() : index;
    return join(
        before.role() == GroupRole.MANAGER
            ? withoutStaffInvitations(
                set.member(), one -> one.deed().by().equals(set.member()) && namesGroup(one))
            : community.invitations().of(set).map(this::used).orElse(List.of()),
        List.of(new Change.MembershipSet(user, entry.group().id(), set.role(), since)));
  }

  /** A new rule examines the log from its start, because the old one may have been shorter. */
  @Override
  public List<Change> of(Command.SetRetention set) {
    boolean isOn = set.days() != 0;
    return join(
        isOn ? List.of(inForce()) : List.of(),
        ended(community.retention().endingWith(entry.group(), isOn)));
  }

  /** The clock's first command stays in force, because it tells when the clock has started. */
  @Override
  public List<Change> of(Command.SetRetentionClock set) {
    boolean replacesFirst = set.replaces() == community.retention().start().index();
    return join(List.of(inForce()), ended(replacesFirst ? 0 : set.replaces()));
  }

  @Override
  public List<Change> of(Command.MarkExpired mark) {
    return join(
        mark.rule() == Command.MarkExpired.UNPINNED ? List.of() : List.of(inForce()),
        ended(community.retention().endingWith(mark)));
  }

  @Override
  public List<Change> of(Command.SetDeletion set) {
    String name = PendingDeletion.nameIn(entry);
    return switch (set.step()) {
      case WAIT ->
          join(List.of(inForce()), entry.group().isNone() ? lockedOut(name) : hidden(name));
      case UNDO -> ended(community.retention().endingWithDeletion(name));
      case ERASE -> List.of(inForce());
    };
  }

  private List<Change> lockedOut(String name) {
    int user = graph.id(name);
    return join(
        account(user, graph.account(user).withoutTokens()),
        withoutInvitations(name, one -> one.isFor(name) || one.deed().by().equals(name)));
  }

  private List<Change> hidden(String group) {
    return join(
        ended(community.retention().deletionOf(group).map(PendingDeletion::index).orElse(0L)),
        withoutStaffInvitations(group, this::namesGroup));
  }

  @Override
  public List<Change> of(Command.CloseThread close) {
    return join(
        close.closed() ? List.of(inForce()) : List.of(),
        ended(community.closure(close.index()).map(Community.Closure::index).orElse(0L)));
  }

  @Override
  public List<Change> of(Command.NoteRestore note) {
    LastRestore old = community.lastRestore();
    return join(List.of(inForce()), join(ended(old.index()), ended(old.signOutIndex())));
  }

  @Override
  public List<Change> of(Command.SignOutEverybody step) {
    return join(List.of(inForce()), ended(community.lastRestore().signOutIndex()));
  }

  @Override
  public List<Change> of(Command.SetAsset set) {
    Community.StoredAsset old = community.assets().get(set.kind());
    return join(List.of(inForce()), old == null ? List.of() : erased(old.index()));
  }

  private List<Change> withoutRecords(String owner) {
    return community.records().allOf(owner).stream()
        .flatMap(stored -> erased(stored.index()).stream())
        .toList();
  }

  /** Returns the end of an entry in force, of its texts, and of its files. */
  private static List<Change> closed(long inForce) {
    return join(ended(inForce), withPictures(inForce));
  }

  /** Ends some of the invitations that name a user or a group. */
  private List<Change> withoutInvitations(String name, Predicate<Invitation> which) {
    return withoutInvitations(community.invitations().naming(name).stream().filter(which).toList());
  }

  private List<Change> withoutInvitations(List<Invitation> newestFirst) {
    return Stream.<Change>concat(
            community.invitations().sources(newestFirst).stream().map(Change.ForceEnded::new),
            newestFirst.stream()
                .filter(one -> !one.command().labels().isEmpty())
                .map(one -> new Change.TextRemoved(one.index())))
        .toList();
  }

  private boolean isOnHold(String user) {
    return format >= EntryCodec.STRICT_FORMAT && community.isOnHold(user);
  }

  private Change inForce() {
    return new Change.CameIntoForce(index, entry);
  }

  /** Returns the end of the entry in force at an index; nothing for 0. */
  private static List<Change> ended(long inForce) {
    return inForce == 0 ? List.of() : List.of(new Change.ForceEnded(inForce));
  }

  private static List<Change> ended(List<Long> inForce) {
    return inForce.stream().<Change>map(Change.ForceEnded::new).toList();
  }

  /** Returns the end of an entry in force, and of its texts. */
  static List<Change> erased(long inForce) {
    return join(ended(inForce), List.of(new Change.TextRemoved(inForce)));
  }

  private static List<Change> join(List<Change> first, List<Change> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /**
   * Returns the changes that give a user this account. The log loses the texts that the account no
   * longer has.
   */
  private List<Change> account(int user, Account after) {
    Account before = graph.account(user);
    if (after.equals(before)) {
      return List.of();
    }
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.AccountStands(user, after));
    SortedSet<Long> needless = before.sources();
    needless.removeAll(after.sources());
    if (format >= EntryCodec.ERASURE_FORMAT) {
      // A renewal has no text, and each start would have to read its removal.
      before.tokens().forEach(given -> needless.remove(given.renewalIndex()));
    }
    needless.forEach(source -> changes.add(new Change.TextRemoved(source)));
    if (needless.contains(before.profileIndex())) {
      changes.add(new Change.PicturesHidden(before.profileIndex()));
    }
    if (format >= EntryCodec.ERASURE_FORMAT) {
      changes.addAll(replacedSignUpPart(before, after));
    }
    before.tokens().stream()
        .map(given -> given.token().id())
        .distinct()
        .filter(token -> !after.hasToken(token))
        .forEach(token -> changes.addAll(unsubscribed(graph.name(user), token)));
    return changes;
  }

  /** Only a sign-up gives a profile and a password the same index. It has no picture. */
  private static List<Change> replacedSignUpPart(Account before, Account after) {
    long signUp = before.profileIndex();
    boolean keepsProfile = after.profileIndex() == signUp;
    boolean keepsPassword = after.passwordIndex() == signUp;
    if (signUp == 0 || signUp != before.passwordIndex() || keepsProfile == keepsPassword) {
      return List.of();
    }
    SignUpPart part = keepsProfile ? SignUpPart.PASSWORD : SignUpPart.PROFILE;
    return List.of(new Change.SignUpPartReplaced(signUp, part));
  }

  @Override
  public List<Change> of(Command.Register register) {
    throw new IllegalStateException("has no index: " + register);
  }

  @Override
  public List<Change> of(Command.RaiseFormat raise) {
    throw new IllegalStateException("has no index: " + raise);
  }
}
