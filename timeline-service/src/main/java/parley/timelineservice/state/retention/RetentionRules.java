package parley.timelineservice.state.retention;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.RetentionPolicy;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;

/** The rules for retention and its clock. For the replica's loop. */
public record RetentionRules(Retention retention) {
  /** A new rule examines the log from its start, because the old one may have been shorter. */
  public Rule of(Command.SetRetention set, Context at) {
    boolean isOn = set.days() != 0;
    return Rule.of(
        () ->
            set.replaces() != retention.ruleOf(at.group()).index()
                    || set.tick() != retention.clock().last().tick()
                ? Outcome.OUT_OF_SEQUENCE
                : require(
                    set.replaces() != 0 || retention.rules() < RetentionPolicy.RULES_MAX,
                    Outcome.TOO_MANY),
        () -> join(isOn ? at.inForce() : List.of(), ended(retention.endingWith(at.group(), isOn))));
  }

  /** The clock's first command stays in force, because it tells when the clock has started. */
  public Rule of(Command.SetRetentionClock set, Context at) {
    return Rule.of(
        () ->
            require(
                (retention.rules() > 0 || retention.hasDeletions())
                    && set.replaces() == retention.clock().index(),
                Outcome.OUT_OF_SEQUENCE),
        () ->
            join(
                at.inForce(),
                ended(set.replaces() == retention.start().index() ? 0 : set.replaces())));
  }

  public Rule of(Command.MarkExpired mark, Context at) {
    boolean isOfPins = mark.rule() == Command.MarkExpired.UNPINNED;
    return Rule.of(
        () ->
            require(
                isOfPins || retention.ruleAt(mark.rule()).index() != 0, Outcome.OUT_OF_SEQUENCE),
        () -> join(isOfPins ? List.of() : at.inForce(), ended(retention.endingWith(mark))));
  }
}
