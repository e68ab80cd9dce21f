package parley.timelineservice.state.reads;

import java.util.List;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.ReadRule;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.Scope;
import parley.log.SeriesRecords;
import parley.log.Standing;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Mutes;

/**
 * Tells what one user may read, and wants to see, by applying {@link ReadRule} to the replica's
 * state. Each answer with posts or users asks it. For one question.
 *
 * <p>Some answers pass the rule by, because the log itself is their subject: the tail of the
 * timeline for frontends, copies of slots, and SQL.
 */
public final class Visibility {
  private final Community community;
  private final String caller;
  private final String viewer;
  private final Mutes mutes;
  private final long nowMs;
  private final boolean withGroups;
  private final boolean isForNotifications;
  private final boolean isScoped;

  private final UserFacts callerFacts;

  /** The same as {@link #callerFacts} unless the blocks of another viewer count, too. */
  private final UserFacts viewerFacts;

  /** Whether the viewer's blocks count. They are secret, and a request may name any viewer. */
  private final boolean isViewerOwn;

  private Visibility(
      Community community,
      String caller,
      String viewer,
      long nowMs,
      boolean withGroups,
      boolean isForNotifications,
      boolean isScoped) {
    this.isScoped = isScoped;
    this.community = community;
    this.isForNotifications = isForNotifications;
    this.withGroups = withGroups;
    this.caller = caller;
    this.viewer = viewer;
    this.nowMs = nowMs;
    mutes = community.mutes().of(community.users().id(viewer));
    isViewerOwn =
        isOwn(viewer)
            || !community.settings().isClosed()
                && !community.accounts().packed(community.users().id(viewer)).isProtected();
    callerFacts = new UserFacts(caller);
    viewerFacts = isViewerOwn && !viewer.equals(caller) ? new UserFacts(viewer) : callerFacts;
  }

  /**
   * Returns the rule for one question, as of now.
   *
   * @param caller the user who has sent a valid token; a host; or empty for a stranger
   * @param viewer the user whose mutes count; empty for nobody. The viewer's blocks count, too, if
   *     the caller may act as this user
   * @param nowMs the cluster's time since 1970, which decides whether a mute has ended; 0 if
   *     unknown, so that none has
   */
  public static Visibility of(Community community, String caller, String viewer, long nowMs) {
    return of(community, caller, viewer, nowMs, false);
  }

  /** Returns the same rule. Unless {@code withGroups}, the caller is in no group. */
  public static Visibility of(
      Community community, String caller, String viewer, long nowMs, boolean withGroups) {
    return new Visibility(community, caller, viewer, nowMs, withGroups, false, false);
  }

  /** Returns the same rule without the mutes that keep notifications. */
  public Visibility forNotifications() {
    return hasMutes()
        ? new Visibility(community, caller, viewer, nowMs, withGroups, true, isScoped)
        : this;
  }

  /** Returns the same rule for a token. A scoped one never {@link #administers}. */
  public Visibility forToken(boolean scoped) {
    return scoped == isScoped
        ? this
        : new Visibility(community, caller, viewer, nowMs, withGroups, isForNotifications, scoped);
  }

  /** Returns the caller's id; {@link Users#UNKNOWN} for strangers and hosts. */
  public int callerId() {
    return callerFacts.id;
  }

  /** Returns the caller's role in a group. A host reads as a manager. */
  public GroupRole role(int group) {
    return callerFacts.role(group);
  }

  /** Returns whether the caller may read in a group, or outside groups, before blocks apply. */
  public boolean isIn(GroupRef group) {
    return group.isFollowers()
        ? readsThreadsAfter(group.id()) < group.thread()
        : group.isNone() || role(group.id()).isMember();
  }

  /** Answers {@link ReadRule.Facts#readsThreadsAfter} for the caller. A host reads all threads. */
  public long readsThreadsAfter(int owner) {
    return callerFacts.readsThreadsAfter(owner);
  }

  /**
   * Returns the followers-only audiences that include a user; none unless {@link #readsGroupsOf}.
   */
  public List<GroupRef> audiencesOf(int user) {
    return readsGroupsOf(user) ? community.followerAccess().audiencesOf(user) : List.of();
  }

  /** Returns whether the caller may learn what a user does in groups. */
  public boolean readsGroupsOf(int user) {
    return withGroups
        && (Deed.isHost(caller)
            || user == callerFacts.id && community.standings().of(caller).isMember());
  }

