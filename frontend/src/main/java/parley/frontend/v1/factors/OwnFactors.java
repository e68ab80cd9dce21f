package parley.frontend.v1.factors;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.log.Outcome;
import parley.proto.records.FactorUsage;
import parley.proto.records.StoredPasskey;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.SecondFactors;

/**
 * Reads and changes the second factors of the user whose token a call has, in a blocking handler.
 */
public record OwnFactors(Call call, NamedUser user) {
  private static final long FRESH_MS = TimeUnit.MINUTES.toMillis(10);

  /** Waits until this frontend is up to date. Fails unless the user can have second factors. */
  static OwnFactors open(Call call, String name) {
    NamedUser user = call.user("user", name);
    call.sync();
    call.requireOwnToken(user, "change second factors");
    if (!call.caller().isMember()) {
      throw CallError.mayNotActAs(call.caller(), name);
    }
    return new OwnFactors(call, user);
  }

  Factors read() {
    PrivateAccount account = call.actAs(user);
    if (account.isLinked()) {
      throw new ApiError(
          ErrorReason.ACCOUNT_USES_SIGN_ON,
          "this account uses single sign-on: set up a second factor at the provider");
    }
    return Factors.of(user.name(), account);
  }

  /** Does the same, and fails without a fresh sign-in. */
  Factors readToChange() {
    Factors factors = read();
    if (!isFresh(factors)) {
      throw new ApiError(
          ErrorReason.FRESH_SIGN_IN_REQUIRED,
          "changing second factors needs a sign-in from the last ten minutes: sign in again");
    }
    return factors;
  }

  /** Returns whether the call's token is from a fresh sign-in to this user's account. */
  public boolean isFresh(PrivateAccount account) {
    return isFresh(Factors.of(user.name(), account));
  }

  /** A token that only the password has earned must not remove the factor that was added since. */
  private boolean isFresh(Factors factors) {
    long nowMs = call.services().time().nowMs();
    return factors.account().tokens().stream()
        .filter(token -> token.digest().equals(ownToken()) && token.rights().isWhole())
        .filter(token -> nowMs - token.createdMs() < FRESH_MS)
        .anyMatch(token ->
            token.secondFactor()
                || !factors.account().hasSecondFactor()
                || token.digest().equals(factors.stored().getFirstToken()));
  }

  private ByteString ownToken() {
    return call.caller() instanceof Principal.SignedIn caller ? caller.token() : ByteString.EMPTY;
  }

  /** Adds or replaces a factor. The first one comes with recovery codes. */
  SecondFactors add(UnaryOperator<Factors> change, boolean endOtherSessions) {
    call.requireRoom("second factors");
    List<String> codes = Secrets.recoveryCodes();
    Factors saved =
        update(
            this::readToChange,
            now ->
                change.apply(
                    now.account().hasSecondFactor()
                        ? now
                        : withRecoveryCodes(now, codes).with(it -> it.setFirstToken(ownToken()))));
    if (endOtherSessions) {
      endOtherSessions();
    }
    return describe(saved, saved.account().hasSecondFactor() ? List.of() : codes);
  }

  static Factors withRecoveryCodes(Factors factors, List<String> codes) {
    List<ByteString> hashes =
        codes.stream().map(code -> Secrets.recoveryHash(factors.user(), code)).toList();
    return factors
        .with(it -> it.clearRecoveryCodes().addAllRecoveryCodes(hashes))
        .withUsage(FactorUsage.Builder::clearUsedRecoveryCodes);
  }

  /** Reads the tokens after the change, because the password has earned tokens until then. */
  private void endOtherSessions() {
    List<Command.RemoveToken> others =
        read().account().tokens().stream()
            .filter(token -> !token.digest().equals(ownToken()))
            .map(token -> new Command.RemoveToken(user.name(), token.digest()))
            .toList();
    call.submitAll(Write.of(others)).forEach(result -> result.check(Outcome.NO_SUCH_TOKEN));
    call.sync();
  }

  /**
   * Changes the factors atomically, and returns them.
   *
   * @param change may throw an {@link ApiError}. It runs again if another call has written
   *     meanwhile
   */
  Factors update(Supplier<Factors> read, UnaryOperator<Factors> change) {
    while (true) {
      Factors before = read.get();
      Factors after = change.apply(before);
      if (after.equals(before)) {
        return after;
      }
      if (after.isEmpty() && isRequired(before)) {
        throw new ApiError(
            ErrorReason.SECOND_FACTOR_MANDATORY,
            "administrators and staff need a second factor here: add another one first");
      }
      if (after.save(call).isPresent()) {
        return after;
      }
    }
  }

  private boolean isRequired(Factors factors) {
    return call.services().settings().staffNeedSecondFactor()
        && factors.account().isOfficial()
        && !factors.account().isLinked();
  }

  /**
   * @param newCodes the recovery codes that this call has created, if any
   */
  SecondFactors describe(Factors factors, List<String> newCodes) {
    SecondFactors.Builder described =
        SecondFactors.newBuilder()
            .setEnabled(!factors.isEmpty())
            .setAuthenticator(factors.authenticator())
            .setRecoveryCodesLeft(factors.recoveryCodesLeft())
            .addAllRecoveryCodes(newCodes)
            .setRequired(isRequired(factors))
            .setFreshSignIn(isFresh(factors));
    for (int at = 0; at < factors.stored().getPasskeysCount(); at++) {
      StoredPasskey stored = factors.stored().getPasskeys(at);
      long usedMs = factors.usage().getPasskeys(at).getChallengeMs();
      SecondFactors.Passkey.Builder passkey =
          described
              .addPasskeysBuilder()
              .setId(WebAuthn.id(stored))
              .setLabel(stored.getLabel())
              .setCreateTime(PostMapping.time(stored.getCreatedMs()))
              .setUserVerified(stored.getUserVerified());
      if (stored.hasDiscoverable()) {
        passkey.setDiscoverable(stored.getDiscoverable());
      }
      PostMapping.timeIfAny(usedMs).ifPresent(passkey::setLastUseTime);
    }
    return described.build();
  }

  /** Returns the name under which authenticators list the community. A colon would end it. */
  String communityName() {
    String name = call.services().settings().name().replace(':', ' ').strip();
    int end = name.offsetByCodePoints(0, Math.min(40, name.codePointCount(0, name.length())));
    return name.isEmpty() ? "Parley" : name.substring(0, end);
  }
}
