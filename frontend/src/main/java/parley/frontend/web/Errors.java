package parley.frontend.web;

import com.google.common.base.CaseFormat;
import com.google.gson.JsonObject;
import com.google.rpc.BadRequest;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletionException;
import parley.frontend.error.ApiError;
import parley.frontend.error.Bugs;
import parley.proto.v1.ErrorReason;

/** Converts gRPC's errors into HTTP's. */
final class Errors {

  private Errors() {}

  static Response answer(ErrorReason reason, String message) {
    return answer(new ApiError(reason, message).toGrpc());
  }

  static Response answer(Throwable thrown) {
    Throwable why = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (!(why instanceof StatusRuntimeException refusal)) {
      Bugs.report("An HTTP request", why);
      return answer(ErrorReason.INTERNAL_ERROR, "the frontend has failed here; see its log");
    }
    Status status = refusal.getStatus();
    String message =
        status.getDescription() == null ? status.getCode().name() : status.getDescription();
    JsonObject body = Response.errorBody(status.getCode().name(), message, field(refusal));

    ErrorInfo info =
        ApiError.detail(refusal, ErrorInfo.class)
            .orElse(
                ErrorInfo.newBuilder().setReason(generalReason(status.getCode()).name()).build());
    body.addProperty("reason", info.getReason());
    JsonObject metadata = new JsonObject();
    info.getMetadataMap().forEach(metadata::addProperty);
    body.add("metadata", metadata);
    Response answer = Response.json(body).withStatus(http(status.getCode()));
    return switch (status.getCode()) {
      case UNAUTHENTICATED -> answer.with("www-authenticate", "Bearer");
      case UNAVAILABLE, RESOURCE_EXHAUSTED ->
          answer.with(
              "retry-after",
              Long.toString(
                  ApiError.detail(refusal, RetryInfo.class)
                      .map(retry -> retry.getRetryDelay().getSeconds())
                      .orElse(1L)));
      default -> answer;
    };
  }

  /** Returns the reason for an error of gRPC itself, or of Mastodon's API. */
  private static ErrorReason generalReason(Status.Code code) {
    return switch (code) {
      case INVALID_ARGUMENT -> ErrorReason.INVALID_FIELD;
      case UNAUTHENTICATED -> ErrorReason.SIGN_IN_REQUIRED;
      case RESOURCE_EXHAUSTED -> ErrorReason.HOST_BUSY;
      case UNAVAILABLE, CANCELLED -> ErrorReason.HOSTS_UNAVAILABLE;
      default -> ErrorReason.ERROR_REASON_UNSPECIFIED;
    };
  }

  private static int http(Status.Code code) {
    return switch (code) {
      case INVALID_ARGUMENT, OUT_OF_RANGE -> 400;
      case UNAUTHENTICATED -> 401;
      case PERMISSION_DENIED -> 403;
      case NOT_FOUND -> 404;
      case ALREADY_EXISTS, ABORTED -> 409;
      case FAILED_PRECONDITION -> 412;
      case RESOURCE_EXHAUSTED -> 429;
      case UNIMPLEMENTED -> 501;
      case UNAVAILABLE, CANCELLED -> 503;
      case DEADLINE_EXCEEDED -> 504;
      default -> 500;
    };
  }

  /** Returns the name of the wrong field in JSON; empty if the error is about no field. */
  private static String field(StatusRuntimeException refusal) {
    return ApiError.detail(refusal, BadRequest.class)
        .map(wrong -> wrong.getFieldViolations(0).getField())
        .map(name -> CaseFormat.LOWER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name))
        .orElse("");
  }
}
