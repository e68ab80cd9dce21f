package parley.frontend.preview;

import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import com.google.common.net.PercentEscaper;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import parley.common.DomainNames;
import parley.log.LinkPreview;

/**
 * An HTTP or HTTPS URL in which Java, browsers and people all see the same host. It is ASCII, and
 * has no user name.
 *
 * @param host may have underscores, for which {@link URI#getHost} returns null
 */
record WebUrl(URI uri, String host, int port) {
  private static final Pattern PARTS =
      Pattern.compile(
          "(?i)(?<scheme>https?)://(?<host>[^/?#\\\\@:]+)(?::(?<port>\\d{1,5}))?"
              + "(?<rest>[/?][^#]*)?(?:#(?<fragment>.*))?");

  /** Browsers read a host that ends in a number as an IP address, also in octal or hexadecimal. */
  private static final Pattern NAME = Pattern.compile("([a-z0-9_-]+\\.)*[a-z][a-z0-9_-]*");

  private static final Pattern BEFORE_QUERY = Pattern.compile("^[^?#]*");
  private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~!$&'()*+,;=:@/?%", false);
  private static final int PORT_MAX = 65_535;

  /** Returns empty if the text is no such URL, or too long for a preview. */
  static Optional<WebUrl> parse(String text) {
    Matcher parts = PARTS.matcher(text);
    if (text.length() > LinkPreview.URL_CHARS_MAX || !parts.matches()) {
      return Optional.empty();
    }
    return DomainNames.toAscii(parts.group("host"))
        .map(host -> host.replaceFirst("\\.$", ""))
        .filter(host -> NAME.matcher(host).matches() || InetAddresses.isInetAddress(host))
        .flatMap(host -> of(host, parts))
        .filter(url -> url.port <= PORT_MAX)
        .filter(url -> url.toString().length() <= LinkPreview.URL_CHARS_MAX);
  }

  private static Optional<WebUrl> of(String host, Matcher parts) {
    String scheme = parts.group("scheme").toLowerCase(Locale.ROOT);
    String port = parts.group("port");
    try {
      URI uri =
          new URI(
              scheme
                  + "://"
                  + host
                  + (port == null ? "" : ":" + port)
                  + (parts.group("rest") == null ? "/" : escape(parts.group("rest")))
                  + (parts.group("fragment") == null ? "" : "#" + escape(parts.group("fragment"))));
      return Optional.of(
          new WebUrl(uri, host, port == null ? usualPort(scheme) : Integer.parseInt(port)));
    } catch (IllegalArgumentException | URISyntaxException invalid) {
      return Optional.empty();
    }
  }

  private static String escape(String part) {
    return ESCAPER.escape(LONE_PERCENT.matcher(part).replaceAll("%25"));
  }

  /** Resolves a reference as a browser does. {@link URI#resolve} refuses many that sites use. */
  Optional<WebUrl> resolve(String reference) {
    String slashed =
        BEFORE_QUERY
            .matcher(reference.strip())
            .replaceFirst(path -> Matcher.quoteReplacement(path.group().replace('\\', '/')));
    Element link = new Element("a").attr("href", slashed);
    link.setBaseUri(toString());
    return parse(link.absUrl("href"));
  }

  /** Returns the target of a redirect, which inherits the fragment. */
  Optional<WebUrl> redirect(String location) {
    boolean inherits = uri.getRawFragment() != null && !location.contains("#");
    return resolve(inherits ? location + "#" + uri.getRawFragment() : location);
  }

  /** Returns the scheme, host and port, such as {@code https://example.org:443}. */
  String origin() {
    return uri.getScheme() + "://" + host + ":" + port;
  }

  boolean hasUsualPort() {
    return port == usualPort(uri.getScheme());
  }

  private static int usualPort(String scheme) {
    return scheme.equals("https") ? 443 : 80;
  }

  /** Returns the registered domain, which all of a site's subdomains share. */
  String site() {
    return Optional.of(host())
        .filter(InternetDomainName::isValid)
        .map(InternetDomainName::from)
        .filter(InternetDomainName::isUnderRegistrySuffix)
        .map(name -> name.topDomainUnderRegistrySuffix().toString())
        .orElse(host());
  }

  @Override
  public String toString() {
    return uri.toString();
  }
}
