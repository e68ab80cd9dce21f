package parley.frontend.call;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.frontend.error.Requester;
import parley.frontend.replicas.ClusterTime;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaReader;
import parley.log.Command;
import parley.proto.store.AccountRequest;

/**
 * Extends the tokens that are in use, so that a sign-in ends 90 days after the day of its last use.
 * It writes at most once a day for each token, and no call waits for it. Owned by the loop.
 *
 * <p>An open stream counts as a use, and a push notification does not. Only the expiry changes,
 * because second factors and the checks of single sign-on rely on the creation time.
 */
public final class TokenRenewal {
  private static final long LIFETIME_MS = TimeUnit.DAYS.toMillis(90);
  private static final long INTERVAL_MS = TimeUnit.DAYS.toMillis(1);

  /** Further tokens are renewed at their next use. */
  private static final int UNDER_WAY_MAX = 1_000;

  private final ReplicaReader replicas;
  private final CommandWriter writer;
  private final ClusterTime time;

  private int underWay;

  public TokenRenewal(ReplicaReader replicas, CommandWriter writer, ClusterTime time) {
    this.replicas = replicas;
    this.writer = writer;
    this.time = time;
  }

  static long dueMs(long expiresMs) {
    return expiresMs - LIFETIME_MS + INTERVAL_MS;
  }

  /** Returns when a token ends that is created or renewed now, in cluster time. */
  long newExpiryMs() {
    return time.nowMs() + LIFETIME_MS;
  }

  boolean hasReached(long timeMs) {
    return time.nowMs() >= timeMs;
  }

  /** Returns when a token next needs attention. A renewal under way may still move its due time. */
  long nextCheckMs(TokenLease lease) {
    return underWay > 0 ? 0 : Math.min(lease.dueMs, lease.expiresMs);
  }

  boolean isExpired(Principal principal) {
    return principal instanceof Principal.SignedIn caller
        && caller.lease().expiresMs <= time.nowMs();
  }

  /** Renews a token that has not expired, if that is due. */
  void onUse(Principal.SignedIn caller) {
    long nowMs = time.nowMs();
    if (nowMs < caller.lease().dueMs || underWay == UNDER_WAY_MAX) {
      return;
    }
    caller.lease().dueMs = nowMs + INTERVAL_MS;
    underWay++;
    replicas.ask(
        Reader.HOST,
        Queries.account(AccountRequest.newBuilder().setName(caller.name())),
        Requester.of(() -> true, why -> underWay--),
        answer ->
            answer
                .flatMap(account ->
                    account.token(caller.token()).flatMap(token -> renewal(caller, account, token)))
                .ifPresentOrElse(renew -> submit(renew, caller.lease()), () -> underWay--));
  }

  private Optional<Command.RenewToken> renewal(
      Principal.SignedIn caller, PrivateAccount account, Command.Token token) {
    caller.lease().expiresMs = Math.max(caller.lease().expiresMs, token.expiresMs());
    if (time.nowMs() < dueMs(token.expiresMs())) {
      caller.lease().dueMs = dueMs(token.expiresMs());
      return Optional.empty();
    }
    long expiresMs =
        account.isOfficial() ? Math.min(newExpiryMs(), token.officialEndMs()) : newExpiryMs();
    return expiresMs > token.expiresMs()
        ? Optional.of(new Command.RenewToken(caller.name(), account.indexOf(token), expiresMs, 0))
        : Optional.empty();
  }

  private void submit(Command.RenewToken renew, TokenLease lease) {
    writer.send(
        Write.of(renew).byFrontend(),
        Requester.essential(),
        result -> {
          underWay--;
          if (result.succeeded()) {
            lease.expiresMs = Math.max(lease.expiresMs, renew.expiresMs());
          }
        });
  }
}
