package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;

/** Ends follows together with their requests and approvals, for {@link CommandChanges}. */
final class FollowChanges {
  private final SocialGraph graph;
  private final AccountLocks locks;

  FollowChanges(SocialGraph graph) {
    this.graph = graph;
    locks = graph.community().locks();
  }

  /** Ends a follow or a pending request, whichever exists. */
  List<Change> end(String follower, String followee) {
    long request = locks.requestedAt(follower, followee);
    if (request != 0) {
      return List.of(new Change.ForceEnded(request));
    }
    long since = graph.followsSince(graph.id(follower), graph.id(followee));
    return since == 0
        ? List.of()
        : withApprovals(
            List.of(new Change.Unfollowed(graph.id(follower), graph.id(followee), since)));
  }

  /** Returns the changes, and the end of the approval of each follow that they end. */
  List<Change> withApprovals(List<Change> changes) {
    List<Change> all = new ArrayList<>(changes);
    for (Change change : changes) {
      // Of the commands that begin a follow, only an approval stays in force.
      if (change instanceof Change.Unfollowed end
          && graph.community().isInForce(end.sinceIndex())) {
        all.add(new Change.ForceEnded(end.sinceIndex()));
      }
    }
    return all;
  }

  List<Change> endRequestsBy(String user) {
    return endAll(locks.requestsBy(user));
  }

  List<Change> endRequestsTo(String user) {
    return endAll(locks.requestsTo(user));
  }

  private static List<Change> endAll(List<AccountLocks.Request> requests) {
    return requests.stream().<Change>map(one -> new Change.ForceEnded(one.index())).toList();
  }

  /**
   * Ends a user's requests, and each follow that may give access to followers-only posts. Anybody
   * can claim a name without a password, and must not inherit that access.
   */
  List<Change> endAccessOf(String user) {
    List<Change> changes = new ArrayList<>(endRequestsBy(user));
    SocialGraph.Followees followees = graph.followees(graph.id(user), 0, Integer.MAX_VALUE);
    for (int i = 0; i < followees.ids().length; i++) {
      String followee = graph.name(followees.ids()[i]);
      if (locks.isLocked(followee)
          || followees.since()[i] < locks.changedAt(followee)
          || locks.isApproved(user, followee)) {
        changes.addAll(end(user, followee));
      }
    }
    return changes;
  }
}
