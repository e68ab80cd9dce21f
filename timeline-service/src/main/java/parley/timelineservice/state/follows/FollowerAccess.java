package parley.timelineservice.state.follows;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.InGroup;
import parley.log.Outcome;
import parley.log.ReadRule;
import parley.log.WriteRule;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;

/**
 * Decides who takes part in followers-only threads, as of now. Any thread may call it.
 *
 * <p>An unapproved follower reads only the threads that began after her follow. She cannot read a
 * later reply to an older thread, even if the account is locked again. A former follower can still
 * delete her replies.
 */
public record FollowerAccess(
    Users users, Standings standings, Accounts accounts, Follows follows, AccountLocks locks) {
  /** See {@link ReadRule.Facts#readsThreadsAfter}. */
  public long readsThreadsAfter(int reader, int owner) {
    if (!mayTakePart(reader)) {
      return ReadRule.NO_THREADS;
    }
    if (reader == owner || locks.isApproved(users.name(reader), users.name(owner))) {
      return 0;
    }
    long since = follows.since(reader, owner);
    return since == 0 ? ReadRule.NO_THREADS : since;
  }

  private boolean mayTakePart(int user) {
    return accounts.packed(user).isProtected() && standings.of(users.name(user)).isMember();
  }

  /** Returns the audiences that include a reader, of the accounts that were ever locked. */
  public List<GroupRef> audiencesOf(int reader) {
    List<GroupRef> audiences = new ArrayList<>();
    if (!locks.isUnused() && mayTakePart(reader)) {
      addIfEverLocked(reader, audiences);
      for (int followee : follows.followees(reader, 0, Integer.MAX_VALUE).ids()) {
        addIfEverLocked(followee, audiences);
      }
    }
    return audiences;
  }

  private void addIfEverLocked(int user, List<GroupRef> audiences) {
    String name = users.name(user);
    if (locks.changedAt(name) != 0) {
      audiences.add(GroupRef.followers(user, name));
    }
  }

  /** Judges an entry for followers, which {@code Permissions} has allowed. */
  public Outcome judge(Entry entry, InGroup need) {
    GroupRef audience = entry.group();
    Command command = entry.command();
    if (audience.id() < 0 || users.idEver(audience.followersOf()) != audience.id()) {
      return Outcome.NO_SUCH_GROUP;
    }
    if (need == InGroup.NEEDS_AUTHOR_OR_MANAGER) {
      // Authors delete their replies even after they have lost access.
      return entry.deed().isNone() || standings.administers(entry.sender())
          ? Outcome.DONE
          : Outcome.NOT_PROVEN;
    }
    boolean isPossible = need == InGroup.NEEDS_WRITER || need == InGroup.NEEDS_MEMBER;
    if (!isPossible || !entry.deed().isNone()) {
      return Outcome.NOT_PROVEN;
    }
    int sender = users.id(command.user());
    if (audience.thread() == 0) {
      return entry.isPost() && sender == audience.id()
          ? WriteRule.toOwnFollowers(locks.isLocked(command.user()))
          : Outcome.NOT_IN_GROUP;
    }
    return readsThreadsAfter(sender, audience.id()) < audience.thread()
        ? Outcome.DONE
        : Outcome.NOT_IN_GROUP;
  }
}
