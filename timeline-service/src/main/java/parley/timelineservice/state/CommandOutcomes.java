package parley.timelineservice.state;

import java.util.function.LongSupplier;
import parley.log.Command;
import parley.log.Outcome;

/**
 * Decides which outcome each command has in the present state, and so whether it takes effect. The
 * frontend has checked what only it can know: who sends the command, and what stands at an index.
 */
final class CommandOutcomes implements Command.Cases<Outcome> {
  private final SocialGraph graph;
  private final Removals removals;
  private final Writers writers;
  private final Writers reactions;
  private final LongSupplier appliedIndex;

  /**
   * @param appliedIndex the last index before the present slot
   */
  CommandOutcomes(
      SocialGraph graph,
      Removals removals,
      Writers writers,
      Writers reactions,
      LongSupplier appliedIndex) {
    this.graph = graph;
    this.removals = removals;
    this.writers = writers;
    this.reactions = reactions;
    this.appliedIndex = appliedIndex;
  }

  @Override
  public Outcome of(Command.Post post) {
    return posted(post.author(), post.key());
  }

  @Override
  public Outcome of(Command.RemovedPost post) {
    return posted(post.author(), post.key());
  }

  private Outcome posted(String name, Command.PostKey key) {
    int author = graph.id(name);
    if (author == SocialGraph.UNKNOWN) {
      return Outcome.INVALID_USER;
    }
    return key.writer() == 0 ? Outcome.DONE : writers.judge(author, key);
  }

  @Override
  public Outcome of(Command.CreateUser create) {
    if (graph.id(create.name()) != SocialGraph.UNKNOWN) {
      return Outcome.USER_EXISTS;
    }
    if (graph.idEver(create.name()) != SocialGraph.UNKNOWN) {
      return Outcome.USER_REMOVED;
    }
    return graph.hasSimilar(create.name()) ? Outcome.NAME_TOO_SIMILAR : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.RemoveUser remove) {
    if (graph.idEver(remove.name()) == SocialGraph.UNKNOWN) {
      return Outcome.INVALID_USER;
    }
    return graph.id(remove.name()) == SocialGraph.UNKNOWN ? Outcome.USER_REMOVED : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.Follow follow) {
    return follows(follow.follower(), follow.followee(), false, Outcome.ALREADY_FOLLOWING);
  }

  @Override
  public Outcome of(Command.Unfollow unfollow) {
    return follows(unfollow.follower(), unfollow.followee(), true, Outcome.NOT_FOLLOWING);
  }

  private Outcome follows(String follower, String followee, boolean must, Outcome otherwise) {
    int from = graph.id(follower);
    int to = graph.id(followee);
    if (from == SocialGraph.UNKNOWN || to == SocialGraph.UNKNOWN || from == to) {
      return Outcome.INVALID_USER;
    }
    return (graph.followsSince(from, to) != 0) == must ? Outcome.DONE : otherwise;
  }

  @Override
  public Outcome of(Command.Mute mute) {
    int user = graph.id(mute.name());
    int other = graph.id(mute.muted());
    if (user == SocialGraph.UNKNOWN || other == SocialGraph.UNKNOWN || user == other) {
      return Outcome.INVALID_USER;
    }
    long end = graph.mutes(user).end(other);
    if (mute.off()) {
      return end == Mutes.NOT_MUTED ? Outcome.NOT_FOLLOWING : Outcome.DONE;
    }
    return end == mute.untilMs() ? Outcome.ALREADY_FOLLOWING : Outcome.DONE;
  }

  @Override
  public Outcome of(Command.React react) {
    int user = graph.id(react.name());
    boolean isPostGone = !react.isEnd() && graph.id(react.author()) == SocialGraph.UNKNOWN;
    if (user == SocialGraph.UNKNOWN || isPostGone) {
      return Outcome.INVALID_USER;
    }
    if (!isThere(react.isEnd() ? react.ends() : react.index())) {
      return Outcome.NO_SUCH_POST;
    }
    return react.isEnd() ? Outcome.DONE : reactions.judge(user, react.key());
  }

  @Override
  public Outcome of(Command.RemovePost remove) {
    return ofUser(remove.author(), isThere(remove.index()), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.AddPicture add) {
    return ofUser(add.name(), add.again() == 0 || isThere(add.again()), Outcome.NO_SUCH_POST);
  }

  @Override
  public Outcome of(Command.RemovePicture remove) {
    return ofUser(remove.name(), isThere(remove.index()), Outcome.NO_SUCH_POST);
  }

  /**
   * Returns whether the post, reaction or picture at this index can be removed. The frontend has
   * read the command, and knows what it is and whose. The state checks the rest: it was applied in
   * an earlier slot, it was not removed since, and no account needs its text. Storage fails, on all
   * replicas, if an index is removed twice.
   */
  private boolean isThere(long index) {
    return index >= 1
        && index <= appliedIndex.getAsLong()
        && !removals.hasText(index)
        && !graph.isSourceOfAccount(index);
  }

  @Override
  public Outcome of(Command.RemoveToken remove) {
    int user = graph.id(remove.name());
    boolean isThere =
        user == SocialGraph.UNKNOWN
            || remove.isForAll()
            || !graph.account(user).without(remove).equals(graph.account(user));
    return ofUser(remove.name(), isThere, Outcome.NO_SUCH_TOKEN);
  }

  @Override
  public Outcome of(Command.SetProfile set) {
    return ofUser(set.name(), true, Outcome.DONE);
  }

  @Override
  public Outcome of(Command.SetPassword set) {
    return ofUser(set.name(), true, Outcome.DONE);
  }

  @Override
  public Outcome of(Command.AddToken add) {
    return ofUser(add.name(), true, Outcome.DONE);
  }

  @Override
  public Outcome of(Command.MarkRead read) {
    return ofUser(read.name(), true, Outcome.DONE);
  }

  private Outcome ofUser(String name, boolean isPossible, Outcome otherwise) {
    if (graph.id(name) == SocialGraph.UNKNOWN) {
      return Outcome.INVALID_USER;
    }
    return isPossible ? Outcome.DONE : otherwise;
  }

  @Override
  public Outcome of(Command.Register register) {
    throw new IllegalStateException("has no sequence: " + register);
  }

  @Override
  public Outcome of(Command.RaiseFormat raise) {
    throw new IllegalStateException("has no sequence: " + raise);
  }
}
