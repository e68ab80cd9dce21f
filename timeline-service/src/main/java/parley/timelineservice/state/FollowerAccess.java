package parley.timelineservice.state;

import java.util.ArrayList;
import java.util.List;
import parley.log.Command;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.InGroup;
import parley.log.Outcome;
import parley.log.ReadRule;
import parley.log.WriteRule;

/** Decides who takes part in followers-only threads, as of now. Any thread may call it. */
record FollowerAccess(SocialGraph graph) {
  /** See {@link ReadRule.Facts#readsThreadsAfter}. */
  long readsThreadsAfter(int reader, int owner) {
    if (!mayTakePart(reader)) {
      return ReadRule.NO_THREADS;
    }
    if (reader == owner
        || graph.community().locks().isApproved(graph.name(reader), graph.name(owner))) {
      return 0;
    }
    long since = graph.followsSince(reader, owner);
    return since == 0 ? ReadRule.NO_THREADS : since;
  }

  private boolean mayTakePart(int user) {
    return graph.packedAccount(user).isProtected()
        && graph.community().standing(graph.name(user)).isMember();
  }

  /** Returns the audiences that include a reader, of the accounts that were ever locked. */
  List<GroupRef> audiencesOf(int reader) {
    List<GroupRef> audiences = new ArrayList<>();
    if (!graph.community().locks().isUnused() && mayTakePart(reader)) {
      addIfEverLocked(reader, audiences);
      for (int followee : graph.followees(reader, 0, Integer.MAX_VALUE).ids()) {
        addIfEverLocked(followee, audiences);
      }
    }
    return audiences;
  }

  private void addIfEverLocked(int user, List<GroupRef> audiences) {
    String name = graph.name(user);
    if (graph.community().locks().changedAt(name) != 0) {
      audiences.add(GroupRef.followers(user, name));
    }
  }

  /** Judges an entry for followers, which {@link Permissions} has allowed. */
  Outcome judge(Entry entry, InGroup need) {
    GroupRef audience = entry.group();
    Command command = entry.command();
    if (audience.id() < 0 || graph.idEver(audience.followersOf()) != audience.id()) {
      return Outcome.NO_SUCH_GROUP;
    }
    if (need == InGroup.NEEDS_AUTHOR_OR_MANAGER) {
      // Authors delete their replies even after they have lost access.
      return entry.deed().isNone() || graph.community().administers(entry.sender())
          ? Outcome.DONE
          : Outcome.NOT_PROVEN;
    }
    boolean isPossible = need == InGroup.NEEDS_WRITER || need == InGroup.NEEDS_MEMBER;
    if (!isPossible || !entry.deed().isNone()) {
      return Outcome.NOT_PROVEN;
    }
    int sender = graph.id(command.user());
    if (audience.thread() == 0) {
      return entry.isPost() && sender == audience.id()
          ? WriteRule.toOwnFollowers(graph.community().locks().isLocked(command.user()))
          : Outcome.NOT_IN_GROUP;
    }
    return readsThreadsAfter(sender, audience.id()) < audience.thread()
        ? Outcome.DONE
        : Outcome.NOT_IN_GROUP;
  }
}
