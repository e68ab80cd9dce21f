package parley.timelineservice.state.moderation;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erasedWithPictures;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.WriteRule;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.members.MemberRules;
import parley.timelineservice.state.values.Change;
import parley.timelineservice.state.values.Mutes;

/**
 * The rules for mutes, reports and closed threads. A block also ends follows, see {@code Blocking}.
 * For the replica's loop.
 */
public record ModerationRules(
    MemberRules members, MuteLists mutes, Reports reports, ClosedThreads threads) {
  static final int REPORTS_EACH_MAX = 20;

  public Rule of(Command.Mute mute) {
    int user = members.users().id(mute.name());
    int other = members.users().id(mute.muted());
    long end = mutes.of(user).end(other);
    return Rule.of(
        () -> {
          if (!members.areTwo(mute.name(), mute.muted())) {
            return Outcome.INVALID_USER;
          }
          return mute.off()
              ? require(end != Mutes.NOT_MUTED, Outcome.NOT_FOLLOWING)
              : require(end != mute.untilMs(), Outcome.ALREADY_FOLLOWING);
        },
        () ->
            join(
                end == Mutes.NOT_MUTED ? List.of() : List.of(new Change.Unmuted(user, other)),
                mute.off() ? List.of() : List.of(new Change.Muted(user, other, mute.untilMs()))));
  }

  /** A blocked user may report the other one. Otherwise the first to block would be safe. */
  public Rule of(Command.Report report, Context at) {
    return Rule.of(
        () ->
            members.areTwo(report.name(), report.about())
                ? require(reports.by(report.name()).size() < REPORTS_EACH_MAX, Outcome.TOO_MANY)
                : Outcome.INVALID_USER,
        at::inForce);
  }

  public Rule of(Command.CloseReport close, Context at) {
    return Rule.of(
        () -> require(reports.isOpenFor(at.deed().by(), close.index()), Outcome.NO_SUCH_POST),
        () -> erasedWithPictures(close.index()));
  }

  public Rule of(Command.CloseThread close, Context at) {
    ClosedThreads.Closure last =
        threads.closure(close.index()).orElse(new ClosedThreads.Closure(0, ""));
    return Rule.of(
        () -> judge(close, at.entry().sender(), last.by()),
        () -> join(close.closed() ? at.inForce() : List.of(), ended(last.index())));
  }

  private static Outcome judge(Command.CloseThread close, String sender, String closedBy) {
    if (close.closed()) {
      // Another moderator's closure replaces the author's own, which the author could undo.
      return require(
          closedBy.isEmpty() || closedBy.equals(close.author()) && !closedBy.equals(sender),
          Outcome.ALREADY_FOLLOWING);
    }
    return closedBy.isEmpty()
        ? Outcome.ALREADY_FOLLOWING
        : require(
            WriteRule.mayModerateThread(sender, close.author(), closedBy), Outcome.INVALID_USER);
  }
}
