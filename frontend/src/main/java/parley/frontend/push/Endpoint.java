package parley.frontend.push;

import com.google.common.net.InetAddresses;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import parley.frontend.outbound.PublicAddresses;

/**
 * An address of a phone at a push service, which Parley may call.
 *
 * @param host a name, or an address as URLs write it
 * @param target the path and the query. It is a secret, so no log shows it
 * @param isLocal whether the operator has named the service in {@code push.local}
 */
public record Endpoint(boolean isHttps, String host, int port, String target, boolean isLocal) {
  private static final int HTTPS_PORT = 443;
  private static final int HTTP_PORT = 80;

  /**
   * Matches a name of the Internet. Its last part begins with a letter, because some systems read
   * {@code 0x7f.1} as an address.
   */
  private static final Pattern PUBLIC_NAME =
      Pattern.compile(
          "(?=.{1,253}$)([a-z\\d-]+\\.)+(?!(localhost|local|internal|arpa)$)[a-z][a-z\\d-]*");

  /**
   * Judges an address by its text alone. The client also judges where a name leads, each time that
   * it connects.
   *
   * @param local the services of {@code push.local}, each like {@code https://ntfy.school.lan:443}
   * @return empty unless the address is local, or public with https at port 443
   */
  public static Optional<Endpoint> parse(String text, Set<String> local) {
    URI uri;
    try {
      uri = new URI(new URI(text).toASCIIString());
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
    if (uri.getScheme() == null || uri.getHost() == null || uri.getRawUserInfo() != null) {
      return Optional.empty();
    }
    String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
    String host = uri.getHost().toLowerCase(Locale.ROOT);
    boolean isHttps = scheme.equals("https");
    int port = uri.getPort() < 0 ? usualPort(isHttps) : uri.getPort();
    boolean isLocal = local.contains(scheme + "://" + host + ":" + port);
    String target =
        (uri.getRawPath().isEmpty() ? "/" : uri.getRawPath())
            + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    return isLocal || isHttps && port == HTTPS_PORT && looksPublic(host)
        ? Optional.of(new Endpoint(isHttps, host, port, target, isLocal))
        : Optional.empty();
  }

  private static boolean looksPublic(String host) {
    return !host.contains("%") && InetAddresses.isUriInetAddress(host)
        ? PublicAddresses.arePublic(List.of(InetAddresses.forUriString(host)))
        : PUBLIC_NAME.matcher(host).matches();
  }

  private static int usualPort(boolean isHttps) {
    return isHttps ? HTTPS_PORT : HTTP_PORT;
  }

  /** Returns the name of the push service, such as {@code fcm.googleapis.com}. */
  public String service() {
    return port == usualPort(isHttps) ? host : host + ":" + port;
  }

  String origin() {
    return (isHttps ? "https://" : "http://") + service();
  }

  @Override
  public String toString() {
    return origin();
  }
}
