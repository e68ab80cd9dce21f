package parley.frontend.oidc;

import com.google.protobuf.ByteString;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.common.config.OidcSettings;
import parley.frontend.background.HostSteps;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.StoredRefreshToken;
import parley.proto.store.RecordsReply;

/**
 * Keeps the newest refresh token of each linked account. Methods block as {@link HostSteps} do.
 *
 * <p>If a frontend crashes before it has stored a rotated refresh token, that person must sign in
 * again.
 */
record RefreshTokens(HostSteps host, OidcSettings settings, ProviderProblems problems) {
  private static final RecordKind KIND = RecordKind.REFRESH_TOKEN;

  /** The log never shrinks, so a token that stays valid is replaced only at this age. */
  private static final long REUSE_MS = TimeUnit.DAYS.toMillis(7);

  /** A usable token, with the index of its record. */
  record Stored(String user, String token, long storedMs, long index) {
    @Override
    public String toString() {
      return "the refresh token of " + user;
    }
  }

  /**
   * Returns nothing if no token was issued, a restore has erased it, or it is from another issuer.
   */
  Optional<Stored> read(String user) {
    return host.records(user, KIND).stream().findFirst().flatMap(found -> decode(user, found));
  }

  /**
   * Returns when a check first found that a restore had erased the token; 0 if none has erased it.
   * That check stores the time in a record without a token, so that all hosts agree.
   */
  long noteErasure(String user) {
    Optional<RecordsReply.Record> found = host.records(user, KIND).stream().findFirst();
    if (found.isEmpty()) {
      return 0;
    }
    StoredRefreshToken value =
        StoredValues.decode(StoredRefreshToken.parser(), found.get().getValue());
    if (!value.getToken().isBlank()) {
      return 0;
    } else if (value.getStoredMs() != 0) {
      return value.getStoredMs();
    }
    host.submit(write(user, "", found.get().getIndex()));
    return host.nowMs();
  }

  private Optional<Stored> decode(String user, RecordsReply.Record found) {
    return Optional.of(StoredValues.decode(StoredRefreshToken.parser(), found.getValue()))
        .filter(value -> value.getIssuer().equals(settings.issuer()) && !value.getToken().isBlank())
        .map(value -> new Stored(user, value.getToken(), value.getStoredMs(), found.getIndex()));
  }

  /**
   * Stores the token of a sign-in, unless it is empty. Call it before the user gets a Parley token,
   * which a concurrent check of the old refresh token could otherwise end.
   *
   * @return whether the token was stored
   */
  boolean store(String user, String token) {
    if (token.isEmpty()) {
      return false;
    }
    Command write = write(user, token, Command.RecordWrite.ANY);
    return host.submit(write).isDone() && write instanceof Command.Put;
  }

  /**
   * Stores the token that a refresh has returned, if that is necessary and no sign-in has stored
   * another.
   */
  void rotate(Stored used, String token) {
    boolean isNew = !token.isEmpty() && !token.equals(used.token);
    if (isNew && (settings.refreshRotates() || isAging(used, token))) {
      // After a timeout, the next check could read the used token, which the provider refuses.
      host.withoutTimeout().submit(write(used.user, token, used.index));
    }
  }

  /**
   * Returns whether a reusable token may end soon. A JWT, such as Keycloak's, shows its key and its
   * end.
   */
  private boolean isAging(Stored used, String successor) {
    long nowMs = host.nowMs();
    long ageMs = nowMs - used.storedMs;
    if (ageMs >= REUSE_MS) {
      return true;
    }
    try {
      SignedJWT old = SignedJWT.parse(used.token);
      var end = old.getJWTClaimsSet().getExpirationTime();
      // A failover can skip one check.
      long marginMs = Math.max(ageMs, TimeUnit.SECONDS.toMillis(3L * settings.checkSeconds()));
      return end != null && end.toInstant().toEpochMilli() - nowMs <= marginMs
          || !Objects.equals(
              old.getHeader().getKeyID(), SignedJWT.parse(successor).getHeader().getKeyID());
    } catch (ParseException opaque) {
      return false;
    }
  }

  /** Deletes a token, unless it was replaced. */
  void drop(Stored stored) {
    host.submit(KIND.drop(stored.user, 0, stored.index));
  }

  private Command write(String user, String token, long replaces) {
    ByteString value =
        StoredRefreshToken.newBuilder()
            .setIssuer(settings.issuer())
            .setToken(token)
            .setStoredMs(host.nowMs())
            .build()
            .toByteString();
    if (value.size() <= KIND.valueBytesMax()) {
      Command put = KIND.put(user, 0, value, replaces);
      if (host.fits(GroupRef.NONE, put)) {
        return put;
      }
    }
    problems.report(
        ProviderProblems.Topic.REFRESH_TOKEN,
        "a refresh token of oidc.issuer needs %d bytes, more than %d or batch.bytes.max, so sign-ins end after 24 hours"
            .formatted(value.size(), KIND.valueBytesMax()));
    return KIND.drop(user, 0, replaces);
  }
}
