package parley.timelineservice.state;

/** Receives the state that storage reads from its tables. */
public interface StateSink {

  /**
   * Restores one stored change. All of them come before any further slot, in this order: users by
   * id; their accounts, then their follows, mutes and seats; groups, then memberships; entries in
   * force by index; current producers, then their outcomes; writers and reactions by index.
   */
  void restore(Change stored);

  /** Restores the account of a user. */
  void restoreAccount(int user, PackedAccount account);

  /** Restores some follows of a user, after those that are restored already. */
  void restoreFollows(int follower, SocialGraph.Followees followees);

  /** Restores all mutes of a user. */
  void restoreMutes(int user, Mutes mutes);

  /** Restores that the post at an index has an edit at another one. */
  void restoreEdit(long post, long editIndex);
}
