package parley.frontend.resources;

import com.google.common.base.Suppliers;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reads the web UI's files from the jar, or from a contributor's folder that the system property
 * {@code parley.web.folder} names. Only that folder's files can change. Thread-safe.
 */
public final class WebSources {
  private static final String IN_JAR = "/parley/frontend/web/";
  private static final Optional<Path> FOLDER =
      Optional.ofNullable(System.getProperty("parley.web.folder")).map(Path::of);

  /** Values derived from the folder since the last {@link #reload}, by their source. */
  private static final Map<Supplier<?>, Supplier<?>> DERIVED = new ConcurrentHashMap<>();

  private WebSources() {}

  /**
   * Reads a file, if it exists.
   *
   * @param path such as {@code i18n/de.json}; the caller ensures that it stays within the folder
   * @throws UncheckedIOException if the file is unreadable
   */
  public static Optional<byte[]> find(String path) {
    try {
      if (FOLDER.isPresent()) {
        Path file = FOLDER.get().resolve(path);
        return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
      }
      try (InputStream file = WebSources.class.getResourceAsStream(IN_JAR + path)) {
        return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
      }
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  /**
   * Reads a text file.
   *
   * @throws UncheckedIOException if the file is missing or unreadable
   */
  public static String text(String path) {
    byte[] content =
        find(path).orElseThrow(() -> unreadable(path, new FileNotFoundException(path)));
    return new String(content, StandardCharsets.UTF_8);
  }

  private static UncheckedIOException unreadable(String path, IOException cause) {
    String place = FOLDER.map(Path::toString).orElse("Parley's own files");
    return new UncheckedIOException("cannot read " + path + " from " + place, cause);
  }

  /** Computes a value from the files on first use, and again after each {@link #reload}. */
  @SuppressWarnings("unchecked") // Each entry of the map memoizes its own key.
  public static <T> Supplier<T> memoize(Supplier<T> source) {
    return FOLDER.isEmpty()
        ? Suppliers.memoize(source::get)
        : () -> (T) DERIVED.computeIfAbsent(source, first -> Suppliers.memoize(source::get)).get();
  }

  /** Forgets all values that were computed from a contributor's folder. */
  public static void reload() {
    DERIVED.clear();
  }
}
