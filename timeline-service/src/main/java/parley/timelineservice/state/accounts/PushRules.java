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
import parley.timelineservice.state.members.Users;

/** The rules for push subscriptions, which end with their tokens. For the replica's loop. */
public record PushRules(Users users, Accounts accounts, Phones phones) {
  public Rule of(Command.SetPush set, Context at) {
    long present = phones.indexOf(set.name(), set.tokenId());
    return Rule.of(
        () -> judge(set, present),
        () -> join(set.isEnd() ? List.of() : at.inForce(), erased(present)));
  }

  private Outcome judge(Command.SetPush set, long present) {
    if (!users.has(set.name())) {
      return Outcome.INVALID_USER;
    }
    if (!accounts.of(set.name()).hasToken(set.tokenId())
        || set.replaces() != 0 && set.replaces() != present) {
      return Outcome.NO_SUCH_TOKEN;
    }
    return require(!set.isEnd() || present != 0, Outcome.NOT_FOLLOWING);
  }

  public Rule of(Command.MarkPushed mark, Context at) {
    return Rule.of(
        () -> Outcome.DONE,
        () ->
            mark.index() > phones.pushedIndex()
                ? join(at.inForce(), ended(phones.markIndex()))
                : List.of());
  }

  public Rule of(Command.SetPushKey set, Context at) {
    return Rule.of(
        () -> require(phones.isReplacedBy(set), Outcome.ALREADY_POSTED),
        () -> join(at.inForce(), erased(phones.keyIndex())));
  }
}
