package parley.coordinator.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.net.SocketException;
import org.apache.curator.framework.api.CuratorClosedException;
import org.apache.curator.framework.imps.CuratorFrameworkImpl;
import org.apache.zookeeper.server.ZooKeeperCriticalThread;
import org.apache.zookeeper.server.quorum.Learner;
import org.junit.jupiter.api.Test;

/** A stop or a lost connection leaves no stack trace in the log, and other errors stay. */
class LibraryErrorFilterTest {
  private static FilterReply decide(Throwable cause) {
    return decide(CuratorFrameworkImpl.class, "main", cause);
  }

  private static FilterReply decide(Class<?> logger, String thread, Throwable cause) {
    LoggingEvent event = new LoggingEvent();
    event.setLoggerName(logger.getName());
    event.setThreadName(thread);

    event.setThrowableProxy(new ThrowableProxy(cause));
    return new LibraryErrorFilter().decide(event);
  }

  @Test
  void useOfAClosedClientIsNoErrorForPeople() {
    assertThat(decide(new CuratorClosedException())).isEqualTo(FilterReply.DENY);
    assertThat(decide(new IllegalStateException("broken"))).isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void hidesARequestThatCouldNotBeForwardedToTheLeader() {
    Class<?> logger = ZooKeeperCriticalThread.class;
    assertThat(decide(logger, "FollowerRequestProcessor:1", new SocketException("Socket closed")))
        .isEqualTo(FilterReply.DENY);
    assertThat(decide(logger, "ObserverRequestProcessor:4", new SocketException("Broken pipe")))
        .isEqualTo(FilterReply.DENY);
  }

  @Test
  void hidesTheInterruptionOfALibraryButNotOfParley() {
    assertThat(decide(Learner.class, "QuorumPeer", new InterruptedException()))
        .isEqualTo(FilterReply.DENY);
    assertThat(decide(HostProcess.class, "main", new InterruptedException()))
        .isEqualTo(FilterReply.NEUTRAL);
  }

  @Test
  void keepsOtherErrorsOfCriticalThreads() {
    Class<?> logger = ZooKeeperCriticalThread.class;
    assertThat(decide(logger, "FollowerRequestProcessor:1", new IllegalStateException("broken")))
        .isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide(logger, "SyncThread:1", new IOException("No space left on device")))
        .isEqualTo(FilterReply.NEUTRAL);
    assertThat(decide(logger, "LearnerCnxAcceptor", new SocketException("Too many open files")))
        .isEqualTo(FilterReply.NEUTRAL);
  }
}
