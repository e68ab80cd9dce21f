package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteStreams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.OutboundClient;

/**
 * Fetches a page and its picture from sites that may be hostile. Each request passes the {@link
 * FetchRule}, also after a redirect. No request names a post or a user.
 */
public final class PageFetcher implements PageSource {
  static final int REDIRECTS_MAX = 4;

  /** Applies before and after decompression. The rest of a longer page is ignored. */
  static final int PAGE_BYTES_MAX = 1 << 20;

  static final int PICTURE_BYTES_MAX = 4 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(PageFetcher.class);
  private static final int REQUEST_MS_MAX = 6_000;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
  private static final String AGENT = "Parley (link preview bot)";
  private static final Map<String, String> PAGE_HEADERS =
      Map.of("User-Agent", AGENT, "Accept", "text/html", "Accept-Encoding", "gzip");
  private static final Map<String, String> PICTURE_HEADERS =
      Map.of("User-Agent", AGENT, "Accept", "image/jpeg,image/png,image/gif");

  private final FetchRule rule;
  private final OutboundClient pages;
  private final OutboundClient pictures;

  private record Fetched(WebUrl url, OutboundClient.Response response) {}

  /** Creates a fetcher without connecting. */
  public PageFetcher(FetchRule rule) {
    this(rule, REQUEST_MS_MAX);
  }

  PageFetcher(FetchRule rule, int requestMsMax) {
    this.rule = rule;
    Network checked = new Network(rule::resolve, uri -> Proxy.NO_PROXY, rule.network().tls());
    pages = client(checked, requestMsMax, PAGE_BYTES_MAX);
    pictures = client(checked, requestMsMax, PICTURE_BYTES_MAX);
  }

  private static OutboundClient client(Network network, int msMax, int bytesMax) {
    return new OutboundClient(
        network, new OutboundClient.Policy(msMax, bytesMax, msMax, /* mayResend= */ true));
  }

  @Override
  public Page fetch(String link) throws IOException {
    Fetched page = get(pages, valid(WebUrl.parse(link)), PAGE_HEADERS);
    String type = page.response().header("content-type");
    if (!type.matches("(?i)(text/html|application/xhtml\\+xml)\\s*(;.*)?")) {
      throw new IOException("the response is not HTML");
    }
    PageSummary summary = PageSummary.of(decompress(page.response()), type);
    if (summary.title().isEmpty()) {
      throw new IOException("the page has no title");
    }
    return new Page(
        page.url().toString(),
        summary.title(),
        summary.description(),
        summary.picture().isEmpty()
            ? Optional.empty()
            : page.url().resolve(summary.picture()).flatMap(this::picture));
  }

  private Optional<byte[]> picture(WebUrl url) {
    try {
      return Optional.of(get(pictures, url, PICTURE_HEADERS).response())
          .filter(OutboundClient.Response::isComplete)
          .map(OutboundClient.Response::bytes);
    } catch (IOException e) {
      LOG.debug("A link preview gets no picture: {}", e.toString());
      return Optional.empty();
    }
  }

  private Fetched get(OutboundClient client, WebUrl first, Map<String, String> headers)
      throws IOException {
    WebUrl url = first;
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
      rule.check(url);
      OutboundClient.Response response =
          client.send(new OutboundClient.Request("GET", url.uri(), headers, new byte[0]));
      if (response.status() == 200) {
        return new Fetched(url, response);
      }
      // Servers send UTF-8, which the client reads byte by byte.
      String location = new String(response.header("location").getBytes(ISO_8859_1), UTF_8);
      if (!REDIRECTS.contains(response.status()) || location.isEmpty()) {
        throw new IOException("the site answered with status " + response.status());
      }
      url = valid(url.redirect(location));
    }
    throw new IOException("the link has more than %d redirects".formatted(REDIRECTS_MAX));
  }

  private static WebUrl valid(Optional<WebUrl> url) throws IOException {
    return url.orElseThrow(() -> new IOException("the link is not a plain HTTP or HTTPS URL"));
  }

  private static byte[] decompress(OutboundClient.Response response) throws IOException {
    if (!response.header("content-encoding").equalsIgnoreCase("gzip")) {
      return response.bytes();
    }
    ByteArrayOutputStream page = new ByteArrayOutputStream();
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(response.bytes()))) {
      ByteStreams.limit(in, PAGE_BYTES_MAX).transferTo(page);
    } catch (EOFException truncated) {
      LOG.debug("A compressed page ends early, after {} bytes", page.size());
    }
    return page.toByteArray();
  }

  @Override
  public void close() {
    pages.close();
    pictures.close();
  }
}
