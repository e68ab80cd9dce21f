package parley.frontend.v1.steps;

import parley.frontend.call.Destination;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.Denial;
import parley.frontend.replicas.OutcomeListener;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Precondition;

/**
 * Sends the single commands that carry a text, so that all of them count as posts in their author's
 * share. Owned by the loop.
 */
public final class PostSender {
  /** The limit for commands under way, including those whose clients have given up. */
  public static final int UNDER_WAY_MAX = 10_000;

  private int underWay;

  /** Sends the command of a request with a field {@code text}, and waits for its outcome. */
  public CommandResult submit(Call call, Destination to, Command command) {
    call.services().checkFits("text", call.caller(), to, command);
    return call.outcomes(
            1, listener -> send(call.unary(), to, command, Precondition.ANY_DEFAULTS, listener))
        .get(0);
  }

  /**
   * Sends a command in the caller's name. Ends the call instead if a limit is reached, or if the
   * post meets a {@link Denial}.
   *
   * @param defaults see {@link Precondition#defaults}
   */
  public void send(
      UnaryCall<?, ?> call,
      Destination to,
      Command command,
      long defaults,
      OutcomeListener listener) {
    if (!call.isPending()) {
      return;
    }
    FrontendServices services = call.services();
    if (underWay == UNDER_WAY_MAX) {
      call.fail(OpenCalls.TOO_MANY);
      return;
    }
    long waitMs = services.fairRateLimit().postWaitMs(command.user(), call.address());
    if (waitMs > 0) {
      ApiError refusal = services.fairRateLimit().postRefusal(waitMs);
      call.fail(refusal);
      return;
    }
    services.fairRateLimit().takePost(command.user(), call.address());

    OutcomeListener counted =
        new OutcomeListener() {
          @Override
          public void onOutcome(Command sent, Outcome outcome, long index) {
            underWay--;
            listener.onOutcome(sent, outcome, index);
          }

          @Override
          public void onDenied(Command sent, Denial why) {
            underWay--;
            call.fail(PostingRights.refusal("", why));
          }
        };
    CommandLane lane = services.commands(call.caller(), call.host(), to, 0, defaults, counted);
    underWay++;
    call.onGone(() -> underWay -= call.withdraw(lane));
    lane.ownedBy(call).add(command);
  }
}
