package parley.frontend.call;

import com.google.common.base.Utf8;
import io.grpc.Status;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import parley.frontend.error.ApiError;
import parley.log.CommunitySettings;
import parley.log.Standing;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;

/** The errors for callers whom the community does not let in, or not that far. */
public final class Refusals {
  /** For a user who waits for approval. */
  public static final Status WAITING =
      new ApiError(
              ErrorReason.AWAITING_APPROVAL,
              "An administrator will look at your request. You can read and post after that.")
          .status();

  /** See {@link Principal#needsSecondFactor}. */
  public static final Status SECOND_FACTOR_SETUP =
      new ApiError(
              ErrorReason.SECOND_FACTOR_SETUP_REQUIRED,
              "Administrators and staff need a second factor here. Sign in on the community's"
                  + " website, and add a passkey or an authenticator app.")
          .status();

  /** Explains why a caller who has sent a token counts as a stranger. */
  static final String TOKEN_ENDED = "the token is no longer valid";

  /** Repeating a longer text in the metadata could exceed gRPC's limit for trailers. */
  private static final int REPEATED_BYTES_MAX = 1_200;

  private Refusals() {}

  /**
   * Returns the error for a caller who may not read in a closed community. A member can get it,
   * too: a replica may know of a suspension before this frontend does.
   */
  public static Status notMember(Principal caller) {
    if (caller instanceof Principal.SignedIn user && user.standing() == Standing.WAITING) {
      return WAITING;
    }
    String why = caller instanceof Principal.Anybody anybody ? anybody.why() : TOKEN_ENDED;
    return stranger(why, "only members can read here: sign in");
  }

  /** Returns the error for a caller who may not do what administrators do. */
  public static Status notAdministrator(Principal caller) {
    if (caller.needsSecondFactor()) {
      return SECOND_FACTOR_SETUP;
    } else if (!caller.rights().isWhole()) {
      return missingScope(TokenScope.ACCOUNT);
    }
    return caller instanceof Principal.Anybody anybody
        ? stranger(anybody.why(), "only administrators can do this: sign in")
        : new ApiError(ErrorReason.ADMINISTRATORS_ONLY, "only administrators can do this").status();
  }

  /** Returns the error for a token that lacks a scope. It names one that an app can ask for. */
  public static Status missingScope(TokenScope needed) {
    TokenScope scope =
        switch (needed) {
          case POST_GROUP -> TokenScope.WRITE_STATUSES;
          case CALENDAR -> TokenScope.READ_STATUSES;
          default -> needed;
        };
    String text =
        scope == TokenScope.ACCOUNT
            ? "this needs a token for the whole account, and this one has only some scopes"
            : "this needs the scope %s, which the token lacks".formatted(scope.word());
    return new ApiError(ErrorReason.SCOPE_MISSING, text).with("scope", scope.word()).status();
  }

  /** Returns the error for a post that the community reserves for staff. */
  public static ApiError postReserved() {
    return new ApiError(
        ErrorReason.POSTS_RESERVED_FOR_STAFF,
        "only staff can start a post to everyone: post in a group, or reply to a post");
  }

  /**
   * Returns the error for a suspended user or a former member. Show it only after the right
   * password.
   *
   * @param rule the number of the rule that is the reason; 0 for none
   * @param eraseTime empty unless the deletion of the account is pending
   */
  public static Status suspended(
      CommunitySettings settings, int rule, boolean membershipEnded, Optional<Instant> eraseTime) {
    StringBuilder text =
        new StringBuilder(
            membershipEnded ? "Your membership has ended" : "Your account is suspended");
    if (rule > 0) {
      text.append(" because of rule ").append(rule);
    }
    if (!settings.rule(rule).isEmpty()) {
      text.append(": “").append(settings.rule(rule)).append('”');
    }
    text.append('.');
    eraseTime.ifPresent(time ->
        text.append(" Your account will be erased around ")
            .append(LocalDate.ofInstant(time, ZoneOffset.UTC))
            .append(". To keep it, ask an administrator before then."));
    if (!settings.contact().isEmpty()) {
      text.append(" If you have questions: ").append(settings.contact());
      text.append(settings.contact().endsWith(".") ? "" : ".");
    }
    ApiError error =
        new ApiError(ErrorReason.ACCOUNT_SUSPENDED, text.toString()).with("rule", rule);
    eraseTime.ifPresent(time -> error.with("erase_time", time.toString()));
    if (membershipEnded) {
      error.with("membership_ended", true);
    }
    if (Utf8.encodedLength(text) <= REPEATED_BYTES_MAX) {
      error.with("rule_text", settings.rule(rule)).with("contact", settings.contact());
    }
    return error.status();
  }

  /**
   * Returns the error for an administrator or operator who changes an account that awaits deletion.
   */
  public static ApiError deletionPending(String user) {
    return new ApiError(
        ErrorReason.USER_INACTIVE, "the deletion of '{name}' is pending: undo it first", user);
  }

  /** Returns the error for an operator who acts in the name of a user who may not act. */
  static Status nobodyActsAs(String user) {
    return new ApiError(
            ErrorReason.USER_INACTIVE,
            "nobody can do this as '{name}', who is suspended, waits for approval, or is no member",
            user)
        .status();
  }

  /**
   * @param why see {@link Principal.Anybody}
   */
  static Status stranger(String why, String advice, Object... values) {
    ApiError error =
        why.isEmpty()
            ? new ApiError(ErrorReason.SIGN_IN_REQUIRED, advice, values)
            : new ApiError(ErrorReason.SESSION_ENDED, why + "; " + advice, values);
    return error.status();
  }
}
