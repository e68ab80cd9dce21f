package parley.frontend.call;

import io.grpc.Status;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import parley.frontend.delivery.AppliedTimeline;
import parley.frontend.error.ApiError;
import parley.frontend.error.Requester;
import parley.frontend.loop.Congestion;
import parley.frontend.loop.Platform;
import parley.frontend.presence.LocalPresence;
import parley.frontend.replicas.ClusterTime;
import parley.frontend.replicas.Query;
import parley.frontend.replicas.ReadIndex;
import parley.frontend.replicas.Reader;
import parley.frontend.replicas.ReplicaReader;
import parley.frontend.timing.CallMeter;
import parley.log.CommunitySettings;
import parley.proto.v1.ErrorReason;

/**
 * The parts of the frontend that the public interfaces use. All are owned by the loop.
 *
 * @param full whether the hosts have no memory for further users and follows
 * @param historyPosts the number of posts that a Chat of {@code hw2} shows at first
 */
public record FrontendServices(
    Platform platform,
    AppliedTimeline timeline,
    LocalPresence presence,
    CommandWriter writer,
    ReadIndex reads,
    ReplicaReader replicas,
    AccessControl access,
    Gate gate,
    ThisHost thisHost,
    BooleanSupplier full,
    ClusterTime time,
    InputRules rules,
    PostBudget budget,
    OpenCalls openCalls,
    FairRateLimit fairRateLimit,
    Congestion congestion,
    CallMeter meter,
    int historyPosts) {

  /** The error for a new user or follow when there is no memory for it. */
  public static final Status NO_ROOM =
      new ApiError(
              ErrorReason.MEMORY_FULL,
              "the hosts' memory is full: you can post, but not add users or follows")
          .status();

  /** Returns whether a mail server is configured. */
  public boolean sendsMail() {
    return thisHost.mail();
  }

  /** Returns the newest settings that this frontend knows. A call behind the gate may ask. */
  public CommunitySettings settings() {
    return timeline.settings().orElseThrow();
  }

  /** See {@link ReplicaReader#ask}. */
  public <T> void ask(Reader reader, Query<T> query, Requester requester, Consumer<T> then) {
    replicas.ask(reader, query, requester, then);
  }
}
