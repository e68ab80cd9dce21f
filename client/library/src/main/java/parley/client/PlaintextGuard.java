package parley.client;

import com.google.protobuf.Any;
import com.google.rpc.ErrorInfo;
import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.CompositeCallCredentials;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import parley.common.Secrets;
import parley.proto.v1.ErrorReason;

/**
 * Fails a plaintext call with a password or token before its first byte leaves for another machine.
 * It judges the connection that gRPC has chosen for the call, so no name lookup, discovery or
 * failover can lead around it.
 */
public final class PlaintextGuard implements ClientInterceptor {
  private final Status refusal;

  /** Tells this client's refusals from those of a frontend. */
  private static final class Withheld extends Exception {
    Withheld() {
      super(null, null, false, false);
    }
  }

  PlaintextGuard(ServerAddress frontend) {
    refusal =
        Status.PERMISSION_DENIED
            .withCause(new Withheld())
            .withDescription(
                ("nothing was sent, because a password or token would reach %s in plaintext; use"
                        + " --tls (ClientOptions.withTls) and port 3057. For a network that you"
                        + " trust, use --plaintext (ClientOptions.withPlaintext), and set"
                        + " web.plaintext=yes in the hosts' parley.conf")
                    .formatted(frontend));
  }

  /** Returns whether this guard has ended a call, which then has had no effect. */
  public static boolean hasWithheld(Status status) {
    return status.getCause() instanceof Withheld;
  }

  @Override
  public <Q, R> ClientCall<Q, R> interceptCall(
      MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
    // A unary call's headers wait until its request is known.
    CompletableFuture<Boolean> hasSecret = new CompletableFuture<>();
    CallCredentials own = options.getCredentials();
    CallCredentials check = new Check(hasSecret);
    CallOptions checked =
        options.withCallCredentials(own == null ? check : new CompositeCallCredentials(check, own));
    return new SimpleForwardingClientCall<>(next.newCall(method, checked)) {
      @Override
      public void start(Listener<R> listener, Metadata headers) {
        if (own != null || Secrets.areIn(headers) || Secrets.areInReply(method)) {
          hasSecret.complete(true);
        } else if (method.getType() != MethodDescriptor.MethodType.UNARY) {
          hasSecret.complete(false);
        }
        super.start(withReason(listener), headers);
      }

      @Override
      public void sendMessage(Q request) {
        if (!hasSecret.isDone()) {
          hasSecret.complete(Secrets.areInRequest(request));
        }
        super.sendMessage(request);
      }

      @Override
      public void halfClose() {
        hasSecret.complete(false);
        super.halfClose();
      }

      @Override
      public void cancel(String why, Throwable cause) {
        super.cancel(why, cause);
        // gRPC would not shut down a connection while a check is pending.
        hasSecret.complete(true);
      }
    };
  }

  /** Gives a refusal the reason that a frontend would send. */
  private static <R> ClientCall.Listener<R> withReason(ClientCall.Listener<R> listener) {
    return new SimpleForwardingClientCallListener<>(listener) {
      @Override
      public void onClose(Status status, Metadata trailers) {
        super.onClose(status, hasWithheld(status) ? details(status) : trailers);
      }
    };
  }

  private static Metadata details(Status refusal) {
    ErrorInfo reason =
        ErrorInfo.newBuilder().setReason(ErrorReason.INSECURE_CONNECTION.name()).build();
    return StatusProto.toStatusException(
            com.google.rpc.Status.newBuilder()
                .setCode(refusal.getCode().value())
                .addDetails(Any.pack(reason))
                .build())
        .getTrailers();
  }

  /** Adds no credentials. This is gRPC's only hook between choosing a connection and sending. */
  private final class Check extends CallCredentials {
    private final CompletableFuture<Boolean> hasSecret;

    Check(CompletableFuture<Boolean> hasSecret) {
      this.hasSecret = hasSecret;
    }

    @Override
    public void applyRequestMetadata(RequestInfo call, Executor executor, MetadataApplier applier) {
      var unused =
          hasSecret.thenAccept(isSecret -> {
            if (isSecret && !Secrets.staysOnThisMachine(call.getTransportAttrs())) {
              applier.fail(refusal);
            } else {
              applier.apply(new Metadata());
            }
          });
    }
  }
}
