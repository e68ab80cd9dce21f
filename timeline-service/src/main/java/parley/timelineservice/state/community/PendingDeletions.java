package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import java.util.Optional;
import parley.log.Entry;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.log.Outcome;
import parley.log.PendingDeletion;
import parley.log.RetentionCommands.SetDeletion;
import parley.log.RetentionCommands.SetDeletion.Step;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.groups.Groups;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/**
 * Begins, undoes or confirms a {@link PendingDeletion}. Meanwhile its user is suspended, or its
 * group is hidden. For the replica's loop.
 *
 * <p>The step ERASE makes a deletion final. The worker may send it only after seven days of ticks,
 * and no undo is accepted afterwards. So a race has one winner ({@code PendingDeletionTest}).
 */
public record PendingDeletions(Community community, DomainRules rules) {
  /** Registers the effect of a step that stays in force. */
  public PendingDeletions {
    community
        .inForce()
        .on(
            SetDeletion.class,
            (set, at) ->
                new Effect(
                    set.step() == Step.ERASE
                        ? community
                            .retention()
                            .beginErasure(at.index(), PendingDeletion.nameIn(at.entry()))
                        : begin(community, new PendingDeletion(at.index(), at.entry()))));
  }

  private static Runnable begin(Community community, PendingDeletion deletion) {
    Runnable end = community.retention().begin(deletion);
    String name = deletion.name();
    GroupRef group = deletion.entry().group();
    if (!group.isNone()) {
      community.groups().setHidden(group.id(), true);
      return () -> {
        end.run();
        community
            .groups()
            .setHidden(group.id(), community.retention().deletionOf(name).isPresent());
      };
    }
    community.standings().beginDeletion(name, deletion.entry().deed().rule(), deletion.index());
    return () -> {
      end.run();
      community.standings().endDeletion(name);
    };
  }

  public Rule of(SetDeletion set, Context at) {
    String name = PendingDeletion.nameIn(at.entry());
    return Rule.of(
        () -> judge(set, name, at.entry()),
        () ->
            switch (set.step()) {
              case WAIT ->
                  join(at.inForce(), at.group().isNone() ? lockedOut(name, at) : hidden(at));
              case UNDO -> ended(community.retention().endingWithDeletion(name));
              case ERASE -> at.inForce();
            });
  }

  private Outcome judge(SetDeletion set, String name, Entry entry) {
    if (entry.deed().isNone() && set.step() != Step.ERASE) {
      return Outcome.NOT_PROVEN;
    }
    Outcome ofTarget = entry.group().isNone() ? ofUser(name) : ofGroup(entry);
    if (ofTarget != Outcome.DONE) {
      return ofTarget;
    }
    if (community.retention().isErasing(name)) {
      Outcome gone = entry.group().isNone() ? Outcome.INVALID_USER : Outcome.NO_SUCH_GROUP;
      return set.step() == Step.ERASE ? Outcome.ALREADY_FOLLOWING : gone;
    }
    return set.step() == Step.WAIT
        ? judgeBeginning(set, name, entry)
        : pending(name).map(deletion -> judgeEnd(deletion, entry)).orElse(Outcome.NOT_FOLLOWING);
  }

  /** An applicant's name is free after a deletion, so a late erasure could hit its next user. */
  private Outcome ofUser(String name) {
    return community
        .users()
        .require(name, !community.standings().isApplicant(name), Outcome.INVALID_USER);
  }

  private Outcome ofGroup(Entry entry) {
    Groups groups = community.groups();
    int id = entry.group().id();
    if (groups.findEvenHidden(id).filter(group -> group.ref().equals(entry.group())).isEmpty()) {
      return Outcome.NO_SUCH_GROUP;
    }
    if (entry.deed().isNone()
        || administers(entry)
        || groups.withHidden(community.users().id(entry.sender()), id).role()
            == GroupRole.MANAGER) {
      return Outcome.DONE;
    }
    return pending(entry.group().name()).isPresent() ? Outcome.NO_SUCH_GROUP : Outcome.NOT_MANAGER;
  }

  /** An administrator's deletion replaces a manager's, which the managers could undo. */
  private Outcome judgeBeginning(SetDeletion set, String name, Entry entry) {
    if (name.equals(entry.sender())) {
      return Outcome.INVALID_USER;
    }
    if (pending(name).filter(it -> it.isByAdministrator() || !administers(entry)).isPresent()) {
      return Outcome.ALREADY_FOLLOWING;
    }
    return require(
        set.tick() == community.retention().clock().last().tick()
            && set.byAdministrator() == administers(entry),
        Outcome.OUT_OF_SEQUENCE);
  }

  private Outcome judgeEnd(PendingDeletion deletion, Entry entry) {
    return entry.deed().isNone()
        ? require(deletion.isDue(community.retention().clock()), Outcome.OUT_OF_SEQUENCE)
        : require(administers(entry) || !deletion.isByAdministrator(), Outcome.NOT_PROVEN);
  }

  private Optional<PendingDeletion> pending(String name) {
    return community.retention().deletionOf(name);
  }

  private boolean administers(Entry entry) {
    return community.standings().administers(entry.deed().by());
  }

  private List<Change> lockedOut(String user, Context at) {
    return join(
        rules.accounts().update(user, Account::withoutTokens, at),
        rules.invitations().withoutAllOf(user));
  }

  private List<Change> hidden(Context at) {
    String group = at.group().name();
    return join(
        ended(pending(group).map(PendingDeletion::index).orElse(0L)),
        rules.invitations().withoutThoseOfStaff(group, one -> one.admitsTo(at.group()), at));
  }
}
