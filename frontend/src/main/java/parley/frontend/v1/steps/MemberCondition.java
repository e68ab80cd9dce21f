package parley.frontend.v1.steps;

import java.util.Optional;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Write;
import parley.log.Standing;
import parley.proto.store.Expected;
import parley.proto.store.Profile;
import parley.proto.v1.User;

/**
 * The state of a user that an administrator saw when deciding. A write under this condition also
 * records the user's state for the audit log. Immutable.
 *
 * @param state {@code STATE_UNSPECIFIED} for any
 * @param staff empty for any
 */
public record MemberCondition(User.State state, Optional<Boolean> staff) {
  public MemberCondition {
    if (state == User.State.UNRECOGNIZED) {
      throw new InvalidInput("if_state", "if_state is unknown: use a value of User.State");
    }
  }

  /** Creates a condition that ignores the staff role. */
  public MemberCondition(User.State state) {
    this(state, Optional.empty());
  }

  /** Returns whether every user meets this condition. */
  public boolean isNone() {
    return state == User.State.STATE_UNSPECIFIED && staff.isEmpty();
  }

  /** Sends a write if the user meets this condition, and fails otherwise. */
  public CommandResult submit(Call call, NamedUser user, Write write) {
    return submit(call, user, write, Expected.State.STATE_UNSPECIFIED).orElseThrow();
  }

  /** Does the same, but returns empty instead of failing if the user has the write's goal. */
  public Optional<CommandResult> submit(
      Call call, NamedUser user, Write write, Expected.State goal) {
    while (true) {
      Optional<CommandResult> result = submitOnce(call, user, write, goal);
      if (result.filter(CommandResult::isConflict).isEmpty()) {
        return result;
      }
    }
  }

  /** Does the same, but returns a conflict to a caller who must build the write again. */
  public Optional<CommandResult> submitOnce(
      Call call, NamedUser user, Write write, Expected.State goal) {
    if (!call.caller().administers()) {
      if (!isNone()) {
        throw CallError.notAdministrator(call.caller());
      }
      return Optional.of(call.submit(write));
    }
    call.sync();
    Expected.Member present =
        call.profile(call.reader(), user.name(), "")
            .map(MemberCondition::read)
            .orElseThrow(() -> CallError.noUser(user));
    if (state != User.State.STATE_UNSPECIFIED && state.getNumber() != present.getStateValue()) {
      return refuse(
          present, goal, "if_state", "'%s' is now %s".formatted(user.name(), present.getState()));
    }
    if (staff.isPresent() && staff.get() != present.getStaff()) {
      String now = present.getStaff() ? "now staff" : "no longer staff";
      return refuse(present, goal, "if_staff", "'%s' is %s".formatted(user.name(), now));
    }
    return Optional.of(
        call.submit(write.expecting(Expected.newBuilder().setMember(present).build())));
  }

  private static Optional<CommandResult> refuse(
      Expected.Member present, Expected.State goal, String field, String whatIsTrue) {
    if (present.getState() != goal) {
      throw CallError.stateChanged(field, whatIsTrue);
    }
    return Optional.empty();
  }

  private static Expected.Member read(Profile user) {
    return Expected.Member.newBuilder()
        .setState(
            Standing.of(user.getStandingValue())
                .state(user.getWasMember(), user.getMembershipEnded(), user.getDeletionPending()))
        .setStaff(user.getStaff())
        .setWorkingLinks(user.getWorkingLinks())
        .build();
  }
}
