package parley.frontend.preview;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.PublicAddresses;

/**
 * Decides what a host may fetch: public addresses at the usual ports, and the sites that the
 * operator has named, but never the cluster itself. Thread-safe.
 *
 * @param local the origins of {@code link.previews.local}, each with its port
 * @param own returns URLs with the present names and addresses of the cluster
 */
public record FetchRule(Network network, Set<String> local, Supplier<Stream<String>> own) {

  /** Checks a URL before each request. {@link #resolve} then checks its addresses. */
  void check(WebUrl url) throws IOException {
    boolean isLocal = local.contains(url.origin());
    if (ownUrls().anyMatch(it -> isLocal ? it.origin().equals(url.origin()) : same(it, url))) {
      throw new IOException(url.host() + " belongs to this cluster");
    }
    if (isLocal) {
      return;
    }
    if (!url.hasUsualPort() || hasLocalPort(url.host())) {
      throw new IOException("link.previews.local does not name " + url.origin());
    }
    // A proxy would resolve the name unchecked, and the operator may not want it bypassed.
    if (network.proxies().apply(url.uri()).type() != Proxy.Type.DIRECT) {
      throw new IOException("Java has a proxy for " + url.host() + ", and previews use none");
    }
  }

  /** The client connects to these very addresses, so a name gains nothing by changing later. */
  List<InetAddress> resolve(String host) throws UnknownHostException {
    List<InetAddress> addresses = network.resolver().resolve(host);
    if (hasLocalPort(host)) {
      return addresses;
    }
    if (!PublicAddresses.arePublic(addresses)) {
      throw new UnknownHostException(
          host + " has no public address; name it in link.previews.local if it is yours");
    }
    if (!Collections.disjoint(addresses, ownUrls().flatMap(this::addresses).toList())) {
      throw new UnknownHostException(host + " has an address of this cluster");
    }
    return addresses;
  }

  private static boolean same(WebUrl one, WebUrl other) {
    return one.host().equals(other.host());
  }

  private boolean hasLocalPort(String host) {
    return local.stream().anyMatch(origin -> origin.contains("://" + host + ":"));
  }

  private Stream<WebUrl> ownUrls() {
    return own.get().flatMap(url -> WebUrl.parse(url).stream());
  }

  private Stream<InetAddress> addresses(WebUrl url) {
    try {
      return network.resolver().resolve(url.host()).stream();
    } catch (UnknownHostException hasNone) {
      return Stream.empty();
    }
  }
}
