package parley.frontend.web;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import parley.common.host.PictureFormats;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.resources.WebSources;

/**
 * Serves the page's files. Browsers cache those in the folder of {@link PageAssets} forever, icons
 * for a day, and revalidate all others.
 */
final class StaticFiles {
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "png", "image/png",
          "ico", "image/x-icon",
          "json", "application/json",
          "webmanifest", "application/manifest+json");

  /** Matches no path that could lead out of the folder. Each repetition takes room on the stack. */
  private static final Pattern NAME =
      Pattern.compile("(?:[\\w-]+/){0,9}[\\w-]+(?:\\.[\\w-]+){0,9}\\.(\\w+)");

  private static final String PAGE = PageAssets.PAGE;

  /** Read on first use, so that a restarted frontend opens its ports sooner. */
  private static final Supplier<PageAssets> ASSETS =
      WebSources.memoize(() -> new PageAssets(WebSources::text));

  /** Finds the texts of the page's HTML, as src/test/js/i18n/sources.js does. */
  private static final Pattern TEXT =
      Pattern.compile(
          "(?<before> data-text(?:=\"(?<key>[^\"]*)\")?(?: [^>]*)?>|<noscript>|"
              + " aria-label=\"|\"description\" content=\")(?<text>[^<\"]+)");

  /** Browsers keep no cookie for longer. */
  private static final Duration CHOICE_LIFETIME = Duration.ofDays(400);

  private final WebSettings settings;
  private final Supplier<Map<Version, Content>> files = WebSources.memoize(ConcurrentHashMap::new);

  /**
   * A file for one kind of reader.
   *
   * @param takesPasswords whether these readers may send passwords and tokens
   */
  private record Version(String path, boolean takesPasswords, Language language) {}

  private record Content(String type, byte[] plain, byte[] zipped, String tag) {}

  StaticFiles(WebSettings settings) {
    this.settings = settings;
  }

  /** Finds a file by its path in the folder, such as {@code index.html}. */
  Optional<Response> find(String path, Request request) {
    if (!path.startsWith(PageAssets.FOLDERS)) {
      WebSources.reload();
    }
    String name = unversioned(path);
    if (name.equals(PAGE)) {
      return content(PAGE, request).map(page -> negotiated(answer(page, request), request));
    }
    return content(path, request)
        .map(file -> answer(file, request))
        .map(found ->
            name.equals(path)
                ? found
                : found.with("cache-control", "public, max-age=31536000, immutable"));
  }

  /**
   * Removes the folder of this version from a path. Another version's folder stays, and has no
   * files.
   */
  private static String unversioned(String path) {
    String folder = ASSETS.get().folder();
    return path.startsWith(folder) ? path.substring(folder.length()) : path;
  }

  /** Also renews the choice of language, because Safari keeps a script's cookie for only a week. */
  private static Response negotiated(Response page, Request request) {
    Response varying = page.with("vary", "accept-encoding, accept-language, cookie");
    return request
        .chosenLanguage()
        .map(chosen ->
            "%s=%s; Path=/; SameSite=Lax; Max-Age=%d"
                .formatted(Language.COOKIE, chosen.tag(), CHOICE_LIFETIME.toSeconds()))
        .map(cookie -> varying.with("set-cookie", cookie))
        .orElse(varying);
  }

  /** Returns a file that tells people that the address does not exist. */
  Response missing(String path, Request request) {
    // Send no tag. It would be the same as for addresses that exist.
    return whole(content(path, request).orElseThrow(), request)
        .withStatus(404)
        .with("cache-control", "no-cache")
        .with("vary", "accept, accept-encoding, accept-language, cookie");
  }

  private Optional<Content> content(String path, Request request) {
    boolean takesPasswords = path.endsWith(".html") && settings.takesSecrets(request);
    Language language = path.equals(PAGE) ? request.language() : Language.ENGLISH;
    return Optional.ofNullable(
        files.get().computeIfAbsent(new Version(path, takesPasswords, language), this::read));
  }

  private static Response answer(Content file, Request request) {
    Response answer =
        request.header("if-none-match").orElse("").contains(file.tag)
            ? new Response(304, Map.of(), new byte[0], null)
            : whole(file, request);
    return answer
        .with("etag", file.tag)
        .with("cache-control", file.type.startsWith("image/") ? "max-age=86400" : "no-cache")
        .with("vary", "accept-encoding");
  }

  private static Response whole(Content file, Request request) {
    boolean zips = Compression.isAccepted(request);
    Response whole = Response.of(file.type, zips ? file.zipped : file.plain);
    return zips ? whole.with("content-encoding", "gzip") : whole;
  }

  /** Writes this host's settings into the page, so that a form need not wait for them. */
  private byte[] complete(byte[] html, Version version) {
    String source = settings.mark(new String(html, StandardCharsets.UTF_8), version.language);
    return (version.path.equals(PAGE)
            ? ASSETS.get().link(translate(source, version.language))
            : source)
        .replace("{nameBytesMax}", Integer.toString(settings.nameBytesMax()))
        .replace("{textBytesMax}", Integer.toString(settings.textBytesMax()))
        .replace("{pictureTypes}", String.join(",", PictureFormats.MEDIA_TYPES))
        .replace("{takesPlaintext}", Boolean.toString(settings.takesPlaintext()))
        .replace("{takesPasswords}", Boolean.toString(version.takesPasswords))
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Translates the page's frame, so that the first paint has the right language and direction. */
  private static String translate(String html, Language language) {
    String languages = String.join(",", Language.offered());
    return TEXT.matcher(html)
        .replaceAll(found -> {
          String key = Objects.requireNonNullElse(found.group(2), found.group(3));
          return Matcher.quoteReplacement(found.group(1) + new Text(key, Map.of()).html(language));
        })
        .replaceFirst(
            "lang=\"en\"", language.htmlAttributes() + " data-languages=\"" + languages + "\"")
        .replaceFirst("<script ", language.scriptElement() + "$0");
  }

  private static Optional<byte[]> catalogue(String path) {
    return Stream.of(Language.values())
        .filter(language -> path.equals(language.scriptPath()))
        .findFirst()
        .map(language -> language.script().getBytes(StandardCharsets.UTF_8));
  }

  /** Returns null if no file can have this path. */
  private static String type(String path) {
    var name = NAME.matcher(path);
    return name.matches() ? TYPES.get(name.group(1)) : null;
  }

  /** Returns null if there is no such file. */
  private byte[] plain(Version version) {
    String path = version.path;
    String name = unversioned(path);
    if (!name.equals(path) || path.equals(PageAssets.STYLES)) {
      return ASSETS.get().find(name).or(() -> catalogue(name)).orElse(null);
    }
    if (ASSETS.get().loadsOnDemand(path)) {
      // Only a tab without a versioned folder requests a view here. A 404 makes it reload instead
      // of mixing two versions.
      return null;
    }
    return WebSources.find(path)
        .map(read ->
            path.equals("openapi.json")
                ? OpenApi.complete(read)
                : path.endsWith(".html") ? complete(read, version) : read)
        .or(() -> catalogue(path))
        .orElse(null);
  }

  private Content read(Version version) {
    String type = type(version.path);
    byte[] plain = type == null ? null : plain(version);
    if (plain == null) {
      return null;
    }
    byte[] zipped = Compression.gzip(plain, Deflater.DEFAULT_COMPRESSION);
    CRC32 sum = new CRC32();
    sum.update(plain);
    return new Content(
        type, plain, zipped, "W/\"%08x-%x\"".formatted(sum.getValue(), plain.length));
  }
}
