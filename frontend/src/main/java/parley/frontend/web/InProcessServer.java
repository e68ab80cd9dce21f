package parley.frontend.web;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import parley.frontend.call.RouteScope;
import parley.frontend.error.ApiError;
import parley.proto.v1.ErrorReason;

/**
 * Offers the services of the gRPC port inside this process, for HTTP's clients. Each call has the
 * attributes of its client's connection.
 */
final class InProcessServer implements ServerInterceptor, AutoCloseable {
  /** The client of a call. Inside a process, gRPC passes on the object itself. */
  static final Metadata.Key<HttpCaller> CALLER =
      Metadata.Key.of("parley-caller-bin", new ByReference<>(HttpCaller.class));

  /** Only this server reads the header, and no header of a client reaches it. */
  static final Metadata.Key<RouteScope> SCOPE =
      Metadata.Key.of("parley-scope-bin", new ByReference<>(RouteScope.class));

  private static final Status PLAINTEXT =
      new ApiError(
              ErrorReason.INSECURE_CONNECTION,
              "a password would cross the network readable by others, so it is taken from this host"
                  + " only; for a network that you trust, set web.plaintext=yes in parley.conf")
          .status();

  private final boolean takesPlaintext;
  private final Server server;
  private final ManagedChannel channel;

  /**
   * @param takesPlaintext whether clients may send passwords unencrypted over the network
   */
  InProcessServer(List<ServerServiceDefinition> services, boolean takesPlaintext) {
    this.takesPlaintext = takesPlaintext;
    String name = InProcessServerBuilder.generateName();
    server =
        InProcessServerBuilder.forName(name)
            .directExecutor()
            .addServices(services)
            .intercept(this)
            .build();
    try {
      server.start();
    } catch (IOException e) {
      throw new UncheckedIOException("two servers in this process are named " + name, e);
    }
    channel = InProcessChannelBuilder.forName(name).directExecutor().build();
  }

  Channel channel() {
    return channel;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    HttpCaller httpCaller = headers.get(CALLER);
    RouteScope scope = headers.get(SCOPE);
    Attributes attributes =
        scope == null
            ? httpCaller.attributes()
            : httpCaller.attributes().toBuilder().set(RouteScope.KEY, scope).build();
    ServerCall.Listener<Q> listener =
        next.startCall(
            new SimpleForwardingServerCall<>(call) {
              @Override
              public Attributes getAttributes() {
                return attributes;
              }

              @Override
              public String getAuthority() {
                return httpCaller.host();
              }
            },
            headers);
    return takesPlaintext || httpCaller.isSecret()
        ? listener
        : new WithoutPasswords<>(call, listener);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  private static final class WithoutPasswords<Q> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, ?> call;
    private boolean refused;

    WithoutPasswords(ServerCall<Q, ?> call, ServerCall.Listener<Q> listener) {
      super(listener);
      this.call = call;
    }

    @Override
    public void onMessage(Q message) {
      Map<FieldDescriptor, Object> fields = ((Message) message).getAllFields();
      if (fields.keySet().stream().anyMatch(field -> field.getName().endsWith("password"))) {
        refused = true;
        call.close(PLAINTEXT, ApiError.trailers(PLAINTEXT));
      } else {
        super.onMessage(message);
      }
    }

    @Override
    public void onHalfClose() {
      if (!refused) {
        super.onHalfClose();
      }
    }
  }

  private record ByReference<T>(Class<T> type) implements Metadata.BinaryStreamMarshaller<T> {
    @Override
    public InputStream toStream(T value) {
      return new Reference(value);
    }

    @Override
    public T parseStream(InputStream stream) {
      return type.cast(((Reference) stream).value);
    }
  }

  private static final class Reference extends ByteArrayInputStream {
    private final Object value;

    Reference(Object value) {
      super(new byte[0]);
      this.value = value;
    }
  }
}
