package parley.frontend.call;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import parley.frontend.delivery.AccessListener;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.error.Requester;
import parley.frontend.presence.LocalPresence;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaReader;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.Standing;
import parley.proto.store.AccountRequest;

/**
 * Finds the principal behind a call, and decides in whose name it may act. It also ends streams
 * whose principal has lost its access.
 *
 * <p>Valid tokens are remembered, so most calls need no question to a replica. If an account
 * changes, each frontend looks up its tokens again once it has applied the change. Accounts share
 * 4,096 counters of changes, so a few others are looked up with it. A frontend that lags may still
 * remember a revoked token: the {@link Gate} then ends its reads, and the log refuses its writes.
 * Owned by the loop.
 */
public final class AccessControl implements AccessListener {
  /** The header of HTTP with this name. */
  public static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final String OPERATOR = "Operator ";
  private static final int REMEMBERED_MIN = 10_000;
  private static final int COUNTERS = 4_096;

  private final AppliedTimeline timeline;
  private final ReadIndex reads;
  private final ReplicaReader replicas;
  private final LocalPresence presence;
  private final TokenRenewal renewal;

  private final byte[] operatorKey;
  private final boolean ownNamesOnly;
  private final int rememberedMax;

  /** Counts changes of accounts, by the hash codes of users. */
  private final int[] changes = new int[COUNTERS];

