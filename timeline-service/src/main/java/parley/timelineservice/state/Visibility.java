package parley.timelineservice.state;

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
import parley.log.Standing;

/**
 * Tells what one user may read, and wants to see, by applying {@link ReadRule} to the replica's
 * state. Each answer with posts or users asks it. For one question.
 *
 * <p>Some answers pass the rule by, because the log itself is their subject: the tail of the
 * timeline for frontends, copies of slots, and SQL.
 */
public final class Visibility {
  private final SocialGraph graph;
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
      SocialGraph graph,
      String caller,
      String viewer,
      long nowMs,
      boolean withGroups,
      boolean isForNotifications,
      boolean isScoped) {
    this.isScoped = isScoped;
    this.graph = graph;
    this.isForNotifications = isForNotifications;
    this.withGroups = withGroups;
    this.caller = caller;
    this.viewer = viewer;
    this.nowMs = nowMs;
    community = graph.community();
    mutes = graph.mutes(graph.id(viewer));
    isViewerOwn =
        isOwn(viewer)
            || !community.isClosed() && !graph.packedAccount(graph.id(viewer)).isProtected();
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
  public static Visibility of(SocialGraph graph, String caller, String viewer, long nowMs) {
    return of(graph, caller, viewer, nowMs, false);
  }

  /** Returns the same rule. Unless {@code withGroups}, the caller is in no group. */
  public static Visibility of(
      SocialGraph graph, String caller, String viewer, long nowMs, boolean withGroups) {
    return new Visibility(graph, caller, viewer, nowMs, withGroups, false, false);
  }

  /** Returns the same rule without the mutes that keep notifications. */
  public Visibility forNotifications() {
    return hasMutes()
        ? new Visibility(graph, caller, viewer, nowMs, withGroups, true, isScoped)
        : this;
  }

  /** Returns the same rule for a token. A scoped one never {@link #administers}. */
  public Visibility forToken(boolean scoped) {
    return scoped == isScoped
        ? this
        : new Visibility(graph, caller, viewer, nowMs, withGroups, isForNotifications, scoped);
  }

  /** Returns the caller's id; {@link SocialGraph#UNKNOWN} for strangers and hosts. */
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
    return readsGroupsOf(user) ? new FollowerAccess(graph).audiencesOf(user) : List.of();
  }

  /** Returns whether the caller may learn what a user does in groups. */
  public boolean readsGroupsOf(int user) {
    return withGroups
        && (Deed.isHost(caller) || user == callerFacts.id && community.standing(caller).isMember());
  }

  /** Returns the groups that a user is a member of, by id; none unless {@link #readsGroupsOf}. */
  public List<Groups.Membership> groupsOf(int user) {
    return memberships(user, graph.groups().of(user));
  }

  /** Also returns hidden groups, so that a stream continues after their deletion is undone. */
  public List<Groups.Membership> groupsWithHidden(int user) {
    return memberships(user, graph.groups().withHidden(user));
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
    return !community.isClosed()
        || Deed.isHost(caller)
        || graph.id(caller) != SocialGraph.UNKNOWN && community.standing(caller).isMember();
  }

  /**
   * Returns whether the caller gets what an administrator's notifications need: reports, sign-ups,
   * and the public profiles of their users. A scoped token keeps only this right.
   */
  public boolean moderates() {
    return community.administers(caller);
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
   * none who waits. A blocked user stays known, so that the caller can end the block.
   */
  public boolean knows(int user) {
    if (!graph.isThere(user)) {
      return false;
    }
    String name = graph.name(user);
    return callerFacts.knows(name)
        && viewerFacts.knows(name)
        && (community.standing(name) != Standing.WAITING || isOwn(name) || moderates());
  }

  /** Returns a user's standing as far as the caller may learn it. */
  public Standing standing(int user) {
    String name = graph.name(user);
    Standing standing = community.standing(name);
    return standing == Standing.SUSPENDED && !isOwn(name) && !administers()
        ? Standing.MEMBER
        : standing;
  }

  /** Returns whether a user's membership has ended, as far as the caller may learn it. */
  public boolean membershipEnded(int user) {
    return standing(user) == Standing.SUSPENDED
        && community.status(graph.name(user)).membershipEnded();
  }

  /**
   * Returns why a waiting user wants to join; empty unless the caller is an administrator or a
   * host.
   */
  public String joinReason(int user) {
    return administers()
        ? community
            .joinReason(graph.name(user))
            .map(Community.JoinReason::text)
            .map(EntryCodec::unlessErased)
            .orElse("")
        : "";
  }

  /** Returns whether a user is to be deleted; false unless the caller {@link #administers}. */
  public boolean isDeletionPending(int user) {
    return administers() && community.isDeletionPending(graph.name(user));
  }

  /** Returns whether a user has a second factor; false unless the caller {@link #administers}. */
  public boolean hasSecondFactor(int user) {
    return administers() && community.secondFactors().indexOf(graph.name(user)) != 0;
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
    if (command instanceof Command.RequestFollow request) {
      return isOwn(request.followee());
    }
    if (command instanceof Command.EndPoll end) {
      return (Deed.isHost(caller) || end.told().contains(caller)) && isIn(entry.group());
    }
    if (command instanceof Command.SheetStep step) {
      return (Deed.isHost(caller) || step.told().contains(caller))
          && mayRead(entry.group().scope(), step.author());
    }
    if (RecordKind.SERVER_HEALTH.isStoredBy(command)) {
      return isOwn(command.user());
    }
    if (ScheduledPosts.isWrite(command)) {
      // Hosts look for the uses of a file, and the post may be for a group.
      return Deed.isHost(caller)
          ? withGroups
          : isOwn(command.user()) && ScheduledPosts.isFailure(command);
    }
    if (command instanceof Command.Vote vote) {
      return vote.name().equals(caller) && isIn(entry.group());
    }
    Scope scope = Scope.of(index, entry);
    if (scope.equals(Scope.ADMINISTRATORS) && moderates()) {
      return !isWithheld(command);
    }
    if (!ReadRule.mayRead(scope, command.user(), callerFacts)) {
      // Managers also read whom an administrator has added.
      return command instanceof Command.SetMembership set
          ? role(entry.group().id()) == GroupRole.MANAGER || addsCaller(index, set, entry.group())
          : isRemovalOfOwnPost(command) && isIn(entry.group())
              || closesOwnReport(command)
              || resetsOwnFactors(entry);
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
      case OWNER -> graph.groups().hasName(viewer) ? Deed.isHost(caller) : isViewerOwn;
      case HOSTS -> Deed.isHost(caller);
    };
  }

  /** A user may read who has added them, as long as that membership lasts. */
  private boolean addsCaller(long index, Command.SetMembership set, GroupRef group) {
    return set.told().contains(caller)
        && isIn(group)
        && graph.groups().of(callerFacts.id, group.id()).since() == index;
  }

  /** An author may read that an administrator has removed a post. */
  private boolean isRemovalOfOwnPost(Command command) {
    return command instanceof Command.RemovePost remove
        && (isOwn(remove.author()) || isViewerOwn && viewer.equals(remove.author()));
  }

  private boolean resetsOwnFactors(Entry entry) {
    return entry.command() instanceof Command.RemoveSecondFactors remove
        && !entry.deed().isNone()
        && remove.name().equals(caller);
  }

  /** Needs a password. Without one, the reported user could read the reporter's notifications. */
  private boolean closesOwnReport(Command command) {
    return command instanceof Command.CloseReport close
        && close.reporter().equals(caller)
        && graph.packedAccount(callerFacts.id).isProtected();
  }

  /**
   * Administrators do not learn who has reported them. They need a sign-up only as the notification
   * that its user waits.
   */
  private boolean isWithheld(Command command) {
    return command instanceof Command.Report report && report.about().equals(caller)
        || command instanceof Command.CloseReport close && close.about().equals(caller)
        || command instanceof Command.CreateUser create
            && community.standing(create.name()) != Standing.WAITING;
  }

  /** Returns whether the caller may read what this user does, and the viewer wants to see it. */
  public boolean shows(int user) {
    return (!callerFacts.hasBlocks() && !viewerFacts.hasBlocks() || mayRead(graph.name(user)))
        && !isMuted(user);
  }

  /** Returns whether the caller may read an entry, and the viewer has not muted its user. */
  public boolean shows(long index, Entry entry) {
    return mayRead(index, entry)
        && (!hasMutes()
            || Scope.of(index, entry).equals(Scope.ADMINISTRATORS)
            || entry.command() instanceof Command.SetMembership set && !set.member().equals(caller)
            || !isMuted(graph.idEver(entry.command().user())));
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
    return isOwn(viewer) && community.locks().requestedAt(viewer, graph.name(user)) != 0;
  }

  /** Returns whether this user asks to follow the viewer, as far as the caller may learn it. */
  public boolean isRequesting(int user) {
    return isOwn(viewer) && community.locks().requestedAt(graph.name(user), viewer) != 0;
  }

  /** Returns how many users ask to follow this one; 0 unless the caller is this user or a host. */
  public int followRequests(int user) {
    String name = graph.name(user);
    return isOwn(name) ? community.locks().requestsTo(name).size() : 0;
  }

  /** Returns whether the viewer blocks this user. */
  public boolean isBlocked(int user) {
    return isViewerOwn && community.blocksSince(viewer, graph.name(user)) != 0;
  }

  private final class UserFacts implements ReadRule.Facts<String> {
    private final String user;
    private final int id;
    private final boolean hasBlocks;

    UserFacts(String user) {
      this.user = user;
      id = graph.id(user);
      hasBlocks = community.hasBlocks(user);
    }

    @Override
    public boolean hasSeat(long talk) {
      return Deed.isHost(user) || graph.talks().hasSeat(id, talk);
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
      return community.standing(user).isMember()
          ? graph.groups().of(id, group).role()
          : GroupRole.NONE;
    }

    @Override
    public long readsThreadsAfter(int owner) {
      if (!withGroups) {
        return ReadRule.NO_THREADS;
      }
      return Deed.isHost(user) ? 0 : new FollowerAccess(graph).readsThreadsAfter(id, owner);
    }

    @Override
    public boolean administers() {
      return !isScoped && community.administers(user);
    }

    @Override
    public boolean supervisesTalks() {
      return ReadRule.supervisesTalks(community.settings().settings(), community.isOfficial(user));
    }

    @Override
    public boolean blocks(String author) {
      return hasBlocks && community.blocksSince(user, author) != 0;
    }

    @Override
    public boolean isBlockedBy(String author) {
      return hasBlocks && community.blocksSince(author, user) != 0;
    }

    boolean hasBlocks() {
      return hasBlocks;
    }

    /** Apps show no message without its author's profile, and the author may have left the talk. */
    boolean knows(String other) {
      return blocks(other)
          || ReadRule.mayRead(Scope.PUBLIC, other, this)
          || community.administers(user)
          || supervisesTalks()
          || manages(other);
    }

    private boolean manages(String other) {
      return graph.groups().of(graph.id(other)).stream()
          .anyMatch(own -> role(own.group().id()) == GroupRole.MANAGER);
    }
  }
}
