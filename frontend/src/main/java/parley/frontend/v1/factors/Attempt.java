package parley.frontend.v1.factors;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.FairRateLimit;
import parley.frontend.error.ApiError;
import parley.proto.records.FactorUsage;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.SecondFactors;

/**
 * The result of checking a second factor. It counts only once its usage is saved, so parallel
 * guesses at different frontends share one limit. Example ({@code OneTimeCodesTest}):
 *
 * <ol>
 *   <li>Hosts 1 and 2 get the same code. Both read Ann's factors of index 40, and find it right.
 *   <li>Host 1 saves the code's step at index 41, and returns a token.
 *   <li>Host 2's command replaces index 40, and so has no effect. It reads index 41, and refuses.
 * </ol>
 *
 * <p>The waits after wrong codes give a thief with the password about 380 guesses a year, and 15
 * more after each sign-in of the owner. Each guess succeeds three times in a million. Recovery
 * codes have 80 bits, and need no limit.
 *
 * @param after the factors in which the proof is used up, or with one more wrong code
 */
record Attempt(Factors after, boolean isRight) {
  private static final int FREE_ATTEMPTS = 5;
  private static final long FIRST_WAIT_MS = TimeUnit.MINUTES.toMillis(1);
  private static final long WAIT_MS_MAX = TimeUnit.DAYS.toMillis(1);

  /**
   * Checks a one-time code or a recovery code.
   *
   * @throws ApiError for a refusal that tells a guesser nothing, and so needs no write
   */
  static Attempt withCode(Factors factors, String typed, long nowMs) {
    String code = Secrets.normalize(typed);
    return Totp.isCode(code) ? oneTimeCode(factors, code, nowMs) : recoveryCode(factors, code);
  }

  static ApiError wrong() {
    return new ApiError(
            ErrorReason.WRONG_CODE,
            "wrong code: enter the present code of your authenticator app, or an unused recovery"
                + " code")
        .at("code");
  }

  private static Attempt oneTimeCode(Factors factors, String code, long nowMs) {
    if (factors.authenticator() == SecondFactors.Authenticator.LOST_IN_RESTORE) {
      throw new ApiError(
          ErrorReason.AUTHENTICATOR_LOST_IN_RESTORE,
          "this server was restored from a backup, so your authenticator app no longer works: use a"
              + " recovery code or a passkey, or ask an administrator");
    } else if (factors.authenticator() == SecondFactors.Authenticator.OFF) {
      throw wrong();
    }
    FactorUsage usage = factors.usage();
    long waitMs = waitMs(usage, nowMs);
    if (waitMs > 0) {
      throw FairRateLimit.refusal(
          ErrorReason.TOO_MANY_WRONG_CODES,
          "too many wrong codes, but recovery codes and passkeys still work",
          1 + TimeUnit.MILLISECONDS.toSeconds(waitMs - 1));
    }
    OptionalLong step = Totp.stepOf(factors.codeSecret(), code, nowMs);
    if (step.isEmpty()) {
      return new Attempt(
          factors.withUsage(it -> it.setWrongCodes(it.getWrongCodes() + 1).setWrongCodeMs(nowMs)),
          false);
    }
    if (step.getAsLong() <= usage.getLastStep()) {
      throw new ApiError(
              ErrorReason.CODE_ALREADY_USED, "this code was already used: wait for the next one")
          .at("code");
    }
    return new Attempt(
        factors.withUsage(it -> it.setLastStep(step.getAsLong()).clearWrongCodes()), true);
  }

  /** The wait doubles with each wrong code. A clock that was far ahead causes none. */
  private static long waitMs(FactorUsage usage, long nowMs) {
    int excess = usage.getWrongCodes() - FREE_ATTEMPTS;
    long totalMs = excess < 0 ? 0 : Math.min(WAIT_MS_MAX, FIRST_WAIT_MS << Math.min(excess, 20));
    return totalMs - Math.abs(nowMs - usage.getWrongCodeMs());
  }

  /** Has no limit, so that a thief with the password can't lock the owner out. */
  private static Attempt recoveryCode(Factors factors, String code) {
    int at =
        factors.stored().getRecoveryCodesList().indexOf(Secrets.recoveryHash(factors.user(), code));
    if (at < 0 || factors.usage().getUsedRecoveryCodesList().contains(at)) {
      throw wrong();
    }
    return new Attempt(
        factors.withUsage(it -> it.addUsedRecoveryCodes(at).clearWrongCodes()), true);
  }
}
