package parley.frontend.preview;

import com.google.common.net.InetAddresses;
import com.google.common.net.InternetDomainName;
import com.google.common.net.PercentEscaper;
import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import parley.log.LinkPreview;

/**
 * An HTTP or HTTPS URL in which Java, browsers and people all see the same host. It is ASCII, and
 * has no user name.
 */
record WebUrl(URI uri) {
  private static final Pattern PARTS =
      Pattern.compile(
          "(?i)(?<scheme>https?)://(?<host>[^/?#\\\\@:]+)(?<port>:\\d{1,5})?"
              + "(?<rest>[/?][^#]*)?(?:#(?<fragment>.*))?");

  /** Browsers read a host that ends in a number as an IP address, also in octal or hexadecimal. */
  private static final Pattern NAME = Pattern.compile("([a-z0-9-]+\\.)*[a-z][a-z0-9-]*");

  private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final PercentEscaper ESCAPER = new PercentEscaper("-._~!$&'()*+,;=:@/?%", false);
  private static final int PORT_MAX = 65_535;

  /** Returns empty if the text is no such URL, or too long for a preview. */
  static Optional<WebUrl> parse(String text) {
    Matcher parts = PARTS.matcher(text);
    if (text.length() > LinkPreview.URL_CHARS_MAX || !parts.matches()) {
      return Optional.empty();
    }
    try {
      String host =
          IDN.toASCII(parts.group("host")).toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
      String url =
          parts.group("scheme").toLowerCase(Locale.ROOT)
              + "://"
              + host
              + (parts.group("port") == null ? "" : parts.group("port"))
              + (parts.group("rest") == null ? "/" : escape(parts.group("rest")))
              + (parts.group("fragment") == null ? "" : "#" + escape(parts.group("fragment")));
      URI uri = new URI(url).parseServerAuthority();
      boolean isValid =
          (NAME.matcher(host).matches() || InetAddresses.isInetAddress(host))
              && host.equals(uri.getHost())
              && uri.getPort() <= PORT_MAX
              && url.length() <= LinkPreview.URL_CHARS_MAX;
      return isValid ? Optional.of(new WebUrl(uri)) : Optional.empty();
    } catch (IllegalArgumentException | URISyntaxException invalid) {
      return Optional.empty();
    }
  }

  private static String escape(String part) {
    return ESCAPER.escape(LONE_PERCENT.matcher(part).replaceAll("%25"));
  }

  /** Resolves a reference as a browser does. {@link URI#resolve} refuses many that sites use. */
  Optional<WebUrl> resolve(String reference) {
    Element link = new Element("a").attr("href", reference);
    link.setBaseUri(toString());
    return parse(link.absUrl("href"));
  }

  /** Returns the target of a redirect, which inherits the fragment. */
  Optional<WebUrl> redirect(String location) {
    boolean inherits = uri.getRawFragment() != null && !location.contains("#");
    return resolve(inherits ? location + "#" + uri.getRawFragment() : location);
  }

  String host() {
    return uri.getHost();
  }

  /** Returns the scheme, host and port, such as {@code https://example.org:443}. */
  String origin() {
    return uri.getScheme() + "://" + host() + ":" + (uri.getPort() < 0 ? usual() : uri.getPort());
  }

  boolean hasUsualPort() {
    return uri.getPort() < 0 || uri.getPort() == usual();
  }

  private int usual() {
    return uri.getScheme().equals("https") ? 443 : 80;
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
