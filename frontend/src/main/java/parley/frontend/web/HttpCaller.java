package parley.frontend.web;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaders;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import parley.frontend.call.Connections;

/**
 * An HTTP client, described to the services like one of gRPC's.
 *
 * <p>The connection may come from a proxy, which has clients of its own. Only this class decides by
 * which scheme a client has come. Its addresses have that scheme, and only a safe one lets it send
 * a password.
 *
 * @param attributes the attributes of the connection
 * @param thread the thread of the connection
 * @param scheme {@code http} or {@code https}
 * @param host the host by which the client reaches this one, with its port if that is not the usual
 *     one; empty before the first request
 * @param isSecret whether nobody on the network can read what the client sends
 * @param proxy whether the other end may be a proxy, whose headers describe its clients
 */
record HttpCaller(
    Attributes attributes,
    Connections connections,
    Executor thread,
    String scheme,
    String host,
    boolean isSecret,
    Proxy proxy) {
  private static final String HTTP = "http";
  private static final String HTTPS = "https";

  /** Some proxies name the scheme of web sockets, which pages and files do not have. */
  private static final List<String> ENCRYPTED = List.of(HTTPS, "wss");

  /** Whether the other end may be a proxy. */
  enum Proxy {
    /** Ignores the headers of proxies. */
    NONE,
    /** A proxy on this machine. Nobody else can read its connection. */
    NEAR,
    /** A proxy on another machine, named by the operator. */
    NAMED
  }

  /**
   * Describes a client that has just connected.
   *
   * @param held counts the memory that is held because of this client
   * @param proxies the other machines whose headers may describe their clients
   */
  static HttpCaller enter(
      Channel channel, LongConsumer held, Connections connections, Set<InetAddress> proxies) {
    InetSocketAddress from = (InetSocketAddress) channel.remoteAddress();
    InetSocketAddress to = (InetSocketAddress) channel.localAddress();
    Attributes attributes =
        connections.transportReady(
            Attributes.newBuilder()
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, from)
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, to)
                .set(Connections.HELD, held)
                .build());
    boolean isNear =
        from.getAddress().isLoopbackAddress() || from.getAddress().equals(to.getAddress());
    boolean isEncrypted = channel.pipeline().get(SslHandler.class) != null;
    return new HttpCaller(
        attributes,
        connections,
        channel.eventLoop(),
        isEncrypted ? HTTPS : HTTP,
        "",
        isNear || isEncrypted,
        isNear ? Proxy.NEAR : proxies.contains(from.getAddress()) ? Proxy.NAMED : Proxy.NONE);
  }

  /** Describes the client that has sent these headers, perhaps through a proxy. */
  HttpCaller of(HttpHeaders request) {
    String requested =
        forwarded(request, "x-forwarded-host").stream()
            .findFirst()
            .orElseGet(() -> request.get("host", "localhost"));
    List<String> schemes = forwarded(request, "x-forwarded-proto");
    if (schemes.isEmpty()) {
      return new HttpCaller(attributes, connections, thread, scheme, requested, isSecret, proxy);
    }
    // Each proxy on the way may have added its scheme. The client's is the first.
    boolean isEncrypted = ENCRYPTED.containsAll(schemes);
    return new HttpCaller(
        attributes,
        connections,
        thread,
        ENCRYPTED.contains(schemes.get(0)) ? HTTPS : HTTP,
        requested,
        isEncrypted || proxy == Proxy.NEAR,
        proxy);
  }

  /**
   * Returns the address by which this client reaches this host, such as {@code http://host1:8055}.
   */
  String origin() {
    return scheme + "://" + host;
  }

  /** Returns the values of a proxy's header; none if the other end cannot be a proxy. */
  private List<String> forwarded(HttpHeaders request, String name) {
    return proxy == Proxy.NONE
        ? List.of()
        : request.getAll(name).stream()
            .flatMap(values -> Stream.of(values.toLowerCase(Locale.ROOT).split(",")))
            .map(String::strip)
            .filter(value -> !value.isEmpty())
            .toList();
  }

  LongConsumer held() {
    return attributes.get(Connections.HELD);
  }

  void leave() {
    connections.transportTerminated(attributes);
  }
}