  /** Returns the groups that a user is a member of, by id; none unless {@link #readsGroupsOf}. */
  public List<Groups.Membership> groupsOf(int user) {
    return memberships(user, community.groups().of(user));
  }

  /** Also returns hidden groups, so that a stream continues after their deletion is undone. */
  public List<Groups.Membership> groupsWithHidden(int user) {
    return memberships(user, community.groups().withHidden(user));
  }

  private List<Groups.Membership> memberships(int user, List<Groups.Membership> roles) {
    return readsGroupsOf(user)
        ? roles.stream().filter(own -> own.role().isMember()).toList()
        : List.of();
  }

  /**
   * Returns whether the caller may read anything. In a closed community, only members and hosts
   * may.
   */
  public boolean admits() {
    return !community.settings().isClosed()
        || Deed.isHost(caller)
        || community.users().id(caller) != Users.UNKNOWN
            && community.standings().of(caller).isMember();
  }

  /**
   * Returns whether the caller gets what an administrator's notifications need: reports, sign-ups,
   * and the public profiles of their users. A scoped token keeps only this right.
   */
  public boolean moderates() {
    return community.standings().administers(caller);
  }

  /** Returns whether the caller is a host, or an administrator with the whole account. */
  public boolean administers() {
    return callerFacts.administers();
  }

  /** Returns whether the caller may learn what only this user and the hosts know. */
  public boolean isOwn(String user) {
    return Deed.isHost(caller) || caller.equals(user);
  }

  /** Returns whether the viewer has muted anybody. */
  public boolean hasMutes() {
    return mutes.ids().length > 0;
  }

  /**
   * Returns whether there is such a user for the caller. There is none who blocks the caller, and
   * no applicant. A blocked user stays known, so that the caller can end the block.
   */
  public boolean knows(int user) {
    if (!community.users().isThere(user)) {
      return false;
    }
    String name = community.users().name(user);
    return callerFacts.knows(name)
        && viewerFacts.knows(name)
        && (!community.standings().isApplicant(name) || isOwn(name) || moderates());
  }

  /** Returns a user's standing as far as the caller may learn it. */
  public Standing standing(int user) {
    String name = community.users().name(user);
    Standing standing = community.standings().of(name);
    boolean isSecret =
        standing == Standing.SUSPENDED && !administers()
            || community.standings().wasMember(name) && !moderates();
    return isSecret && !isOwn(name) ? Standing.MEMBER : standing;
  }

  /** Returns whether a member has been made to wait, as far as the caller may learn it. */
  public boolean wasMember(int user) {
    return standing(user) == Standing.WAITING
        && !community.standings().isApplicant(community.users().name(user));
  }

  /** Returns whether a user's membership has ended, as far as the caller may learn it. */
  public boolean membershipEnded(int user) {
    return standing(user) == Standing.SUSPENDED
        && community.standings().status(community.users().name(user)).membershipEnded();
  }

  /**
   * Returns why a waiting user wants to join; empty unless the caller is an administrator or a
   * host.
   */
  public String joinReason(int user) {
    return administers()
        ? community
            .standings()
            .joinReason(community.users().name(user))
            .map(Standings.JoinReason::text)
            .map(EntryCodec::unlessErased)
            .orElse("")
        : "";
  }

  /** Returns whether a user is to be deleted; false unless the caller {@link #administers}. */
  public boolean isDeletionPending(int user) {
    return administers() && community.standings().isDeletionPending(community.users().name(user));
  }

  /** Returns how many links by a user work; 0 unless the caller {@link #administers}. */
  public int workingLinks(int user) {
    if (!administers()) {
      return 0;
    }
    String name = community.users().name(user);
    long restored = community.settings().lastRestore().index();
    return community.invitations().naming(name).stream()
        .filter(one -> one.isBy(name) && one.works(nowMs) && one.index() > restored)
        .mapToInt(one -> one.linksLeft())
        .sum();
  }

  /** Returns whether a user has a second factor; false unless the caller {@link #administers}. */
  public boolean hasSecondFactor(int user) {
    return administers() && community.secondFactors().indexOf(community.users().name(user)) != 0;
  }

  /** Returns whether the caller may read what this user, or a removed one, has done. */
  public boolean mayRead(String user) {
    return mayRead(Scope.PUBLIC, user);
  }

  /** Does the same within a scope. */
  public boolean mayRead(Scope scope, String user) {
    return ReadRule.mayRead(scope, user, callerFacts)
        && (viewerFacts == callerFacts || ReadRule.mayRead(Scope.PUBLIC, user, viewerFacts));
  }

