package parley.client;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks one server through {@code grpc.health.v1} whether it serves. Thread-safe. */
public final class HealthProbe implements AutoCloseable {

  private final ManagedChannel channel;

  /**
   * @param trust decides whether the server is accepted
   */
  public HealthProbe(ServerAddress server, Trust trust) {
    this.channel = Channels.open(server, trust);
  }

  /**
   * Completes with true if the server reports SERVING. Completes with false after any other answer,
   * or after none within {@code timeout}. Never fails.
   */
  public CompletableFuture<Boolean> serving(Duration timeout) {
    // Connect now, not after gRPC's growing pauses.
    channel.resetConnectBackoff();
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    Futures.addCallback(
        HealthGrpc.newFutureStub(channel)
            .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
            .check(HealthCheckRequest.getDefaultInstance()),
        new FutureCallback<HealthCheckResponse>() {
          @Override
          public void onSuccess(HealthCheckResponse response) {
            answer.complete(response.getStatus() == ServingStatus.SERVING);
          }

          @Override
          public void onFailure(Throwable notReachable) {
            answer.complete(false);
          }
        },
        MoreExecutors.directExecutor());
    return answer;
  }

  @Override
  public void close() {
    Channels.close(channel);
  }
}
