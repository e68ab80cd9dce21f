package parley.frontend.call;

import io.grpc.Status;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Watches calls that wait for a reply, and streams that wait to be opened. It limits their number,
 * which addresses share fairly, and the time that they may wait. Owned by the loop.
 */
public final class OpenCalls {
  /** The error for a call beyond the limit. */
  public static final Status TOO_MANY =
      new ApiError(ErrorReason.HOST_BUSY, "this host is busy; try again later, or at another host")
          .status();

  /** The limit at a small frontend. One connection of gRPC can carry many calls. */
  static final int CALLS_MAX = 10_000;

  /** The limit for calls that wait with a post, whose texts need memory. */
  public static final int POSTS_MAX = 10_000;

  /** In the order in which they arrived. */
  private final Set<OpenCall> calls = new LinkedHashSet<>();

  private final FairQuota<String, OpenCall> fairQuota;

  private final Set<OpenCall> posts = new HashSet<>();
  private final long waitMs;
  private final BooleanSupplier room;

  /** A call that waits. */
  public interface OpenCall {
    /** Returns when the call arrived. */
    long startedNanos();

    /** Returns the client's address. */
    String address();

    /** Ends the call, because it has waited too long, or another address needs its place. */
    void giveUp(Status status);
  }

  /**
   * @param waitMs the longest wait for a primary
   * @param connectionsMax the limit grows with it, because all clients may call at once, as they do
   *     after another frontend has failed
   * @param room whether there is memory for large replies, because clients have read earlier ones
   */
  public OpenCalls(long waitMs, int connectionsMax, BooleanSupplier room) {
    this.fairQuota = new FairQuota<>(Math.max(CALLS_MAX, 2 * connectionsMax));
    this.waitMs = waitMs;
    this.room = room;
  }

  boolean hasRoom() {
    return room.getAsBoolean();
  }

  /** Adds a call. Returns false if there are too many. */
  public boolean add(OpenCall call) {
    if (!fairQuota.add(call.address(), call)) {
      Iterator<OpenCall> crowd = fairQuota.crowdBefore(call.address()).iterator();
      if (!crowd.hasNext()) {
        return false;
      }
      OpenCall oldest = crowd.next();
      remove(oldest);
      oldest.giveUp(TOO_MANY);
      fairQuota.add(call.address(), call);
    }
    return calls.add(call);
  }

  /** Counts a call that waits as a post. Returns false if there are too many. */
  boolean addPost(OpenCall call) {
    return posts.contains(call) || (posts.size() < POSTS_MAX && posts.add(call));
  }

  /** Removes a call that no longer waits. */
  public void remove(OpenCall call) {
    if (calls.remove(call)) {
      posts.remove(call);
      fairQuota.remove(call.address(), call);
    }
  }

  /**
   * Ends calls that have waited too long. Call it several times a second.
   *
   * @param isUpgrading whether the log has yet to rise to the floor (R18)
   */
  public void giveUpExpired(long nowNanos, boolean isUpgrading) {
    long waitNanos = TimeUnit.MILLISECONDS.toNanos(waitMs);
    while (!calls.isEmpty()) {
      OpenCall call = calls.iterator().next();
      if (nowNanos - call.startedNanos() < waitNanos) {
        return;
      }
      remove(call);
      call.giveUp(
          new ApiError(
                  ErrorReason.HOSTS_UNAVAILABLE,
                  isUpgrading
                      ? "the hosts are upgrading their data; try again later"
                      : "no primary has answered within %d ms; try again".formatted(waitMs))
              .status());
    }
  }
}
