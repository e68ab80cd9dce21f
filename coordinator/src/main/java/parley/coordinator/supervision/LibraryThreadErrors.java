package parley.coordinator.supervision;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;

/**
 * Passes an error of the JVM from a thread of ZooKeeper or Netty to the process's handler of
 * uncaught errors. Such a thread only logs the error before it ends. Its connections would then
 * stay dead in a process that answers probes.
 */
final class LibraryThreadErrors extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private static final String ZOOKEEPER = "org.apache.zookeeper.server.ZooKeeperThread";
  private static final String ZOOKEEPER_CRITICAL =
      "org.apache.zookeeper.server.ZooKeeperCriticalThread";
  private static final String NETTY = "io.netty.util.concurrent.SingleThreadEventExecutor";

  private LibraryThreadErrors() {}

  static void install(LoggerContext logging) {
    LibraryThreadErrors errors = new LibraryThreadErrors();
    errors.setContext(logging);
    errors.start();
    Logger zooKeeper = logging.getLogger(ZOOKEEPER);
    zooKeeper.setLevel(Level.WARN);
    zooKeeper.setAdditive(false);
    zooKeeper.addAppender(errors);
    // This subclass has its own logger. Its exceptions stay in the log.
    logging.getLogger(ZOOKEEPER_CRITICAL).addAppender(errors);
    logging.getLogger(NETTY).addAppender(errors);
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
