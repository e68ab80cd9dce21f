package parley.frontend.app;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import parley.proto.v1.ParleyGrpc;

/**
 * Tracks the gRPC calls that end by themselves, so that an orderly stop can wait for them.
 * Thread-safe.
 */
final class FiniteCalls extends ServerStreamTracer.Factory {
  private static final Set<String> WATCHES =
      Set.of(
          ParleyGrpc.getWatchHomeTimelineMethod().getFullMethodName(),
          HealthGrpc.getWatchMethod().getFullMethodName());

  private final Set<ServerStreamTracer> open = ConcurrentHashMap.newKeySet();

  boolean isEmpty() {
    return open.isEmpty();
  }

  @Override
  public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
    // The server's executor is direct, so a call starts before its stream can close.
    return new ServerStreamTracer() {
      @Override
      public void serverCallStarted(ServerCallInfo<?, ?> call) {
        if (call.getMethodDescriptor().getType() != MethodDescriptor.MethodType.BIDI_STREAMING
            && !WATCHES.contains(method)) {
          open.add(this);
        }
      }

      @Override
      public void streamClosed(Status status) {
        open.remove(this);
      }
    };
  }
}
