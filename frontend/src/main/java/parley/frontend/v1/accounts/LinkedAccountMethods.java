package parley.frontend.v1.accounts;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import parley.common.host.UserHandle;
import parley.frontend.call.Audience;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.community.CommunityReader;
import parley.frontend.v1.community.InvitationMethods;
import parley.frontend.v1.factors.SecondFactorCheck;
import parley.frontend.v1.factors.SecondFactorCheck.Proven;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Deed;
import parley.log.EntryCodec;
import parley.log.Identity;
import parley.log.Outcome;
import parley.log.Standing;
import parley.proto.signon.FindRequest;
import parley.proto.signon.IssueTokenRequest;
import parley.proto.signon.IssuedToken;
import parley.proto.signon.JoinRequest;
import parley.proto.signon.LinkedAccount;
import parley.proto.signon.LinkedAccountsGrpc;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.SignInRequest;

/**
 * Answers the internal service {@code LinkedAccounts}, for people whom the provider has signed in.
 */
public record LinkedAccountMethods(Passwords passwords) {
  private static final String NO_ROUTE = "";
  private static final long GUARD_MS = TimeUnit.MINUTES.toMillis(10);

  public static final List<Rpc<LinkedAccountMethods>> CALLS =
      Stream.of(
              Rpc.of(LinkedAccountsGrpc.getFindMethod(), NO_ROUTE, LinkedAccountMethods::find),
              Rpc.of(LinkedAccountsGrpc.getJoinMethod(), NO_ROUTE, LinkedAccountMethods::join),
              Rpc.of(
                  LinkedAccountsGrpc.getIssueTokenMethod(),
                  NO_ROUTE,
                  LinkedAccountMethods::issueToken))
          .map(rpc -> rpc.allow(Audience.ANYBODY))
          .toList();

  private static final ApiError UNLINKED =
      new ApiError(ErrorReason.SIGN_IN_REQUIRED, "Your account has just changed. Sign in again.");

  private LinkedAccount find(Call call, FindRequest request) {
    return linkedTo(call, new Identity(request.getIdentity()))
        .orElse(LinkedAccount.getDefaultInstance());
  }

  private static Optional<LinkedAccount> linkedTo(Call call, Identity identity) {
    call.sync();
    Optional<String> name = call.ask(Queries.linkedUser(identity));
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
    // If the same person has just joined at another host, that account counts.
    if (request.getPassword().isEmpty() && request.getTicket().isEmpty()) {
      create(call, user, request, identity).check(Outcome.IDENTITY_TAKEN);
      return linkedTo(call, identity).orElseThrow(() -> UNLINKED);
    }
    tryLink(call, user, request, identity);
    return linkedTo(call, identity).orElseThrow(() -> SignInMethods.WRONG);
  }

  /** The user waits for approval, unless everybody may join or {@code oidc.members} admits her. */
  private static CommandResult create(
      Call call, NamedUser user, JoinRequest request, Identity identity) {
    String displayName = request.getDisplayName();
    call.rules().checkName(user.field(), user.name());
    call.rules().checkProfile(displayName, "");
    call.requireRoom("users");
    String taken =
        "The username '{name}' is taken. Choose another one, or enter its password if it is yours.";
    List<String> told = List.of();
    if (!request.getAdmitted() && call.services().settings().joiners() != Joiners.ANYBODY) {
      call.requireFormat(EntryCodec.SAFE_DEFAULTS_FORMAT);
      told = CommunityReader.toTell(CommunityReader.readAsHost(call, ""), "");
    }
    Command create =
        new Command.CreateUser(
            user.name(),
            new Command.Profile(displayName, ""),
            Identity.LOCKED_PASSWORD,
            ByteString.EMPTY,
            told,
            identity,
            0);
    Principal sender =
        request.getAdmitted() ? SignInMethods.userNamed(user.name()) : Principal.ANYBODY;
    return call.submit(Write.of(create).by(sender))
        .failWith(SignUpMethod.MANY_WAIT, Outcome.TOO_MANY)
        .failWith(
            CallError.ofUser(ErrorReason.NAME_TAKEN, taken, user),
            Outcome.USER_EXISTS,
            Outcome.USER_REMOVED,
            Outcome.NAME_TOO_SIMILAR);
  }

  /**
   * Links an account, unless its password changes meanwhile or the identity is taken.
   *
   * <p>The log cannot compare passwords, but each change ends the account's password links. So this
   * creates such a link, confirms that the password is unchanged, and then uses the link.
   */
  private void tryLink(Call call, NamedUser user, JoinRequest request, Identity identity) {
    List<Profile> inAnyCase = call.ask(Reader.HOST, Queries.named(List.of(user.name())));
    String name = inAnyCase.isEmpty() ? user.name() : inAnyCase.get(0).getName();
    SignInRequest credentials =
        SignInRequest.newBuilder()
            .setName(name)
            .setPassword(request.getPassword())
            .setTicket(request.getTicket())
            .setCode(request.getCode())
            .build();
    Proven proven =
        new Authentication(passwords)
            .verify(call, credentials, it -> SignInMethods.refuseSuspended(call, it));
    if (!request.getAdmitted() && proven.account().standing() == Standing.WAITING) {
      // In older formats, linking approves the user.
      call.requireFormat(EntryCodec.SAFE_DEFAULTS_FORMAT);
    }
    ByteString guard = addGuardLink(call, name);
    call.sync();
    if (call.account(name).filter(now -> now.hasCredentialsOf(proven.account())).isPresent()) {
      call.submit(
              Write.of(
                      new Command.SetPassword(
                          name,
                          Identity.LOCKED_PASSWORD,
                          guard,
                          identity,
                          false,
                          0,
                          proven.factorIndex()))
                  .by(Principal.ANYBODY))
          .failWith(SecondFactorCheck.EXPIRED, Outcome.NEEDS_SECOND_FACTOR)
          .check(Outcome.NOT_INVITED, Outcome.IDENTITY_TAKEN);
    }
  }

  /** Adds a password link whose code nobody learns, and returns its digest. */
  private static ByteString addGuardLink(Call call, String name) {
    ByteString digest = CommunityReader.digest(call, UUID.randomUUID().toString());
    long untilMs = call.services().time().nowMs() + GUARD_MS;
    call.submit(
            Write.of(new Command.AddLinks(List.of(digest), name, 1, untilMs, call.cluster()))
                .byHost(Deed.SIGN_ON))
        .failWith(InvitationMethods.MANY_LINKS, Outcome.TOO_MANY)
        .failWith(SignInMethods.WRONG, Outcome.INVALID_USER)
        .check();
    return digest;
  }

  private IssuedToken issueToken(Call call, IssueTokenRequest request) {
    call.rules().checkLabel("device", request.getDevice());
    call.sync();
    PrivateAccount account =
        call.account(request.getUsername())
            .filter(found ->
                found.isLinked() && found.identity().sha256().equals(request.getIdentity()))
            .orElseThrow(() -> UNLINKED);
    String token =
        SignInMethods.giveToken(
                call,
                new Proven(request.getUsername(), account, 0),
                request.getDevice(),
                request.getSession(),
                SignInMethods.rights(request.getScope()))
            .getToken();
    return IssuedToken.newBuilder().setToken(token).build();
  }
}
