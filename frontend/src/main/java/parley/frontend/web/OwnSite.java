package parley.frontend.web;

import com.google.common.net.InetAddresses;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import parley.frontend.call.OwnMachine;

/**
 * Tells the requests of this machine's programs and of Parley's pages from those that another site
 * or a proxy makes through this machine: see {@link OwnMachine}.
 *
 * @param pages the addresses of all hosts' pages, such as {@code http://host1:8055}
 */
record OwnSite(List<String> pages) {
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /** Present for a request that another site's page has sent. */
  static final Attributes.Key<Boolean> FOREIGN = Attributes.Key.create("foreign-site");

  /** Adds to a request's caller whether it is foreign or this machine's own. */
  HttpCaller mark(HttpRequest head, HttpCaller caller) {
    if (head.method().equals(HttpMethod.GET)) {
      return caller; // Reads need no proof.
    }
    if (isForeign(head, caller)) {
      return caller.with(FOREIGN, true);
    }
    return isDirect(head, caller) ? caller.with(OwnMachine.OF_HTTP, true) : caller;
  }

  private boolean isDirect(HttpRequest head, HttpCaller caller) {
    return caller.isLocal()
        // Without further settings, nginx adds no header, but forwards with HTTP/1.0.
        && !head.protocolVersion().equals(HttpVersion.HTTP_1_0)
        && isAddressedDirectly(caller);
  }

  /** Browsers name the origin in each request that can write. */
  private boolean isForeign(HttpRequest head, HttpCaller caller) {
    String origin = head.headers().get("origin");
    if (origin == null || "same-origin".equals(head.headers().get("sec-fetch-site"))) {
      return false;
    }
    // A page at localhost fails over to the other hosts of this machine.
    return !origin.equalsIgnoreCase(caller.origin())
        && !isPage(origin)
        && !matches(origin, site -> isLoopback(site) && port(site) == socket(caller).getPort());
  }

  /**
   * Another site can point its name at this machine (DNS rebinding), and its pages then have the
   * right origin. So only names count that no other site controls.
   */
  private boolean isAddressedDirectly(HttpCaller caller) {
    InetSocketAddress socket = socket(caller);
    return matches(
        caller.origin(),
        site ->
            isLoopback(site)
                || site.getHost().equals(InetAddresses.toUriString(socket.getAddress()))
                || isPage(caller.origin()) && port(site) == socket.getPort());
  }

  private boolean isPage(String origin) {
    return pages.stream().anyMatch(origin::equalsIgnoreCase);
  }

  private static InetSocketAddress socket(HttpCaller caller) {
    return (InetSocketAddress) caller.attributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR);
  }

  /** Never looks up a name. */
  private static boolean isLoopback(URI site) {
    String host = site.getHost();
    return host.equalsIgnoreCase("localhost")
        || InetAddresses.isUriInetAddress(host)
            && InetAddresses.forUriString(host).isLoopbackAddress();
  }

  private static int port(URI site) {
    if (site.getPort() >= 0) {
      return site.getPort();
    }
    return "https".equals(site.getScheme()) ? HTTPS_PORT : HTTP_PORT;
  }

  /** Returns false for an origin without a host, such as {@code null}. */
  private static boolean matches(String origin, Predicate<URI> test) {
    try {
      return Optional.of(new URI(origin))
          .filter(site -> site.getHost() != null)
          .filter(test)
          .isPresent();
    } catch (URISyntaxException malformed) {
      return false;
    }
  }
}
