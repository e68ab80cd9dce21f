package parley.timelineservice.state.posts;

import parley.log.Outcome;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.core.Removals;
import parley.timelineservice.state.members.Users;

/**
 * Tells whether the post, message, reaction or picture at an index is still there to be removed: it
 * was applied in an earlier slot, it was not removed since, and neither an account nor an entry in
 * force needs it. Storage fails, on all replicas, if an index is removed twice.
 */
public record Removable(Users users, Removals removals, Accounts accounts, InForce inForce) {
  boolean has(long index, Context at) {
    return index >= 1
        && index <= at.appliedIndex()
        && !removals.hasText(index)
        && !accounts.hasSource(index)
        && !inForce.has(index);
  }

  /** Judges a user's command about such an index. */
  public Outcome judge(String user, long index, Context at) {
    return users.require(user, has(index, at), Outcome.NO_SUCH_POST);
  }
}
