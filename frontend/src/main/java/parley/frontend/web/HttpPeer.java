package parley.frontend.web;

import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import parley.common.Secrets;
import parley.frontend.call.Connections;
import parley.frontend.call.OwnMachine;

/**
 * The other end of an HTTP connection: a client, or a proxy with clients of its own.
 *
 * <p>Only this class decides by which scheme a client has come. Its addresses have that scheme, and
 * only a safe one lets it send a password or a token. It also finds the client's IP address, by
 * which limits count.
 */
final class HttpPeer {
  private static final String HTTP = "http";
  private static final String HTTPS = "https";

  /** Some proxies name the scheme of web sockets, which pages and files do not have. */
  private static final List<String> ENCRYPTED = List.of(HTTPS, "wss");

  private final Connections connections;
  private final Set<InetAddress> proxies;
  private final Attributes attributes;
  private final ScheduledExecutorService thread;
  private final boolean hasTls;

  /** Whether the peer is on this machine. Then nobody else can read its connection. */
  private final boolean isNear;

  /** Whether the peer's headers may describe its clients. */
  private final boolean mayBeProxy;

  /**
   * Announces a peer that has just connected. Call {@link #leave} when the connection ends.
   *
   * @param held counts the memory that is held because of this peer
   * @param proxies the other machines whose headers may describe their clients
   */
  HttpPeer(Channel channel, LongConsumer held, Connections connections, Set<InetAddress> proxies) {
    InetSocketAddress from = (InetSocketAddress) channel.remoteAddress();
    InetSocketAddress to = (InetSocketAddress) channel.localAddress();
    this.connections = connections;
    this.proxies = proxies;
    attributes =
        connections.transportReady(
            Attributes.newBuilder()
                .set(Connections.HTTP, true)
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, from)
                .set(Grpc.TRANSPORT_ATTR_LOCAL_ADDR, to)
                .set(Connections.HELD, held)
                .build());
    thread = channel.eventLoop();
    hasTls = channel.pipeline().get(SslHandler.class) != null;
    isNear = from.getAddress().isLoopbackAddress() || from.getAddress().equals(to.getAddress());
    mayBeProxy = isNear || proxies.contains(from.getAddress());
  }

  /** Describes the client that has sent these headers, perhaps through a proxy. */
  HttpCaller caller(HttpHeaders request) {
    String host =
        forwarded(request, "x-forwarded-host").stream()
            .findFirst()
            .orElseGet(() -> request.get("host", "localhost"));
    // Each proxy on the way may have added its scheme. The client's is the first.
    List<String> schemes = forwarded(request, "x-forwarded-proto");
    boolean isHttps = schemes.isEmpty() ? hasTls : ENCRYPTED.contains(schemes.get(0));
    boolean isEncrypted = isHttps && ENCRYPTED.containsAll(schemes);
    boolean isLocal = isNear && OwnMachine.PROXY_HEADERS.stream().noneMatch(request::contains);
    Attributes client = clientAttributes(request);
    // A proxy on this machine may say that it serves another machine in plaintext.
    boolean isSecret =
        isEncrypted || isNear && (schemes.isEmpty() || Secrets.staysOnThisMachine(client));
    return new HttpCaller(client, thread, thread, isHttps ? HTTPS : HTTP, host, isSecret, isLocal);
  }

  /**
   * Returns the connection's attributes with the client's address. Each proxy appends the address
   * of its own peer to {@code X-Forwarded-For}, so only the entries that proxies added can be
   * trusted. The client may have written all earlier ones.
   */
  private Attributes clientAttributes(HttpHeaders request) {
    Optional<InetAddress> client = Optional.empty();
    for (String entry : Lists.reverse(forwarded(request, "x-forwarded-for"))) {
      Optional<InetAddress> hop = parseAddress(entry);
      if (hop.isPresent()) {
        client = hop;
      }
      if (hop.filter(proxies::contains).isEmpty()) {
        break;
      }
    }
    return client
        .map(address ->
            attributes.toBuilder()
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, new InetSocketAddress(address, 0))
                .build())
        .orElse(attributes);
  }

  /** Parses an IP address with an optional port. Never looks up a name. */
  private static Optional<InetAddress> parseAddress(String entry) {
    try {
      return Optional.of(InetAddresses.forString(HostAndPort.fromString(entry).getHost()));
    } catch (IllegalArgumentException notAnAddress) {
      return Optional.empty(); // such as "unknown": the client counts as the proxy that wrote it
    }
  }

  /** Returns the values of a proxy's header; none if the peer cannot be a proxy. */
  private List<String> forwarded(HttpHeaders request, String name) {
    if (!mayBeProxy || !request.contains(name)) {
      return List.of();
    }
    return request.getAll(name).stream()
        .flatMap(values -> Stream.of(values.toLowerCase(Locale.ROOT).split(",")))
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  Executor thread() {
    return thread;
  }

  LongConsumer held() {
    return attributes.get(Connections.HELD);
  }

  void leave() {
    connections.transportTerminated(attributes);
  }
}
