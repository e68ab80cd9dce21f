package parley.timelineservice.state;

import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRole;

/**
 * Decides which commands of the timeline still count for readers. Later commands remove or end
 * earlier ones, which keep their indexes. Any thread may call it.
 */
public final class LastingCommands {
  private final SocialGraph graph;
  private final Removals removals;

  public LastingCommands(SocialGraph graph, Removals removals) {
    this.graph = graph;
    this.removals = removals;
  }

  /**
   * Returns whether neither the command nor its user was removed. A reaction or vote also needs its
   * post and the author. A follow must still last. A report lasts until it is closed.
   */
  public boolean has(long index, Command command) {
    if (command instanceof Command.Report) {
      return !removals.hasText(index);
    }
    if (command instanceof Command.RemovedPost
        || command instanceof Command.TalkMessage message && message.removed()
        || removals.hasText(index)
        || !graph.isThere(graph.idAt(command.user(), index))) {
      return false;
    }
    if (command instanceof Command.React react) {
      return !removals.hasText(react.index()) && isUser(react.author());
    }
    if (command instanceof Command.Vote vote) {
      return !removals.hasText(vote.index()) && isUser(vote.author());
    }
    return !(command instanceof Command.Follow follow)
        || isUser(follow.followee())
            && graph.followsSince(graph.id(follow.follower()), graph.id(follow.followee()))
                == index;
  }

  /**
   * Returns the same for an entry. A deed outlasts its users and its texts. A request to join lasts
   * until it is answered.
   */
  public boolean has(long index, Entry entry) {
    if (entry.command() instanceof Command.SetMembership set && set.role() == GroupRole.REQUESTED) {
      return graph.groups().of(graph.id(set.member()), entry.group().id()).since() == index;
    }
    return entry.isAdministration() || has(index, entry.command());
  }

  private boolean isUser(String name) {
    return graph.id(name) != SocialGraph.UNKNOWN;
  }
}
