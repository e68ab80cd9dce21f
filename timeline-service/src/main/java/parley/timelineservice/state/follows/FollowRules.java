package parley.timelineservice.state.follows;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.InForce;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.moderation.Blocks;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Followees;

/**
 * The rules for follows, and for the requests to follow a locked account. For the replica's loop.
 */
public record FollowRules(
    MemberRules members,
    Users users,
    Accounts accounts,
    Blocks blocks,
    Follows follows,
    AccountLocks locks,
    InForce inForce) {
  public Rule of(Command.Follow follow, Context at) {
    return Rule.of(
        () -> {
          Outcome outcome = newFollow(follow.follower(), follow.followee());
          return outcome == Outcome.DONE && locks.isLocked(follow.followee())
              ? Outcome.ACCOUNT_LOCKED
              : outcome;
        },
        () -> begin(follow.follower(), follow.followee(), at));
  }

  public Rule of(Command.Unfollow unfollow, Context at) {
    String follower = unfollow.follower();
    String followee = unfollow.followee();
    return Rule.of(
            () ->
                isRequested(follower, followee)
                    ? Outcome.DONE
                    : requireFollow(follower, followee, true, Outcome.NOT_FOLLOWING),
            () -> end(follower, followee))
        // Later, frontends send one in a suspended user's name when the followee removes her.
        .sentBy(Senders.NOT_SUSPENDED, at.format() < EntryCodec.SAFEGUARD_FORMAT);
  }

  public Rule of(Command.SetLocked set, Context at) {
    String name = set.name();
    return Rule.of(
        () ->
            locks.isLocked(name) == set.locked()
                ? users.require(name, false, Outcome.ALREADY_FOLLOWING)
                : users.require(
                    name, !set.locked() || accounts.isProtected(name), Outcome.NOT_PROVEN),
        () -> join(at.inForce(), ended(locks.changedAt(name))));
  }

  public Rule of(Command.RequestFollow request, Context at) {
    return Rule.of(() -> judgeRequest(request.follower(), request.followee()), at::inForce);
  }

  private Outcome judgeRequest(String follower, String followee) {
    Outcome asFollow = newFollow(follower, followee);
    if (asFollow != Outcome.DONE) {
      return asFollow;
    }
    if (!locks.isLocked(followee)) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    if (!accounts.isProtected(follower)) {
      return Outcome.ACCOUNT_LOCKED;
    }
    if (isRequested(follower, followee)) {
      return Outcome.ALREADY_POSTED;
    }
    int pending = Math.max(locks.requestsBy(follower).size(), locks.requestsTo(followee).size());
    return require(pending < AccountLocks.REQUESTS_EACH_MAX, Outcome.TOO_MANY);
  }

  public Rule of(Command.AnswerFollow answer, Context at) {
    String follower = answer.follower();
    return Rule.of(
        () ->
            members.areTwo(answer.name(), follower)
                ? require(isRequested(follower, answer.name()), Outcome.NOT_FOLLOWING)
                : Outcome.INVALID_USER,
        () ->
            answer.approved()
                ? join(begin(follower, answer.name(), at), at.inForce())
                : end(follower, answer.name()));
  }

  private Outcome newFollow(String follower, String followee) {
    return blocks.separate(follower, followee)
        ? Outcome.INVALID_USER
        : requireFollow(follower, followee, false, Outcome.ALREADY_FOLLOWING);
  }

  private Outcome requireFollow(
      String follower, String followee, boolean exists, Outcome otherwise) {
    return members.areTwo(follower, followee)
        ? require(follows.has(users.id(follower), users.id(followee)) == exists, otherwise)
        : Outcome.INVALID_USER;
  }

  private boolean isRequested(String follower, String followee) {
    return locks.requestedAt(follower, followee) != 0;
  }

  private List<Change> begin(String follower, String followee, Context at) {
    return join(
        ended(locks.requestedAt(follower, followee)),
        List.of(new Change.Followed(users.id(follower), users.id(followee), at.index())));
  }

  /** Ends a follow or a pending request, whichever exists. */
  public List<Change> end(String follower, String followee) {
    long request = locks.requestedAt(follower, followee);
    long since = follows.since(users.id(follower), users.id(followee));
    return request != 0 || since == 0
        ? ended(request)
        : withApprovals(
            List.of(new Change.Unfollowed(users.id(follower), users.id(followee), since)));
  }

  /** Returns the changes, and the end of the approval of each follow that they end. */
  public List<Change> withApprovals(List<Change> changes) {
    List<Change> all = new ArrayList<>(changes);
    for (Change change : changes) {
      // Of the commands that begin a follow, only an approval stays in force.
      if (change instanceof Change.Unfollowed end && inForce.has(end.sinceIndex())) {
        all.add(new Change.ForceEnded(end.sinceIndex()));
      }
    }
    return all;
  }

  public List<Change> endRequestsBy(String user) {
    return ended(locks.requestsBy(user).stream().map(AccountLocks.Request::index).toList());
  }

  public List<Change> endRequestsTo(String user) {
    return ended(locks.requestsTo(user).stream().map(AccountLocks.Request::index).toList());
  }

  /**
   * Ends a user's requests, and each follow that may give access to followers-only posts. Anybody
   * can claim a name without a password, and must not inherit that access.
   */
  public List<Change> endAccessOf(String user) {
    List<Change> changes = new ArrayList<>(endRequestsBy(user));
    Followees followees = follows.followees(users.id(user), 0, Integer.MAX_VALUE);
    for (int i = 0; i < followees.ids().length; i++) {
      String followee = users.name(followees.ids()[i]);
      if (locks.isLocked(followee)
          || followees.since()[i] < locks.changedAt(followee)
          || locks.isApproved(user, followee)) {
        changes.addAll(end(user, followee));
      }
    }
    return changes;
  }
}
