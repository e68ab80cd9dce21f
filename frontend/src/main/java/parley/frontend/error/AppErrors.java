package parley.frontend.error;

import com.google.rpc.ErrorInfo;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import parley.frontend.i18n.Text;
import parley.proto.v1.ErrorReason;

/**
 * Creates errors for Mastodon's apps and their sign-in, and inspects errors of {@code parley.v1}.
 * Unlike an {@code ApiError}, an error for apps has no reason, because apps only show its text.
 */
public final class AppErrors {

  /**
   * With these errors, {@code parley.v1} says that the caller can read no such group or message.
   */
  public static final Set<Status.Code> NOT_READABLE =
      Set.of(
          Status.Code.NOT_FOUND,
          Status.Code.UNAUTHENTICATED,
          Status.Code.PERMISSION_DENIED,
          Status.Code.FAILED_PRECONDITION);

  private AppErrors() {}

  /** Creates the error for a request that Parley cannot fulfil. Apps show its text. */
  public static RuntimeException impossible(String why) {
    return Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException();
  }

  /** Does the same for a mistake of the user, not of the app. */
  public static RuntimeException impossible(Text why) {
    return new ErrorTexts.Translatable(Status.INVALID_ARGUMENT, why);
  }

  public static RuntimeException notFound(String why) {
    return Status.NOT_FOUND.withDescription(why).asRuntimeException();
  }

  public static RuntimeException unauthenticated(String why) {
    return Status.UNAUTHENTICATED.withDescription(why).asRuntimeException();
  }

  public static ErrorReason reason(Throwable error) {
    return ApiError.detail(error, ErrorInfo.class)
        .map(info -> ErrorReason.valueOf(info.getReason()))
        .orElse(ErrorReason.ERROR_REASON_UNSPECIFIED);
  }

  /** Makes an attempt, and returns empty if it fails with one of these codes. */
  public static <T> Optional<T> unless(Set<Status.Code> codes, Supplier<T> attempt) {
    try {
      return Optional.of(attempt.get());
    } catch (StatusRuntimeException e) {
      if (!codes.contains(e.getStatus().getCode()) || reason(e) == ErrorReason.SCOPE_MISSING) {
        throw e;
      }
      return Optional.empty();
    }
  }

  public static boolean hasCode(Throwable error, Status.Code code) {
    return Status.fromThrowable(error).getCode() == code;
  }

  /** Makes the reason for an error a sentence, because apps and pages show it alone. */
  public static String sentence(String reason) {
    String begun = reason.substring(0, 1).toUpperCase(Locale.ROOT) + reason.substring(1);
    return begun.endsWith(".") ? begun : begun + ".";
  }

  /** Returns the value of a field. Refuses one with a NUL, which no app can show. */
  public static String requireNoNul(String name, String value) {
    if (value.indexOf('\0') >= 0) {
      throw impossible(
          "the field %s has the character U+0000, which can't be stored".formatted(name));
    }
    return value;
  }
}
