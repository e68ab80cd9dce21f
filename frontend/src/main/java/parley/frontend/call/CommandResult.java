package parley.frontend.call;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.OutcomeListener;
import parley.frontend.replicas.Verdict;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.v1.ErrorReason;

/**
 * Says what has become of one command of a {@link Write}, and explains a refusal. Immutable.
 *
 * @param caller as of the result
 * @param index see {@link OutcomeListener#onOutcome}
 */
public record CommandResult(
    Principal caller, Destination to, Command command, Verdict verdict, long index) {
  /** What a stored {@link Outcome} means to the sender. */
  public enum Kind {
    DONE,
    /** The state was already as the command wants it. */
    UNCHANGED,
    /** An earlier copy of the command has taken effect. */
    DUPLICATE,
    /** Something that the sender has read has changed since. Read again, and decide again. */
    CONFLICT,
    /** The verdict gives the reason. */
    REFUSED
  }

  public Kind kind() {
    if (verdict instanceof Denial) {
      return Kind.REFUSED;
    }
    return switch (outcome()) {
      case DONE -> Kind.DONE;
      case ALREADY_FOLLOWING, NOT_FOLLOWING -> Kind.UNCHANGED;
      case ALREADY_POSTED -> Kind.DUPLICATE;
      case OUT_OF_SEQUENCE -> Kind.CONFLICT;
      case NO_SUCH_TOKEN -> command instanceof Command.SetPush ? Kind.CONFLICT : Kind.REFUSED;
      default -> Kind.REFUSED;
    };
  }

  public boolean isDone() {
    return kind() == Kind.DONE;
  }

  public boolean isConflict() {
    return kind() == Kind.CONFLICT;
  }

  /** Returns whether the command has its effect, now or from before. */
  public boolean succeeded() {
    return kind() != Kind.REFUSED && !isConflict();
  }

  /** Returns whether the command was refused for one of these reasons. */
  public boolean is(Outcome... reasons) {
    return verdict instanceof Verdict.Decided it && List.of(reasons).contains(it.outcome());
  }

  /** Returns the stored outcome. Throws the error of a denied post or edit, which has none. */
  public Outcome outcome() {
    if (verdict instanceof Verdict.Decided decided) {
      return decided.outcome();
    }
    throw error();
  }

  /** Throws the error if the command was refused for one of these reasons. */
  public CommandResult failWith(ApiError error, Outcome... reasons) {
    if (is(reasons)) {
      throw error;
    }
    return this;
  }

  /** Throws the error for a result of this kind. */
  public CommandResult failWith(ApiError error, Kind kind) {
    if (kind() == kind) {
      throw error;
    }
    return this;
  }

  /** Throws if the log has not accepted the caller as an administrator. */
  public CommandResult asAdministrator() {
    return failWith(ApiError.of(Refusals.notAdministrator(caller)), Outcome.NOT_PROVEN);
  }

  /**
   * Throws unless the command has succeeded or its refusal is harmless. Returns whether it is done.
   */
  public boolean check(Outcome... harmless) {
    if (!succeeded() && !is(harmless)) {
      throw error();
    }
    return isDone();
  }

  /** Does the same, but returns false after a conflict. */
  public boolean checkOrConflict(Outcome... harmless) {
    return !isConflict() && check(harmless);
  }

  /** Explains the refusals that any command can meet. For others, it reports a bug. */
  public ApiError error() {
    if (verdict instanceof Denial denial) {
      return AudienceErrors.of("", denial);
    }
    if (is(Outcome.NOT_STAFF) && command instanceof Command.Post) {
      return Refusals.postReserved();
    }
    return switch (outcome()) {
      case NOT_PROVEN -> ApiError.of(caller.refusal(command.user()));
      case NO_SUCH_GROUP -> AudienceErrors.noGroup("group", to.group().name());
      case NOT_IN_GROUP -> AudienceErrors.notAdmitted(to.group());
      case NOT_MANAGER -> AudienceErrors.notManager(to.group());
      default ->
          new ApiError(
              ErrorReason.INTERNAL_ERROR,
              "the hosts have answered {}, which this host does not expect here: tell an operator",
              outcome());
    };
  }

  /** Returns a listener that passes on this many results at once. */
  public static Consumer<CommandResult> collect(int count, Consumer<List<CommandResult>> then) {
    List<CommandResult> all = new ArrayList<>();
    if (count == 0) {
      then.accept(all);
    }
    return result -> {
      all.add(result);
      if (all.size() == count) {
        then.accept(all);
      }
    };
  }
}
