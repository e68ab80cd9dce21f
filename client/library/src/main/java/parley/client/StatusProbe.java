package parley.client;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.proto.v1.Cluster;
import parley.proto.v1.GetClusterRequest;
import parley.proto.v1.ParleyGrpc;

/**
 * Asks for the state of one host's timeline service. Only hosts may ask the timeline service
 * itself. So this class asks the host's frontend, and then the other frontends if that one is
 * silent. For one thread at a time.
 */
public final class StatusProbe implements AutoCloseable {

  private final int host;
  private final Map<ServerAddress, ManagedChannel> frontends = new LinkedHashMap<>();

  /**
   * Creates a probe that has asked nobody yet.
   *
   * @param frontends that of the host comes first
   */
  public StatusProbe(int host, List<ServerAddress> frontends) {
    this.host = host;
    frontends.forEach(
        frontend -> this.frontends.put(frontend, Channels.open(frontend, Trust.ANYBODY)));
  }

  /**
   * Returns the state that the first frontend reports. Waits {@code within} this time for each
   * frontend. Empty if none answers, or if the answer does not include the host.
   */
  public Optional<ReplicaStatus> ask(Duration within) {
    for (ManagedChannel frontend : frontends.values()) {
      frontend.resetConnectBackoff();
      try {
        Cluster cluster =
            ParleyGrpc.newBlockingStub(frontend)
                .withDeadlineAfter(within.toNanos(), TimeUnit.NANOSECONDS)
                .getCluster(GetClusterRequest.getDefaultInstance());
        return cluster.getHostsList().stream()
            .filter(each -> each.getId() == host && !each.getRole().isEmpty())
            .findFirst()
            .map(each -> ReplicaStatus.of(each, cluster));
      } catch (StatusRuntimeException silent) {
        // The next one may know.
      }
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    frontends.values().forEach(Channels::close);
  }
}
