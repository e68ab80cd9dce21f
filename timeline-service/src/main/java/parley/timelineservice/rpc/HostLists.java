package parley.timelineservice.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.host.HostSettings;
import parley.proto.store.StatusReply;
import parley.proto.store.StatusRequest;
import parley.proto.store.StoreGrpc;
import parley.proto.v1.Cluster;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.ParleyGrpc;

/** Asks other hosts about their configuration. Each call blocks, at most for seconds. */
public record HostLists(RpcThreads threads, Access access) {
  private static final Logger log = LoggerFactory.getLogger(HostLists.class);
  private static final int REPLY_BYTES_MAX = 1 << 20;
  private static final long ANSWER_SECONDS = 5;

  /** The first call loads the whole public API, and the frontend waits for its absent hosts. */
  private static final long FRONTEND_SECONDS = 20;

  /** What a call to a timeline service has shown. */
  public sealed interface Reply {
    /** It accepts this host. {@code voters} is empty unless it votes, and names them. */
    record Accepted(Set<Integer> voters) implements Reply {}

    /** It has closed the connection, which it does to strangers without a word. */
    record Refused() implements Reply {}

    /** It cannot be reached, or is silent. */
    record Absent() implements Reply {}
  }

  /** Asks the timeline service at {@code address:port}. */
  public Reply voters(String address) {
    try {
      StatusReply reply = ask(address);
      boolean votes = Set.of("primary", "standby").contains(reply.getRole());
      return new Reply.Accepted(votes ? new TreeSet<>(reply.getVotersList()) : Set.of());
    } catch (StatusRuntimeException e) {
      boolean isAbsent =
          e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
              || e.getCause() instanceof ConnectException
              || e.getCause() instanceof NoRouteToHostException;
      return isAbsent ? new Reply.Absent() : new Reply.Refused();
    }
  }

  /** A host's contribution to {@link HostSettings}. */
  public record Report(int host, Map<String, String> settings, long backupEra) {

    /** Reads a status. */
    public static Report of(StatusReply reply) {
      return new Report(
          reply.getStatus().getHost(), reply.getHostSettingsMap(), reply.getBackupEra());
    }
  }

  /** Returns the report of the timeline service at {@code address:port}, if it answers. */
  public Optional<Report> report(String address) {
    try {
      return Optional.of(Report.of(ask(address)));
    } catch (StatusRuntimeException e) {
      log.debug("The timeline service at {} does not answer: {}", address, e.getStatus());
      return Optional.empty();
    }
  }

  private StatusReply ask(String address) {
    try (PeerChannel peer = new PeerChannel(threads, address, REPLY_BYTES_MAX, access)) {
      return StoreGrpc.newBlockingStub(peer.channel())
          .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
          .status(StatusRequest.getDefaultInstance());
    }
  }

  /** Returns the hosts' addresses, as the frontend at {@code address:port} tells anybody. */
  public Optional<Map<Integer, String>> addresses(String frontend) {
    Access plaintext = Access.byAddress(access.admits());
    try (PeerChannel peer = new PeerChannel(threads, frontend, REPLY_BYTES_MAX, plaintext)) {
      return Optional.of(
          ParleyGrpc.newBlockingStub(peer.channel())
              .withDeadlineAfter(FRONTEND_SECONDS, TimeUnit.SECONDS)
              .getCluster(GetClusterRequest.getDefaultInstance())
              .getHostsList()
              .stream()
              .collect(Collectors.toMap(Cluster.Host::getId, Cluster.Host::getAddress)));
    } catch (StatusRuntimeException e) {
      log.debug("The frontend at {} does not answer", frontend, e);
      return Optional.empty();
    }
  }
}
