package parley.coordinator.supervision;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.TriggeringPolicyBase;
import ch.qos.logback.core.spi.ContextAwareBase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import parley.common.config.Settings;

/**
 * Sets up the log of a service: one file of bounded size, and a bounded number of older ones. This
 * is written in Java, because reading XML would take a tenth of a start's processor time.
 *
 * <p>Logback finds it as a {@link Configurator}. Any other process, such as a command or a test,
 * uses {@code logback.xml}. Times in the log are for people to read. Nothing depends on them.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class ServiceLog extends ContextAwareBase implements Configurator {
  private static final String FILE = "parley.log.file";
  private static final String BYTES_MAX = "parley.log.bytes.max";
  private static final String FILES = "parley.log.files";

  // Libraries log each lost connection, most often with a stack trace, and each attempt to restore
  // it. EnsemblePeer, ZooKeeperClient and HostAddresses report the result once.
  private static final Map<String, Level> LIBRARIES =
      Map.of(
          "org.apache.zookeeper", Level.ERROR,
          "org.apache.zookeeper.ClientCnxnSocketNIO", Level.OFF,
          "org.apache.zookeeper.client.StaticHostProvider", Level.OFF,
          "org.apache.zookeeper.server.quorum.LearnerHandler", Level.OFF,
          "org.apache.zookeeper.server.quorum.QuorumCnxManager", Level.OFF,
          "org.apache.curator", Level.WARN,
          "org.apache.curator.ConnectionState", Level.ERROR,
          "org.apache.curator.framework.recipes.AfterConnectionEstablished", Level.OFF,
          "org.apache.curator.framework.state.ConnectionStateManager", Level.ERROR);

  /** For logback. */
  public ServiceLog() {}

  /** Returns the flags of a JVM that logs into this file. */
  static List<String> flags(Path file, Settings settings) {
    return List.of(
        "-D%s=%s".formatted(FILE, file),
        "-D%s=%d".formatted(BYTES_MAX, settings.logBytesMax()),
        "-D%s=%d".formatted(FILES, settings.logFiles()));
  }

  @Override
  public ExecutionStatus configure(LoggerContext logging) {
    String file = System.getProperty(FILE);
    if (file == null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    LIBRARIES.forEach((name, level) -> logging.getLogger(name).setLevel(level));
    LibraryThreadErrors.install(logging);
    Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.INFO);
    root.addAppender(appender(logging, file));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static RollingFileAppender<ILoggingEvent> appender(LoggerContext logging, String file) {
    Line line = new Line();
    line.setContext(logging);
    line.start();
    LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
    encoder.setContext(logging);
    encoder.setLayout(line);
    encoder.start();

    RollingFileAppender<ILoggingEvent> appender = new FollowingAppender();
    appender.setContext(logging);
    appender.setName("FILE");
    appender.setFile(file);
    appender.setEncoder(encoder);
    appender.addFilter(new LibraryErrorFilter());

    FixedWindowRollingPolicy older = new FixedWindowRollingPolicy();
    older.setContext(logging);
    older.setParent(appender);
    older.setFileNamePattern(file + ".%i");
    older.setMinIndex(1);
    older.setMaxIndex(Math.toIntExact(number(FILES)));
    older.start();
    appender.setRollingPolicy(older);

    SizeBound size = new SizeBound(number(BYTES_MAX));
    size.setContext(logging);
    size.start();
    appender.setTriggeringPolicy(size);

    appender.start();
    return appender;
  }

  private static long number(String property) {
    Long number = Long.getLong(property);
    if (number == null) {
      throw new IllegalArgumentException(
          "-D%s needs a number beside -D%s, but is %s"
              .formatted(property, FILE, System.getProperty(property, "not given")));
    }
    return number;
  }

  /** Writes an event as one line, followed by its stack trace if there is one. */
  private static final class Line extends LayoutBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT)
            .withZone(ZoneId.systemDefault());

    @Override
    public String doLayout(ILoggingEvent event) {
      String logger = event.getLoggerName();
      IThrowableProxy thrown = event.getThrowableProxy();
      return "%s %-5s %s [%s]: %s%n%s"
          .formatted(
              TIME.format(Instant.ofEpochMilli(event.getTimeStamp())),
              event.getLevel(),
              logger.substring(logger.lastIndexOf('.') + 1),
              event.getThreadName(),
              event.getFormattedMessage(),
              thrown == null ? "" : ThrowableProxyUtil.asString(thrown));
    }
  }

  /**
   * Writes to the file that has the log's name. If somebody renames or deletes that file, as
   * logrotate does, this class makes a new one. Otherwise the old one would grow without a bound.
   */
  private static final class FollowingAppender extends RollingFileAppender<ILoggingEvent> {
    /** The open file, by its number on the disk. */
    private volatile Object opened;

    @Override
    public void openFile(String name) throws IOException {
      super.openFile(name);
      opened = present();
    }

    @Override
    protected void subAppend(ILoggingEvent event) {
      if (!Objects.equals(opened, present())) {
        try {
          openFile(getFile());
        } catch (IOException e) {
          addError("cannot open " + getFile(), e);
        }
      }
      super.subAppend(event);
    }

    private Object present() {
      try {
        return Files.readAttributes(Path.of(getFile()), BasicFileAttributes.class).fileKey();
      } catch (IOException e) {
        return null; // There is no such file.
      }
    }
  }

  /**
   * Rotates a log by its size alone. Logback's own policy looks at the size at intervals of the
   * wall clock. If the clock was set back, it would not look for as long.
   */
  private static final class SizeBound extends TriggeringPolicyBase<ILoggingEvent> {
    private final long bytesMax;

    SizeBound(long bytesMax) {
      this.bytesMax = bytesMax;
    }

    @Override
    public boolean isTriggeringEvent(File activeFile, ILoggingEvent event) {
      return activeFile.length() >= bytesMax;
    }
  }
}
