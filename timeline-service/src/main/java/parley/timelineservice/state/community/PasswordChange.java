package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.erasedWithPictures;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.RecordKind;
import parley.log.Standing;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.Change;

/**
 * Sets or removes a password, or links an account to single sign-on. The next owner of the name
 * afterwards must not inherit what needed the old proof. For the replica's loop.
 */
public record PasswordChange(Community community, DomainRules rules) {
  public Rule of(Command.SetPassword set, Context at) {
    return Rule.of(() -> judge(set), () -> changes(set, at)).sentBy(Senders.ANYBODY, set.hasLink());
  }

  /** An administrator keeps a password. Otherwise anybody could set one, and administer. */
  private Outcome judge(Command.SetPassword set) {
    String name = set.name();
    if (set.hasLink() && community.invitations().of(set).isEmpty()) {
      return Outcome.NOT_INVITED;
    }
    // Otherwise an undo could bring back an account that has another owner, or no groups.
    if (community.standings().isDeletionPending(name)) {
      return set.hasLink() ? Outcome.NOT_INVITED : Outcome.NOT_PROVEN;
    }
    if (community.accounts().linkedTo(set.identity()) != Users.UNKNOWN) {
      return Outcome.IDENTITY_TAKEN;
    }
    Account account = community.accounts().of(name);
    // A frontend may have verified the old password just before the account was linked.
    if (account.isLinked() && !set.hasLink() && !set.byOperator()) {
      return Outcome.ALREADY_LINKED;
    }
    if (set.checkedIndex() != 0
        && (!account.isProtected() || account.passwordIndex() > set.checkedIndex())) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    long factors = community.secondFactors().indexOf(name);
    if (factors != 0
        && (set.password().isEmpty() || !set.identity().isNone() && set.checkedIndex() < factors)) {
      return Outcome.NEEDS_SECOND_FACTOR;
    }
    boolean isAdministrator = community.standings().of(name) == Standing.ADMINISTRATOR;
    return community
        .users()
        .require(name, !isAdministrator || !set.password().isEmpty(), Outcome.NOT_PROVEN);
  }

  private List<Change> changes(Command.SetPassword set, Context at) {
    String name = set.name();
    int user = community.users().id(name);
    Standings standings = community.standings();
    Account before = community.accounts().of(user);
    Account after = before.withPassword(set.password(), set.identity(), at.index());
    List<Change> changes = new ArrayList<>();
    if (!after.isProtected()) {
      // Anybody can claim a name without a password, and would then read its groups.
      changes.addAll(community.groups().leaveAll(user));
      recordsOf(name, RecordKind.SCHEDULED_POST)
          .forEach(index -> changes.addAll(erasedWithPictures(index)));
      if (at.format() >= EntryCodec.SEASON_FORMAT) {
        Stream.of(RecordKind.ANSWER_NAME, RecordKind.SERIES, RecordKind.ABSENCES)
            .flatMap(kind -> recordsOf(name, kind))
            .forEach(index -> changes.addAll(erased(index)));
      }
      if (at.format() >= EntryCodec.SAFE_DEFAULTS_FORMAT && before.isProtected()) {
        // Their owner wrote these texts for herself.
        Stream.of(RecordKind.NOTE, RecordKind.FILTER, RecordKind.LIST)
            .flatMap(kind -> recordsOf(name, kind))
            .forEach(index -> changes.addAll(erased(index)));
      }
      changes.addAll(ended(standings.staffSince(name)));
    }
    if (before.isProtected() != after.isProtected()) {
      changes.addAll(rules.follows().endAccessOf(name));
    }
    changes.addAll(rules.accounts().replace(user, before, after, at));
    // The provider can never confirm an unlinked account, so its paused invitations end.
    boolean wasOnHold = rules.invitations().isOnHold(name, at);
    boolean losesLinks = wasOnHold || !after.isProtected() && standings.isStaff(name);
    changes.addAll(
        rules.invitations().without(name, one -> one.isFor(name) || losesLinks && one.isBy(name)));
    if (wasOnHold) {
      changes.addAll(erased(community.records().indexOf(name, RecordKind.SIGN_ON_HOLD, 0)));
    }
    if (before.isLinked()) {
      Stream.of(RecordKind.REFRESH_TOKEN, RecordKind.PROVISIONAL_REMOVAL)
          .flatMap(kind -> recordsOf(name, kind))
          .forEach(index -> changes.addAll(erased(index)));
    }
    if (after.isLinked()) {
      // A passkey would outlast the provider's decision that somebody has left.
      changes.addAll(rules.secondFactors().withoutFactors(name));
    }
    if (after.isLinked()
        && standings.of(name) == Standing.WAITING
        && at.format() < EntryCodec.SAFE_DEFAULTS_FORMAT) {
      changes.addAll(rules.members().withoutStanding(name));
    }
    return changes;
  }

  private Stream<Long> recordsOf(String user, RecordKind kind) {
    return community.records().of(user, kind.number()).stream().map(Records.Stored::index);
  }
}
