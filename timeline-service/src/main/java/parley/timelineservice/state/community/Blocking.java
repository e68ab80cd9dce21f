package parley.timelineservice.state.community;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.follows.FollowRules;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.moderation.Blocks;

/** Blocks a user, which ends the follows and requests between the two. For the replica's loop. */
public record Blocking(Blocks blocks, MemberRules members, FollowRules follows) {
  /** A blocked user may block the other one, too. Otherwise the first to block would be safe. */
  public Rule of(Command.Block block, Context at) {
    String user = block.name();
    String other = block.blocked();
    long since = blocks.since(user, other);
    return Rule.of(
        () -> {
          if (!members.areTwo(user, other)) {
            return Outcome.INVALID_USER;
          }
          return block.off()
              ? require(since != 0, Outcome.NOT_FOLLOWING)
              : require(since == 0, Outcome.ALREADY_FOLLOWING);
        },
        () ->
            block.off()
                ? ended(since)
                : join(at.inForce(), follows.end(user, other), follows.end(other, user)));
  }
}
