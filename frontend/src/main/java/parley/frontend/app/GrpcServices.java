package parley.frontend.app;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerBuilder;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.util.List;
import java.util.stream.Stream;
import parley.common.host.StrictRequests;

/** Offers the public interfaces on gRPC servers, with gRPC's health and reflection services. */
final class GrpcServices {
  /** Limits requests to the other services, which contain only names. */
  private static final int QUESTION_BYTES_MAX = 16 << 10;

  private final int host;
  private final ServerTransportFilter connections;
  private final List<ServerServiceDefinition> services;
  private final List<ServerServiceDefinition> forHosts;
  private final HealthStatusManager health = new HealthStatusManager();

  /**
   * The health service answers "not serving" until {@link #setServing} is called.
   *
   * @param forHosts services for the other frontends, which health checks do not list
   */
  GrpcServices(
      int host,
      ServerTransportFilter connections,
      List<ServerServiceDefinition> services,
      ServerServiceDefinition... forHosts) {
    this.forHosts =
        Stream.of(forHosts)
            .map(service -> StrictRequests.of(() -> service, QUESTION_BYTES_MAX))
            .toList();
    this.host = host;
    this.connections = connections;
    this.services = services;
    setServing(false);
  }

  /** Builds a server with all services. It is not started yet. */
  Server build(ServerBuilder<?> transport) {
    return transport
        .directExecutor()
        .addTransportFilter(connections)
        .addServices(services)
        .addServices(forHosts)
        .addService(
            ServerInterceptors.intercept(
                StrictRequests.of(health.getHealthService(), QUESTION_BYTES_MAX),
                new HostName(host)))
        .addService(StrictRequests.of(ProtoReflectionServiceV1.newInstance(), QUESTION_BYTES_MAX))
        .addService(StrictRequests.of(earlierReflection(), QUESTION_BYTES_MAX))
        .build();
  }

  /** Returns the older version of reflection, which most tools and libraries still use. */
  @SuppressWarnings("deprecation")
  private static BindableService earlierReflection() {
    return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
  }

  /** Sets the answer of the health service. Any thread may call. */
  void setServing(boolean serving) {
    ServingStatus status = serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
    services.forEach(service -> health.setStatus(service.getServiceDescriptor().getName(), status));
  }
}
