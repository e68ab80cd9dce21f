package parley.timelineservice.state;

import parley.log.Command;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.core.StateSink;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;
import parley.timelineservice.state.values.PackedAccount;

/**
 * Makes each change in the memory of its domain, whether a command has caused it or storage
 * restores it. For one thread, except that another one may restore the follows meanwhile.
 */
final class ChangeApplier implements Change.Handler<RuntimeException>, StateSink {
  private final Community community;
  private final Producers producers;

  ChangeApplier(Community community, Producers producers) {
    this.community = community;
    this.producers = producers;
  }

  @Override
  public void restore(Change stored) {
    if (stored instanceof Change.UserCreated user) {
      community.users().restore(user);
      addToSets(user);
    } else {
      stored.passTo(this);
    }
  }

  @Override
  public void restoreAccount(int user, PackedAccount.Header account) {
    community.accounts().restore(user, account);
  }

  @Override
  public void restoreAccountCommand(long index, int position, byte[] batch, int from, int to) {
    community.accounts().restoreCommand(index, position, batch, from, to);
  }

  @Override
  public void restoreFollows(int follower, byte[] packed) {
    community.follows().restore(follower, packed);
  }

  @Override
  public void restoreMutes(int user, Mutes mutes) {
    community.mutes().restore(user, mutes);
  }

  @Override
  public void restoreEdit(long post, long editIndex) {
    community.posts().edits().add(post, editIndex);
  }

  @Override
  public void on(Change.UserCreated user) {
    community.users().make(user);
    addToSets(user);
  }

  @Override
  public void on(Change.UserRemoved user) {
    community.removals().make(user);
    community.posts().make(user);
    community.sets().remove(user.id());
  }

  @Override
  public void on(Change.GroupCreated group) {
    community.users().make(group);
    community.sets().remove(group.group().id());
    community.groups().make(group);
  }

  @Override
  public void on(Change.CameIntoForce came) {
    String name = community.inForce().make(came);
    // Records are by far the most entries in force, and change no set.
    if (!(came.entry().command() instanceof Command.Put)) {
      updateSets(name);
    }
  }

  @Override
  public void on(Change.ForceEnded ended) {
    updateSets(community.inForce().make(ended));
  }

  /** A start adds all users before any entry is in force. */
  private void addToSets(Change.UserCreated user) {
    if (!community.inForce().isEmpty()) {
      updateSets(user.name());
    } else if (community.users().isThere(user.id())) {
      community.sets().add(user.id());
    }
  }

  private void updateSets(String name) {
    int id = community.users().id(name);
    if (id != Users.UNKNOWN) {
      Standings standings = community.standings();
      community
          .sets()
          .update(id, standings.of(name), standings.isStaff(name), community.phones().has(name));
    }
  }

  @Override
  public void on(Change.AccountStands account) {
    community.accounts().make(account);
  }

  @Override
  public void on(Change.Followed follow) {
    community.follows().make(follow);
  }

  @Override
  public void on(Change.Unfollowed end) {
    community.follows().make(end);
  }

  @Override
  public void on(Change.Muted mute) {
    community.mutes().make(mute);
  }

  @Override
  public void on(Change.Unmuted end) {
    community.mutes().make(end);
  }

  @Override
  public void on(Change.SeatStands seat) {
    community.talks().make(seat);
  }

  @Override
  public void on(Change.SeatEnded seat) {
    community.talks().make(seat);
  }

  @Override
  public void on(Change.MembershipSet membership) {
    community.groups().make(membership);
  }

  @Override
  public void on(Change.PostEdited edited) {
    restoreEdit(edited.edit().index(), edited.index());
  }

  @Override
  public void on(Change.TextRemoved text) {
    community.removals().make(text);
  }

  @Override
  public void on(Change.SignUpPartReplaced replaced) {
    // The account has changed already, and only storage has the old texts.
  }

  @Override
  public void on(Change.PicturesHidden pictures) {
    // Only storage keeps pictures.
  }

  @Override
  public void on(Change.ProducerAdvanced producer) {
    producers.make(producer);
  }

  @Override
  public void on(Change.ProducerFenced producer) {
    producers.make(producer);
  }

  @Override
  public void on(Change.OutcomeKept outcome) {
    producers.make(outcome);
  }

  @Override
  public void on(Change.OutcomeForgotten outcome) {
    producers.make(outcome);
  }

  @Override
  public void on(Change.WriterAdvanced writer) {
    community.posts().writers().make(writer);
  }

  @Override
  public void on(Change.WriterForgotten writer) {
    // Writers forget by themselves, and tell storage.
  }

  @Override
  public void on(Change.ReactionBegun reaction) {
    community
        .posts()
        .reactions()
        .make(new Change.WriterAdvanced(reaction.user(), reaction.key(), 1, reaction.index()));
  }

  @Override
  public void on(Change.ReactionForgotten reaction) {
    // As with writers.
  }
}
