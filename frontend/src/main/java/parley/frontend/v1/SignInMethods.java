package parley.frontend.v1;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import parley.frontend.call.AccessToken;
import parley.frontend.call.FairRateLimit;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.Principal;
import parley.frontend.call.Refusals;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.Standings;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.ReadBarrier;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Outcome;
import parley.log.Standing;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.SetPasswordRequest;
import parley.proto.v1.SetPasswordResponse;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.SignInResponse;
import parley.proto.v1.SignOutRequest;
import parley.proto.v1.SignOutResponse;

/** Answers the calls about passwords and tokens. Owned by the loop. */
final class SignInMethods {
  /** The same text for every refusal, so that it does not reveal which users exist. */
  private static final Status WRONG =
      Status.UNAUTHENTICATED.withDescription("wrong name or password");

  private static final Status NO_PASSWORD =
      Status.PERMISSION_DENIED.withDescription(
          "this user has no password yet; an operator can set one on a host: parley account NAME");

  private final FrontendServices services;
  private final ReadBarrier readings;
  private final Passwords passwords;
  private final CommunityReader community;
  private final PasswordAttemptLimit passwordAttemptLimit = new PasswordAttemptLimit();

  SignInMethods(
      FrontendServices services,
      ReadBarrier readings,
      Passwords passwords,
      CommunityReader community) {
    this.services = services;
    this.readings = readings;
    this.passwords = passwords;
    this.community = community;
  }

  void signIn(UnaryCall<?, SignInResponse> call, SignInRequest request) throws InvalidInput {
    services.rules().checkAsked("name", request.getName());
    Passwords.checkGiven("password", request.getPassword());
    services.rules().checkLabel("device", request.getDevice());
    whenRight(
        call,
        request.getName(),
        request.getPassword(),
        account -> {
          if (account.standing() == Standing.SUSPENDED) {
            call.fail(refusal(account));
          } else {
            giveToken(call, request.getName(), account, request.getDevice());
          }
        });
  }

  /** Returns why a caller with the right password gets no token. */
  private Status refusal(PrivateAccount account) {
    return account.standing() == Standing.SUSPENDED
        ? Refusals.suspended(services.settings(), account.rule())
        : WRONG;
  }

  private void whenRight(
      UnaryCall<?, ?> call, String name, String password, Consumer<PrivateAccount> then) {
    whenRight(call, name, password, then, () -> call.fail(WRONG));
  }

  /** Continues if the password is the user's. A wrong one counts against the limits of attempts. */
  void whenRight(
      UnaryCall<?, ?> call,
      String name,
      String password,
      Consumer<PrivateAccount> then,
      Runnable otherwise) {
    Consumer<PrivateAccount> verify =
        account -> {
          PasswordAttemptLimit.Account target =
              PasswordAttemptLimit.Account.of(name, account.password());
          passwords.verify(
              call,
              password,
              account.password(),
              () -> beginAttempt(call, target),
              right -> {
                if (right) {
                  passwordAttemptLimit.wasRight(
                      target, call.address(), services.platform().nanoTime());
                  then.accept(account);
                } else {
                  otherwise.run();
                }
              });
        };
    services
        .access()
        .find(name, call::isPending, verify, () -> verify.accept(PrivateAccount.NOBODYS));
  }

  /**
   * Counts an attempt, or ends the call and returns false. This runs when bcrypt starts, so calls
   * that wait in its queue, or that a busy host refuses, do not count as wrong.
   */
  private boolean beginAttempt(UnaryCall<?, ?> call, PasswordAttemptLimit.Account target) {
    long waitS = passwordAttemptLimit.begin(target, call.address(), services.platform().nanoTime());
    if (waitS > 0) {
      StatusRuntimeException refusal = FairRateLimit.refusal("too many wrong passwords", waitS);
      call.fail(refusal.getStatus(), refusal.getTrailers());
    }
    return waitS == 0;
  }

