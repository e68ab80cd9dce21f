package parley.client.cli.shared;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Reads standard input on a thread of its own, so that its consumer can be interrupted. The read
 * itself can't be. For one consumer.
 */
public final class LineQueue {

  private static final int LINES_AHEAD = 256;

  /** The result of one read: a line, or the failure that ends the input. */
  private record Read(String line, IOException failure) {}

  private final BlockingQueue<Read> reads = new ArrayBlockingQueue<>(LINES_AHEAD);
  private boolean ended;

  public LineQueue(BufferedReader in) {
    Thread reader = new Thread(() -> readAll(in), "read-input");
    reader.setDaemon(true);
    reader.start();
  }

  private void readAll(BufferedReader in) {
    try {
      Read read;
      do {
        read = read(in);
        reads.put(read);
      } while (read.line() != null);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Read read(BufferedReader in) {
    try {
      return new Read(in.readLine(), null);
    } catch (IOException e) {
      return new Read(null, e);
    }
  }

  /** Returns the next line without its line end; null after the last line. */
  public String next() throws IOException, InterruptedException {
    if (ended) {
      return null;
    }
    Read read = reads.take();
    ended = read.line() == null;
    if (read.failure() != null) {
      throw read.failure();
    }
    return read.line();
  }
}
