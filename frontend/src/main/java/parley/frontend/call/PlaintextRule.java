package parley.frontend.call;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import parley.common.Secrets;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Refuses calls whose passwords or tokens would cross a network in plaintext, in either direction.
 * The calls of all ports pass it, also those that HTTP requests cause.
 *
 * @param takesPlaintext whether the operator allows such calls
 * @param proxies the other machines that may terminate TLS for clients
 */
public record PlaintextRule(boolean takesPlaintext, Set<InetAddress> proxies)
    implements ServerInterceptor {
  /** Only on the calls of HTTP requests: whether nobody on the network can read the request. */
  public static final Attributes.Key<Boolean> IS_PROTECTED =
      Attributes.Key.create("parley-protected");

  /** Present if a gRPC client has used the scheme {@code https}. Only a proxy's word counts. */
  public static final Metadata.Key<String> CLIENT_HAS_TLS =
      Metadata.Key.of("parley-client-tls", Metadata.ASCII_STRING_MARSHALLER);

  /** The answer to a refused call or request. */
  public static final ApiError REFUSAL =
      new ApiError(
          ErrorReason.INSECURE_CONNECTION,
          "a password or token would cross the network in plaintext; use HTTPS, or gRPC with TLS"
              + " (--tls, port 3057). For a network that you trust, set web.plaintext=yes in"
              + " parley.conf; for a proxy that adds TLS, list it in web.proxies");

  /**
   * Returns whether a client may send and receive secrets.
   *
   * @param isProtected whether nobody on the network can read its connection
   */
  public boolean permits(boolean isProtected) {
    return takesPlaintext || isProtected;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    MethodDescriptor<Q, R> method = call.getMethodDescriptor();
    if (Secrets.areIn(headers) || Secrets.areInReply(method)) {
      return refuses(call, headers)
          ? new ServerCall.Listener<>() {}
          : next.startCall(call, headers);
    }
    ServerCall.Listener<Q> listener = next.startCall(call, headers);
    if (method.getType() != MethodDescriptor.MethodType.UNARY) {
      return listener;
    }
    return new SimpleForwardingServerCallListener<>(listener) {
      private boolean isRefused;

      @Override
      public void onMessage(Q request) {
        isRefused = isRefused || Secrets.areInRequest(request) && refuses(call, headers);
        if (!isRefused) {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!isRefused) {
          super.onHalfClose();
        }
      }
    };
  }

  /** Ends a call with a secret, unless its connection may carry one. */
  private boolean refuses(ServerCall<?, ?> call, Metadata headers) {
    if (permits(isProtected(call.getAttributes(), headers))) {
      return false;
    }
    Status status = REFUSAL.status();
    call.close(status, ApiError.trailers(status));
    return true;
  }

  private boolean isProtected(Attributes connection, Metadata headers) {
    Boolean overHttp = connection.get(IS_PROTECTED);
    if (overHttp != null) {
      return overHttp;
    }
    // A TCP proxy adds no header, and may pass on both its TLS port and its plaintext port.
    boolean hasProxyTls =
        headers.containsKey(CLIENT_HAS_TLS)
            && connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress peer
            && proxies.contains(peer.getAddress());
    return connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION) != null
        || hasProxyTls
        || Secrets.staysOnThisMachine(connection);
  }
}
