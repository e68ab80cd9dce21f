package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import parley.log.Command;

/**
 * Says what one command changes, once {@link CommandOutcomes} has judged it DONE. Posts change only
 * counters, which the state machine keeps itself.
 */
final class CommandChanges implements Command.Cases<List<Change>> {
  private final SocialGraph graph;
  private final long index;

  /**
   * @param index the command's index in the timeline
   */
  CommandChanges(SocialGraph graph, long index) {
    this.graph = graph;
    this.index = index;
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
    List<Change> changes = new ArrayList<>();
    changes.add(new Change.UserCreated(id, create.name(), index, createdSeconds));
    changes.addAll(
        account(
            id,
            Account.NONE
                .withProfile(create.profile(), index)
                .withPassword(create.password(), index)));
    return changes;
  }

  @Override
  public List<Change> of(Command.RemoveUser remove) {
    int id = graph.id(remove.name());
    List<Change> changes = new ArrayList<>(graph.partings(id));
    changes.addAll(account(id, Account.NONE));
    changes.add(new Change.UserRemoved(id));
    return changes;
  }

  @Override
  public List<Change> of(Command.Follow follow) {
    return List.of(
        new Change.Followed(graph.id(follow.follower()), graph.id(follow.followee()), index));
  }

  @Override
  public List<Change> of(Command.Unfollow unfollow) {
    int follower = graph.id(unfollow.follower());
    int followee = graph.id(unfollow.followee());
    return List.of(
        new Change.Unfollowed(follower, followee, graph.followsSince(follower, followee)));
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
  public List<Change> of(Command.RemovePost remove) {
    return remove.keepsPictures()
        ? List.of(new Change.TextRemoved(remove.index()))
        : withPictures(remove.index());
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
    return account(user, graph.account(user).withPassword(set.password(), index));
  }

  @Override
  public List<Change> of(Command.AddToken add) {
    int user = graph.id(add.name());
    return account(user, graph.account(user).withToken(add.token(), index));
  }

  @Override
  public List<Change> of(Command.RemoveToken remove) {
    int user = graph.id(remove.name());
    return account(user, graph.account(user).without(remove));
  }

  @Override
  public List<Change> of(Command.MarkRead read) {
    int user = graph.id(read.name());
    return account(user, graph.account(user).after(read, index));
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
    needless.forEach(source -> changes.add(new Change.TextRemoved(source)));
    if (needless.contains(before.profileIndex())) {
      changes.add(new Change.PicturesHidden(before.profileIndex()));
    }
    return changes;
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
