package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.accounts.AccountRules;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.messages.Talks;
import parley.timelineservice.state.values.Change;

/**
 * Moves the marks of how far a user has read, in her account and in a talk. For the replica's loop.
 */
public record ReadMarking(Users users, AccountRules accounts, Talks talks) {
  public Rule of(Command.MarkRead read, Context at) {
    return Rule.of(
        () -> require(users.has(read.name()), Outcome.INVALID_USER),
        () -> {
          int user = users.id(read.name());
          long before = talks.readIndex(user, read.talk());
          long after = Math.min(read.talkIndex(), at.index());
          boolean movesSeat = before != Talks.NO_SEAT && after > before;
          return join(
              accounts.update(read.name(), account -> account.after(read, at.index()), at),
              movesSeat ? List.of(new Change.SeatStands(user, read.talk(), after)) : List.of());
        });
  }
}
