package parley.timelineservice.state.community;

import parley.log.Command;
import parley.log.Deed;
import parley.log.Entry;
import parley.log.SentBy;
import parley.log.Standing;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.settings.Settings;

/**
 * Decides whether the sender of an entry may send it, by the option {@code sent_by} in {@code
 * log.proto} and the exception in the command's {@link Rule}. Frontends only say who has sent it.
 * So from the index of a suspension or a sign-out on, no command of that user or token takes
 * effect, whatever a frontend believes. For the replica's loop.
 */
public record Permissions(Users users, Standings standings, Settings settings, Accounts accounts) {
  public boolean allow(Entry entry, Senders senders) {
    long token = entry.precondition().token();
    boolean isAuthenticated =
        entry.authenticated()
            && (token == 0 || accounts.packed(users.id(entry.sender())).hasTokenAt(token));
    return entry.deed().isNone()
        ? allowUser(entry, senders, isAuthenticated)
        : isAuthenticated && allowDeed(entry, senders);
  }

  private boolean allowUser(Entry entry, Senders senders, boolean isAuthenticated) {
    Command command = entry.command();
    if (senders == Senders.ANYBODY
        || SentBy.FRONTEND.maySend(command)
            && (isAuthenticated || entry.precondition().token() == 0)) {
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
            && !settings.isClosed()
            && !accounts.isProtected(user);
    return (isAuthenticated || isAnybodys) && fits(standings.of(user), command, senders);
  }

  private static boolean fits(Standing standing, Command command, Senders senders) {
    return senders == Senders.ANY_STANDING
        || switch (standing) {
          case MEMBER, ADMINISTRATOR -> true;
          case SUSPENDED ->
              senders == Senders.ALSO_SUSPENDED
                  || SentBy.SUSPENDED_USER.maySend(command) && senders != Senders.NOT_SUSPENDED;
          case WAITING -> SentBy.WAITING_USER.maySend(command);
        };
  }

  private boolean allowDeed(Entry entry, Senders senders) {
    String by = entry.deed().by();
    Command command = entry.command();
    if (!Deed.isPossibleFor(command) && !entry.isAnnouncement() || senders == Senders.NO_DEED) {
      return false;
    }
    // GroupAccess checks that the sender is a manager.
    boolean isForManagers =
        !entry.group().isNone()
            && (entry.isAnnouncement()
                || SentBy.MANAGER.maySend(command)
                || senders == Senders.ALSO_MANAGERS);
    return Deed.isHost(by)
        || standings.administers(by) && senders != Senders.ONLY_HOSTS
        || isForManagers && standings.of(by).isMember()
        || senders == Senders.THIS_SENDER;
  }
}
