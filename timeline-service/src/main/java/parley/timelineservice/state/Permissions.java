package parley.timelineservice.state;

import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.log.GroupRole;
import parley.log.RecordKind;
import parley.log.ScheduledPosts;
import parley.log.SentBy;
import parley.log.Standing;

/**
 * Decides whether the sender of an entry may send it, by the option {@code sent_by} in {@code
 * log.proto}. Frontends only say who has sent it. So from the index of a suspension or a sign-out
 * on, no command of that user or token takes effect, whatever a frontend believes.
 */
final class Permissions {
  private final SocialGraph graph;
  private final Community community;

  Permissions(SocialGraph graph) {
    this.graph = graph;
    community = graph.community();
  }

  /**
   * @param format the log's format at the entry's position
   */
  boolean allow(Entry entry, int format) {
    long token = entry.precondition().token();
    boolean isAuthenticated =
        entry.authenticated()
            && (token == 0 || graph.packedAccount(graph.id(entry.sender())).hasTokenAt(token));
    return entry.deed().isNone()
        ? allowUser(entry, isAuthenticated, format)
        : isAuthenticated && allowDeed(entry, format);
  }

  private boolean allowUser(Entry entry, boolean isAuthenticated, int format) {
    Command command = entry.command();
    // The outcome of a SetPassword checks its link, and that of a deletion its retention rule.
    if (SentBy.FRONTEND.maySend(command) && (isAuthenticated || entry.precondition().token() == 0)
        || command instanceof Command.Deletion deletion && deletion.expiredBy() != 0
        || command.isAmendment()
        || command instanceof Command.SetPassword set && set.hasLink()) {
      return true;
    }
    if (!SentBy.ACTING_USER.maySend(command) && !SentBy.AUTHENTICATED_USER.maySend(command)) {
      return false;
    }
    String user = command.user();
    // Not even a user without a password lets anybody act in a talk or a group.
    boolean isAnybodys =
        !isAuthenticated
            && !command.revealsTalk()
            && entry.group().isNone()
            && SentBy.ACTING_USER.maySend(command)
            && !community.isClosed()
            && !graph.packedAccount(graph.id(user)).isProtected();
    return (isAuthenticated || isAnybodys) && fits(community.standing(user), command, format);
  }

  /**
   * Frontends send an Unfollow in a suspended user's name when the followee removes that follower.
   * They also mark that user's scheduled posts as failed.
   */
  private static boolean fits(Standing standing, Command command, int format) {
    if (format >= EntryCodec.MAIL_FORMAT && erasesAddress(command)) {
      return true;
    }
    // Otherwise an administrator could suspend a member to take over the account without a mail.
    if (format >= EntryCodec.SECOND_FACTOR_FORMAT
        && standing == Standing.SUSPENDED
        && command instanceof Command.Put put
        && put.kind() == RecordKind.MAIL_JOB.number()) {
      return true;
    }
    return switch (standing) {
      case MEMBER, ADMINISTRATOR -> true;
      case SUSPENDED ->
          ScheduledPosts.isWrite(command)
              || SentBy.SUSPENDED_USER.maySend(command)
                  && (format >= EntryCodec.SAFEGUARD_FORMAT
                      || !(command instanceof Command.Unfollow));
      case WAITING -> SentBy.WAITING_USER.maySend(command);
    };
  }

  /** Hosts erase email addresses in their owner's name, also during a suspension. */
  private static boolean erasesAddress(Command command) {
    return command instanceof Command.Drop drop
        && (drop.kind() == RecordKind.EMAIL.number()
            || drop.kind() == RecordKind.MAIL_JOB.number());
  }

  private boolean allowDeed(Entry entry, int format) {
    String by = entry.deed().by();
    Command command = entry.command();
    if (!Deed.isPossibleFor(command) && !entry.isAnnouncement()
        || command instanceof Command.RemoveToken && format < EntryCodec.SCOPE_FORMAT) {
      return false;
    }
    boolean deletesGroup =
        format >= EntryCodec.PENDING_DELETION_FORMAT
            && command instanceof Command.SetGroup set
            && set.deleted();
    // GroupOutcomes checks that the sender is a manager.
    boolean isForManagers =
        !entry.group().isNone()
            && (entry.isAnnouncement() || SentBy.MANAGER.maySend(command) || deletesGroup);
    return Deed.isHost(by)
        || community.administers(by) && !needsHost(command)
        || isForManagers && community.standing(by).isMember()
        || command instanceof Command.AddLinks add && mayInviteAsStaff(by, add);
  }

  /** Returns whether a user is staff, and the links only admit to groups that the user manages. */
  boolean mayInviteAsStaff(String user, Command.AddLinks add) {
    return community.isStaff(user)
        && add.forUser().isEmpty()
        && !add.groups().isEmpty()
        && add.groups().stream().allMatch(group -> manages(user, group));
  }

  private boolean manages(String user, String name) {
    Groups groups = graph.groups();
    return groups
        .find(name)
        .filter(group -> groups.of(graph.id(user), group.ref().id()).role() == GroupRole.MANAGER)
        .isPresent();
  }

  /**
   * Returns whether a command is too much for one administrator. Opening publishes what people
   * wrote for members. A link for an administrator's password would let its maker act in that name.
   * So would the removal of the second factors, after a demotion. Settings that replace older ones
   * open nothing, and their outcome says so.
   */
  private boolean needsHost(Command command) {
    return command instanceof Command.SetCommunity set
            && community.isClosed()
            && !set.settings().closed()
            && set.replaces() == community.settings().index()
        || command instanceof Command.NoteRestore
        || command instanceof Command.AddLinks add && isAdministrator(add.forUser())
        || command instanceof Command.RemoveSecondFactors remove
            && (isAdministrator(remove.name())
                || community.secondFactors().isOperatorOnly(remove.name()));
  }

  /** Ignores a pending deletion, which another administrator could undo after a takeover. */
  private boolean isAdministrator(String user) {
    return community.ownStatus(user).standing() == Standing.ADMINISTRATOR;
  }
}
