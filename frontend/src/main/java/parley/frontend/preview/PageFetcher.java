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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.outbound.Network;
import parley.frontend.outbound.OutboundClient;
import parley.frontend.outbound.OutboundClient.Response;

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

  /** Some sites send tens of kilobytes of cookies and security policies. */
  private static final int HEAD_BYTES_MAX = 128 << 10;

  private final FetchRule rule;
  private final YouTube youTube;
  private final String agent;
  private final OutboundClient pages;
  private final OutboundClient pictures;

  /**
   * The end of a chain of redirects.
   *
   * @param hasLeftHost whether any redirect led to another host
   * @param response empty if the chain stopped before {@code url} was requested
   */
  private record Fetched(WebUrl url, boolean hasLeftHost, Optional<Response> response) {}

  /**
   * Creates a fetcher without connecting.
   *
   * @param contact how sites reach the operator, for the user agent; may be empty
   */
  public PageFetcher(FetchRule rule, String contact) {
    this(rule, contact, YouTube.PUBLIC, REQUEST_MS_MAX);
  }

  PageFetcher(FetchRule rule, String contact, YouTube youTube, int requestMsMax) {
    this.rule = rule;
    this.youTube = youTube;
    agent =
        "Parley/%s (link preview bot%s)"
            .formatted(
                Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "0"),
                contact.isEmpty() ? "" : "; " + contact);
    Network checked = new Network(rule::resolve, uri -> Proxy.NO_PROXY, rule.network().tls());
    pages = client(checked, requestMsMax, PAGE_BYTES_MAX);
    pictures = client(checked, requestMsMax, PICTURE_BYTES_MAX);
  }

  private static OutboundClient client(Network network, int msMax, int bytesMax) {
    return new OutboundClient(
        network,
        new OutboundClient.Policy(msMax, HEAD_BYTES_MAX, bytesMax, msMax, /* mayResend= */ true));
  }

  @Override
  public Page fetch(String link) throws IOException {
    WebUrl posted = valid(WebUrl.parse(link));
    Map<String, String> headers =
        Map.of("User-Agent", agent, "Accept", "text/html", "Accept-Encoding", "gzip");
    Fetched page = follow(pages, posted, headers, url -> youTube.oEmbedOf(url).isPresent());
    PageSummary summary =
        page.response().isPresent()
            ? summary(page.url(), page.response().get())
            : YouTube.summary(
                get(pages, valid(youTube.oEmbedOf(page.url())), "application/json").body());
    if (summary.title().isEmpty()) {
      throw new IOException("the page has no title");
    }
    // A redirect within a site often leads into the fetcher's own session. After a detour over
    // another host, the posted link could lead a browser elsewhere than the card says.
    return new Page(
        (page.hasLeftHost() ? page.url() : posted).toString(),
        summary.title(),
        summary.description(),
        summary.pictures().stream().map(this::pictureAt).toList());
  }

  private static PageSummary summary(WebUrl url, Response response) throws IOException {
    String type = response.header("content-type");
    if (!type.matches("(?i)(text/html|application/xhtml\\+xml)\\s*(;.*)?")) {
      throw new IOException("the response is not HTML");
    }
    return PageSummary.of(url, decompress(response), type);
  }

  private Download pictureAt(WebUrl url) {
    return () -> {
      Response response = get(pictures, url, "image/jpeg,image/png,image/gif");
      if (!response.isComplete()) {
        throw new IOException("the picture is too large, or incomplete");
      }
      return response.bytes();
    };
  }

  private Response get(OutboundClient client, WebUrl url, String accept) throws IOException {
    return follow(client, url, Map.of("User-Agent", agent, "Accept", accept), any -> false)
        .response()
        .orElseThrow();
  }

  private Fetched follow(
      OutboundClient client, WebUrl first, Map<String, String> headers, Predicate<WebUrl> stopsAt)
      throws IOException {
    WebUrl url = first;
    boolean hasLeftHost = false;
    for (int redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
      if (stopsAt.test(url)) {
        return new Fetched(url, hasLeftHost, Optional.empty());
      }
      rule.check(url);
      Response response =
          client.send(new OutboundClient.Request("GET", url.uri(), headers, new byte[0]));
      if (response.status() == 200) {
        return new Fetched(url, hasLeftHost, Optional.of(response));
      }
      // Servers send UTF-8, which the client reads byte by byte.
      String location = new String(response.header("location").getBytes(ISO_8859_1), UTF_8);
      if (!REDIRECTS.contains(response.status()) || location.isEmpty()) {
        throw new IOException("the site answered with status " + response.status());
      }
      url = valid(url.redirect(location));
      hasLeftHost |= !url.host().equals(first.host());
    }
    throw new IOException("the link has more than %d redirects".formatted(REDIRECTS_MAX));
  }

  private static WebUrl valid(Optional<WebUrl> url) throws IOException {
    return url.orElseThrow(() -> new IOException("the link is not a plain HTTP or HTTPS URL"));
  }

  private static byte[] decompress(Response response) throws IOException {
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
