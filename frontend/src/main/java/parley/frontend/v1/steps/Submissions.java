package parley.frontend.v1.steps;

import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.OutcomeListener;
import parley.log.Command;

/** Sends commands whose size no setting bounds: links, settings, reports and sign-ups. */
public final class Submissions {
  private Submissions() {}

  /**
   * Sends a command in the caller's name. Ends the call if the command is too large for the log.
   *
   * @param field the field of the request that makes the command large
   */
  public static void submitIfFits(
      FrontendServices services,
      UnaryCall<?, ?> call,
      String field,
      Command command,
      OutcomeListener listener) {
    try {
      services.checkFits(field, call.caller(), command);
      services.submit(call, List.of(command), listener);
    } catch (InvalidInput e) {
      CallError.invalid(e).end(call);
    }
  }
}
