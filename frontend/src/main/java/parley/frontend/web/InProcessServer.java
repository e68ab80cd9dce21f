package parley.frontend.web;

import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import parley.frontend.call.PlaintextRule;
import parley.frontend.call.RouteScope;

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

  private final PlaintextRule plaintext;
  private final Server server;
  private final ManagedChannel channel;

  InProcessServer(List<ServerServiceDefinition> services, PlaintextRule plaintext) {
    this.plaintext = plaintext;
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
    Attributes.Builder known =
        httpCaller.attributes().toBuilder().set(PlaintextRule.IS_PROTECTED, httpCaller.isSecret());
    Attributes attributes = (scope == null ? known : known.set(RouteScope.KEY, scope)).build();
    return plaintext.interceptCall(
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
        headers,
        next);
  }

  @Override
  public void close() {
    channel.shutdownNow();
    server.shutdownNow();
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
