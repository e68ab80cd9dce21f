package parley.frontend.mastodon;

import static parley.frontend.mastodon.Json.object;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import parley.frontend.i18n.Text;
import parley.frontend.web.Response;
import parley.proto.v1.ErrorReason;

/** Creates errors, and converts them into the responses that Mastodon's apps expect. */
final class AppErrors {
  /** Errors that tell people what to do differently. */
  private static final Set<Status.Code> FOR_PEOPLE =
      Set.of(
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ALREADY_EXISTS,
          Status.Code.FAILED_PRECONDITION);

  private static final Set<Status.Code> NOT_LET_IN =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);

  private AppErrors() {}

  /** Creates the error for a request that Parley cannot fulfil. Apps show its text. */
  static RuntimeException impossible(String why) {
    return Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException();
  }

  /** Does the same for a mistake of the user, not of the app. */
  static RuntimeException impossible(Text why) {
    return new ErrorTexts.Translatable(Status.INVALID_ARGUMENT, why);
  }

  static RuntimeException notFound(String why) {
    return Status.NOT_FOUND.withDescription(why).asRuntimeException();
  }

  static RuntimeException unauthenticated(String why) {
    return Status.UNAUTHENTICATED.withDescription(why).asRuntimeException();
  }

  static ErrorReason reason(Throwable error) {
    return detail(error, ErrorInfo.class)
        .map(info -> ErrorReason.valueOf(info.getReason()))
        .orElse(ErrorReason.ERROR_REASON_UNSPECIFIED);
  }

  static boolean hasCode(Throwable error, Status.Code code) {
    return Status.fromThrowable(error).getCode() == code;
  }

  /** Returns a detail of an error of {@code parley.v1}. */
  static <T extends Message> Optional<T> detail(Throwable why, Class<T> kind) {
    try {
      for (Any detail : StatusProto.fromThrowable(why).getDetailsList()) {
        if (detail.is(kind)) {
          return Optional.of(detail.unpack(kind));
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("this frontend's own errors cannot be read", e);
    }
  }

  /** Makes the reason for an error a sentence, because apps and pages show it alone. */
  static String sentence(String reason) {
    String begun = reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1);
    return begun.endsWith(".") ? begun : begun + ".";
  }

  /**
   * Converts an error for apps. They show its text with status 422 or 403, and offer to sign in
   * only with 401.
   */
  static Response response(AppRequest request, Throwable why, long nowMs) {
    Status status = Status.fromThrowable(why);
    if (FOR_PEOPLE.contains(status.getCode())) {
      return Response.error(
          422, status.getCode().name(), ErrorTexts.explain(why, request.language()), "");
    }
    if (status.getCode() == Status.Code.NOT_FOUND && request.isFromNobody(why)) {
      return Response.refusal(unauthenticated(status.getDescription()));
    }
    if (status.getCode() == Status.Code.NOT_FOUND
        && request.http().path().startsWith(MastodonApi.API)) {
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
  static Response recordNotFound(String reason) {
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
