package parley.frontend.replicas;

import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import parley.frontend.loop.FrontendLoop;

/**
 * Tells {@link Availability} how the other hosts fare while this frontend has no primary. It asks
 * their frontends, because a host with a full disk has no replica that could answer. Owned by the
 * loop.
 */
public final class OtherHosts {
  /** Most elections end within so many ticks, and need no probe. */
  private static final int QUIET_TICKS = 2;

  private static final int ANSWER_MS = 1_000;

  private final FrontendLoop loop;
  private final Replicas replicas;
  private final ReplicaChannels frontends;
  private final Availability availability;
  private final Map<Integer, LoopCall<?, ?>> probes = new HashMap<>();

  /** The latest answers by host, without the hosts whose latest probe failed. */
  private final Map<Integer, ServingStatus> answers = new HashMap<>();

  private long ticksWithoutPrimary;

  /**
   * @param frontends channels to the gRPC ports of the other hosts' frontends
   */
  public OtherHosts(
      FrontendLoop loop, Replicas replicas, ReplicaChannels frontends, Availability availability) {
    this.loop = loop;
    this.replicas = replicas;
    this.frontends = frontends;
    this.availability = availability;
  }

  /** Call this every {@link Availability#TICK_MS}. */
  public void tick(boolean hasPrimary) {
    if (hasPrimary) {
      stopProbing();
      return;
    }
    if (++ticksWithoutPrimary > QUIET_TICKS) {
      frontends.retryBroken();
      frontends.byHost().keySet().forEach(host -> probes.computeIfAbsent(host, this::probe));
    }
    Set<Integer> reached =
        replicas.hosts().stream()
            .filter(host ->
                host == replicas.ownHost() || replicas.isAlive(host) || answers.containsKey(host))
            .collect(Collectors.toSet());
    availability.tickWithoutPrimary(reached, answers.containsValue(ServingStatus.SERVING));
  }

  private void stopProbing() {
    if (ticksWithoutPrimary > QUIET_TICKS) {
      probes.values().forEach(probe -> probe.cancel("there is a primary"));
      probes.clear();
      answers.clear();
      // Each connection takes a client's place at the other host.
      frontends.byHost().values().forEach(ManagedChannel::enterIdle);
    }
    ticksWithoutPrimary = 0;
  }

  private LoopCall<?, ?> probe(int host) {
    LoopCall<HealthCheckRequest, HealthCheckResponse> probe =
        LoopCall.unary(
            loop,
            (reply, status) -> {
              probes.remove(host);
              reply.ifPresentOrElse(
                  answer -> answers.put(host, answer.getStatus()), () -> answers.remove(host));
            });
    HealthGrpc.newStub(frontends.byHost().get(host))
        .withDeadlineAfter(ANSWER_MS, TimeUnit.MILLISECONDS)
        .check(HealthCheckRequest.getDefaultInstance(), probe);
    return probe;
  }
}
