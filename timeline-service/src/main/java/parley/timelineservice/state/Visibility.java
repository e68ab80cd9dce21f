package parley.timelineservice.state;

import java.util.LinkedHashSet;
import java.util.Set;
import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.RecordKind;
import parley.log.Standing;

/**
 * Decides what one user may read, and wants to see. Each answer with posts or users asks this rule,
 * so that no other place decides who may read. For one question.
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

  /** The users whom the caller or the viewer blocks. */
  private final Set<String> blocked = new LinkedHashSet<>();

  /** The users who block one of the two. Nobody hides from an administrator this way. */
  private final Set<String> blockers = new LinkedHashSet<>();

  /** Those blockers who do not exist for the one whom they block. */
  private final Set<String> unknown = new LinkedHashSet<>();

  /** Whether the viewer's blocks count. They are secret, and a request may name any viewer. */
  private final boolean isViewerOwn;

  private Visibility(SocialGraph graph, String caller, String viewer, long nowMs) {
    this.graph = graph;
    this.caller = caller;
    this.viewer = viewer;
    this.nowMs = nowMs;
    community = graph.community();
    mutes = graph.mutes(graph.id(viewer));
    isViewerOwn =
        isOwn(viewer) || !community.isClosed() && !graph.account(graph.id(viewer)).hasPassword();
    addBlocks(caller);
    if (isViewerOwn) {
      addBlocks(viewer);
    }
  }

  private void addBlocks(String user) {
    blocked.addAll(community.blockedBy(user));
    if (community.standing(user) != Standing.ADMINISTRATOR) {
      for (String blocker : community.blockersOf(user)) {
        blockers.add(blocker);
        if (community.blocksSince(user, blocker) == 0) {
          unknown.add(blocker);
        }
      }
    }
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
    return new Visibility(graph, caller, viewer, nowMs);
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

  /** Returns whether the caller is an administrator or a host. */
  public boolean administers() {
    return Deed.isHost(caller) || community.standing(caller) == Standing.ADMINISTRATOR;
  }

  /** Returns whether the caller may learn what only this user and the hosts know. */
  public boolean isOwn(String user) {
    return Deed.isHost(caller) || caller.equals(user);
  }

  /** Returns whether no user's posts are hidden. */
  public boolean isWhole() {
    return mutes.ids().length == 0 && blocked.isEmpty() && blockers.isEmpty();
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
    return !unknown.contains(name)
        && (community.standing(name) != Standing.WAITING || isOwn(name) || administers());
  }

  /** Returns a user's standing as far as the caller may learn it. */
  public Standing standing(int user) {
    String name = graph.name(user);
    Standing standing = community.standing(name);
    return standing == Standing.SUSPENDED && !isOwn(name) && !administers()
        ? Standing.MEMBER
        : standing;
  }

  /**
   * Returns why a waiting user wants to join; empty unless the caller is an administrator or a
   * host.
   */
  public String joinReason(int user) {
    return administers()
        ? community.joinReason(graph.name(user)).map(Community.JoinReason::text).orElse("")
        : "";
  }

  /** Returns whether the caller may read what this user, or a removed one, has done. */
  public boolean mayRead(String user) {
    return !blocked.contains(user) && !blockers.contains(user);
  }

  /**
   * Returns whether the caller may read an entry. The acting user decides, and for another user's
   * reaction also the author of the post. A command of a talk needs a seat of the caller.
   */
  public boolean mayRead(long index, Entry entry) {
    Command command = entry.command();
    if (command instanceof Command.EditPost
        || command instanceof Command.SetPush
        || command instanceof Command.RecordWrite
        || command instanceof Command.SetJoinReason) {
      // Readers find the new text at the post's own index, a subscription in the account, and a
      // reason in the profile.
      return false;
    }
    if (command instanceof Command.InTalk inTalk && !entry.isAdministration()) {
      return Deed.isHost(caller)
          || graph.talks().hasSeat(graph.id(caller), inTalk.talkAt(index))
              && mayRead(command.user());
    }
    if (command instanceof Command.Report report && report.about().equals(caller)) {
      // Not even an administrator learns who has reported them.
      return false;
    }
    if (command instanceof Command.CreateUser create
        && community.standing(create.name()) != Standing.WAITING) {
      // Readers need this entry only as the notification that its user waits.
      return false;
    }
    if (isForAdministrators(entry)) {
      return administers()
          || command instanceof Command.RemovePost remove
              && (isOwn(remove.author()) || isViewerOwn && viewer.equals(remove.author()));
    }
    boolean isAboutHidden =
        command instanceof Command.React react && !mayRead(react.author()) && !isOwn(react.name());
    return mayRead(command.user()) && !isAboutHidden;
  }

  /** Returns whether the caller may read the viewer's records of a kind. */
  public boolean mayRead(RecordKind kind) {
    return switch (kind.readers()) {
      case OWNER -> isViewerOwn;
      case HOSTS -> Deed.isHost(caller);
    };
  }

  /** No block or mute hides such an entry. An author may read that a post was removed. */
  private static boolean isForAdministrators(Entry entry) {
    Command command = entry.command();
    return command instanceof Command.Report
        || command instanceof Command.CreateUser
        || entry.isAdministration();
  }

  /** Returns whether the caller may read what this user does, and the viewer wants to see it. */
  public boolean shows(int user) {
    return isWhole() || mayRead(graph.name(user)) && !isMuted(user);
  }

  /** Returns whether the caller may read an entry, and the viewer has not muted its user. */
  public boolean shows(long index, Entry entry) {
    return mayRead(index, entry)
        && (isWhole()
            || isForAdministrators(entry)
            || !isMuted(graph.idEver(entry.command().user())));
  }

  /** Returns whether the viewer has muted this user. */
  public boolean isMuted(int user) {
    return mutes.include(user, nowMs);
  }

  /** Returns when the viewer's mute of this user ends, in milliseconds since 1970; 0 for never. */
  public long mutedUntilMs(int user) {
    return isMuted(user) ? mutes.end(user) : 0;
  }

  /** Returns whether the viewer blocks this user. */
  public boolean isBlocked(int user) {
    return isViewerOwn && community.blocksSince(viewer, graph.name(user)) != 0;
  }
}
