package parley.frontend.hw2;

import io.grpc.Status;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.log.Outcome;

/** The texts of {@code hw2}. Its clients depend on each character of them. */
final class Replies {
  static final String LOGIN_NEW = "Login Successful!";
  static final String LOGIN_REFUSED = "Invalid Username";

  private Replies() {}

  static String login(Outcome outcome, String name) {
    return switch (outcome) {
      case DONE -> LOGIN_NEW;
      case USER_EXISTS -> loginKnown(name);
      default -> LOGIN_REFUSED;
    };
  }

  static String loginKnown(String name) {
    return "Welcome Back " + name;
  }

  static String join(Outcome outcome) {
    return switch (outcome) {
      case DONE -> "Join Successful";
      case ALREADY_FOLLOWING -> "Join Failed -- Already Following User";
      default -> "Join Failed -- Invalid Username";
    };
  }

  static String leave(Outcome outcome) {
    return switch (outcome) {
      case DONE -> "Leave Successful";
      case NOT_FOLLOWING -> "Leave Failed -- Not Following User";
      default -> "Leave Failed -- Invalid Username";
    };
  }

  /** Returns the error for a caller who has not authenticated as a user with a password. */
  static Status mayNotActAs(Principal principal, String name) {
    return Status.PERMISSION_DENIED.withDescription(principal.refusal(name).getDescription());
  }

  static Status unknownUser(String name) {
    return Status.NOT_FOUND.withDescription(
        "no user named %s has ever logged in".formatted(ApiError.quote(name)));
  }
}
