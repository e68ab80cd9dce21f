package parley.timelineservice.state.accounts;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;

/** The rules for passkeys and one-time codes. For the replica's loop. */
public record SecondFactorRules(
    Users users, Standings standings, Accounts accounts, SecondFactors factors) {
  public Rule of(Command.SetSecondFactors set, Context at) {
    return Rule.of(() -> judge(set), () -> join(at.inForce(), withoutFactors(set.name())));
  }

  private Outcome judge(Command.SetSecondFactors set) {
    if (!accounts.isProtected(set.name())) {
      return users.require(set.name(), false, Outcome.NOT_PROVEN);
    }
    if (accounts.packed(users.id(set.name())).isLinked()) {
      return Outcome.ALREADY_LINKED;
    }
    return require(set.replaces() == factors.indexOf(set.name()), Outcome.OUT_OF_SEQUENCE);
  }

  public Rule of(Command.UseSecondFactors use, Context at) {
    return Rule.of(
        () ->
            require(
                use.replaces() != 0 && use.replaces() == factors.indexOf(use.name()),
                Outcome.OUT_OF_SEQUENCE),
        () -> join(at.inForce(), withoutUse(factors.of(use.name()).orElseThrow())));
  }

  /** Whoever removes an administrator's factors could act in that name, also after a demotion. */
  public Rule of(Command.RemoveSecondFactors remove) {
    String name = remove.name();
    long present = factors.indexOf(name);
    return Rule.of(
            () ->
                present == 0
                    ? users.require(name, false, Outcome.NOT_FOLLOWING)
                    : require(
                        remove.replaces() == 0 || remove.replaces() == present,
                        Outcome.OUT_OF_SEQUENCE),
            () -> withoutFactors(name))
        .sentBy(
            Senders.ONLY_HOSTS, standings.isAdministrator(name) || factors.isOperatorOnly(name));
  }

  public Rule of(Command.SetChallengeKey set, Context at) {
    return Rule.of(
        () -> require(set.replaces() == factors.challengeKeyIndex(), Outcome.OUT_OF_SEQUENCE),
        () -> join(at.inForce(), erased(set.replaces())));
  }

  /** Returns the end of a user's second factors, if there are any. */
  public List<Change> withoutFactors(String user) {
    return factors
        .of(user)
        .map(own -> join(withoutUse(own), erased(own.set().index())))
        .orElse(List.of());
  }

  private static List<Change> withoutUse(SecondFactors.OfUser own) {
    return ended(own.use().map(Indexed::index).orElse(0L));
  }
}
