package parley.frontend.v1.factors;

import com.google.common.base.Suppliers;
import java.util.List;
import java.util.function.Supplier;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.proto.records.PasskeyUsage;
import parley.proto.records.StoredPasskey;
import parley.proto.v1.ErrorReason;

/** Runs both WebAuthn ceremonies in a blocking handler. Another frontend may have begun them. */
final class Passkeys {
  static final int EACH_MAX = 10;

  private static final int RESPONSE_CHARS_MAX = 16_384;
  private static final String SIGN_IN = "passkey sign-in";

  private final Call call;
  private final Worker worker;
  private final WebAuthn webAuthn;

  /** Fails if the community has no HTTPS name. Sync first. */
  Passkeys(Call call, Worker worker) {
    String domain = call.services().thisHost().passkeyDomain();
    if (domain.isEmpty()) {
      throw new ApiError(
          ErrorReason.PASSKEYS_UNAVAILABLE,
          "passkeys need the community's HTTPS name: ask an operator to set https.name or"
              + " web.address");
    }
    this.call = call;
    this.worker = worker;
    this.webAuthn = new WebAuthn(domain);
  }

  static ApiError refused(String why) {
    return new ApiError(ErrorReason.PASSKEY_REFUSED, "the passkey was refused: " + why)
        .at("passkey");
  }

  /** Is the same for an unknown user, so that it does not reveal which users exist. */
  static ApiError unknown() {
    return refused("no account has it; use another one, or your password");
  }

  String creationOptions(Factors owner, String community) {
    return webAuthn.creationOptions(
        Challenges.of(call).issue(adding(owner.user()), ""), community, owner);
  }

  String requestOptions(List<StoredPasskey> allowed) {
    return webAuthn.requestOptions(Challenges.of(call).issue(SIGN_IN, ""), allowed);
  }

  private static String adding(String user) {
    return "new passkey of " + user;
  }

  /** Returns the passkey in a response to {@link #creationOptions}. */
  WebAuthn.Registration register(String user, String json) {
    checkSize(json);
    WebAuthn.Registration registration = checked(() -> webAuthn.register(json));
    issuedMs(adding(user), registration.challenge());
    return registration;
  }

  WebAuthn.Assertion parse(String json) {
    return checked(() -> webAuthn.parse(json));
  }

  /**
   * Verifies a response to {@link #requestOptions}. Returns the factors in which it is used up.
   *
   * @param isAlone whether the caller has not shown the password
   */
  Factors use(Factors factors, WebAuthn.Assertion assertion, boolean isAlone) {
    long issuedMs = issuedMs(SIGN_IN, assertion.challenge());
    int at = factors.passkey(assertion.id()).orElseThrow(Passkeys::unknown);
    StoredPasskey passkey = factors.stored().getPasskeys(at);
    PasskeyUsage last = factors.usage().getPasskeys(at);
    checked(() -> webAuthn.verify(assertion, passkey, last.getSignCount()));
    // A challenge from a clock that was far ahead must not block the passkey.
    long aheadMs = last.getChallengeMs() - issuedMs;
    if (aheadMs >= 0 && aheadMs < 2 * Challenges.LIFETIME_MS) {
      throw refused("its response was already used; try again");
    }
    // The finder of a security key without a PIN could set one.
    if (isAlone && !(assertion.userVerified() && passkey.getUserVerified())) {
      throw new ApiError(
          ErrorReason.PASSKEY_NEEDS_PASSWORD,
          "this passkey has not verified you with a PIN or biometrics: enter your password first");
    }
    PasskeyUsage.Builder used =
        PasskeyUsage.newBuilder().setChallengeMs(issuedMs).setSignCount(assertion.signCount());
    return factors.withUsage(it -> it.setPasskeys(at, used).clearWrongCodes());
  }

  private long issuedMs(String purpose, String challenge) {
    return Challenges.of(call)
        .open(purpose, challenge)
        .map(Challenges.Issued::timeMs)
        .orElseThrow(() -> refused("its challenge has expired, or is not from here; try again"));
  }

  static void checkSize(String json) {
    if (json.length() > RESPONSE_CHARS_MAX) {
      throw refused(
          "it has %d characters, and the limit is %d".formatted(json.length(), RESPONSE_CHARS_MAX));
    }
  }

  /** The library has no common exception for malformed input, so any counts as a refusal. */
  private <T> T checked(Supplier<T> step) {
    Supplier<T> result =
        worker.<Supplier<T>>run(
            call,
            () -> {
              try {
                return Suppliers.ofInstance(step.get());
              } catch (RuntimeException e) {
                return () -> {
                  throw refused(
                      "its response is invalid (%s); try again on the community's own page"
                          .formatted(e.getClass().getSimpleName()));
                };
              }
            });
    return result.get();
  }
}
