package parley.frontend.v1.accounts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import parley.common.UserHandle;
import parley.frontend.call.Audience;
import parley.frontend.call.Principal;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.PublicProfile;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaCallback;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.CommandResult;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.Outcome;
import parley.proto.signon.FindRequest;
import parley.proto.signon.IssueTokenRequest;
import parley.proto.signon.IssuedToken;
import parley.proto.signon.JoinRequest;
import parley.proto.signon.LinkedAccount;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.proto.v1.ErrorReason;

/**
 * Answers the internal service {@code LinkedAccounts}, for people whom the provider has signed in.
 */
public record LinkedAccountMethods(Passwords passwords) {
  private static final String NO_ROUTE = "";

  public static final List<Rpc<LinkedAccountMethods>> CALLS =
      Stream.of(
              Rpc.of(LinkedAccountsGrpc.getFindMethod(), NO_ROUTE, LinkedAccountMethods::find),
              Rpc.of(LinkedAccountsGrpc.getJoinMethod(), NO_ROUTE, LinkedAccountMethods::join),
              Rpc.of(
                  LinkedAccountsGrpc.getIssueTokenMethod(),
                  NO_ROUTE,
                  LinkedAccountMethods::issueToken))
          .map(rpc -> rpc.allow(Audience.ANYBODY).since(EntryCodec.SIGN_ON_FORMAT))
          .toList();

  private static final ApiError UNLINKED =
      new ApiError(ErrorReason.SIGN_IN_REQUIRED, "Your account has just changed. Sign in again.");

  private LinkedAccount find(Call call, FindRequest request) {
    return linkedTo(call, new Identity(request.getIdentity()))
        .orElse(LinkedAccount.getDefaultInstance());
  }

  private static Optional<LinkedAccount> linkedTo(Call call, Identity identity) {
    call.sync();
    Optional<String> name =
        call.await(
            then ->
                call.services()
                    .replicas()
                    .linkedUser(
                        identity,
                        call.asOf(),
                        new ReplicaCallback<>(
                            call::isPending,
                            found -> then.accept(Optional.of(found)),
                            () -> then.accept(Optional.empty()))));
    name.flatMap(call::account).ifPresent(account -> SignInMethods.refuseSuspended(call, account));
    return name.map(found -> LinkedAccount.newBuilder().setUsername(found).build());
  }

  private LinkedAccount join(Call call, JoinRequest request) {
    Identity identity = new Identity(request.getIdentity());
    Optional<LinkedAccount> existing = linkedTo(call, identity);
    if (existing.isPresent()) {
      return existing.get();
    }
    NamedUser user = call.user("username", UserHandle.name(request.getUsername()));
    CommandResult sent =
        request.getPassword().isEmpty()
            ? create(call, user, request.getDisplayName(), identity)
            : link(call, user, request.getPassword(), identity);
    // If the same person has just joined at another host, that account counts.
    sent.check(Outcome.IDENTITY_TAKEN);
    return linkedTo(call, identity).orElseThrow(() -> UNLINKED);
  }

  private static CommandResult create(
      Call call, NamedUser user, String displayName, Identity identity) {
    call.rules().checkName(user.field(), user.name());
    call.rules().checkProfile(displayName, "");
    call.requireRoom("users");
    String taken =
        "The username '{name}' is taken. Choose another one, or enter its password if it is yours.";
    return call.submitAs(
            Principal.ANYBODY,
            Command.CreateUser.linked(user.name(), new Command.Profile(displayName, ""), identity))
        .failWith(
            CallError.ofUser(ErrorReason.NAME_TAKEN, taken, user),
            Outcome.USER_EXISTS,
            Outcome.USER_REMOVED,
            Outcome.NAME_TOO_SIMILAR);
  }

  private CommandResult link(Call call, NamedUser user, String password, Identity identity) {
    Passwords.checkGiven("password", password);
    List<PublicProfile> inAnyCase =
        call.ask(
            Reader.HOST, (replica, then) -> replica.named(List.of(user.name()), call.asOf(), then));
    String name = inAnyCase.isEmpty() ? user.name() : inAnyCase.get(0).name();
    PrivateAccount proven =
        passwords.verify(call, name, password).orElseThrow(() -> SignInMethods.WRONG);
    SignInMethods.refuseSuspended(call, proven);
    return call.submitAs(SignInMethods.userNamed(name), Command.SetPassword.linking(name, identity))
        .failWith(SignInMethods.WRONG, Outcome.ALREADY_LINKED, Outcome.INVALID_USER);
  }

  private IssuedToken issueToken(Call call, IssueTokenRequest request) {
    call.rules().checkLabel("device", request.getDevice());
    call.sync();
    PrivateAccount account =
        call.account(request.getUsername())
            .filter(
                found ->
                    found.isLinked() && found.identity().sha256().equals(request.getIdentity()))
            .orElseThrow(() -> UNLINKED);
    String token =
        SignInMethods.giveToken(
                call, request.getUsername(), account, request.getDevice(), request.getSession())
            .getToken();
    return IssuedToken.newBuilder().setToken(token).build();
  }
}
