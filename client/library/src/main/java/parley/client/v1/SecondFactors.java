package parley.client.v1;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Manages one user's authenticator app and recovery codes. Any thread may call it. Passkeys need a
 * browser.
 *
 * <p>A change needs the user's token from a sign-in within the last ten minutes, see {@link
 * Status#freshSignIn}. Otherwise it fails with the reason {@code FRESH_SIGN_IN_REQUIRED}.
 */
public interface SecondFactors {

  /** Whether the one-time codes of an authenticator app work. */
  enum Authenticator {
    OFF,
    ON,
    /** Backups have no secrets, so the user must set up the app again after a restore. */
    LOST_IN_RESTORE
  }

  /**
   * The second factors of a user.
   *
   * @param enabled whether the password alone gives no token
   * @param passkeys their labels, oldest first
   * @param recoveryCodes empty unless this call has created them. No later call returns them
   * @param freshSignIn whether this client's token can change the factors now
   */
  record Status(
      boolean enabled,
      Authenticator authenticator,
      List<String> passkeys,
      int recoveryCodesLeft,
      List<String> recoveryCodes,
      boolean freshSignIn) {}

  /**
   * The secret with which a user sets up an authenticator app.
   *
   * @param secret in Base32
   * @param uri the {@code otpauth:} URI with the secret
   * @param qrCode the rows of the URI's QR code without a margin; '1' is dark, and '0' is light
   */
  record Secret(String secret, String uri, List<String> qrCode) {}

  /** Reads the factors. An operator may call it, too. */
  CompletableFuture<Status> status();

  /** Returns a random secret, which has no effect until {@link #setAuthenticator}. */
  CompletableFuture<Secret> createSecret();

  /**
   * Turns on one-time codes, or replaces their secret. The first factor comes with recovery codes.
   * The library does not repeat this call.
   *
   * @param code the app's present code, which is then used up
   * @param endOtherSessions whether all other tokens of the user end
   */
  CompletableFuture<Status> setAuthenticator(String secret, String code, boolean endOtherSessions);

  /** Turns off one-time codes. The recovery codes end with the last factor. */
  CompletableFuture<Status> deleteAuthenticator();

  /** Replaces all recovery codes. The library does not repeat this call. */
  CompletableFuture<Status> renewRecoveryCodes();
}
