package parley.frontend.oauth;

import com.google.common.base.Splitter;
import com.google.rpc.ErrorInfo;
import io.grpc.StatusRuntimeException;
import java.util.Map;
import java.util.Optional;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.web.Request;
import parley.proto.v1.ErrorReason;

/**
 * A sign-in on a form that has the right password, and waits for a second factor. The form carries
 * it in hidden fields, so any host can finish it, and no page contains the password.
 *
 * @param ticket as in {@code SignInRequest}
 * @param methods as in {@code SECOND_FACTOR_REQUIRED}. They only choose the form's texts
 */
public record SecondStep(String username, String ticket, String methods) {
  /** The name of the ticket's field. */
  public static final String TICKET = "password_ticket";

  /** Returns the step to show after a form's error; empty if the user must enter the password. */
  public static Optional<SecondStep> after(Throwable error, Request form) {
    ErrorReason reason = AppErrors.reason(error);
    if (reason == ErrorReason.SECOND_FACTOR_REQUIRED) {
      return ApiError.detail(error, ErrorInfo.class)
          .map(ErrorInfo::getMetadataMap)
          .map(it -> new SecondStep(it.get("name"), it.get("ticket"), it.get("methods")));
    }
    return form.value(TICKET)
        .filter(ticket -> !ticket.isEmpty() && reason != ErrorReason.SIGN_IN_EXPIRED)
        .map(ticket ->
            new SecondStep(
                form.value("username").orElse(""), ticket, form.value("methods").orElse("")));
  }

  /** Returns the problem to show; empty if the error only asks for this step. */
  public static String problem(StatusRuntimeException error, SignInPage page) {
    return AppErrors.reason(error) == ErrorReason.SECOND_FACTOR_REQUIRED ? "" : page.reason(error);
  }

  boolean offers(String method) {
    return Splitter.on(' ').splitToList(methods).contains(method);
  }

  Map<String, String> fields() {
    return Map.of("username", username, TICKET, ticket, "methods", methods);
  }
}