  /**
   * Principals by the digests of their tokens, each with the counter at that time. The last used is
   * at the end.
   */
  private final Map<ByteString, Remembered> remembered =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<ByteString, Remembered> eldest) {
          return size() > rememberedMax;
        }
      };

  private final Map<String, List<UserStream>> present = new HashMap<>();
  private final RecentAccounts accounts = new RecentAccounts();

  /** Before this cluster time, no stream's token expires or needs a renewal. */
  private long nextCheckMs = Long.MAX_VALUE;

  private record Remembered(Principal.SignedIn caller, int id, int changes) {
    Remembered withRequired(boolean isRequired) {
      return caller.secondFactor().isRequired() == isRequired
          ? this
          : new Remembered(caller.with(status -> status.withRequired(isRequired)), id, changes);
    }
  }

  /** Receives the principal behind a call. */
  interface Identified {
    /**
     * @param isConfirmed whether this frontend has applied everything that was committed before the
     *     call
     */
    void accept(Principal principal, boolean isConfirmed);
  }

  /** A stream that acts in the name of a user. */
  public static final class UserStream {
    private final String user;
    private final Principal principal;
    private final Consumer<Status> end;
    private boolean needsToken;
    private boolean isInDoubt;
    private Runnable onConfirmed = () -> {};

    private UserStream(String user, Principal principal, Consumer<Status> end) {
      this.user = user;
      this.principal = principal;
      this.end = end;
    }

    /**
     * Lets the stream end with its token, even if anybody may act in the name afterwards.
     *
     * @param whenConfirmed runs whenever a doubt ends, and the stream goes on
     */
    public void needToken(Runnable whenConfirmed) {
      needsToken = true;
      onConfirmed = whenConfirmed;
    }

    /**
     * Returns whether the token that the stream needs may have ended. That is so from the index of
     * a change of the account until a replica has told its tokens.
     */
    public boolean isInDoubt() {
      return isInDoubt;
    }
  }

  /**
   * @param reads confirms that the timeline is current before an account is read
   * @param operatorKey a client that sends this key may do everything
   * @param ownNamesOnly whether nobody may act in a name without a password, even in an open
   *     community
   * @param connectionsMax at least this many tokens are remembered
   */
  public AccessControl(
      AppliedTimeline timeline,
      ReadIndex reads,
      ReplicaReader replicas,
      LocalPresence presence,
      TokenRenewal renewal,
      String operatorKey,
      boolean ownNamesOnly,
      int connectionsMax) {
    this.timeline = timeline;
    this.reads = reads;
    this.replicas = replicas;
    this.presence = presence;
    this.renewal = renewal;

    this.operatorKey = operatorKey.getBytes(StandardCharsets.UTF_8);
    this.ownNamesOnly = ownNamesOnly;
    this.rememberedMax = Math.max(REMEMBERED_MIN, connectionsMax);
    timeline.onAccess(this);
    timeline.onNotices(accounts);
  }

  /**
   * Reads an account, with everything that was committed before this call. Drops the question if
   * nobody waits for it any more.
   *
   * @param known takes the account
   * @param unknown called if there is no such user
   */
  public void find(
      String name, Requester requester, Consumer<PrivateAccount> known, Runnable unknown) {
    whenCurrent(requester, () -> read(name, requester, known, unknown));
  }

  /** See {@link ReadIndex#whenCurrent}. */
  void whenCurrent(Requester requester, Runnable then) {
    reads.whenCurrent(requester, then);
  }

  /** Reads an account as of the newest index that this frontend has applied. */
  public void read(
      String name, Requester requester, Consumer<PrivateAccount> known, Runnable unknown) {
    int before = changes(name);
    int version = accounts.version(name);
    Consumer<PrivateAccount> found =
        account -> {
          if (changes(name) == before) {
            accounts.put(name, account, version);
            known.accept(account);
          } else {
            // The account has changed meanwhile, so the answer may be too old.
            read(name, requester, known, unknown);
          }
        };
    replicas.ask(
        Reader.HOST,
        Queries.account(AccountRequest.newBuilder().setName(name)),
        requester,
        answer -> answer.ifPresentOrElse(found, unknown));
  }

  /**
   * Returns an account that was read a moment ago. Only its credentials, its standing and its
   * position in the notifications are sure to be current as of the applied index.
   */
  public Optional<PrivateAccount> cached(String name) {
    return accounts.get(name);
  }

  /** Returns whether the principal may act in the name of the user with this account. */
  public boolean admits(Principal principal, String user, PrivateAccount privateAccount) {
    // The token of a stream may have ended before the stream names its user.
    boolean hasEnded =
        principal instanceof Principal.SignedIn caller
            && privateAccount.token(caller.token()).isEmpty();
    return principal.mayActAs(user) && !hasEnded
        || !ownNamesOnly() && !privateAccount.isProtected();
  }

  /**
   * Returns the user's id if the principal is this user, with a token that is known to be valid as
   * of the newest applied index. Otherwise {@link #admits} must decide.
   */
  public OptionalInt provenId(Principal principal, String user) {
    Remembered known =
        principal instanceof Principal.SignedIn caller
                && caller.name().equals(user)
                && caller.mayActAs(user)
            ? remembered.get(caller.token())
            : null;
    return known != null && known.changes == changes(user)
        ? OptionalInt.of(known.id)
        : OptionalInt.empty();
  }

  /** Returns whether the principal may learn names, posts and numbers of the community. */
  public boolean mayRead(Principal principal) {
    return principal.isMember() || !isClosed();
  }

  /** Returns whether only members may read. Until the settings are known, that may be so. */
  public boolean isClosed() {
    return isClosed(timeline);
  }

  private static boolean isClosed(AppliedTimeline timeline) {
    return timeline.settings().map(CommunitySettings::closed).orElse(true);
  }

  boolean staffNeedSecondFactor() {
    return timeline.settings().map(CommunitySettings::staffNeedSecondFactor).orElse(false);
  }

  /** Returns whether a replica has told the settings since this frontend has started. */
  public boolean knowsSettings() {
    return timeline.settings().isPresent();
  }

  /** Returns when a token ends that is created now, in cluster time. */
  public long newExpiryMs() {
    return renewal.newExpiryMs();
  }

  /** Returns whether nobody may act in a name without a password. */
  public boolean ownNamesOnly() {
    return ownNamesOnly(ownNamesOnly, timeline);
  }

  /** Does the same for the parts that this class depends on. */
  public static boolean ownNamesOnly(boolean setting, AppliedTimeline timeline) {
    return setting || isClosed(timeline);
  }

  /** Finds the principal behind a call. */
  void identify(Credentials credentials, Requester requester, Identified receiver) {
    Consumer<Principal> then = principal -> receiver.accept(principal, false);
    String authorization = credentials.authorization();
    Optional<AccessToken> token = AccessToken.in(authorization);
    if (authorization == null) {
      then.accept(Principal.ANYBODY);
    } else if (token.isPresent()) {
      identify(
          token.get(),
          requester,
          (found, isConfirmed) ->
              receiver.accept(
                  credentials.asksForGroups() ? found.withGroups() : found, isConfirmed));
    } else if (authorization.regionMatches(true, 0, OPERATOR, 0, OPERATOR.length())) {
      byte[] key =
          authorization.substring(OPERATOR.length()).strip().getBytes(StandardCharsets.UTF_8);
      then.accept(
          operatorKey.length > 0 && MessageDigest.isEqual(key, operatorKey)
              ? Principal.OPERATOR
              : new Principal.Anybody("this host has another operator key"));
    } else {
      then.accept(
          new Principal.Anybody("the authorization must be 'Bearer TOKEN' or 'Operator KEY'"));
    }
  }

  private void identify(AccessToken token, Requester requester, Identified then) {
    String user = token.user();
    ByteString digest = token.digest();
    Remembered known = remembered.get(digest);
    // An expired token may have been renewed elsewhere.
    if (known != null && known.changes == changes(user) && !renewal.isExpired(known.caller)) {
      then.accept(unlessExpired(known.caller), false);
      return;
    }
    Principal ended = new Principal.Anybody(Refusals.TOKEN_ENDED);
    if (user.isEmpty()) {
      then.accept(ended, false);
      return;
    }
    find(
        user,
        requester,
        privateAccount -> {
          Command.Token found = privateAccount.token(digest).orElse(null);
          if (found == null) {
            then.accept(ended, false);
            return;
          }
          Principal.SignedIn caller =
              new Principal.SignedIn(
                  user,
                  digest,
                  new TokenLease(privateAccount.indexOf(found), found.expiresMs()),
                  found.rights(),
                  privateAccount.standing(),
                  false,
                  SecondFactorStatus.of(privateAccount, staffNeedSecondFactor()));
          remembered.put(digest, new Remembered(caller, privateAccount.id(), changes(user)));
          then.accept(unlessExpired(caller), true);
        },
        () -> then.accept(ended, false));
  }

  private Principal unlessExpired(Principal.SignedIn caller) {
    if (renewal.isExpired(caller)) {
      return new Principal.Anybody("the token has expired");
    }
    renewal.onUse(caller);
    return caller;
  }

  /**
   * Adds a stream that acts in the name of a user, after {@link #admits} allowed it.
   *
   * @param end takes the reason, at most once, if the stream may no longer act for the user
   * @return the argument for {@link #leave}
   */
  public UserStream enter(Principal principal, String user, Consumer<Status> end) {
    UserStream stream = new UserStream(user, principal, end);
    present.computeIfAbsent(user, u -> new ArrayList<>(1)).add(stream);
    scheduleCheck(principal);
    return stream;
  }

  /** Removes a stream that has ended; ignores null. */
  public void leave(UserStream stream) {
    if (stream != null) {
      present.computeIfPresent(
          stream.user, (u, all) -> all.remove(stream) && all.isEmpty() ? null : all);
    }
  }

  /** Ends streams whose tokens have expired. The others count as a use. Call it regularly. */
  public void checkExpiries() {
    if (!renewal.hasReached(nextCheckMs)) {
      return;
    }
    nextCheckMs = Long.MAX_VALUE;
    for (UserStream stream : allStreams()) {
      if (renewal.isExpired(stream.principal)) {
        end(stream, "the token has expired");
      } else if (stream.principal instanceof Principal.SignedIn caller) {
        renewal.onUse(caller);
        scheduleCheck(caller);
      }
    }
  }

  private void scheduleCheck(Principal principal) {
    if (principal instanceof Principal.SignedIn caller) {
      nextCheckMs = Math.min(nextCheckMs, renewal.nextCheckMs(caller.lease()));
    }
  }

  private List<UserStream> allStreams() {
    return present.values().stream().flatMap(List::stream).toList();
  }

  @Override
  public void onStandingChanged(String user, Standing standing) {
    countChange(user);
    if (standing == Standing.ADMINISTRATOR) {
      checkStreams(user);
    } else if (standing == Standing.SUSPENDED) {
      presence.endLogins(user);
      // The gate ends the user's own streams. These are the streams of others in this name.
      for (UserStream stream : List.copyOf(present.getOrDefault(user, List.of()))) {
        if (!(stream.principal instanceof Principal.SignedIn caller && caller.mayActAs(user))) {
          leave(stream);
          stream.end.accept(stream.principal.refusal(user));
        }
      }
    }
  }

  @Override
  public void onStaffChanged(String user, boolean isStaff) {
    countChange(user);
    if (isStaff) {
      checkStreams(user);
    }
  }

  @Override
  public void onSecondFactorsChanged(String user, boolean hasAny) {
    countChange(user);
  }

  @Override
  public void onUserRemoved(String user) {
    countChange(user);
  }

  /** Ends the streams of members who act in names without a password, if nobody may any more. */
  @Override
  public void onSettingsChanged() {
    // Forgetting the tokens instead would make every member's next call ask a replica.
    boolean isRequired = staffNeedSecondFactor();
    remembered.replaceAll((digest, known) -> known.withRequired(isRequired));
    for (UserStream stream : allStreams()) {
      if (isClosed() && stream.principal.isMember() && !stream.principal.mayActAs(stream.user)) {
        leave(stream);
        stream.end.accept(stream.principal.refusal(stream.user));
      }
    }
  }

  @Override
  public void onAccountChanged(String user, boolean hasNewPassword) {
    countChange(user);
    if (hasNewPassword) {
      presence.endLogins(user);
    }
    checkStreams(user);
  }

  /** Asks which tokens are left. A promotion can end some, too. */
  private void checkStreams(String user) {
    if (present.containsKey(user)) {
      present.get(user).forEach(stream -> stream.isInDoubt = stream.needsToken);
      read(
          user,
          Requester.essential(() -> present.containsKey(user)),
          privateAccount -> endOthers(user, privateAccount),
          () -> {});
    }
  }

  private void endOthers(String user, PrivateAccount privateAccount) {
    for (UserStream stream : List.copyOf(present.getOrDefault(user, List.of()))) {
      if (!admits(stream.principal, user, privateAccount)
          || stream.needsToken && !privateAccount.isProtected()) {
        end(stream, "the token is no longer valid, or the password has changed");
      } else if (stream.isInDoubt) {
        stream.isInDoubt = false;
        stream.onConfirmed.run();
      }
    }
  }

  private void end(UserStream stream, String why) {
    leave(stream);
    stream.end.accept(new Principal.Anybody(why).refusal(stream.user));
  }

  private void countChange(String user) {
    changes[counter(user)]++;
    accounts.invalidate(user);
  }

  private int changes(String user) {
    return changes[counter(user)];
  }

  private static int counter(String user) {
    return Math.floorMod(user.hashCode(), COUNTERS);
  }
}
