package parley.frontend.preview;

import java.io.IOException;
import java.util.List;

/** Reads linked pages. Thread-safe. */
public interface PageSource extends AutoCloseable {

  /**
   * The content of a preview. The texts are clean, and within the limits of the log.
   *
   * @param url where the card leads
   * @param pictures the candidates, the best first
   */
  record Page(String url, String title, String description, List<Download> pictures) {}

  /** A file that is fetched only on demand. */
  interface Download {
    /**
     * Blocks, and returns the file as the site sent it, which may be no picture at all.
     *
     * @throws IOException if the site sends none within the limits
     */
    byte[] fetch() throws IOException;
  }

  /**
   * Blocks until the page has arrived, or a limit is reached.
   *
   * @throws IOException if the link gets no preview. The message says why
   */
  Page fetch(String link) throws IOException;

  /** Ends all connections. */
  @Override
  default void close() {}
}
