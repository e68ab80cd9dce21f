package parley.frontend.v1.factors;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Standing;
import parley.proto.store.Profile;
import parley.proto.store.ProfilesRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.SecondFactors;
import parley.proto.v1.SignInRequest;

/**
 * Verifies the second factor of a user who signs in, and uses it up. Only blocking handlers call
 * it, after a sync. Each method throws an {@link ApiError} for a refusal.
 */
public record SecondFactorCheck(Worker worker) {
  /** The error for a sign-in that must start again. */
  public static final ApiError EXPIRED =
      new ApiError(
          ErrorReason.SIGN_IN_EXPIRED,
          "the sign-in took too long, or the account has changed: start again with your password");

  /**
   * A user who has shown all that the account needs.
   *
   * @param account as it was before the check
   * @param factorIndex the index at which a second factor was used; 0 if the account needs none
   */
  public record Proven(String name, PrivateAccount account, long factorIndex) {}

  /** Refuses oversized fields of a request. Call it first, before any slow work. */
  public static void checkSizes(String code, String ticket, String passkey) {
    checkSize("code", code);
    checkSize("ticket", ticket);
    Passkeys.checkSize(passkey);
  }

  /** The error does not repeat the value, which may contain a valid code. */
  private static void checkSize(String field, String secret) {
    if (secret.length() > Secrets.TYPED_CHARS_MAX) {
      throw new InvalidInput(
          field,
          ErrorReason.TOO_MANY_CHARACTERS,
          "the {} is too long: it has {size} characters, and the limit is {limit}",
          field,
          secret.length(),
          Secrets.TYPED_CHARS_MAX);
    }
  }

  /**
   * Checks the code or the passkey of a caller who has shown the password. Without both, the error
   * has a ticket for the next request.
   *
   * @param request with the user's own name, and a password of at most 72 bytes
   */
  public Proven afterPassword(Call call, PrivateAccount account, SignInRequest request) {
    String name = request.getName();
    String passkey = request.getPasskey();
    String code = request.getCode();
    if (!account.hasSecondFactor()) {
      return new Proven(name, account, 0);
    } else if (!passkey.isEmpty()) {
      Passkeys passkeys = new Passkeys(call, worker);
      WebAuthn.Assertion assertion = passkeys.parse(passkey);
      return use(
          call, name, account, now -> new Attempt(passkeys.use(now, assertion, false), true));
    } else if (!code.isEmpty()) {
      return use(
          call, name, account, now -> Attempt.withCode(now, code, call.services().time().nowMs()));
    }
    throw required(Factors.of(name, account))
        .with("ticket", Challenges.of(call).issue(ticketOf(name), request.getPassword()));
  }

  /**
   * Checks a passkey that must sign in by itself.
   *
   * @param givenName may be empty, unless the passkey does not store its user
   */
  public Proven passkeyAlone(Call call, String givenName, String passkey) {
    Passkeys passkeys = new Passkeys(call, worker);
    WebAuthn.Assertion assertion = passkeys.parse(passkey);
    String name =
        givenName.isEmpty() ? ownerOf(call, assertion) : call.user("name", givenName).name();
    PrivateAccount account = call.account(name).orElse(PrivateAccount.NOBODYS);
    return use(call, name, account, now -> new Attempt(passkeys.use(now, assertion, true), true));
  }

  private static String ownerOf(Call call, WebAuthn.Assertion assertion) {
    List<Integer> ids = assertion.user().stream().filter(id -> id >= 0).boxed().toList();
    return call
        .ask(Reader.HOST, Queries.profiles(ProfilesRequest.newBuilder().addAllIds(ids)))
        .stream()
        .map(Profile::getName)
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the password in a ticket, which the caller must verify again. A ticket that proved the
   * password by itself could be forged with the key from a stolen disk.
   */
  public static String passwordIn(Call call, String name, String ticket) {
    return Challenges.of(call).open(ticketOf(name), ticket).orElseThrow(() -> EXPIRED).text();
  }

  /**
   * Keeps administrators from removing an administrator's second factors after a demotion. Call it
   * before the user's standing changes.
   */
  public static void reserveForOperator(Call call, String name) {
    boolean isDone = false;
    while (!isDone) {
      isDone =
          call.account(name)
              .filter(it -> it.standing() == Standing.ADMINISTRATOR && it.hasSecondFactor())
              .filter(it -> !it.reply().getSecondFactors().getOperatorOnly())
              .map(it -> Factors.of(name, it).saveForOperatorOnly(call).isPresent())
              .orElse(true);
    }
  }

  private static Proven use(
      Call call, String name, PrivateAccount proven, Function<Factors, Attempt> check) {
    PrivateAccount account = proven;
    // Each conflict means that another call has succeeded, and the call's deadline ends the loop.
    while (true) {
      Attempt attempt = check.apply(Factors.of(name, account));
      OptionalLong index = attempt.after().saveUsage(call);
      if (index.isPresent() && attempt.isRight()) {
        return new Proven(name, proven, index.getAsLong());
      } else if (index.isPresent()) {
        throw Attempt.wrong();
      }
      account =
          call.account(name).filter(it -> it.hasCredentialsOf(proven)).orElseThrow(() -> EXPIRED);
    }
  }

  private static String ticketOf(String name) {
    return "password of " + name;
  }

  private static ApiError required(Factors factors) {
    List<String> methods = new ArrayList<>();
    if (factors.authenticator() != SecondFactors.Authenticator.OFF) {
      methods.add("authenticator");
    }
    if (factors.stored().getPasskeysCount() > 0) {
      methods.add("passkey");
    }
    if (factors.recoveryCodesLeft() > 0) {
      methods.add("recovery_code");
    }
    return new ApiError(
            ErrorReason.SECOND_FACTOR_REQUIRED,
            "this account also needs a one-time code, a recovery code or a passkey; if your program"
                + " asks for none, sign in through the browser, or with: parley account")
        .with("name", factors.user())
        .with("methods", String.join(" ", methods));
  }
}
