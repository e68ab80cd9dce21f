package parley.frontend.v1.steps;

import java.util.function.Function;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.OpenCalls;
import parley.frontend.call.UnaryCall;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommandLane;
import parley.frontend.replicas.OutcomeListener;
import parley.log.Command;

/**
 * Sends the single commands that carry a text, so that all of them count as posts in their author's
 * share. Owned by the loop.
 */
public final class PostSender {
  /** The limit for commands under way, including those whose clients have given up. */
  public static final int UNDER_WAY_MAX = 10_000;

  private final FrontendServices services;
  private int underWay;

  public PostSender(FrontendServices services) {
    this.services = services;
  }

  /** Sends a command in the caller's name. Ends the call instead if a limit is reached. */
  public void send(UnaryCall<?, ?> call, Command command, OutcomeListener listener) {
    send(
        call, command, counted -> services.commands(call.caller(), call.host(), counted), listener);
  }

  /** Sends the command of a request with a field {@code text}, and waits for its outcome. */
  public CommandResult submit(Call call, Command command) {
    services.checkFits("text", call.caller(), command);
    return call.outcomes(1, listener -> send(call.unary(), command, listener)).get(0);
  }

  /** Sends a post that is an announcement. */
  public void announce(UnaryCall<?, ?> call, Command.Post post, OutcomeListener listener) {
    send(
        call,
        post,
        counted -> services.announcements(call.caller(), call.host(), counted),
        listener);
  }

  private void send(
      UnaryCall<?, ?> call,
      Command command,
      Function<OutcomeListener, CommandLane> lanes,
      OutcomeListener listener) {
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
    underWay++;
    CommandLane lane =
        lanes.apply(
            (sent, outcome, index) -> {
              underWay--;
              listener.onOutcome(sent, outcome, index);
            });
    lane.add(command);
    call.onGone(() -> underWay -= lane.withdraw());
  }
}
