package parley.frontend.v1.accounts;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import parley.frontend.call.AccessToken;
import parley.frontend.call.AudienceErrors;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.factors.OwnFactors;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.GroupAccess;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.v1.CreateScriptTokenRequest;
import parley.proto.v1.CreateScriptTokenRequest.Access;
import parley.proto.v1.CreateScriptTokenResponse;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ParleyGrpc;

/**
 * Creates tokens for scripts. The entry names the caller's own token, so a call that races a new
 * password or a sign-out everywhere leaves no token behind.
 */
public final class ScriptTokenMethod {
  public static final List<Rpc<ScriptTokenMethod>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getCreateScriptTokenMethod(),
                  "POST /v1/users/{user}/script-tokens",
                  ScriptTokenMethod::create)
              .needs(TokenScope.ACCOUNT));

  /** An alert must still arrive after a quiet year. */
  private static final long NEVER_MS = Instant.parse("9999-01-02T00:00:00Z").toEpochMilli();

  private static final ApiError NOT_FRESH =
      new ApiError(
          ErrorReason.FRESH_SIGN_IN_REQUIRED,
          "creating a token needs a sign-in from the last ten minutes: sign in again");
  private static final ApiError TOO_MANY =
      new ApiError(
          ErrorReason.LIMIT_REACHED,
          "you can have at most {limit} tokens for scripts: delete one first",
          TokenRights.SCRIPTS_MAX);

  private CreateScriptTokenResponse create(Call call, CreateScriptTokenRequest request) {
    NamedUser user = call.user("user", request.getUser());
    validate(call, request);
    call.sync();
    call.requireOwnToken(user, "create tokens");
    PrivateAccount account = call.actAs(user);
    if (!new OwnFactors(call, user).isFresh(account)) {
      throw NOT_FRESH;
    }
    call.requireRoom("tokens");
    AccessToken token = AccessToken.draw(user.name());
    // A fresh sign-in has proved the second factor, if the account had one at that read.
    Command.Token stored =
        new Command.Token(
            token.digest(),
            request.getLabel(),
            0,
            NEVER_MS,
            ByteString.EMPTY,
            account.hasSecondFactor(),
            rights(call, request));
    call.submit(new Command.AddToken(user.name(), stored))
        .failWith(NOT_FRESH, Outcome.NEEDS_SECOND_FACTOR)
        .failWith(TOO_MANY, Outcome.TOO_MANY)
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .check();
    return CreateScriptTokenResponse.newBuilder().setToken(token.text()).build();
  }

  private static void validate(Call call, CreateScriptTokenRequest request) {
    call.rules().checkLabel("label", request.getLabel());
    if (request.getLabel().isBlank()) {
      throw new InvalidInput("label", ErrorReason.FIELD_EMPTY, "the label is empty");
    }
    switch (request.getAccess()) {
      case POST_TO_GROUP -> call.rules().checkAsked("group", request.getGroup());
      case READ, POST, CALENDAR, CALENDAR_WITH_NAMES -> {
        if (!request.getGroup().isEmpty()) {
          throw new InvalidInput("group", "only the access POST_TO_GROUP is limited to a group");
        }
      }
      default ->
          throw new InvalidInput(
              "access",
              "the access must be READ, POST, POST_TO_GROUP, CALENDAR or CALENDAR_WITH_NAMES");
    }
  }

  private static TokenRights rights(Call call, CreateScriptTokenRequest request) {
    if (request.getAccess() == Access.READ) {
      return TokenRights.ofScript(TokenScope.READ);
    } else if (request.getAccess() == Access.POST) {
      return TokenRights.ofScript(
          TokenScope.WRITE_STATUSES, TokenScope.WRITE_MEDIA, TokenScope.PROFILE);
    } else if (request.getAccess() == Access.CALENDAR) {
      call.requireCalendars();
      return TokenRights.CALENDAR;
    } else if (request.getAccess() == Access.CALENDAR_WITH_NAMES) {
      call.requireCalendars();
      call.requireFormat(EntryCodec.TRANSACTION_FORMAT);
      return TokenRights.CALENDAR_WITH_NAMES;
    }
    // This only gives an early error. The log checks the role for each post.
    GroupView group = GroupAccess.find(call, request.getGroup());
    if (!group.isMember()) {
      throw AudienceErrors.notMember(group.ref());
    } else if (group.reply().getManagersOnly() && !group.isManager()) {
      throw AudienceErrors.notManager(group.ref());
    }
    return TokenRights.ofWebhook(group.ref());
  }
}
