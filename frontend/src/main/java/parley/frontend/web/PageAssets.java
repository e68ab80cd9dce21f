package parley.frontend.web;

import com.google.common.base.CharMatcher;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.gson.Gson;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.frontend.i18n.Language;

/**
 * One version of the page's scripts and styles. Their folder is named after a hash of them all, so
 * browsers can cache them forever, and never mix two versions. Imports are relative, and need no
 * rewriting. Immutable.
 */
final class PageAssets {
  static final String PAGE = "index.html";

  /** Holds the {@link #folder} of each version. */
  static final String FOLDERS = "static/";

  /** The main style sheet, which pages without scripts use too. */
  static final String STYLES = "style.css";

  /** Lists the files for {@code transport/saved-page.js}. */
  private static final String LIST = "files.json";

  private static final Pattern LINK =
      Pattern.compile("(?<=(?:src|href)=\")/([\\w/-]+\\.(?:js|css|svg))(?=\")");
  private static final String PRELOAD_TAG = "<link rel=\"modulepreload\" href=\"/%s\">";
  private static final Pattern PRELOAD = Pattern.compile(PRELOAD_TAG.formatted("([^\"]+)"));

  /** The second group marks a dynamic import. */
  private static final Pattern IMPORT =
      Pattern.compile("'(?<=from '|import[ (]')(\\.[\\w./-]+\\.js)'(\\))?");

  /** A style sheet that a module links by itself, so that the first view need not wait for it. */
  private static final Pattern MODULE_STYLES = Pattern.compile("new URL\\('(\\./[\\w-]+\\.css)'");

  private static final Pattern STYLE_IMPORT =
      Pattern.compile("(?m)^@import \"([\\w/-]+\\.css)\";$");

  private final Map<String, Asset> assets = new TreeMap<>();
  private final Set<String> onDemand = new HashSet<>();
  private final String boot;
  private final String folder;

  /** A file with the paths of its static imports. */
  private record Asset(byte[] content, List<String> imports) {}

  /**
   * Reads all files that the page links or imports. The function returns a file's text by its path.
   */
  PageAssets(UnaryOperator<String> read) {
    String page = read.apply(PAGE);
    LINK.matcher(page).results().forEach(link -> add(link.group(1), read));
    assets.put(
        LIST,
        new Asset(new Gson().toJson(assets.keySet()).getBytes(StandardCharsets.UTF_8), List.of()));
    boot = boot(read);

    Hasher hash = Hashing.farmHashFingerprint64().newHasher();
    assets.values().forEach(asset -> hash.putBytes(asset.content));
    Language.offered()
        .forEach(
            tag -> hash.putString(read.apply("i18n/" + tag + ".json"), StandardCharsets.UTF_8));
    folder = FOLDERS + hash.putString(page + boot, StandardCharsets.UTF_8).hash() + "/";
  }

  private static String boot(UnaryOperator<String> read) {
    return "'use strict';{" + compact(read.apply("shell/boot.js")) + "}";
  }

  private void add(String path, UnaryOperator<String> read) {
    if (assets.containsKey(path)) {
      return;
    }
    String text = minified(path, read);
    List<String> imports = new ArrayList<>();
    assets.put(path, new Asset(text.getBytes(StandardCharsets.UTF_8), imports));
    for (Matcher found = IMPORT.matcher(text); found.find(); ) {
      String imported = URI.create(path).resolve(found.group(1)).getPath();
      if (found.group(2) == null) {
        imports.add(imported);
      } else {
        onDemand.add(imported);
      }
      add(imported, read);
    }
    for (Matcher found = MODULE_STYLES.matcher(text); found.find(); ) {
      add(URI.create(path).resolve(found.group(1)).getPath(), read);
    }
  }

  /** Also inlines the imports of a style sheet, which would delay the first paint. */
  private static String minified(String path, UnaryOperator<String> read) {
    String source = read.apply(path);
    if (path.endsWith(".css")) {
      return STYLE_IMPORT
          .matcher(compact(source))
          .replaceAll(found -> Matcher.quoteReplacement(compact(read.apply(found.group(1)))));
    }
    return path.endsWith(".svg") ? source : compact(source);
  }

  /**
   * Removes indentation and the comments that begin a line, and keeps line numbers. Leaves a file
   * unchanged if a string may span lines.
   */
  static String compact(String source) {
    StringBuilder compacted = new StringBuilder();
    boolean inComment = false;
    for (String line : source.lines().toList()) {
      String code = line.stripLeading();
      if (inComment || code.startsWith("/*")) {
        int end = code.indexOf("*/");
        inComment = end < 0;
        code = inComment ? "" : code.substring(end + 2);
      } else if (code.startsWith("//")) {
        code = "";
      }
      if (CharMatcher.is('`').countIn(code) % 2 != 0 || code.endsWith("\\")) {
        return source;
      }
      compacted.append(code).append('\n');
    }
    return compacted.toString();
  }

  /** Returns the folder of this version, such as {@code static/9f2c41d07ab3e655/}. */
  String folder() {
    return folder;
  }

  /** Finds a file by its path in the {@link #folder}. */
  Optional<byte[]> find(String path) {
    return Optional.ofNullable(assets.get(path)).map(Asset::content);
  }

  /** Returns whether a module is the target of a dynamic import. */
  boolean loadsOnDemand(String path) {
    return onDemand.contains(path);
  }

  /** Returns the source expression by which a content security policy allows the inline script. */
  static String bootHash(UnaryOperator<String> read) {
    byte[] hash = Hashing.sha256().hashString(boot(read), StandardCharsets.UTF_8).asBytes();
    return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
  }

  /**
   * Links the page to this version, adds the imports of each preloaded module, and inlines the boot
   * script.
   */
  String link(String page) {
    // Every reader loads the entry point, so its imports must not end up in a template.
    Set<String> listed = new HashSet<>();
    String entry = preloads("app.js", listed);
    String preloading =
        PRELOAD
            .matcher(page)
            .replaceAll(
                link -> link.group(1).equals("app.js") ? entry : preloads(link.group(1), listed));
    return LINK.matcher(preloading).replaceAll("/" + folder + "$1").replace("{boot}", boot);
  }

  private String preloads(String path, Set<String> listed) {
    if (!listed.add(path)) {
      return "";
    }
    StringBuilder tags = new StringBuilder(PRELOAD_TAG.formatted(path));
    assets.get(path).imports.forEach(imported -> tags.append(preloads(imported, listed)));
    return tags.toString();
  }
}