  private void giveToken(
      UnaryCall<?, SignInResponse> call, String name, PrivateAccount proven, String device) {
    AccessToken token = AccessToken.draw(name);
    long expiresMs = services.access().newExpiryMs();
    SignInResponse.Builder response =
        SignInResponse.newBuilder()
            .setToken(token.text())
            .setName(name)
            .setExpireTime(PostMapping.time(expiresMs));
    // If the password changes meanwhile, the token may be behind this change. It must not count.
    Consumer<PrivateAccount> confirm =
        account -> {
          if (!account.password().equals(proven.password())) {
            takeBack(call, name, token);
          } else if (account.standing() == Standing.SUSPENDED) {
            call.fail(refusal(account));
          } else {
            if (account.standing() != Standing.MEMBER) {
              response.setStanding(Standings.encode(account.standing()));
            }
            call.reply(response.build());
          }
        };
    services.submit(
        call,
        userNamed(name),
        List.of(
            new Command.AddToken(name, new Command.Token(token.digest(), device, 0, expiresMs))),
        (done, outcome, index) -> {
          Consumer<PrivateAccount> then =
              outcome == Outcome.DONE ? confirm : account -> call.fail(refusal(account));
          services.access().find(name, call::isPending, then, () -> call.fail(WRONG));
        });
  }

  private void takeBack(UnaryCall<?, ?> call, String name, AccessToken token) {
    services.submit(
        call,
        userNamed(name),
        List.of(new Command.RemoveToken(name, token.digest())),
        (done, outcome, index) -> call.fail(WRONG));
  }

  /** A caller who knows the password counts as signed in. */
  static Principal userNamed(String name) {
    return new Principal.SignedIn(name, ByteString.EMPTY, Long.MAX_VALUE);
  }

