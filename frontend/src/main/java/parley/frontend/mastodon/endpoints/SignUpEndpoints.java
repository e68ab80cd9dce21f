package parley.frontend.mastodon.endpoints;

import static parley.frontend.mastodon.entities.Json.object;

import com.google.rpc.BadRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import parley.common.InvitationCode;
import parley.frontend.error.ApiError;
import parley.frontend.error.AppErrors;
import parley.frontend.error.ErrorTexts;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.mastodon.request.AppRequest;
import parley.frontend.oauth.App;
import parley.frontend.web.Response;
import parley.proto.v1.Community;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Lets people sign up in apps, with a link or without one.
 *
 * <ol>
 *   <li>Dora copies a link. Her app asks for the code in it.
 *   <li>The app gets a token of its own, and sends it with Dora's name, her password and the code.
 *   <li>The answer is Dora's token. If she waits, it works as soon as an administrator approves
 *       her.
 * </ol>
 */
final class SignUpEndpoints {
  /** Mastodon's names for the fields of {@code CreateUser}. */
  private static final Map<String, String> FIELDS =
      Map.of("name", "username", "password", "password", "join_reason", "reason");

  private static final Status NO_APP =
      Status.UNAUTHENTICATED.withDescription(
          "an app needs its own token to sign somebody up: use the grant_type client_credentials");

  private SignUpEndpoints() {}

  /** Answers with the code of a link that lets new members in. */
  static Response invitation(AppRequest request) {
    String sent = request.http().part("code");
    String code = InvitationCode.find(sent).orElse(sent);
    Community community = request.read().community(code);
    if (!community.hasInvitation()) {
      throw AppErrors.unauthenticated(InvitationCode.explainRefusal(code));
    }
    if (!community.getInvitation().getForUser().isEmpty()) {
      throw AppErrors.notFound("This link sets a new password. Open it in a browser.");
    }
    String instance = request.http().origin() + "/api/v2/instance";
    return Response.json(object("invite_code", code, "instance_api_url", instance));
  }

  /** Creates a user, and answers with a token. Ignores the e-mail address. */
  static Response create(AppRequest request, OAuthEndpoints oauth) {
    App app = request.app().orElseThrow(NO_APP::asRuntimeException);
    if (!request.form().flag("agreement")) {
      return refusal(
          "agreement",
          "ERR_ACCEPTED",
          Text.of("Agree to the rules to sign up.").in(request.language()));
    }
    // Without a password, parley.v1 would create a name that anybody can use.
    if (request.form().value("password").isEmpty()) {
      return refusal("password", "ERR_BLANK", Text.of("Choose a password.").in(request.language()));
    }
    try {
      request.call(
          ParleyGrpc.getCreateUserMethod(),
          CreateUserRequest.newBuilder()
              .setName(request.form().value("username").strip())
              .setPassword(request.form().value("password"))
              .setJoinReason(request.form().value("reason"))
              .setInvitation(request.form().value("invite_code").strip())
              .build());
      return oauth.welcome(request, app);
    } catch (StatusRuntimeException e) {
      return refusal(e, request.language()).orElseThrow(() -> e);
    }
  }

  /** Converts an error about a field of the app's form; empty for any other error. */
  private static Optional<Response> refusal(Throwable why, Language language) {
    Status status = Status.fromThrowable(why);
    if (status.getCode() != Status.Code.INVALID_ARGUMENT
        && status.getCode() != Status.Code.ALREADY_EXISTS) {
      return Optional.empty();
    }
    return ApiError.detail(why, BadRequest.class)
        .map(wrong -> FIELDS.get(wrong.getFieldViolations(0).getField()))
        .map(field -> refusal(field, kind(why), ErrorTexts.explain(why, language)));
  }

  /** Returns Mastodon's word for an error. Some apps show their own text for it. */
  private static String kind(Throwable why) {
    return switch (AppErrors.reason(why)) {
      case NAME_TAKEN, NAME_TOO_SIMILAR, NAME_OF_DELETED_USER -> "ERR_TAKEN";
      case PASSWORD_TOO_SHORT -> "ERR_TOO_SHORT";
      case TOO_MANY_BYTES, TOO_MANY_CHARACTERS -> "ERR_TOO_LONG";
      case FIELD_EMPTY -> "ERR_BLANK";
      default -> "ERR_INVALID";
    };
  }

  /** Creates an error that apps show below a field of their form. */
  private static Response refusal(String field, String kind, String text) {
    return Response.json(
            object(
                "error",
                text,
                "details",
                object(field, List.of(object("error", kind, "description", text)))))
        .withStatus(422);
  }
}
