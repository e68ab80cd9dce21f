package parley.coordinator.supervision;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.LoggerFactory;

/**
 * Writes gRPC's messages, which come by {@code java.util.logging}, into the log of the process.
 * Anybody who connects can cause messages with stack traces. So each message gets one line, and
 * each logger one message a minute. A severe message is a fault of Parley, and comes as a whole.
 *
 * <p>An error of the JVM in a severe message goes to the handler of uncaught errors. gRPC catches
 * such errors, and the channel then fails every call for good.
 */
final class GrpcLogHandler extends Handler {
  private static final org.slf4j.Logger log = LoggerFactory.getLogger(GrpcLogHandler.class);
  private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final SimpleFormatter formatter = new SimpleFormatter();

  /** When each logger last got a line. There are only as many loggers as classes that log. */
  private final Map<String, Long> toldNanos = new ConcurrentHashMap<>();

  /** Replaces the handler that prints to standard error. */
  static void install() {
    Logger root = Logger.getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    root.addHandler(new GrpcLogHandler());
  }

  @Override
  public void publish(LogRecord record) {
    String words = formatter.formatMessage(record);
    if (record.getLevel().intValue() >= Level.SEVERE.intValue()) {
      log.error("{}: {}", record.getLoggerName(), words, record.getThrown());
      if (record.getThrown() instanceof Error error) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
      }
    } else if (isLoggable(record) && mayTell(String.valueOf(record.getLoggerName()))) {
      // A stack trace may follow the first line, as text.
      String first = words.lines().findFirst().orElse("");
      log.info("{}{}", first, because(record.getThrown()));
    }
  }

  private boolean mayTell(String logger) {
    long now = System.nanoTime();
    Long before = toldNanos.get(logger);
    return before == null
        ? toldNanos.putIfAbsent(logger, now) == null
        : now - before >= SILENT_NANOS && toldNanos.replace(logger, before, now);
  }

  private static String because(Throwable thrown) {
    Throwable root = thrown;
    while (root != null && root.getCause() != null) {
      root = root.getCause();
    }
    return root == null ? "" : ": " + String.valueOf(root.getMessage()).replaceAll("\\s+", " ");
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
