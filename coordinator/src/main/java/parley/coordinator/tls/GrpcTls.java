package parley.coordinator.tls;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator.ClientFactory;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.AsciiString;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import parley.common.tls.HostCertificate;

/**
 * Opens each gRPC connection with the credentials of that moment. Thread-safe.
 *
 * <p>gRPC's public way, a trust manager that reloads, is not enough. It reaches no open connection,
 * and a resumed TLS session skips it. Here, new credentials get a new TLS context, which knows no
 * earlier session.
 */
final class GrpcTls {
  private static final int DEFAULT_PORT = 443;

  private final Supplier<HostCertificate> credentials;
  private final Connections<Channel> connections = new Connections<>(GrpcTls::abort);

  GrpcTls(Supplier<HostCertificate> credentials) {
    this.credentials = credentials;
  }

  ServerCredentials forServer() {
    return InternalNettyServerCredentials.create(new Negotiator(GrpcTls::server));
  }

  ChannelCredentials forChannels() {
    Negotiator negotiator = new Negotiator(GrpcTls::client);
    return InternalNettyChannelCredentials.create(
        new ClientFactory() {
          @Override
          public ProtocolNegotiator newNegotiator() {
            return negotiator;
          }

          @Override
          public int getDefaultPort() {
            return DEFAULT_PORT;
          }
        });
  }

  void closeOutdated() {
    connections.closeOutdated(credentials.get());
  }

  private static ProtocolNegotiator server(HostCertificate own) {
    return InternalProtocolNegotiators.serverTls(
        context(SslContextBuilder.forServer(own.keyManager()).clientAuth(ClientAuth.REQUIRE), own));
  }

  private static ProtocolNegotiator client(HostCertificate own) {
    SslContext context = context(SslContextBuilder.forClient().keyManager(own.keyManager()), own);
    return InternalProtocolNegotiators.tls(context, null, own.trustManager());
  }

  private static SslContext context(SslContextBuilder builder, HostCertificate own) {
    try {
      return GrpcSslContexts.configure(builder).trustManager(own.trustManager()).build();
    } catch (SSLException e) {
      throw new IllegalStateException("TLS rejects the certificate that this process signed", e);
    }
  }

  /** Bypasses gRPC's handler, which would wait for the connection's streams to end. */
  private static void abort(Channel channel) {
    if (channel.isOpen()) {
      channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }
  }

  private final class Negotiator implements ProtocolNegotiator {
    private final LoadingCache<HostCertificate, ProtocolNegotiator> byCredentials;

    Negotiator(Function<HostCertificate, ProtocolNegotiator> create) {
      byCredentials = Caffeine.newBuilder().weakKeys().executor(Runnable::run).build(create::apply);
      // The first context loads a native library, which must not delay an event loop.
      var _ = byCredentials.get(credentials.get());
    }

    @Override
    public AsciiString scheme() {
      return AsciiString.cached("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
      HostCertificate own = credentials.get();
      ChannelHandler tls = byCredentials.get(own).newHandler(grpc);
      return new ChannelHandlerAdapter() {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
          connections.add(context.channel(), own);
          context.pipeline().replace(this, null, tls);
        }
      };
    }

    @Override
    public void close() {
      // Channels share this negotiator, and it owns no thread.
    }
  }
}
