package parley.frontend.oidc;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.background.HostSteps;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.log.Command;
import parley.log.RecordKind;
import parley.proto.store.CommunityReply;
import parley.proto.store.RecordsReply;

/**
 * Asks the provider whether one person still has access, and ends it if not. Blocks as {@link
 * HostSteps} do.
 */
record AccountCheck(
    HostSteps host, Provider provider, RefreshTokens refreshTokens, Entitlements entitlements) {
  /** The account needs no check before its regular one. */
  static final long REGULAR = Long.MAX_VALUE;

  private static final Logger LOG = LoggerFactory.getLogger(AccountCheck.class);
  private static final int POLL_MS = 100;
  private static final int POLLS_MAX = 50;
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
    PrivateAccount account = host.accountOrBlank(user);
    Optional<RefreshTokens.Stored> stored = refreshTokens.read(user);
    if (!account.isLinked() || !account.standing().isMember()) {
      return REGULAR;
    } else if (!host.onLoop(isPrimary)) {
      return host.nowMs();
    }
    if (stored.isEmpty()) {
      return endOldAccess(user, account, stored);
    }
    List<RecordsReply.Record> requests =
        onlyPrimaryRefreshes() ? host.records(user, RecordKind.AWAITED_CHECK) : List.of();
    try {
      long againMs = refresh(account, stored.get());
      requests.forEach(one -> host.submit(RecordKind.AWAITED_CHECK.drop(user, 0, one.getIndex())));
      return againMs;
    } catch (ProviderException e) {
      if (e.kind() != ProviderException.Kind.NO_OFFLINE_ACCESS) {
        throw e;
      }
      return endOldAccess(user, account, stored);
    }
  }

  /** If two hosts used a token that works only once, the second would sign the person out. */
  private boolean onlyPrimaryRefreshes() {
    return provider.settings().refreshRotates();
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
      return maybeSignOut(stored.user(), List.of(stored.token()), Optional.empty())
          ? REGULAR
          : host.nowMs();
    }
    refreshTokens.rotate(stored, tokens.refreshToken());
    Person person = provider.describe(tokens, account.identity());
    if (!person.isMember(provider.settings())) {
      return maybeSignOut(
              stored.user(), List.of(stored.token(), tokens.refreshToken()), Optional.of(person))
          ? REGULAR
          : host.nowMs();
    }
    entitlements.apply(stored.user(), person);
    return REGULAR;
  }

  /** Ends the access of a person whose claims have failed {@code oidc.members} at a sign-in. */
  void refuse(Person person) {
    LOG.info("Single sign-on has refused a sign-in: {}", provider.problems().mismatch(person));
    host.sync();
    host.ask(Queries.linkedUser(person.identity()))
        .ifPresent(user -> {
          Optional<RefreshTokens.Stored> stored = refreshTokens.read(user);
          endAccess(user, host.accountOrBlank(user));
          entitlements.apply(user, person);
          stored.ifPresent(refreshTokens::drop);
          endLateTokens(user);
        });
  }

  /**
   * Stores the refresh token of a sign-in. First ends the older sign-ins if the provider refuses
   * theirs, because the new token would keep them alive.
   *
   * @return whether the token was stored. Without a verdict, the old one stays for the next check
   */
  boolean replaceToken(String user, String token) {
    host.sync();
    boolean needsCheck =
        !token.isEmpty()
            && !host.accountOrBlank(user).tokens().isEmpty()
            && refreshTokens.read(user).filter(old -> !old.token().equals(token)).isPresent();
    return (!needsCheck || onlyPrimaryRefreshes() && checkAtPrimary(user) || checkHere(user))
        && refreshTokens.store(user, token);
  }

  /** Returns whether the primary has got a verdict within five seconds. */
  private boolean checkAtPrimary(String user) {
    host.submit(RecordKind.AWAITED_CHECK.put(user, 0, ByteString.EMPTY, Command.RecordWrite.ANY));
    for (int poll = 0; poll < POLLS_MAX; poll++) {
      host.pause(POLL_MS);
      host.sync();
      if (host.records(user, RecordKind.AWAITED_CHECK).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Uses the stored token up, and returns whether the provider has given a verdict. */
  private boolean checkHere(String user) {
    PrivateAccount account = host.accountOrBlank(user);
    Optional<RefreshTokens.Stored> old = refreshTokens.read(user);
    try {
      if (old.isPresent()) {
        provider.refresh(old.get().token());
      }
    } catch (ProviderException e) {
      // The sign-in has just proved this client, so INVALID_CLIENT means an earlier client's token.
      if (e.kind() != ProviderException.Kind.INVALID_GRANT
          && e.kind() != ProviderException.Kind.INVALID_CLIENT
          && e.kind() != ProviderException.Kind.NO_OFFLINE_ACCESS) {
        LOG.warn("Single sign-on can't check the older sign-ins of '{}': {}", user, e.getMessage());
        return false;
      }
      endAccess(user, account);
      LOG.info("Single sign-on has ended the older sign-ins of '{}': {}", user, e.getMessage());
    }
    return true;
  }

  /**
   * Ends a leaver's access, unless the account was unlinked or has signed in again meanwhile.
   *
   * @param judged the refresh tokens to which the provider's verdict applies
   * @param person empty if the provider has refused the refresh token
   */
  private boolean maybeSignOut(String user, List<String> judged, Optional<Person> person) {
    host.sync();
    // A sign-in stores its refresh token first. So if the record is unchanged after this read, none
    // of these tokens is from a newer sign-in.
    PrivateAccount account = host.accountOrBlank(user);
    Optional<RefreshTokens.Stored> stored =
        refreshTokens.read(user).filter(present -> judged.contains(present.token()));
    if (stored.isEmpty()) {
      return false;
    }
    endAccess(user, account);
    person.ifPresentOrElse(known -> entitlements.apply(user, known), () -> entitlements.hold(user));
    // This follows the removals, so that the next check finishes the work after a crash.
    refreshTokens.drop(stored.get());
    endLateTokens(user);
    LOG.info(
        "Single sign-on has signed out '{}': {}",
        user,
        person.map(provider.problems()::mismatch).orElse("the provider refuses the refresh token"));
    return true;
  }

  private void endAccess(String user, PrivateAccount account) {
    host.removeTokens(user, account.tokens().stream());
    host.sync();
    host.ask(Queries.workingInvitations(user))
        .passwordLinksOf(user)
        .forEach(link -> host.submit(new Command.RemoveLinks(link.getIndex())));
  }

  /**
   * Ends the tokens of sign-ins that had stored the refused refresh token, and have finished since.
   */
  private void endLateTokens(String user) {
    host.sync();
    PrivateAccount account = host.accountOrBlank(user);
    if (account.isLinked() && refreshTokens.read(user).isEmpty()) {
      host.removeTokens(user, account.tokens().stream());
    }
  }

  /** Ends the tokens and password links that are too old. Returns when the next one must end. */
  private long endOldAccess(
      String user, PrivateAccount account, Optional<RefreshTokens.Stored> unusable) {
    boolean hasScripts = account.tokens().stream().anyMatch(token -> token.rights().isScript());
    long erasedMs = hasScripts ? refreshTokens.noteErasure(user) : 0;
    if (hasScripts && !refreshTokens.read(user).equals(unusable)) {
      // The owner has just signed in, so the next check can ask the provider.
      return host.nowMs();
    }
    long nowMs = host.nowMs();
    List<CommunityReply.Invitation> links =
        host.ask(Queries.workingInvitations(user)).passwordLinksOf(user);
    // Links go first, because after a crash the next check needs the tokens to compute their end.
    links.stream()
        .filter(link -> endMs(link, account) <= nowMs)
        .forEach(link -> host.submit(new Command.RemoveLinks(link.getIndex())));
    host.removeTokens(
        user, account.tokens().stream().filter(token -> endMs(token, erasedMs) <= nowMs));
    return LongStream.concat(
            account.tokens().stream().mapToLong(token -> endMs(token, erasedMs)),
            links.stream().mapToLong(link -> endMs(link, account)))
        .filter(ms -> ms > nowMs)
        .min()
        .orElse(REGULAR);
  }

  /**
   * A link ends with the last sign-in. A later one may be meant to let the person back in, so only
   * its age counts.
   */
  private static long endMs(CommunityReply.Invitation link, PrivateAccount account) {
    long signedOutMs =
        account.tokens().stream()
            .mapToLong(AccountCheck::endMs)
            .filter(ms -> ms > link.getTimeMs())
            .max()
            .orElse(Long.MAX_VALUE);
    return Math.min(signedOutMs, link.getTimeMs() + UNCHECKED_AGE_MS_MAX);
  }

  private static long endMs(Command.Token token) {
    return token.createdMs() + UNCHECKED_AGE_MS_MAX;
  }

  /** A script cannot sign in again, so after a restore its owner gets the full time to do so. */
  private static long endMs(Command.Token token, long erasedMs) {
    return token.rights().isScript()
        ? Math.max(token.createdMs(), erasedMs) + UNCHECKED_AGE_MS_MAX
        : endMs(token);
  }
}
