package parley.timelineservice.state.reads;

import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRole;
import parley.log.Lifetime;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.members.Users;

/**
 * Decides which commands of the timeline still count for readers. Later commands remove or end
 * earlier ones, which keep their indexes. Any thread may call it.
 */
public final class LastingCommands {
  private final Community community;
  private final Removals removals;

  public LastingCommands(Community community, Removals removals) {
    this.community = community;
    this.removals = removals;
  }

  /**
   * Returns whether neither the command nor its user was removed. A reaction or vote also needs its
   * post and the author. A follow must still last. A report lasts until it is closed.
   */
  public boolean has(long index, Command command) {
    return switch (Lifetime.of(command)) {
      case UNTIL_CLOSED -> !removals.hasText(index);
      case WITH_TEXT -> !command.removed() && isKept(index, command);
      case WITH_POST -> isKept(index, command) && hasPost((Command.OfPost) command);
      case WHILE_FOLLOWING ->
          isKept(index, command) && stillFollows(index, (Command.Follow) command);
      case WHILE_IN_FORCE -> community.inForce().has(index);
      case UNTIL_REMOVED -> isKept(index, command);
    };
  }

  /**
   * Returns the same for an entry. A deed outlasts its users and its texts. A request to join lasts
   * until it is answered.
   */
  public boolean has(long index, Entry entry) {
    if (entry.command() instanceof Command.SetMembership set && set.role() == GroupRole.REQUESTED) {
      return community.groups().of(community.users().id(set.member()), entry.group().id()).since()
          == index;
    }
    return entry.isAdministration() || has(index, entry.command());
  }

  private boolean isKept(long index, Command command) {
    return !removals.hasText(index)
        && community.users().isThere(community.users().idAt(command.user(), index));
  }

  private boolean hasPost(Command.OfPost command) {
    return !removals.hasText(command.index()) && isUser(command.author());
  }

  private boolean stillFollows(long index, Command.Follow follow) {
    return isUser(follow.followee())
        && community
                .follows()
                .since(
                    community.users().id(follow.follower()),
                    community.users().id(follow.followee()))
            == index;
  }

  private boolean isUser(String name) {
    return community.users().id(name) != Users.UNKNOWN;
  }
}