  /** Returns whether the caller may read a post, and its boost if it has one. */
  public boolean mayRead(TimelineReads.IndexedPost found) {
    return mayRead(found.group().at(found.index()).scope(), found.post().author())
        && (found.boost().isEmpty() || mayRead(found.boost().get().name()));
  }

  /**
   * Returns whether the caller may read an entry. The acting user decides, and for another user's
   * reaction also the author of the post. A command of a talk needs a seat of the caller. Only its
   * voter reads a vote.
   */
  public boolean mayRead(long index, Entry entry) {
    Command command = entry.command();
    return switch (command.commandCase()) {
      case REQUEST_FOLLOW -> isOwn(((Command.RequestFollow) command).followee());
      case END_POLL -> isTold(((Command.EndPoll) command).told()) && isIn(entry.group());
      case SHEET_STEP, SHEET_WORK ->
          isTold(((Command.Step) command).told())
              && mayRead(entry.group().scope(), ((Command.Step) command).author());
      case VOTE -> command.user().equals(caller) && isIn(entry.group());
      case PUT, DROP -> mayReadRecordWrite(index, entry);
      default -> mayReadInScope(index, entry);
    };
  }

  private boolean isTold(List<String> told) {
    return Deed.isHost(caller) || told.contains(caller);
  }

  private boolean mayReadRecordWrite(long index, Entry entry) {
    Command command = entry.command();
    if (RecordKind.SERVER_HEALTH.isStoredBy(command)) {
      return isOwn(command.user());
    }
    if (SeriesRecords.isWrite(command)) {
      return isTold(SeriesRecords.told(command));
    }
    if (ScheduledPosts.isWrite(command)) {
      // Hosts look for the uses of a file, and the post may be for a group.
      return Deed.isHost(caller)
          ? withGroups
          : isOwn(command.user()) && ScheduledPosts.isFailure(command);
    }
    return mayReadInScope(index, entry);
  }

  private boolean mayReadInScope(long index, Entry entry) {
    Command command = entry.command();
    Scope scope = Scope.of(index, entry);
    if (scope.equals(Scope.ADMINISTRATORS) && moderates()) {
      return !isWithheld(command);
    }
    if (!ReadRule.mayRead(scope, command.user(), callerFacts)) {
      return isExceptionFor(index, entry);
    }
    boolean isAboutHidden =
        command instanceof Command.React react
            && !mayRead(scope, react.author())
            && !isOwn(react.name());
    return mayRead(scope, command.user()) && !isAboutHidden;
  }

  /** Returns whether the caller may read the viewer's records of a kind. */
  public boolean mayRead(RecordKind kind) {
    return switch (kind.readers()) {
      // A group has no password, but nobody acts as it.
      case OWNER -> community.groups().hasName(viewer) ? Deed.isHost(caller) : isViewerOwn;
      case HOSTS -> Deed.isHost(caller);
    };
  }

  /** Returns whether the caller may read an entry although it is outside the caller's scopes. */
  private boolean isExceptionFor(long index, Entry entry) {
    Command command = entry.command();
    GroupRef group = entry.group();
    return switch (command.commandCase()) {
      // Managers also read whom an administrator has added.
      case SET_MEMBERSHIP ->
          role(group.id()) == GroupRole.MANAGER
              || addsCaller(index, (Command.SetMembership) command, group);
      // An author reads that an administrator has removed a post.
      case REMOVE_POST ->
          (isOwn(command.user()) || isViewerOwn && viewer.equals(command.user())) && isIn(group);
      // Without a password, the reported user could read the reporter's notifications.
      case CLOSE_REPORT ->
          ((Command.CloseReport) command).reporter().equals(caller)
              && community.accounts().isProtected(caller);
      case REMOVE_SECOND_FACTORS -> !entry.deed().isNone() && command.user().equals(caller);
      default -> false;
    };
  }

  /** A user may read who has added them, as long as that membership lasts. */
  private boolean addsCaller(long index, Command.SetMembership set, GroupRef group) {
    return set.told().contains(caller)
        && isIn(group)
        && community.groups().of(callerFacts.id, group.id()).since() == index;
  }

  /**
   * Administrators do not learn who has reported them. They need a sign-up only as the notification
   * that its user waits.
   */
  private boolean isWithheld(Command command) {
    return switch (command.commandCase()) {
      case REPORT -> ((Command.Report) command).about().equals(caller);
      case CLOSE_REPORT -> ((Command.CloseReport) command).about().equals(caller);
      case CREATE_USER -> !community.standings().isApplicant(command.user());
      default -> false;
    };
  }

