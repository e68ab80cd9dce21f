package parley.frontend.replicas;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import parley.log.Command;
import parley.log.Identity;
import parley.log.Standing;
import parley.log.TokenRights;
import parley.proto.store.AccountReply;

/** The part of a user's data that only this user and the hosts know. */
public record PrivateAccount(AccountReply reply) {
  /** Stands for a user who does not exist. */
  public static final PrivateAccount NOBODYS =
      new PrivateAccount(AccountReply.newBuilder().setUser(-1).build());

  /**
   * A token that has a push subscription.
   *
   * @param index that of the command that made the subscription
   * @param subscription as in {@link Command.SetPush}
   * @param accessToken the token itself; empty if the phone does not need it, and after a restore
   */
  public record Subscribed(
      Command.Token token, long index, ByteString subscription, String accessToken) {}

  /** Returns the user's id, from 0. */
  public int id() {
    return reply.getUser();
  }

  /** See {@link Command.SetPassword}. */
  public String password() {
    return reply.getPassword();
  }

  public Identity identity() {
    return new Identity(reply.getIdentity());
  }

  public Standing standing() {
    return Standing.of(reply.getStandingValue());
  }

  /**
   * Returns whether the user has a password or uses single sign-on. Otherwise anybody can act in
   * the name.
   */
  public boolean isProtected() {
    return !password().isEmpty();
  }

  public boolean isDeletionPending() {
    return reply.hasMinutesUntilErasure();
  }

  /** Estimates when the account is erased; empty unless its deletion is pending. */
  public Optional<Instant> eraseTime(long nowMs) {
    return isDeletionPending()
        ? Optional.of(
            Instant.ofEpochMilli(nowMs).plus(Duration.ofMinutes(reply.getMinutesUntilErasure())))
        : Optional.empty();
  }

  public List<Command.Token> tokens() {
    return reply.getTokensList().stream().map(PrivateAccount::decode).toList();
  }

  /** Finds one of the user's tokens by its SHA-256. */
  public Optional<Command.Token> token(ByteString digest) {
    return find(digest).map(PrivateAccount::decode);
  }

  /** Returns the index of one of the {@link #tokens}. */
  public long indexOf(Command.Token token) {
    return find(token.digest()).orElseThrow().getIndex();
  }

  private Optional<AccountReply.Token> find(ByteString digest) {
    return reply.getTokensList().stream()
        .filter(token -> token.getDigest().equals(digest))
        .findFirst();
  }

  /** Returns the push subscriptions, if the request has asked for them. */
  public List<Subscribed> subscriptions() {
    return reply.getTokensList().stream()
        .filter(AccountReply.Token::hasPush)
        .map(token ->
            new Subscribed(
                decode(token),
                token.getPushIndex(),
                token.getPush().getSubscription(),
                // Backups have zeros in place of the token.
                token.getPush().getAccessToken().replace("\0", "")))
        .toList();
  }

  private static Command.Token decode(AccountReply.Token token) {
    return new Command.Token(
        token.getDigest(),
        token.getDevice(),
        token.getCreatedMs(),
        token.getExpiresMs(),
        token.getSession(),
        token.getSecondFactor(),
        new TokenRights(token.getScopes(), token.getScript(), token.getGroup()));
  }

  /** Returns the index up to which notifications are read or cleared. */
  public long seenIndex() {
    return Math.max(reply.getNotificationsIndex(), reply.getClearedIndex());
  }

  /** Returns whether the user is staff or an administrator. */
  public boolean isOfficial() {
    return reply.getStaff() || standing() == Standing.ADMINISTRATOR;
  }

  /** Returns whether the password alone gives no token. */
  public boolean hasSecondFactor() {
    return reply.getSecondFactorsIndex() != 0;
  }

  /** Returns whether the user uses single sign-on. */
  public boolean isLinked() {
    return !identity().isNone();
  }

  /** Returns whether the password and the identity are still those of an earlier read. */
  public boolean hasCredentialsOf(PrivateAccount earlier) {
    return password().equals(earlier.password()) && identity().equals(earlier.identity());
  }
}
