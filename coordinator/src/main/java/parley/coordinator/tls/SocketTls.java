package parley.coordinator.tls;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.tls.HostCertificate;

/**
 * Opens each TLS socket with the credentials of that moment, although ZooKeeper asks for a TLS
 * context only once. ZooKeeper uses the socket factory for both ends of a connection. Thread-safe.
 */
final class SocketTls extends SSLSocketFactory {
  private static final Logger log = LoggerFactory.getLogger(SocketTls.class);

  private final Supplier<HostCertificate> credentials;
  private final Connections<Socket> connections = new Connections<>(SocketTls::abort);
  private final LoadingCache<HostCertificate, SSLSocketFactory> factories =
      Caffeine.newBuilder()
          .weakKeys()
          .executor(Runnable::run)
          .build(own -> own.forSockets().getSocketFactory());

  @FunctionalInterface
  private interface Opener {
    Socket open(SSLSocketFactory factory) throws IOException;
  }

  SocketTls(Supplier<HostCertificate> credentials) {
    this.credentials = credentials;
  }

  /** Returns a context that offers this factory and nothing else. */
  SSLContext context() {
    return new SSLContext(new FactoryOnly(), null, "TLSv1.3") {};
  }

  void closeOutdated() {
    connections.closeOutdated(credentials.get());
  }

  private Socket open(Opener opener) throws IOException {
    HostCertificate own = credentials.get();
    Socket socket = opener.open(factories.get(own));
    connections.add(socket, own);
    return socket;
  }

  private static void abort(Socket socket) {
    try (socket) {
      // Otherwise closing waits for a thread that is blocked in a write, and for a last byte.
      socket.setSoLinger(true, 0);
      socket.setSoTimeout(0);
    } catch (IOException e) {
      log.debug("{} was closed already", socket, e);
    }
  }

  @Override
  public Socket createSocket() throws IOException {
    return open(SSLSocketFactory::createSocket);
  }

  @Override
  public Socket createSocket(Socket plain, InputStream consumed, boolean autoClose)
      throws IOException {
    return open(factory -> factory.createSocket(plain, consumed, autoClose));
  }

  @Override
  public Socket createSocket(Socket plain, String host, int port, boolean autoClose)
      throws IOException {
    return open(factory -> factory.createSocket(plain, host, port, autoClose));
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return open(factory -> factory.createSocket(host, port));
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return open(factory -> factory.createSocket(host, port));
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    return open(factory -> factory.createSocket(host, port, local, localPort));
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    return open(factory -> factory.createSocket(host, port, local, localPort));
  }

  @Override
  public String[] getDefaultCipherSuites() {
    return factories.get(credentials.get()).getDefaultCipherSuites();
  }

  @Override
  public String[] getSupportedCipherSuites() {
    return factories.get(credentials.get()).getSupportedCipherSuites();
  }

  private final class FactoryOnly extends SSLContextSpi {
    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
      return SocketTls.this;
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
      throw unsupported();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
      throw unsupported();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
      throw unsupported();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
      throw unsupported();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
      throw unsupported();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
      throw unsupported();
    }

    private UnsupportedOperationException unsupported() {
      return new UnsupportedOperationException("only sockets follow a change of the cluster key");
    }
  }
}
