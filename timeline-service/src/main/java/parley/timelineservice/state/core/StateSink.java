package parley.timelineservice.state.core;

import parley.timelineservice.state.collections.Varints;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;
import parley.timelineservice.state.values.PackedAccount;

/** Receives the state that storage reads from its tables. */
public interface StateSink {

  /**
   * Restores one stored change. All of them come before any further slot, in this order: users by
   * id; their accounts, then their follows, mutes and seats; groups, then memberships; entries in
   * force by index; current producers, then their outcomes; writers and reactions by index.
   */
  void restore(Change stored);

  /** Restores an account without its commands. Users come in ascending order. */
  void restoreAccount(int user, PackedAccount.Header account);

  /**
   * Restores the command at an index after all accounts, see {@code RestoredAccounts.setCommand}.
   */
  void restoreAccountCommand(long index, int position, byte[] batch, int from, int to);

  /**
   * Restores some follows of a user, after those that are restored already. Users come in ascending
   * order.
   *
   * @param packed two {@link Varints} for each follow: its index minus that of the one before, and
   *     the followee
   */
  void restoreFollows(int follower, byte[] packed);

  /** Restores all mutes of a user. */
  void restoreMutes(int user, Mutes mutes);

  /** Restores that the post at an index has an edit at another one. */
  void restoreEdit(long post, long editIndex);
}
