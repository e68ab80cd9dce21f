package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import parley.log.Command;
import parley.log.Identity;
import parley.log.Standing;

/**
 * The part of a user's data that only this user and the hosts know.
 *
 * @param id counts users in order of creation, from 0
 * @param password see {@link Command.SetPassword}
 * @param tokenIndexes the index of each token; zeros from a replica of release 1.1 or older
 * @param readIndex the user has read the home timeline up to here; 0 for nothing yet
 * @param notificationsIndex the user has read notifications up to here
 * @param clearedIndex notifications up to here are no longer shown
 * @param membershipEnded see {@link Command.SetStanding}
 * @param rule the number of the rule that is the reason for the standing; 0 for none
 */
public record PrivateAccount(
    int id,
    String password,
    Identity identity,
    List<Command.Token> tokens,
    List<Long> tokenIndexes,
    long readIndex,
    long notificationsIndex,
    long clearedIndex,
    boolean membershipEnded,
    Standing standing,
    int rule,
    boolean staff,
    SecondFactors secondFactors) {
  /**
   * The fields of the user's last {@link Command.SetSecondFactors}.
   *
   * @param index that of the last change or use; 0 if the user has no second factor
   */
  public record SecondFactors(
      long index,
      ByteString factors,
      ByteString codeSecret,
      boolean operatorOnly,
      ByteString usage) {
    /** Those of a user who has none. */
    public static final SecondFactors NONE =
        new SecondFactors(0, ByteString.EMPTY, ByteString.EMPTY, false, ByteString.EMPTY);
  }

  /** Stands for a user who does not exist. */
  public static final PrivateAccount NOBODYS =
      new PrivateAccount(
          -1,
          "",
          Identity.NONE,
          List.of(),
          List.of(),
          0,
          0,
          0,
          false,
          Standing.MEMBER,
          0,
          false,
          SecondFactors.NONE);

  /**
   * Returns whether the user has a password or uses single sign-on. Otherwise anybody can act in
   * the name.
   */
  public boolean isProtected() {
    return !password.isEmpty();
  }

  /** Finds one of the user's tokens by its SHA-256. */
  public Optional<Command.Token> token(ByteString digest) {
    return tokens.stream().filter(token -> token.digest().equals(digest)).findFirst();
  }

  /** Returns the index of one of the {@link #tokens}. */
  public long indexOf(Command.Token token) {
    return tokenIndexes.get(tokens.indexOf(token));
  }

  /** Returns the index up to which notifications are read or cleared. */
  public long seenIndex() {
    return Math.max(notificationsIndex, clearedIndex);
  }

  /** Returns whether the user is staff or an administrator. */
  public boolean isOfficial() {
    return staff || standing == Standing.ADMINISTRATOR;
  }

  /** Returns whether the password alone gives no token. */
  public boolean hasSecondFactor() {
    return secondFactors.index() != 0;
  }

  /** Returns whether the user uses single sign-on. */
  public boolean isLinked() {
    return !identity.isNone();
  }

  /** Returns whether the password and the identity are still those of an earlier read. */
  public boolean hasCredentialsOf(PrivateAccount earlier) {
    return password.equals(earlier.password) && identity.equals(earlier.identity);
  }
}
