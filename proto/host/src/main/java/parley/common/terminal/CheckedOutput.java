package parley.common.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.util.function.Consumer;

/**
 * Lets a command fail if its output could not be written. The JDK's printers hide such errors, so
 * on a full disk the command would seem to succeed. Thread-safe.
 */
public final class CheckedOutput extends OutputStream {

  private static final int OK = 0;
  private static final int FAILED = 1;

  /**
   * Linux reports this when the reader has ended, as {@code head} does when it has enough lines.
   */
  private static final String READER_ENDED = "Broken pipe";

  private final OutputStream out;
  private IOException failure;

  /** Checks any stream. */
  public CheckedOutput(OutputStream out) {
    this.out = out;
  }

  /** Checks standard output. */
  public static CheckedOutput standard() {
    return new CheckedOutput(new FileOutputStream(FileDescriptor.out));
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  /** Writes nothing after a failure, because the output would have a gap. */
  @Override
  public synchronized void write(byte[] bytes, int from, int count) throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
    try {
      out.write(bytes, from, count);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  /**
   * Returns the exit status of a command, and explains missing output on {@code err}. If the reader
   * has ended, this is no failure, because it wanted no more. Flush all printers before this call.
   *
   * @param status the exit status if all output was written
   */
  public int exitStatus(int status, PrintWriter err) {
    return exitStatus(status, problem -> err.println("parley: " + problem));
  }

  /** Does the same for a command that formats its errors itself. */
  public synchronized int exitStatus(int status, Consumer<String> errors) {
    if (failure == null || READER_ENDED.equals(failure.getMessage())) {
      return status;
    }
    errors.accept("cannot write the output: " + Printable.of(failure.getMessage()));
    return status == OK ? FAILED : status;
  }
}
