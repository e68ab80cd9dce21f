package parley.frontend.fake;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Records what a class logs. */
public final class LogLines implements AutoCloseable {
  private final Logger log;
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  public LogLines(Class<?> writer) {
    log = (Logger) LoggerFactory.getLogger(writer);
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.INFO);
  }

  public List<String> get() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Override
  public void close() {
    log.setLevel(null);
    log.detachAppender(lines);
  }
}
