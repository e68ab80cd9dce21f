package parley.frontend.oidc;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.PrivateAccount;
import parley.log.Command;

/**
 * Asks the provider whether one person still has access, and ends it if not. Blocks as {@link
 * HostSteps} do.
 */
record AccountCheck(
    HostSteps host, Provider provider, RefreshTokens refreshTokens, Entitlements entitlements) {
  /** The account needs no check before its regular one. */
  static final long REGULAR = Long.MAX_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(AccountCheck.class);
  private static final long UNCHECKED_AGE_MS_MAX = TimeUnit.HOURS.toMillis(24);

  /**
   * Checks an account. Two checks of one account must not overlap, because a provider may accept a
   * refresh token only once.
   *
   * @param isPrimary runs on the loop
   * @return the cluster time at which the account needs another check, or {@link #REGULAR}
   * @throws ProviderException if the provider has given no verdict. Nobody is signed out then
   */
  long run(String user, Supplier<Boolean> isPrimary) throws ProviderException {
    host.sync();
    PrivateAccount account = host.account(user);
    Optional<RefreshTokens.Stored> stored = refreshTokens.read(user);
    if (!account.isLinked() || !account.standing().isMember()) {
      return REGULAR;
    } else if (!host.onLoop(isPrimary)) {
      return host.nowMs();
    }
    return stored.isPresent() ? refresh(account, stored.get()) : endOldAccess(user, account);
  }

  private long refresh(PrivateAccount account, RefreshTokens.Stored stored)
      throws ProviderException {
    Provider.Tokens tokens;
    try {
      tokens = provider.refresh(stored.token());
    } catch (ProviderException e) {
      if (e.kind() != ProviderException.Kind.INVALID_GRANT) {
        throw e;
      }
      return maybeSignOut(
              stored.user(), List.of(stored.token()), "the provider refuses the refresh token")
          ? REGULAR
          : host.nowMs();
    }
    refreshTokens.rotate(stored, tokens.refreshToken());
    Person person = provider.describe(tokens, account.identity());
    if (!person.isMember(provider.settings())
        && !maybeSignOut(
            stored.user(),
            List.of(stored.token(), tokens.refreshToken()),
            "the claims do not match oidc.members")) {
      return host.nowMs();
    }
    entitlements.apply(stored.user(), person);
    return REGULAR;
  }

  /**
   * Ends a leaver's access, unless the account was unlinked or has signed in again meanwhile.
   *
   * @param judged the refresh tokens to which the provider's verdict applies
   */
  private boolean maybeSignOut(String user, List<String> judged, String reason) {
    host.sync();
    // A sign-in stores its refresh token first. So if the record is unchanged after this read, none
    // of these tokens is from a newer sign-in.
    PrivateAccount account = host.account(user);
    Optional<RefreshTokens.Stored> stored =
        refreshTokens.read(user).filter(present -> judged.contains(present.token()));
    if (stored.isEmpty()) {
      return false;
    }
    host.removeTokens(user, account.tokens().stream());
    host.sync();
    host.community()
        .passwordLinksOf(user)
        .forEach(link -> host.submit(new Command.RemoveLinks(link.index())));
    // This follows the removals, so that the next check finishes the work after a crash.
    refreshTokens.drop(stored.get());
    endLateTokens(user);
    LOG.info("Single sign-on has signed out '{}': {}", user, reason);
    return true;
  }

  /**
   * Ends the tokens of sign-ins that had stored the refused refresh token, and have finished since.
   */
  private void endLateTokens(String user) {
    host.sync();
    PrivateAccount account = host.account(user);
    if (account.isLinked() && refreshTokens.read(user).isEmpty()) {
      host.removeTokens(user, account.tokens().stream());
    }
  }

  /** Ends the tokens and password links that are too old. Returns when the next one must end. */
  private long endOldAccess(String user, PrivateAccount account) {
    long nowMs = host.nowMs();
    List<CommunityView.Invitation> links = host.community().passwordLinksOf(user);
    // Links go first, because after a crash the next check needs the tokens to compute their end.
    links.stream()
        .filter(link -> endMs(link, account) <= nowMs)
        .forEach(link -> host.submit(new Command.RemoveLinks(link.index())));
    host.removeTokens(user, account.tokens().stream().filter(token -> endMs(token) <= nowMs));
    return LongStream.concat(
            account.tokens().stream().mapToLong(AccountCheck::endMs),
            links.stream().mapToLong(link -> endMs(link, account)))
        .filter(ms -> ms > nowMs)
        .min()
        .orElse(REGULAR);
  }

  /**
   * A link ends with the last sign-in. A later one may be meant to let the person back in, so only
   * its age counts.
   */
  private static long endMs(CommunityView.Invitation link, PrivateAccount account) {
    long signedOutMs =
        account.tokens().stream()
            .mapToLong(AccountCheck::endMs)
            .filter(ms -> ms > link.timeMs())
            .max()
            .orElse(Long.MAX_VALUE);
    return Math.min(signedOutMs, link.timeMs() + UNCHECKED_AGE_MS_MAX);
  }

  private static long endMs(Command.Token token) {
    return token.createdMs() + UNCHECKED_AGE_MS_MAX;
  }
}
