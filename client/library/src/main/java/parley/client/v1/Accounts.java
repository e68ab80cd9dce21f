package parley.client.v1;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Manages passwords, tokens and profiles. A password protects a user's name. Anyone can post as a
 * user who has no password. Deleting, editing and blocking as such a user need an operator's key or
 * a frontend on the program's own machine, and otherwise fail with the reason {@code
 * PROOF_REQUIRED}.
 *
 * <p>Signing in returns a token. A client with that token ({@link ClientOptions#withToken}) may act
 * for the user.
 */
public interface Accounts {

  /**
   * The public part of an account.
   *
   * @param displayName the name that others see; empty if not set
   * @param about a short text by the user; may be empty
   * @param hasPassword false: anyone can post as this user
   * @param picture shown beside the name; empty if there is none
   * @param singleSignOn whether the user signs in at a provider. No password works then, although
   *     {@code hasPassword} is true
   */
  record Account(
      String name,
      String displayName,
      String about,
      boolean hasPassword,
      Optional<Picture> picture,
      boolean singleSignOn) {}

  /**
   * A device that a user is signed in at.
   *
   * @param id says nothing about the token itself
   * @param current whether it is this client's
   */
  record SignIn(String id, String device, Instant created, Instant expires, boolean current) {}

  /** Finds a user. The result is empty if there is none of that name. */
  CompletableFuture<Optional<Account>> find(String name);

  /**
   * Creates a user with a password. Returns false if the name is taken, in whatever case, perhaps
   * by an earlier attempt of this call; then {@link #signIn} tells whether it is this user's.
   * Refused if a deleted user had the name. For a link, see {@link Community#signUp}.
   */
  CompletableFuture<Boolean> create(String name, String password);

  /** Replaces a user's display name and description. The picture stays. */
  CompletableFuture<Account> describe(String name, String displayName, String about);

  /**
   * Does the same for the texts that are present. The other one stays, also if it changes
   * meanwhile.
   */
  default CompletableFuture<Account> changeTexts(
      String name, Optional<String> displayName, Optional<String> about) {
    throw new UnsupportedOperationException("this client cannot change a single text");
  }

  /**
   * Shows one of a user's pictures beside the name, in place of the present one. Shows none if the
   * argument is empty. See {@link Pictures#upload}.
   */
  default CompletableFuture<Account> showPicture(String name, Optional<Picture> picture) {
    throw new UnsupportedOperationException("this client has no pictures");
  }

  /**
   * Replaces a password, and ends all tokens. If the user has a second factor, and the client has
   * neither the user's token nor an operator's key, the failure {@link
   * ParleyException#needsSecondFactor}.
   *
   * @param oldPassword empty for an operator, who needs none
   */
  CompletableFuture<Void> setPassword(String name, String oldPassword, String newPassword);

  /** Does the same with a code, as in {@link #signIn(String, String, String, String)}. */
  default CompletableFuture<Void> setPassword(
      String name, String oldPassword, String newPassword, String code) {
    throw new UnsupportedOperationException("this client has no second factors");
  }

  /**
   * Signs in with a password, and returns a token. If the user has a second factor, the failure
   * {@link ParleyException#needsSecondFactor}.
   *
   * @param device the name by which the user will recognize this device
   */
  CompletableFuture<String> signIn(String name, String password, String device);

  /**
   * Signs in with a password and a code, and returns a token. A code works once, so the library
   * does not repeat this call: after {@link ParleyException.Kind#UNREACHABLE}, use another code.
   *
   * @param code a one-time code or a recovery code. The reasons for its refusal are {@code
   *     WRONG_CODE}, {@code CODE_ALREADY_USED}, {@code TOO_MANY_WRONG_CODES} and {@code
   *     AUTHENTICATOR_LOST_IN_RESTORE}
   */
  default CompletableFuture<String> signIn(
      String name, String password, String device, String code) {
    throw new UnsupportedOperationException("this client has no second factors");
  }

  /** Returns the calls that manage a user's second factors. */
  default SecondFactors secondFactors(String name) {
    throw new UnsupportedOperationException("this client has no second factors");
  }

  /** Lists the devices that a user is signed in at, newest first. */
  CompletableFuture<List<SignIn>> signIns(String name);

  /**
   * Ends a token.
   *
   * @param id as in {@link SignIn}; empty for the token of this client
   */
  CompletableFuture<Void> signOut(String name, String id);

  /** Ends all tokens of a user. Administrators and operators may name any user. */
  CompletableFuture<Void> signOutEverywhere(String name);
}
