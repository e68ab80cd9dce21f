package parley.frontend.error;

import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts the unexpected exceptions that this process survives. Tests fail on each one. On
 * real hosts, they find it by this class's name in the log. Thread-safe.
 */
public final class Bugs {
  private static final Logger LOG = LoggerFactory.getLogger(Bugs.class);
  private static final AtomicLong COUNT = new AtomicLong();

  private Bugs() {}

  /**
   * Reports an exception. The caller ends the work that has failed.
   *
   * @param work begins a sentence, such as "An HTTP request"
   */
  public static void report(String work, Throwable bug) {
    COUNT.incrementAndGet();
    LOG.error("{} has failed unexpectedly. Please report this with `parley report`.", work, bug);
  }

  /**
   * Reports the failure of a future, unless it is the error status of a call.
   *
   * @return whether it was a bug
   */
  public static boolean maybeReport(String work, Throwable failure) {
    Throwable why = failure instanceof CompletionException ? failure.getCause() : failure;
    if (why instanceof StatusRuntimeException) {
      return false;
    }
    report(work, why);
    return true;
  }

  /** Returns the number of reports since the process started. */
  public static long count() {
    return COUNT.get();
  }
}
