package parley.coordinator.supervision;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

/**
 * Passes an error of the JVM from a thread of ZooKeeper to the process's handler of uncaught
 * errors. Each of these threads has its own handler, which only logs a warning. The client port
 * would then stay dead in a process that answers probes.
 */
final class ZooKeeperThreadErrors extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private static final String LOGGER = "org.apache.zookeeper.server.ZooKeeperThread";

  private ZooKeeperThreadErrors() {}

  static void install(LoggerContext logging) {
    ZooKeeperThreadErrors errors = new ZooKeeperThreadErrors();
    errors.setContext(logging);
    errors.start();
    Logger logger = logging.getLogger(LOGGER);
    logger.setLevel(Level.WARN);
    logger.setAdditive(false);
    logger.addAppender(errors);
  }

  // Runs on the thread that ends.
  @Override
  protected void append(ILoggingEvent event) {
    if (event.getThrowableProxy() instanceof ThrowableProxy proxy
        && proxy.getThrowable() instanceof Error error) {
      Thread thread = Thread.currentThread();
      thread.getThreadGroup().uncaughtException(thread, error);
    }
  }
}
