package parley.frontend.call;

import com.google.protobuf.Duration;
import com.google.rpc.RetryInfo;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Limits heavy users, but only while others want to be served.
 *
 * <p>Each user has a share of posts and calls per second. An address has the shares of several
 * users, because many people may have it in common. Example with a share of 500 posts a second
 * ({@code FairRateLimitTest}):
 *
 * <ol>
 *   <li>Alice alone posts 5,000 times a second. Nothing limits her.
 *   <li>Bob begins to post, once a second. Now Alice is limited to 500 posts a second.
 *   <li>Bob stops. After 2 s, nothing limits Alice.
 * </ol>
 *
 * <p>In a load test, all users post much, and all from one address. So nobody takes little, and
 * nobody waits. Owned by the loop.
 */
public final class FairRateLimit {
  /** The shares of this many seconds may be used at once. */
  private static final int AT_ONCE_S = 2;

  /**
   * A call may wait for its turn for this long. If its turn comes later, it is refused after this
   * time.
   */
  static final int CALL_WAIT_MS = 1_000;

  private final LongSupplier nanos;
  private final int postsPerSecond;
  private final int callsPerSecond;
  private final int usersPerAddress;

  /** Posts at all frontends, by the authors' ids. */
  private final TokenBuckets<Integer> postsEverywhere;

  private final TokenBuckets<String> postsByUser;
  private final TokenBuckets<String> postsByAddress;
  private final TokenBuckets<String> callsByClient;
  private final TokenBuckets<String> callsByAddress;

  /**
   * @param postsPerSecond the share of one user
   * @param callsPerSecond the share of one user
   * @param usersPerAddress an address has the shares of this many users
   * @param nanos a clock that only goes forward
   */
  public FairRateLimit(
      int postsPerSecond, int callsPerSecond, int usersPerAddress, LongSupplier nanos) {
    this.nanos = nanos;
    this.postsPerSecond = postsPerSecond;
    this.callsPerSecond = callsPerSecond;
    this.usersPerAddress = usersPerAddress;
    postsEverywhere = meter(postsPerSecond);
    postsByUser = meter(postsPerSecond);
    postsByAddress = meter(postsPerSecond * usersPerAddress);
    callsByClient = meter(callsPerSecond);
    callsByAddress = meter(callsPerSecond * usersPerAddress);
  }

  private static <K> TokenBuckets<K> meter(int perSecond) {
    return new TokenBuckets<>(TimeUnit.SECONDS.toNanos(1) / perSecond, AT_ONCE_S * perSecond);
  }

  /** Counts a post that was committed, at any frontend. */
  public void onPost(int author) {
    postsEverywhere.take(author, 1, nanos.getAsLong());
  }

  /** Counts a post that this frontend has taken. */
  public void takePost(String author, String address) {
    long now = nanos.getAsLong();
    postsByUser.take(author, 1, now);
    postsByAddress.take(address, 1, now);
  }

  /** Returns how long an author must wait before the next post, in milliseconds. */
  public long postWaitMs(String author, String address) {
    long now = nanos.getAsLong();
    return ms(
        Math.max(
            postsEverywhere.isWantedByModest(now) ? postsByUser.waitNanos(author, now) : 0,
            postsByAddress.isWantedByModest(now) ? postsByAddress.waitNanos(address, now) : 0));
  }

  /** Returns the key of a caller: its user, or the connection of an unauthenticated one. */
  static String client(Principal principal, long connection) {
    return principal instanceof Principal.SignedIn user ? user.name() : "connection " + connection;
  }

  /**
   * Counts a call, unless it would have to wait for more than {@link #CALL_WAIT_MS}.
   *
   * @param client see {@link #client}
   * @param turn whether others give way to this call
   * @return how long the call must wait for its turn, in milliseconds
   */
  long takeCall(String client, String address, Turn turn) {
    long now = nanos.getAsLong();
    long wait =
        Math.max(
            callsByClient.isWantedByModest(now) ? callsByClient.waitNanos(client, now) : 0,
            callsByAddress.isWantedByModest(now) ? callsByAddress.waitNanos(address, now) : 0);
    long waitMs = ms(wait);
    if (waitMs <= CALL_WAIT_MS) {
      if (turn == Turn.BESIDE_OTHERS) {
        callsByClient.takeUnnoticed(client, 1, now);
        callsByAddress.takeUnnoticed(address, 1, now);
      } else {
        takeAnswer(client, address, 1);
      }
    }
    return waitMs;
  }

  /** Counts a large answer as further calls. */
  void takeAnswer(String client, String address, int calls) {
    if (calls > 0) {
      long now = nanos.getAsLong();
      callsByClient.take(client, calls, now);
      callsByAddress.take(address, calls, now);
    }
  }

  /** Returns the error for a call whose turn is too far away. */
  ApiError callRefusal(long waitMs) {
    return refusal("calls", callsPerSecond, waitMs);
  }

  /** Returns the error for a single post that would have to wait. */
  public ApiError postRefusal(long waitMs) {
    return refusal("posts", postsPerSecond, waitMs);
  }

  private ApiError refusal(String what, int perSecond, long waitMs) {
    return refusal(
        ErrorReason.RATE_LIMITED,
        "too many %s: while this host is busy, the limit is %d per second for a user, and %d for an address"
            .formatted(what, perSecond, perSecond * usersPerAddress),
        TimeUnit.MILLISECONDS.toSeconds(waitMs) + 1);
  }

  /** Returns an error that tells people and programs when to try again. */
  public static ApiError refusal(ErrorReason reason, String why, long waitS) {
    return new ApiError(reason, "{}; try again in {seconds} s", why, waitS)
        .with(
            RetryInfo.newBuilder().setRetryDelay(Duration.newBuilder().setSeconds(waitS)).build());
  }

  /** Rounds up, so that a caller that waits for this time need not wait again. */
  private static long ms(long waitNanos) {
    return waitNanos <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1;
  }
}
