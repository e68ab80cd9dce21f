package parley.timelineservice.state.posts;

import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.accounts.Accounts;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Writers;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.values.Change;

/** The rules for likes, boosts, bookmarks and polls. For the replica's loop. */
public record ReactionRules(Users users, Accounts accounts, Writers keys, Removable removable) {
  public Rule of(Command.React react, Context at) {
    return once(
        react,
        at,
        Rule.of(
            () -> judge(react, at),
            () -> react.isEnd() ? List.of(new Change.TextRemoved(react.ends())) : List.of()));
  }

  private Outcome judge(Command.React react, Context at) {
    int user = users.id(react.name());
    if (user == Users.UNKNOWN || !react.isEnd() && !users.has(react.author())) {
      return Outcome.INVALID_USER;
    }
    if (!removable.has(react.isEnd() ? react.ends() : react.index(), at)) {
      return Outcome.NO_SUCH_POST;
    }
    return react.isEnd() ? Outcome.DONE : keys.judge(user, react.key());
  }

  public Rule of(Command.Vote vote, Context at) {
    return once(vote, at, Rule.of(() -> judge(vote, at)));
  }

  /**
   * The frontend rules out an earlier vote up to {@code checkedIndex}, and the keys of reactions
   * rule out one after it. The key comes before the end, so that a late retry learns that it
   * counted.
   */
  private Outcome judge(Command.Vote vote, Context at) {
    if (!accounts.isProtected(vote.name())) {
      return users.require(vote.name(), false, Outcome.NOT_PROVEN);
    }
    if (!users.has(vote.author()) || !removable.has(vote.index(), at)) {
      return Outcome.NO_SUCH_POST;
    }
    Outcome byKey = keys.judge(users.id(vote.name()), vote.key());
    if (byKey != Outcome.DONE) {
      return byKey;
    }
    return vote.timeMs() >= vote.endsMs()
        ? Outcome.POLL_ENDED
        : require(!keys.mayHaveForgottenAfter(vote.checkedIndex()), Outcome.OUT_OF_SEQUENCE);
  }

  public Rule of(Command.EndPoll end, Context at) {
    return once(
        end,
        at,
        Rule.of(() ->
            users.has(end.author()) && removable.has(end.index(), at)
                ? keys.judge(users.id(end.author()), end.key())
                : Outcome.NO_SUCH_POST));
  }

  private Rule once(Command.Once command, Context at, Rule rule) {
    return command.takesKey()
        ? rule.thenTally(() -> keys.take(users.id(command.user()), command.key(), at.index()))
        : rule;
  }
}
