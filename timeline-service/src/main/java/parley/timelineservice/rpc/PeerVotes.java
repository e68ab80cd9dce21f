package parley.timelineservice.rpc;

import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;

/** Asks other hosts whether they vote, even before this host's replica runs. */
public final class PeerVotes {

  private static final Logger log = LoggerFactory.getLogger(PeerVotes.class);

  private static final int REPLY_BYTES_MAX = 1 << 20;
  private static final long ANSWER_SECONDS = 5;

  private PeerVotes() {}

  /**
   * Returns whether all these hosts vote in one cluster. Blocks for up to five seconds per host.
   *
   * @param addresses {@code address:port} of their timeline services
   */
  public static boolean allVote(Collection<String> addresses, Access access) {
    Set<Long> clusters = new HashSet<>();
    try (RpcThreads threads = new RpcThreads()) {
      for (String address : addresses) {
        try (PeerChannel peer = new PeerChannel(threads, address, REPLY_BYTES_MAX, access)) {
          StatusReply reply =
              StoreGrpc.newBlockingStub(peer.channel())
                  .withWaitForReady()
                  .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
                  .status(StatusRequest.getDefaultInstance());
          if (!votes(reply.getRole())) {
            return false;
          }
          clusters.add(reply.getStatus().getCluster());
        } catch (StatusRuntimeException e) {
          log.info("The timeline service at {} does not answer: {}", address, e.getMessage());
          return false;
        }
      }
    }
    return clusters.size() == 1;
  }

  static boolean votes(String role) {
    return Set.of("primary", "standby", "candidate").contains(role);
  }
}
