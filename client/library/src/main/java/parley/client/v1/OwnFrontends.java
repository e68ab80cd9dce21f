package parley.client.v1;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.client.PlaintextGuard;
import parley.client.ServerAddress;
import parley.client.base.DaemonThreads;
import parley.common.Secrets;

/**
 * Gives a call that {@link PlaintextGuard} has withheld a second chance, if one of the client's
 * frontends is on this machine. Owned by the loop.
 */
final class OwnFrontends {
  private final Loop loop;
  private final Supplier<List<ServerAddress>> known;

  /** All calls that are withheld during one lookup share it. */
  private CompletableFuture<List<ServerAddress>> lookup =
      CompletableFuture.completedFuture(List.of());

  OwnFrontends(Loop loop, Supplier<List<ServerAddress>> known) {
    this.loop = loop;
    this.known = known;
  }

  /**
   * Returns an interceptor for the calls to one frontend. It turns a withheld call's failure into
   * one that is repeated, if {@code move} can help.
   *
   * @param move connects to one of these frontends instead
   */
  ClientInterceptor redirecting(ServerAddress used, Consumer<List<ServerAddress>> move) {
    return new ClientInterceptor() {
      @Override
      public <Q, R> ClientCall<Q, R> interceptCall(
          MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          public void start(Listener<R> listener, Metadata headers) {
            super.start(redirecting(listener, used, move), headers);
          }
        };
      }
    };
  }

  private <R> ClientCall.Listener<R> redirecting(
      ClientCall.Listener<R> listener, ServerAddress used, Consumer<List<ServerAddress>> move) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onClose(Status status, Metadata trailers) {
        if (!PlaintextGuard.hasWithheld(status)) {
          listener.onClose(status, trailers);
          return;
        }
        find(own -> {
          if (own.isEmpty() || own.contains(used)) {
            listener.onClose(status, trailers);
          } else {
            listener.onClose(
                Status.UNAVAILABLE
                    .withDescription(status.getDescription())
                    .withCause(status.getCause()),
                new Metadata());
            move.accept(own);
          }
        });
      }
    };
  }

  /** Looking up names blocks, so it has a thread of its own. */
  private void find(Consumer<List<ServerAddress>> onLoop) {
    if (lookup.isDone()) {
      List<ServerAddress> all = known.get();
      lookup =
          CompletableFuture.supplyAsync(
              () -> all.stream().filter(OwnFrontends::isOwn).toList(),
              task -> DaemonThreads.named("parley-client-names", task).start());
    }
    var unused = lookup.thenAccept(own -> loop.execute(() -> onLoop.accept(own)));
  }

  private static boolean isOwn(ServerAddress frontend) {
    try {
      return Stream.of(InetAddress.getAllByName(frontend.host())).anyMatch(Secrets::isThisMachine);
    } catch (UnknownHostException elsewhere) {
      return false;
    }
  }
}
