package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import org.apache.curator.framework.api.CuratorClosedException;
import org.apache.curator.framework.imps.CuratorFrameworkImpl;
import org.junit.jupiter.api.Test;

/** A process that stops leaves no stack trace of Curator in its log, and other errors stay. */
class LibraryErrorFilterTest {
  private static FilterReply decide(Throwable cause) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerName(CuratorFrameworkImpl.class.getName());
    event.setThrowableProxy(new ThrowableProxy(cause));
    return new LibraryErrorFilter().decide(event);
  }

  @Test
  void useOfAClosedClientIsNoErrorForPeople() {
    assertThat(decide(new CuratorClosedException())).isEqualTo(FilterReply.DENY);
    assertThat(decide(new IllegalStateException("broken"))).isEqualTo(FilterReply.NEUTRAL);
  }
}
