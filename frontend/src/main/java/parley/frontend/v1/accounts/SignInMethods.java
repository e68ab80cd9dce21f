package parley.frontend.v1.accounts;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import parley.common.InvitationCode;
import parley.frontend.call.AccessToken;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.GroupView;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.email.state.EmailRecords;
import parley.frontend.v1.factors.SecondFactorCheck;
import parley.frontend.v1.factors.SecondFactorCheck.Proven;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.Deed;
import parley.log.GroupRef;
import parley.log.Identity;
import parley.log.Outcome;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.log.TokenScope;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetPasswordRequest;
import parley.proto.v1.SetPasswordResponse;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.SignOutResponse;

/** Answers the calls about passwords and tokens. */
public record SignInMethods(Passwords passwords) {
  public static final List<Rpc<SignInMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getSignInMethod(),
                  "POST /v1/users/{name}/tokens",
                  SignInMethods::signIn)
              .fromAnywhere()
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY)
              .alsoAt("POST /v1/tokens"),
          Rpc.of(
                  ParleyGrpc.getListTokensMethod(),
                  "GET /v1/users/{name}/tokens",
                  SignInMethods::listTokens)
              .needs(TokenScope.ANY),
          Rpc.of(
                  ParleyGrpc.getSignOutMethod(),
                  "DELETE /v1/users/{name}/tokens",
                  SignInMethods::signOut)
              .needs(SignOutRequest.class, SignInMethods::scopes)
              .allow(Audience.SIGNED_IN)
              .alsoAt("DELETE /v1/users/{name}/tokens/{tokenId}"),
          Rpc.of(
                  ParleyGrpc.getSetPasswordMethod(),
                  "PUT /v1/users/{name}/password",
                  SignInMethods::setPassword)
              .fromAnywhere()
              .needs(TokenScope.ACCOUNT)
              .allow(Audience.ANYBODY));

  /** About twice the length of all of Mastodon's scopes together. */
  private static final int SCOPE_CHARS_MAX = 2_000;

  /** The same text for every refusal, so that it does not reveal which users exist. */
  static final ApiError WRONG =
      new ApiError(ErrorReason.WRONG_NAME_OR_PASSWORD, "wrong name or password");

  static final ApiError NO_PASSWORD =
      new ApiError(
          ErrorReason.ACCOUNT_NEEDS_PASSWORD,
          "this user has no password yet; an operator can set one on a host: parley account NAME");

  private static final ApiError LINKED =
      new ApiError(
          ErrorReason.ACCOUNT_USES_SIGN_ON,
          "This account uses single sign-on, so it has no password. Ask an administrator if you"
              + " need one.");

  private static final ApiError KEEPS_PASSWORD =
      new ApiError(
          ErrorReason.SECOND_FACTOR_NEEDS_PASSWORD,
          "an account with a second factor needs a password: remove its second factors first");

  private SignInResponse signIn(Call call, SignInRequest request) {
    call.rules().checkLabel("device", request.getDevice());
    TokenRights rights = rights(request.getScope());
    Proven proven =
        new Authentication(passwords).verify(call, request, it -> refuseSuspended(call, it));
    return giveToken(call, proven, request.getDevice(), ByteString.EMPTY, rights);
  }

  static TokenRights rights(String scope) {
    InputRules.checkChars("scope", scope, SCOPE_CHARS_MAX);
    return TokenRights.parse(scope);
  }

  /**
   * Creates a token. Fails if the user is suspended, if the password or the identity has changed,
   * or if the user has added a second factor meanwhile.
   *
   * @param session see {@link Command.Token}
   */
  static SignInResponse giveToken(
      Call call, Proven proven, String device, ByteString session, TokenRights rights) {
    String name = proven.name();
    refuseSuspended(call, proven.account());
    AccessToken token = AccessToken.draw(name);
    long expiresMs = call.services().access().newExpiryMs();
    Command.Token stored =
        new Command.Token(
            token.digest(), device, 0, expiresMs, session, proven.factorIndex() != 0, rights);
    boolean isAdded =
        call.submit(Write.of(new Command.AddToken(name, stored)).by(userNamed(name)))
            .failWith(SecondFactorCheck.EXPIRED, Outcome.NEEDS_SECOND_FACTOR)
            .isDone();
    call.sync();
    PrivateAccount account = call.account(name).orElseThrow(() -> WRONG);
    if (isAdded && !account.hasCredentialsOf(proven.account())) {
      // The token may come after the change of the password in the log, and must not count.
      call.submit(Write.of(new Command.RemoveToken(name, token.digest())).by(userNamed(name)));
      throw WRONG;
    }
    refuseSuspended(call, account);
    if (!isAdded) {
      throw WRONG;
    }
    SignInResponse.Builder response =
        SignInResponse.newBuilder()
            .setToken(token.text())
            .setName(name)
            .setExpireTime(PostMapping.time(expiresMs));
    if (account.standing() != Standing.MEMBER) {
      response.setStanding(Standings.encode(account.standing()));
    }
    return response.build();
  }

  static void refuseSuspended(Call call, PrivateAccount account) {
    if (account.standing() == Standing.SUSPENDED) {
      throw ApiError.of(
          Refusals.suspended(
              call.services().settings(),
              account.reply().getRule(),
              account.reply().getMembershipEnded(),
              account.eraseTime(call.services().time().nowMs())));
    }
  }

  /** A caller who knows the password counts as signed in. */
  static Principal userNamed(String name) {
    return new Principal.SignedIn(name, ByteString.EMPTY, Standing.MEMBER);
  }

  /** Every token may end itself. */
  private static List<TokenScope> scopes(SignOutRequest request) {
    boolean isOwn = !request.getEverywhere() && request.getTokenId().isEmpty();
    return List.of(isOwn ? TokenScope.ANY : TokenScope.ACCOUNT);
  }

  private SignOutResponse signOut(Call call, SignOutRequest request) {
    NamedUser user = call.user("name", request.getName());
    if (!request.getEverywhere() && request.getTokenId().isEmpty() && own(call).isEmpty()) {
      if (call.caller().mayActAs(user.name())) {
        throw new InvalidInput("token_id", "the token_id is empty, and the call has no token");
      }
      throw CallError.mayNotActAs(call.caller(), user.name());
    }
    ByteString digest =
        request.getEverywhere()
            ? ByteString.EMPTY
            : request.getTokenId().isEmpty() ? own(call) : digest(request.getTokenId());
    ApiError noToken =
        new ApiError(
            ErrorReason.TOKEN_NOT_FOUND,
            "there is no token with the id '{}'",
            request.getTokenId());
    Write removal = Write.of(new Command.RemoveToken(user.name(), digest));
    call.submit(isDeed(call, user, request) ? removal.moderating(GroupRef.NONE) : removal)
        .failWith(noToken.at("token_id"), Outcome.NO_SUCH_TOKEN)
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .check();
    call.sync(); // Otherwise this frontend might still accept the token after the reply.
    return SignOutResponse.getDefaultInstance();
  }

  /** Returns whether the audit log gets this sign-out. */
  private static boolean isDeed(Call call, NamedUser user, SignOutRequest request) {
    if (!request.getEverywhere() || call.caller().proves(user.name())) {
      return false;
    }
    call.sync();
    return call.caller().administers();
  }

  private static ByteString own(Call call) {
    return call.caller() instanceof Principal.SignedIn user ? user.token() : ByteString.EMPTY;
  }

  private static ByteString digest(String id) {
    try {
      return AccessToken.digest(id);
    } catch (IllegalArgumentException e) {
      throw new InvalidInput("token_id", "the token_id is not valid: use one from a response");
    }
  }

  private ListTokensResponse listTokens(Call call, ListTokensRequest request) {
    NamedUser user = call.user("name", request.getName());
    call.sync();
    List<Command.Token> tokens =
        call.actAs(user).tokens().stream()
            .filter(token -> call.caller().rights().isWhole() || token.digest().equals(own(call)))
            .sorted(Comparator.comparingLong(Command.Token::createdMs).reversed())
            .toList();
    Map<Integer, String> groups = groupNames(call, tokens);
    ListTokensResponse.Builder response = ListTokensResponse.newBuilder();
    tokens.forEach(token -> response.addTokens(encode(token, own(call), groups)));
    return response.build();
  }

  private static Map<Integer, String> groupNames(Call call, List<Command.Token> tokens) {
    List<Integer> ids =
        tokens.stream()
            .map(Command.Token::rights)
            .filter(TokenRights::isForOneGroup)
            .map(TokenRights::group)
            .distinct()
            .toList();
    return call.ask(Queries.groups(List.of(), ids)).stream()
        .map(GroupView::ref)
        .collect(Collectors.toMap(GroupRef::id, GroupRef::name));
  }

  private static ListTokensResponse.Token encode(
      Command.Token token, ByteString own, Map<Integer, String> groups) {
    return ListTokensResponse.Token.newBuilder()
        .setId(AccessToken.id(token.digest()))
        .setDevice(token.device())
        .setCreateTime(PostMapping.time(token.createdMs()))
        .setExpireTime(PostMapping.time(token.expiresMs()))
        .setCurrent(token.digest().equals(own))
        .setScoped(!token.rights().isWhole())
        .addAllScopes(token.rights().words())
        .setScript(token.rights().isScript())
        .setGroup(
            token.rights().isForOneGroup() ? groups.getOrDefault(token.rights().group(), "") : "")
        .build();
  }

  private SetPasswordResponse setPassword(Call call, SetPasswordRequest request) {
    NamedUser user = call.user("name", request.getName());
    String code = request.getInvitation();
    CommunityReader.checkCode(code);
    SecondFactorCheck.checkSizes(request.getCode(), "", "");
    boolean isRequired = call.services().access().ownNamesOnly() || !code.isEmpty();
    Passwords.check("new_password", request.getNewPassword(), isRequired);
    long checkedIndex = 0;
    boolean isHandover = call.caller() == Principal.OPERATOR;
    if (!code.isEmpty()) {
      call.sync();
      // Check the link first, because hashing is slow. The log checks it again.
      CommunityView view = CommunityReader.readAsHost(call, code);
      if (!CommunityReader.isLinkFor(user.name(), view)) {
        throw linkRefused(call, code);
      }
      isHandover = !view.ofLink().orElseThrow().getBy().equals(Deed.MAIL_RESET);
    } else if (call.caller() != Principal.OPERATOR) {
      checkedIndex = checkOldPassword(call, user, request);
    } else {
      call.sync();
    }
    String hash = passwords.hash(call, request.getNewPassword());
    checkAccepted(call, user, request);
    EmailRecords email = new EmailRecords(call, user.name());
    email.notePasswordChange();
    if (isHandover) {
      email.revokeAddress();
    }

    Command set =
        new Command.SetPassword(
            user.name(),
            hash,
            CommunityReader.digest(call, code),
            Identity.NONE,
            call.caller() == Principal.OPERATOR,
            0,
            checkedIndex);
    CommandResult result =
        call.submit(Write.of(set).by(code.isEmpty() ? userNamed(user.name()) : Principal.ANYBODY));
    if (result.is(Outcome.NOT_PROVEN)) {
      checkAccepted(call, user, request); // The account has changed since the first check.
    }
    result
        .failWith(linkRefused(call, code), Outcome.NOT_INVITED)
        .failWith(KEEPS_PASSWORD, Outcome.NEEDS_SECOND_FACTOR)
        .failWith(LINKED, Outcome.ALREADY_LINKED)
        .failWith(WRONG, CommandResult.Kind.CONFLICT)
        .failWith(CallError.noUser(user), Outcome.INVALID_USER)
        .check();
    call.sync(); // Otherwise this frontend might still accept the old tokens after the reply.
    return SetPasswordResponse.getDefaultInstance();
  }

  /**
   * Fails if the log would refuse the password for this account. The email records change before
   * the password does, so the log's own refusal comes too late for them. Authorize the caller
   * first.
   */
  private static void checkAccepted(Call call, NamedUser user, SetPasswordRequest request) {
    call.sync();
    PrivateAccount account = call.account(user.name()).orElseThrow(() -> CallError.noUser(user));
    if (account.isDeletionPending()) {
      throw request.getInvitation().isEmpty()
          ? Refusals.deletionPending(user.name())
          : linkRefused(call, request.getInvitation());
    }
    if (request.getNewPassword().isEmpty()) {
      if (account.hasSecondFactor()) {
        throw KEEPS_PASSWORD;
      }
      if (account.standing() == Standing.ADMINISTRATOR) {
        throw new InvalidInput(
            "new_password",
            ErrorReason.FIELD_EMPTY,
            "the new_password is empty; an administrator needs one");
      }
    }
  }

  /** Nobody has sent a link that the member has requested, so the error says how to get another. */
  private static ApiError linkRefused(Call call, String code) {
    if (!call.services().sendsMail() || InvitationCode.looksMistyped(code)) {
      return CallError.linkRefused(code);
    }
    return new ApiError(
            ErrorReason.INVITATION_ENDED,
            "This link no longer works. Request a new one at /forgot-password, or ask an"
                + " administrator.")
        .at("invitation");
  }

  /**
   * Returns the index from which a change of the password voids this check. In a closed community,
   * each name gets the same answer, after the same work.
   */
  private long checkOldPassword(Call call, NamedUser user, SetPasswordRequest request) {
    Passwords.checkGiven("old_password", request.getOldPassword());
    call.sync();
    long checkedIndex = call.asOf();
    if (!call.services().access().isClosed()) {
      PrivateAccount account = call.account(user.name()).orElseThrow(() -> CallError.noUser(user));
      if (account.isLinked()) {
        throw LINKED;
      } else if (!account.isProtected()) {
        throw NO_PASSWORD;
      }
    }
    Consumer<PrivateAccount> admit =
        account -> {
          if (account.isDeletionPending()) {
            refuseSuspended(call, account);
          }
          if (account.hasSecondFactor() && request.getNewPassword().isEmpty()) {
            throw KEEPS_PASSWORD;
          }
        };
    if (!call.caller().proves(user.name())) {
      // Without the second factor, a thief with the password could lock the owner out.
      SignInRequest credentials =
          SignInRequest.newBuilder()
              .setName(user.name())
              .setPassword(request.getOldPassword())
              .setCode(request.getCode())
              .build();
      new Authentication(passwords).verify(call, credentials, admit);
    } else if (passwords.verify(call, user.name(), request.getOldPassword()).isEmpty()) {
      throw WRONG;
    }
    return checkedIndex;
  }
}
