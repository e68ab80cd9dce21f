package parley.frontend.web;

import com.google.gson.GsonBuilder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Packs the page and every file that it needs into one JSON document, which browsers save for
 * outages. One response holds one version, even while the hosts are upgraded one by one.
 */
final class PageBundle {

  static final String PATH = "offline/bundle.json";

  private static final Pattern LINK =
      Pattern.compile("(?<=(?:src|href)=\")/([\\w/-]+\\.(?:js|css|svg))(?=\")");
  private static final Pattern IMPORT =
      Pattern.compile("(?:from |import[ (])'(\\.[\\w./-]+\\.js)'");

  /** A text file with its media type. */
  record File(String type, String text) {}

  private PageBundle() {}

  /**
   * Returns the document for {@code offline/fallback.js}. The function reads a file by its path.
   */
  static byte[] pack(String pagePath, Function<String, File> read) {
    File page = read.apply(pagePath);
    Map<String, File> files = new TreeMap<>(Map.of(pagePath, page));
    Deque<String> wanted = new ArrayDeque<>();
    LINK.matcher(page.text()).results().forEach(link -> wanted.add(link.group(1)));
    while (!wanted.isEmpty()) {
      String path = wanted.remove();
      if (!files.containsKey(path)) {
        files.put(path, read.apply(path));
        IMPORT
            .matcher(files.get(path).text())
            .results()
            .forEach(found -> wanted.add(URI.create(path).resolve(found.group(1)).getPath()));
      }
    }
    CRC32 sum = new CRC32();
    files.values().forEach(file -> sum.update(file.text().getBytes(StandardCharsets.UTF_8)));
    String version = Long.toHexString(sum.getValue());
    files.put(
        pagePath,
        new File(page.type(), LINK.matcher(page.text()).replaceAll("/saved/" + version + "/$1")));
    return new GsonBuilder()
        .disableHtmlEscaping()
        .create()
        .toJson(new TreeMap<>(Map.of("version", version, "files", files)))
        .getBytes(StandardCharsets.UTF_8);
  }
}
