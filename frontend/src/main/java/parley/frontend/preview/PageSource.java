package parley.frontend.preview;

import java.io.IOException;
import java.util.Optional;

/** Reads linked pages. Thread-safe. */
public interface PageSource extends AutoCloseable {

  /**
   * The content of a preview. The texts are clean, and within the limits of the log.
   *
   * @param url after all redirects
   * @param picture the file as the site sent it, which may be no picture at all
   */
  record Page(String url, String title, String description, Optional<byte[]> picture) {}

  /**
   * Blocks until the page and its picture have arrived, or a limit is reached.
   *
   * @throws IOException if the link gets no preview. The message says why
   */
  Page fetch(String link) throws IOException;

  /** Ends all connections. */
  @Override
  default void close() {}
}