  void signOut(UnaryCall<?, SignOutResponse> call, SignOutRequest request) throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    if (!request.getEverywhere() && request.getTokenId().isEmpty() && own(call).isEmpty()) {
      if (call.caller().mayActAs(user.name())) {
        throw new InvalidInput("token_id", "the token_id is empty, and the call has no token");
      }
      CallError.mayNotActAs(call.caller(), user.name()).end(call);
      return;
    }
    ByteString digest =
        request.getEverywhere()
            ? ByteString.EMPTY
            : request.getTokenId().isEmpty() ? own(call) : digest(request.getTokenId());
    services.submit(
        call,
        List.of(new Command.RemoveToken(user.name(), digest)),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> replyWhenKnown(call, SignOutResponse.getDefaultInstance());
            case NOT_PROVEN -> CallError.mayNotActAs(call.caller(), user.name()).end(call);
            case NO_SUCH_TOKEN -> CallError.noToken(request.getTokenId()).end(call);
            case INVALID_USER -> CallError.noUser(user).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  private static ByteString own(UnaryCall<?, ?> call) {
    return call.caller() instanceof Principal.SignedIn user ? user.token() : ByteString.EMPTY;
  }

  private static ByteString digest(String id) throws InvalidInput {
    try {
      return AccessToken.digest(id);
    } catch (IllegalArgumentException e) {
      throw new InvalidInput("token_id", "the token_id is not valid: use one from a response");
    }
  }

  void listTokens(UnaryCall<?, ListTokensResponse> call, ListTokensRequest request)
      throws InvalidInput {
    NamedUser user = NamedUser.checked(services.rules(), "name", request.getName());
    readings.whenCurrent(
        call, () -> readings.whenAdmitted(call, user, account -> replyWithTokens(call, account)));
  }

  private static void replyWithTokens(
      UnaryCall<?, ListTokensResponse> call, PrivateAccount account) {
    ListTokensResponse.Builder response = ListTokensResponse.newBuilder();
    account.tokens().stream()
        .sorted(Comparator.comparingLong(Command.Token::createdMs).reversed())
        .forEach(token -> response.addTokens(encode(token, own(call))));
    call.reply(response.build());
  }

  private static ListTokensResponse.Token encode(Command.Token token, ByteString own) {
    return ListTokensResponse.Token.newBuilder()
        .setId(AccessToken.id(token.digest()))
        .setDevice(token.device())
        .setCreateTime(PostMapping.time(token.createdMs()))
        .setExpireTime(PostMapping.time(token.expiresMs()))
        .setCurrent(token.digest().equals(own))
        .build();
  }

  void setPassword(UnaryCall<?, SetPasswordResponse> call, SetPasswordRequest request)
      throws InvalidInput {
    String name = request.getName();
    services.rules().checkAsked("name", name);
    String code = request.getInvitation();
    CommunityReader.checkCode(code);
    Passwords.check(
        "new_password",
        request.getNewPassword(),
        services.access().ownNamesOnly() || !code.isEmpty());
    if (!code.isEmpty()) {
      readings.whenCurrent(call, EntryCodec.COMMUNITY_FORMAT, () -> useLink(call, request));
    } else if (call.caller() == Principal.OPERATOR) {
      replacePassword(call, request);
    } else {
      Passwords.checkGiven("old_password", request.getOldPassword());
      readings.whenCurrent(call, () -> useOldPassword(call, request));
    }
  }

  /** Looks at the link first, because hashing is slow. The log judges it again. */
  private void useLink(UnaryCall<?, SetPasswordResponse> call, SetPasswordRequest request) {
    community.readAsHost(
        call,
        request.getInvitation(),
        view -> {
          if (CommunityReader.isLinkFor(request.getName(), view)) {
            replacePassword(call, request);
          } else {
            CallError.linkRefused(request.getInvitation()).end(call);
          }
        });
  }

  /** In a closed community, each name gets the same answer, after the same work. */
  private void useOldPassword(UnaryCall<?, SetPasswordResponse> call, SetPasswordRequest request) {
    NamedUser user = new NamedUser("name", request.getName());
    Runnable verify =
        () ->
            whenRight(
                call,
                user.name(),
                request.getOldPassword(),
                right -> replacePassword(call, request));
    if (services.access().isClosed()) {
      verify.run();
      return;
    }
    Consumer<PrivateAccount> found =
        account -> {
          if (account.hasPassword()) {
            verify.run();
          } else {
            call.fail(NO_PASSWORD);
          }
        };
    services
        .access()
        .read(user.name(), call::isPending, found, () -> CallError.noUser(user).end(call));
  }

  private void replacePassword(UnaryCall<?, SetPasswordResponse> call, SetPasswordRequest request) {
    ByteString link = community.digest(request.getInvitation());
    passwords.hash(
        call,
        request.getNewPassword(),
        services.logFormat().getAsInt(),
        hash ->
            storeHash(
                call,
                request.getInvitation(),
                new Command.SetPassword(request.getName(), hash, link, 0)));
  }

  private void storeHash(
      UnaryCall<?, SetPasswordResponse> call, String code, Command.SetPassword command) {
    services.submit(
        call,
        command.hasLink() ? Principal.ANYBODY : userNamed(command.name()),
        List.of(command),
        (done, outcome, index) -> {
          switch (outcome) {
            case DONE -> replyWhenKnown(call, SetPasswordResponse.getDefaultInstance());
            case NOT_PROVEN ->
                CallError.invalid(
                        new InvalidInput(
                            "new_password",
                            "the new_password is empty; an administrator needs one"))
                    .end(call);
            case NOT_INVITED -> CallError.linkRefused(code).end(call);
            case INVALID_USER -> CallError.noUser(new NamedUser("name", command.name())).end(call);
            default -> CallError.unexpected(outcome).end(call);
          }
        });
  }

  /**
   * Replies when this frontend has applied the change. Earlier, it might still accept a token that
   * the reply calls ended.
   */
  private <R> void replyWhenKnown(UnaryCall<?, R> call, R response) {
    readings.whenCurrent(call, () -> call.reply(response));
  }
}
