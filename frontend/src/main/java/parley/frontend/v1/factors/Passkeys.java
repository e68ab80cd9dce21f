package parley.frontend.v1.factors;

import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.proto.records.PasskeyUsage;
import parley.proto.records.StoredPasskey;
import parley.proto.v1.ErrorReason;

/**
 * Runs both WebAuthn ceremonies in a blocking handler. Another frontend may have begun them. Logs
 * each refusal with its cause, because the web UI shows members only a general sentence.
 */
final class Passkeys {
  static final int EACH_MAX = 10;

  private static final Logger LOG = LoggerFactory.getLogger(Passkeys.class);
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

  /**
   * Logs a refusal, and returns its error.
   *
   * @param user whose passkey the caller claims to have; empty if that is not known
   * @param detail is only logged; may be empty
   */
  private static ApiError refused(String user, String why, String detail) {
    logRefusal(user, detail.isEmpty() ? why : "%s (%s)".formatted(why, detail));
    return new ApiError(ErrorReason.PASSKEY_REFUSED, "the passkey was refused: " + why)
        .at("passkey");
  }

  private static void logRefusal(String user, String cause) {
    LOG.info("A passkey{} was refused: {}", user.isEmpty() ? "" : " of " + user, cause);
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
    WebAuthn.Registration registration = checked(user, () -> webAuthn.register(json));
    issuedMs(user, adding(user), registration.challenge());
    return registration;
  }

  WebAuthn.Assertion parse(String json) {
    return checked("", () -> webAuthn.parse(json));
  }

  /**
   * Verifies a response to {@link #requestOptions}. Returns the factors in which it is used up.
   *
   * @param isAlone whether the caller has not shown the password
   */
  Factors use(Factors factors, WebAuthn.Assertion assertion, boolean isAlone) {
    String user = factors.user();
    long issuedMs = issuedMs(user, SIGN_IN, assertion.challenge());
    // An unknown user gets the same error, so that it does not reveal which users exist.
    int at =
        factors
            .passkey(assertion.id())
            .orElseThrow(
                () -> refused(user, "no account has it; use another one, or your password", ""));
    StoredPasskey passkey = factors.stored().getPasskeys(at);
    PasskeyUsage last = factors.usage().getPasskeys(at);
    checked(user, () -> webAuthn.verify(assertion, passkey));
    // A challenge from a clock that was far ahead must not block the passkey.
    long aheadMs = last.getChallengeMs() - issuedMs;
    if (aheadMs >= 0 && aheadMs < 2 * Challenges.LIFETIME_MS) {
      throw refused(user, "its response was already used; try again", "");
    }
    long signCount = nextSignCount(user, passkey, last.getSignCount(), assertion);
    // The finder of a security key without a PIN could set one.
    if (isAlone && !(assertion.userVerified() && passkey.getUserVerified())) {
      logRefusal(user, "it has not verified its user, and came without the password");
      throw new ApiError(
          ErrorReason.PASSKEY_NEEDS_PASSWORD,
          "this passkey has not verified you with a PIN or biometrics: enter your password first");
    }
    PasskeyUsage.Builder used =
        PasskeyUsage.newBuilder().setChallengeMs(issuedMs).setSignCount(signCount);
    return factors.withUsage(it -> it.setPasskeys(at, used).clearWrongCodes());
  }

  /**
   * Returns the counter that the next use must exceed; 0 for none. A counter that does not grow
   * reveals a copy. But a passkey that can be backed up has copies by design, and each of its
   * managers counts by itself, or not at all.
   */
  private static long nextSignCount(
      String user, StoredPasskey passkey, long last, WebAuthn.Assertion assertion) {
    if (passkey.getBackupEligible() || assertion.backupEligible()) {
      return 0;
    }
    if (last != 0 && assertion.signCount() <= last) {
      throw refused(
              user,
              "its counter has not grown, so it may have been copied; sign in another way, remove"
                  + " the passkey, and add it again",
              "%d after %d".formatted(assertion.signCount(), last))
          .with("cause", "counter");
    }
    return assertion.signCount();
  }

  private long issuedMs(String user, String purpose, String challenge) {
    return Challenges.of(call)
        .open(purpose, challenge)
        .map(Challenges.Issued::timeMs)
        .orElseThrow(
            () -> refused(user, "its challenge has expired, or is not from here; try again", ""));
  }

  static void checkSize(String json) {
    if (json.length() > RESPONSE_CHARS_MAX) {
      throw refused(
          "",
          "it has %d characters, and the limit is %d".formatted(json.length(), RESPONSE_CHARS_MAX),
          "");
    }
  }

  /** The library has no common exception for malformed input, so any counts as a refusal. */
  private <T> T checked(String user, Supplier<T> step) {
    Supplier<T> result =
        worker.<Supplier<T>>run(
            call,
            () -> {
              try {
                return Suppliers.ofInstance(step.get());
              } catch (RuntimeException e) {
                return () -> {
                  // The library's message may repeat any text of the response.
                  String message = ApiError.quote(Strings.nullToEmpty(e.getMessage()));
                  throw refused(
                      user, webAuthn.explain(e), e.getClass().getSimpleName() + ": " + message);
                };
              }
            });
    return result.get();
  }
}