  /** Returns whether the caller may read what this user does, and the viewer wants to see it. */
  public boolean shows(int user) {
    return (!callerFacts.hasBlocks() && !viewerFacts.hasBlocks()
            || mayRead(community.users().name(user)))
        && !isMuted(user);
  }

  /** Returns whether the caller may read an entry, and the viewer has not muted its user. */
  public boolean shows(long index, Entry entry) {
    return mayRead(index, entry)
        && (!hasMutes()
            || Scope.of(index, entry).equals(Scope.ADMINISTRATORS)
            || entry.command() instanceof Command.SetMembership set && !set.member().equals(caller)
            || !isMuted(community.users().idEver(entry.command().user())));
  }

  /** Returns whether the viewer has muted this user. */
  public boolean isMuted(int user) {
    return mutes.include(user, nowMs) && !(isForNotifications && keepsNotifications(user));
  }

  /** Returns whether the viewer's present or last mute of this user keeps notifications. */
  public boolean keepsNotifications(int user) {
    return !viewer.isEmpty()
        && community.records().find(viewer, RecordKind.KEPT_NOTIFICATIONS, user).isPresent();
  }

  /** Returns when the viewer's mute of this user ends, in milliseconds since 1970; 0 for never. */
  public long mutedUntilMs(int user) {
    return isMuted(user) ? mutes.end(user) : 0;
  }

  /** Returns whether the viewer asks to follow this user, as far as the caller may learn it. */
  public boolean isRequested(int user) {
    return isOwn(viewer)
        && community.locks().requestedAt(viewer, community.users().name(user)) != 0;
  }

  /** Returns whether this user asks to follow the viewer, as far as the caller may learn it. */
  public boolean isRequesting(int user) {
    return isOwn(viewer)
        && community.locks().requestedAt(community.users().name(user), viewer) != 0;
  }

  /** Returns how many users ask to follow this one; 0 unless the caller is this user or a host. */
  public int followRequests(int user) {
    String name = community.users().name(user);
    return isOwn(name) ? community.locks().requestsTo(name).size() : 0;
  }

  /** Returns whether the viewer blocks this user. */
  public boolean isBlocked(int user) {
    return isViewerOwn && community.blocks().since(viewer, community.users().name(user)) != 0;
  }

  private final class UserFacts implements ReadRule.Facts<String> {
    private final String user;
    private final int id;
    private final boolean hasBlocks;

    UserFacts(String user) {
      this.user = user;
      id = community.users().id(user);
      hasBlocks = community.blocks().concern(user);
    }

    @Override
    public boolean hasSeat(long talk) {
      return Deed.isHost(user) || community.talks().hasSeat(id, talk);
    }

    /** Asks each time, so that the role is never older than the entry that it is checked for. */
    @Override
    public GroupRole role(int group) {
      if (!withGroups) {
        return GroupRole.NONE;
      }
      if (Deed.isHost(user)) {
        return GroupRole.MANAGER;
      }
      return community.standings().of(user).isMember()
          ? community.groups().of(id, group).role()
          : GroupRole.NONE;
    }

    @Override
    public long readsThreadsAfter(int owner) {
      if (!withGroups) {
        return ReadRule.NO_THREADS;
      }
      return Deed.isHost(user) ? 0 : community.followerAccess().readsThreadsAfter(id, owner);
    }

    @Override
    public boolean administers() {
      return !isScoped && community.standings().administers(user);
    }

    @Override
    public boolean supervisesTalks() {
      return ReadRule.supervisesTalks(
          community.settings().values(), community.standings().isOfficial(user));
    }

    @Override
    public boolean blocks(String author) {
      return hasBlocks && community.blocks().since(user, author) != 0;
    }

    @Override
    public boolean isBlockedBy(String author) {
      return hasBlocks && community.blocks().since(author, user) != 0;
    }

    boolean hasBlocks() {
      return hasBlocks;
    }

    /** Apps show no message without its author's profile, and the author may have left the talk. */
    boolean knows(String other) {
      return blocks(other)
          || ReadRule.mayRead(Scope.PUBLIC, other, this)
          || community.standings().administers(user)
          || supervisesTalks()
          || manages(other);
    }

    private boolean manages(String other) {
      return community.groups().of(community.users().id(other)).stream()
          .anyMatch(own -> role(own.group().id()) == GroupRole.MANAGER);
    }
  }
}
