package parley.frontend.v1.community;

import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignOutEverybodyRequest;
import parley.proto.v1.SignOutEverybodyResponse;

/**
 * Answers SignOutEverybody. It writes the audit entry, and {@link RestoreWorker} ends the tokens.
 */
public record SignOutEverybodyMethod() {
  public static final List<Rpc<SignOutEverybodyMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSignOutEverybodyMethod(),
                  "POST /v1/restore/sign-out",
                  SignOutEverybodyMethod::begin)
              .allow(Audience.ADMINISTRATORS));

  private SignOutEverybodyResponse begin(Call call, SignOutEverybodyRequest request) {
    ApiError notRestored =
        new ApiError(
            ErrorReason.NOT_RESTORED, "the audit log has no restore; sign members out one by one");
    call.sync();
    long restore = call.ask(Queries.lastRestore()).getIndex();
    boolean changed =
        call.submit(new Command.SignOutEverybody(restore, 0, false))
            .asAdministrator()
            .failWith(notRestored, CommandResult.Kind.CONFLICT)
            .check();
    return SignOutEverybodyResponse.newBuilder().setChanged(changed).build();
  }
}
