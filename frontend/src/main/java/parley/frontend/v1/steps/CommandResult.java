package parley.frontend.v1.steps;

import java.util.List;
import java.util.Optional;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Outcome;

/**
 * A command with its outcome: see {@link OutcomeListener#onOutcome}.
 *
 * @param caller as of the outcome
 */
public record CommandResult(Principal caller, Command command, Outcome outcome, long index) {
  /** Returns whether something that the command names may have changed since it was read. */
  boolean isConflict() {
    return outcome == Outcome.OUT_OF_SEQUENCE || outcome == Outcome.NO_SUCH_TOKEN;
  }

  /** Throws the error if the command has one of these outcomes. */
  public CommandResult failWith(ApiError error, Outcome... outcomes) {
    if (List.of(outcomes).contains(outcome)) {
      throw error;
    }
    return this;
  }

  /** Throws if the group is gone, or the caller lacks the role in it. */
  public CommandResult in(GroupRef group) {
    Optional<ApiError> refusal = GroupAccess.refusal(group, outcome);
    if (refusal.isPresent()) {
      throw refusal.get();
    }
    return this;
  }

  /** Throws if the log has not accepted the caller as an administrator. */
  public CommandResult asAdministrator() {
    return failWith(CallError.notAdministrator(caller), Outcome.NOT_PROVEN);
  }

  /**
   * Throws unless the command took effect or has a harmless outcome. Returns whether it took
   * effect.
   */
  public boolean check(Outcome... harmless) {
    if (outcome == Outcome.DONE || List.of(harmless).contains(outcome)) {
      return outcome == Outcome.DONE;
    }
    throw outcome == Outcome.NOT_PROVEN
        ? CallError.mayNotActAs(caller, command.user())
        : CallError.unexpected(outcome);
  }
}
