package parley.frontend.mastodon.request;

import static parley.frontend.mastodon.entities.Json.object;

import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.frontend.error.AppErrors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.mastodon.entities.Json;
import parley.frontend.web.Response;

/** Converts errors into the responses that Mastodon's apps expect. */
public final class ErrorResponses {
  /** Errors that tell people what to do differently. */
  private static final Set<Status.Code> FOR_PEOPLE =
      Set.of(
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ALREADY_EXISTS,
          Status.Code.FAILED_PRECONDITION);

  private static final Set<Status.Code> NOT_LET_IN =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);

  private ErrorResponses() {}

  /**
   * Converts an error for apps. They show its text with status 422 or 403, and offer to sign in
   * only with 401.
   */
  static Response of(AppRequest request, Throwable why, long nowMs) {
    Status status = Status.fromThrowable(why);
    if (FOR_PEOPLE.contains(status.getCode())) {
      return Response.error(
          422, status.getCode().name(), ErrorTexts.explain(why, request.language()), "");
    }
    if (status.getCode() == Status.Code.NOT_FOUND && request.isFromNobody(why)) {
      return Response.refusal(AppErrors.unauthenticated(status.getDescription()));
    }
    if (status.getCode() == Status.Code.NOT_FOUND && request.http().path().startsWith(Routes.API)) {
      return recordNotFound(status.getDescription());
    }
    if (NOT_LET_IN.contains(status.getCode())) {
      return Response.refusal(
          status
              .withDescription(ErrorTexts.explain(why, request.language()))
              .asRuntimeException(Status.trailersFromThrowable(why)));
    }
    Response refusal = Response.refusal(why);
    return refusal.status() == 429 ? limited(refusal, nowMs) : refusal;
  }

  /** Creates a 404 with Mastodon's words, by which apps tell an absent record from a failure. */
  public static Response recordNotFound(String reason) {
    return Response.json(
            object(
                "error",
                "Record not found",
                "error_description",
                reason,
                "code",
                Status.Code.NOT_FOUND.name()))
        .withStatus(404);
  }

  /**
   * Adds Mastodon's rate limit headers, without which programs end instead of waiting. Parley has
   * no quota for a period. After the pause, one request will succeed. Apps subtract the time of the
   * answer from that of the reset, so their own clocks do not matter.
   */
  private static Response limited(Response refusal, long nowMs) {
    long pauseS = Long.parseLong(refusal.headers().get("retry-after"));
    return refusal
        .with("x-ratelimit-limit", "1")
        .with("x-ratelimit-remaining", "0")
        .with("x-ratelimit-reset", Json.time(nowMs + TimeUnit.SECONDS.toMillis(pauseS)))
        .sentAt(nowMs);
  }
}
