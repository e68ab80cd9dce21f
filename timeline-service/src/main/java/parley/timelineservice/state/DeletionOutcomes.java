package parley.timelineservice.state;

import java.util.Optional;
import parley.log.Command.SetDeletion;
import parley.log.Command.SetDeletion.Step;
import parley.log.Entry;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.PendingDeletion;
import parley.log.Standing;

/** Judges one step of a {@link PendingDeletion}. {@link Permissions} has allowed the entry. */
final class DeletionOutcomes {
  private final SocialGraph graph;
  private final Retention retention;
  private final Entry entry;
  private final String name;
  private final boolean administers;
  private final Optional<PendingDeletion> pending;

  DeletionOutcomes(SocialGraph graph, Entry entry) {
    this.graph = graph;
    this.entry = entry;
    retention = graph.community().retention();
    name = PendingDeletion.nameIn(entry);
    administers = graph.community().administers(entry.deed().by());
    pending = retention.deletionOf(name);
  }

  Outcome judge(SetDeletion set) {
    if (entry.deed().isNone() && set.step() != Step.ERASE) {
      return Outcome.NOT_PROVEN;
    }
    Outcome ofTarget = entry.group().isNone() ? ofUser() : ofGroup();
    if (ofTarget != Outcome.DONE) {
      return ofTarget;
    }
    if (retention.isErasing(name)) {
      Outcome gone = entry.group().isNone() ? Outcome.INVALID_USER : Outcome.NO_SUCH_GROUP;
      return set.step() == Step.ERASE ? Outcome.ALREADY_FOLLOWING : gone;
    }
    return set.step() == Step.WAIT
        ? begin(set)
        : pending.map(this::end).orElse(Outcome.NOT_FOLLOWING);
  }

  /** A waiting user's name is free after a deletion, so a late erasure could hit its next user. */
  private Outcome ofUser() {
    return graph.id(name) == SocialGraph.UNKNOWN
            || graph.community().standing(name) == Standing.WAITING
        ? Outcome.INVALID_USER
        : Outcome.DONE;
  }

  private Outcome ofGroup() {
    Groups groups = graph.groups();
    int id = entry.group().id();
    if (groups.findEvenHidden(id).filter(group -> group.ref().equals(entry.group())).isEmpty()) {
      return Outcome.NO_SUCH_GROUP;
    }
    if (entry.deed().isNone()
        || administers
        || groups.withHidden(graph.id(entry.sender()), id).role() == GroupRole.MANAGER) {
      return Outcome.DONE;
    }
    return pending.isPresent() ? Outcome.NO_SUCH_GROUP : Outcome.NOT_MANAGER;
  }

  /** An administrator's deletion replaces a manager's, which the managers could undo. */
  private Outcome begin(SetDeletion set) {
    if (name.equals(entry.sender())) {
      return Outcome.INVALID_USER;
    }
    if (pending.filter(earlier -> earlier.isByAdministrator() || !administers).isPresent()) {
      return Outcome.ALREADY_FOLLOWING;
    }
    return set.tick() == retention.clock().last().tick() && set.byAdministrator() == administers
        ? Outcome.DONE
        : Outcome.OUT_OF_SEQUENCE;
  }

  private Outcome end(PendingDeletion deletion) {
    if (entry.deed().isNone()) {
      return deletion.isDue(retention.clock()) ? Outcome.DONE : Outcome.OUT_OF_SEQUENCE;
    }
    return administers || !deletion.isByAdministrator() ? Outcome.DONE : Outcome.NOT_PROVEN;
  }
}
