package parley.frontend.preview;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.frontend.outbound.Network;
import parley.frontend.preview.PageSource.Page;

/** Fetches from a loopback server of its own, which all names lead to. */
@Timeout(120)
@Tag("system")
class PageFetcherTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final String TEA = "<title>Tea</title>";
  private static final String WITH_PICTURE = TEA + "<meta property=og:image content=tea.jpg>";

  private final HttpServer server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
  private final String site = "http://site.test:" + server.getAddress().getPort();
  private final String shortener = site.replace("site", "short");
  private final List<Headers> requests = new CopyOnWriteArrayList<>();
  private Network.Resolver names = name -> List.of(LOOPBACK);
  private final FetchRule rule =
      new FetchRule(
          new Network(name -> names.resolve(name), any -> Proxy.NO_PROXY, () -> null),
          Set.of(
              site,
              shortener,
              site.replace("site", "xn--mller-kva"),
              site.replace("site", "class_5b")),
          Stream::empty);
  private final YouTube youTube = new YouTube(site + "/oembed");
  @AutoClose private final PageFetcher fetcher = new PageFetcher(rule, "", youTube, 60_000);

  PageFetcherTest() throws IOException {
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private interface Body {
    void write(OutputStream out) throws IOException;
  }

  /** Each header is a name and a value. */
  private void serve(String path, int status, Body body, String... headers) {
    server.createContext(
        path,
        exchange -> {
          begin(exchange, status, headers);
          body.write(exchange.getResponseBody());
          exchange.close();
        });
  }

  private void begin(HttpExchange exchange, int status, String... headers) throws IOException {
    requests.add(exchange.getRequestHeaders());
    exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
    for (int i = 0; i < headers.length; i += 2) {
      exchange.getResponseHeaders().set(headers[i], headers[i + 1]);
    }
    exchange.sendResponseHeaders(status, 0);
  }

  private void redirect(String path, String location) {
    serve(path, 302, text(""), "Location", location, "Set-Cookie", "visitor=1");
  }

  private static Body text(String text) {
    return out -> out.write(text.getBytes(UTF_8));
  }

  /** Ends only when the client closes the connection. */
  private static Body endless(String beginning) {
    return out -> {
      text(beginning).write(out);
      while (true) {
        text("more ".repeat(1_000)).write(out);
      }
    };
  }

  private void assertRefused(String link, String reason) {
    assertThatIOException().isThrownBy(() -> fetcher.fetch(link)).withMessageContaining(reason);
  }

  @Test
  void previewNamesTheLastHostAndRequestsNameNobody() throws IOException {
    redirect("/x", site.replace("//", "//bank.test@") + "/old");
    redirect("/old", "news/");
    String claim = "<meta property=og:url content=https://bank.test/>";
    serve("/news/", 200, text(claim + WITH_PICTURE));
    redirect("/news/tea.jpg", "/file");
    serve("/file", 200, text("pixels"));

    Page page = fetcher.fetch(shortener + "/x#top");

    assertThat(page.url()).isEqualTo(site + "/news/#top");
    assertThat(page.title()).isEqualTo("Tea");
    assertThat(page.pictures().get(0).fetch()).asString(UTF_8).isEqualTo("pixels");
    assertThat(requests)
        .hasSize(5)
        .flatMap(Headers::keySet)
        .containsOnly("Host", "User-agent", "Accept", "Accept-encoding", "Connection");
  }

  @Test
  void cardLeadsToThePostedLinkUnlessARedirectLeftTheHost() throws IOException {
    redirect("/doc", "/consent?state=1");
    serve("/consent", 200, text(TEA));
    redirect("/out", shortener + "/back");
    redirect("/back", site + "/consent");

    assertThat(fetcher.fetch(site + "/doc#top").url()).isEqualTo(site + "/doc#top");
    assertThat(fetcher.fetch(site + "/out").url()).isEqualTo(site + "/consent");
  }

  @Test
  void signInPageHasNoPreview() {
    redirect("/doc", "/login?state=1");
    serve("/login", 200, text("<title>Sign in</title><form><input type=Password></form>"));
    serve("/basic", 401, text(TEA));
    serve("/captcha", 403, text(TEA));

    assertRefused(site + "/doc", "asks for a password");
    assertRefused(site + "/basic", "status 401");
    assertRefused(site + "/captcha", "status 403");
  }

  @ParameterizedTest
  @CsvSource({"müller, xn--mller-kva", "xn--mller-kva, xn--mller-kva", "class_5b, class_5b"})
  void hostIsResolvedAndNamedInAscii(String written, String ascii) throws IOException {
    List<String> resolved = new CopyOnWriteArrayList<>();
    names =
        name -> {
          resolved.add(name);
          return List.of(LOOPBACK);
        };
    serve("/", 200, text(TEA));

    Page page = fetcher.fetch(site.replace("site", written));

    assertThat(page.url()).isEqualTo(site.replace("site", ascii) + "/");
    assertThat(resolved).containsOnly(ascii + ".test");
    assertThat(requests.get(0).getFirst("Host")).startsWith(ascii + ".test:");
  }

  @Test
  void videoIsDescribedByOEmbedAlsoAfterARedirect() throws IOException {
    String video = "https://youtu.be/a-1?t=5";
    List<String> queries = new CopyOnWriteArrayList<>();
    server.createContext(
        "/oembed",
        exchange -> {
          queries.add(exchange.getRequestURI().getQuery());
          begin(exchange, 200, "Content-Type", "application/json");
          text("""
          {"title": "Tea\\u202E\\n2", "author_name": "Ann", "thumbnail_url": "%s/tea.jpg",
           "html": "<iframe></iframe>"}\
          """
                  .formatted(site))
              .write(exchange.getResponseBody());
          exchange.close();
        });
    serve("/tea.jpg", 200, text("pixels"));
    redirect("/x", video);

    for (String link : List.of(video, shortener + "/x")) {
      Page page = fetcher.fetch(link);
      assertThat(page).isEqualTo(new Page(video, "Tea 2", "Ann", page.pictures()));
      assertThat(page.pictures().get(0).fetch()).asString(UTF_8).isEqualTo("pixels");
    }
    assertThat(queries).hasSize(2).containsOnly("format=json&url=" + video);
  }

  @ParameterizedTest
  @CsvSource({
    "401, {}, status 401",
    "200, <html>, not oEmbed",
    "200, [], not oEmbed",
    "200, {title: {}}, no title"
  })
  void privateOrUndescribedVideoHasNoPreview(int status, String body, String reason) {
    serve("/oembed", status, text(body));
    assertRefused("https://www.youtube.com/watch?v=a", reason);
  }

  @Test
  void onlyVideosAndPlaylistsOfYouTubeUseOEmbed() {
    Predicate<String> usesOEmbed =
        link -> youTube.oEmbedOf(WebUrl.parse(link).orElseThrow()).isPresent();
    assertThat(List.of("https://m.youtube.com/shorts/a", "http://youtube.com/playlist?list=a#b"))
        .allMatch(usesOEmbed);
    assertThat(
            List.of(
                "https://www.youtube.com/redirect?q=a",
                "https://youtu.be.test/a",
                "https://youtu.be:8443/a"))
        .noneMatch(usesOEmbed);
  }

  @Test
  void userAgentNamesTheVersionAndTheContact() throws IOException {
    serve("/", 200, text(WITH_PICTURE));
    try (PageFetcher named = new PageFetcher(rule, "it@school.test", youTube, 60_000)) {
      named.fetch(site).pictures().get(0).fetch();
    }
    assertThat(requests)
        .hasSize(2)
        .map(headers -> headers.getFirst("User-Agent"))
        .allMatch(agent -> agent.matches("Parley/[\\d.]+ \\(link preview bot; it@school.test\\)"));
  }

  @Test
  void longHeadersAreReadUpToALimit() throws IOException {
    serve("/long", 200, text(TEA), "Content-Security-Policy", "a".repeat(100_000));
    serve("/endless", 200, text(TEA), "Content-Security-Policy", "a".repeat(140_000));
    assertThat(fetcher.fetch(site + "/long").title()).isEqualTo("Tea");
    assertRefused(site + "/endless", "too many headers");
  }

  @Test
  void redirectsEnd() {
    redirect("/loop", "/loop");
    assertRefused(site + "/loop", "more than 4 redirects");
    assertThat(requests).hasSize(PageFetcher.REDIRECTS_MAX + 1);
  }

  @Test
  void redirectsAndPicturesPassTheRuleToo() throws IOException {
    String unnamed = site.replace("site", "inner");
    serve("/secret", 200, text(TEA));
    redirect("/away", unnamed + "/secret");
    redirect("/script", "javascript:alert(1)");
    serve(
        "/page", 200, text(TEA + "<meta property=og:image content=%s/secret>".formatted(unnamed)));

    assertRefused(site + "/away", "does not name " + unnamed);
    assertRefused(site + "/script", "not a plain HTTP or HTTPS URL");
    assertThatIOException()
        .isThrownBy(fetcher.fetch(site + "/page").pictures().get(0)::fetch)
        .withMessageContaining("does not name " + unnamed);
    assertThat(requests).hasSize(3);
  }

  @Test
  void addressIsCheckedAfterARedirect() {
    List<InetAddress> neverConnected =
        new ArrayList<>(List.of(LOOPBACK)) {
          @Override
          public <T> T[] toArray(IntFunction<T[]> generator) {
            throw new AssertionError("the client got an address that is not public");
          }
        };
    names = name -> name.equals("site.test") ? List.of(LOOPBACK) : neverConnected;
    redirect("/away", "http://inner.test/");
    assertRefused(site + "/away", "inner.test has no public address");
  }

  @Test
  void pageInAnotherCharsetAndWithNoPictureHasAPreview() throws IOException {
    serve(
        "/",
        200,
        out -> out.write("<title>Grüße</title>".getBytes(ISO_8859_1)),
        "Content-Type",
        "text/html; charset=latin1");
    assertThat(fetcher.fetch(site)).isEqualTo(new Page(site + "/", "Grüße", "", List.of()));
  }

  @Test
  void errorsFilesAndPagesWithoutATitleHaveNone() {
    serve("/gone", 404, text(TEA));
    serve("/file", 200, text(TEA), "Content-Type", "application/pdf");
    serve("/bare", 200, text("<p>Tea"));
    serve("/broken", 200, text(TEA), "Content-Encoding", "gzip");
    assertRefused(site + "/gone", "status 404");
    assertRefused(site + "/file", "not HTML");
    assertRefused(site + "/bare", "no title");
    assertRefused(site + "/broken", "GZIP");
  }

  @Test
  void endlessPageIsCutAndEndlessPictureIsLeftOut() throws IOException {
    serve("/page", 200, endless(WITH_PICTURE));
    serve("/tea.jpg", 200, endless(""));
    Page page = fetcher.fetch(site + "/page");
    assertThat(page.title()).isEqualTo("Tea");
    assertThatIOException()
        .isThrownBy(page.pictures().get(0)::fetch)
        .withMessageContaining("too large");
    assertThat(requests).hasSize(2);
  }

  @Test
  void limitAppliesAfterDecompression() throws IOException {
    ByteArrayOutputStream small = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(small)) {
      String late = "<meta property=og:title content=Late>";
      text(TEA + " ".repeat(PageFetcher.PAGE_BYTES_MAX) + late).write(out);
    }
    serve("/", 200, small::writeTo, "Content-Encoding", "gzip");
    assertThat(fetcher.fetch(site).title()).isEqualTo("Tea");
  }

  @Test
  void silentSiteTimesOut() {
    server.createContext("/", exchange -> {});
    try (PageFetcher impatient = new PageFetcher(rule, "", youTube, 200)) {
      assertThatIOException()
          .isThrownBy(() -> impatient.fetch(site))
          .withMessageContaining("no answer within 200 ms");
    }
  }
}
