package parley.frontend.v1.community;

import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Standing;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.ResetSecondFactorsRequest;
import parley.proto.v1.ResetSecondFactorsResponse;

/** Answers ResetSecondFactors. Its log entry is also the audit entry and the notification. */
public record ResetSecondFactorsMethod() {
  public static final List<Rpc<ResetSecondFactorsMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getResetSecondFactorsMethod(),
                  "DELETE /v1/users/{user}/second-factors",
                  ResetSecondFactorsMethod::reset)
              .allow(Audience.ADMINISTRATORS));

  private ResetSecondFactorsResponse reset(Call call, ResetSecondFactorsRequest request) {
    NamedUser user = call.user("user", request.getUser());
    if (call.caller().proves(user.name())) {
      throw new InvalidInput(
          "user",
          ErrorReason.SELF_NOT_ALLOWED,
          "you can't reset your own second factors: change them in Settings, or ask an operator");
    }
    call.sync();
    PrivateAccount account = call.account(user.name()).orElseThrow(() -> CallError.noUser(user));
    if (!account.hasSecondFactor()) {
      return ResetSecondFactorsResponse.getDefaultInstance();
    }
    // The log checks this too, but by then the mail is queued.
    if (call.caller() != Principal.OPERATOR
        && (account.standing() == Standing.ADMINISTRATOR
            || account.reply().getSecondFactors().getOperatorOnly())) {
      throw operatorsOnly(user);
    }
    new EmailRecords(call, user.name())
        .noteSecondFactorReset(account.reply().getSecondFactorsIndex());
    CommandResult sent = call.submit(new Command.RemoveSecondFactors(user.name(), 0));
    call.sync();
    if (sent.is(Outcome.NOT_PROVEN) && call.caller().administers()) {
      throw operatorsOnly(user);
    }
    boolean changed =
        sent.asAdministrator().failWith(CallError.noUser(user), Outcome.INVALID_USER).check();
    return ResetSecondFactorsResponse.newBuilder().setChanged(changed).build();
  }

  private static ApiError operatorsOnly(NamedUser user) {
    return new ApiError(
        ErrorReason.OPERATORS_ONLY,
        "only an operator can remove the second factors of a present or former administrator; on a"
            + " host: parley member {name} --remove-second-factor",
        user.name());
  }
}
