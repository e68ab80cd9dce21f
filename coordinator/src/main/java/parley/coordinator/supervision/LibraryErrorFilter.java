package parley.coordinator.supervision;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.net.SocketException;
import java.util.Set;
import javax.security.sasl.SaslException;

/**
 * Keeps some errors of libraries out of the log. Most come with a stack trace, although the library
 * tries again by itself, and Parley reports the result once. All other errors of the same classes
 * are for people.
 */
final class LibraryErrorFilter extends Filter<ILoggingEvent> {

  private static final String LEARNER = "org.apache.zookeeper.server.quorum.Learner";
  private static final String LEADER = "org.apache.zookeeper.server.quorum.Leader";
  private static final String CRITICAL = "org.apache.zookeeper.server.ZooKeeperCriticalThread";
  private static final String CLIENT = "org.apache.zookeeper.server.NIOServerCnxn";
  private static final String CURATOR = "org.apache.curator.framework.imps.CuratorFrameworkImpl";
  private static final String LATCH = "org.apache.curator.framework.recipes.leader.LeaderLatch";

  private static final Set<String> OF_CONNECTION =
      Set.of(
          "ConnectionLossException",
          "CuratorClosedException",
          "CuratorConnectionLossException",
          "OperationTimeoutException",
          "SessionExpiredException",
          "SessionMovedException");
  private static final String NEW_PLACE = "failed to find our node; resetting";

  @Override
  public FilterReply decide(ILoggingEvent event) {
    boolean attempt =
        switch (event.getLoggerName()) {
          // A ZooKeeper peer could not reach the supposed leader, and elects again.
          case LEARNER -> cause(event) instanceof IOException;
          // A client has asked a peer that ended meanwhile.
          case CLIENT -> cause(event) instanceof IOException;
          case CRITICAL -> isStoppedLeader(event) || isLostLeader(event);
          // HostAddresses reports strangers.
          case LEADER -> cause(event) instanceof SaslException;
          // A call got no answer, although it was repeated. The recipes begin again when the
          // connection is back. Or a recipe has got an answer while its process was stopping.
          case CURATOR -> cause(event) != null && isOfConnection(cause(event));
          // A candidate has lost its place with its session, and takes a new one.
          case LATCH -> event.getMessage().contains(NEW_PLACE);
          default -> false;
        };
    return attempt || isStopped(event) ? FilterReply.DENY : FilterReply.NEUTRAL;
  }

  // Only the stop of a peer or a client interrupts a library's thread, wherever it is waiting.
  private static boolean isStopped(ILoggingEvent event) {
    return event.getLoggerName().startsWith("org.apache.")
        && cause(event) instanceof InterruptedException;
  }

  // A peer was stopped in the moment in which it began to lead, and to accept followers.
  private static boolean isStoppedLeader(ILoggingEvent event) {
    return cause(event) instanceof SocketException closed
        && "Socket is closed".equals(closed.getMessage());
  }

  // The connection to the leader broke while a peer forwarded a request. The peer elects again.
  private static boolean isLostLeader(ILoggingEvent event) {
    return cause(event) instanceof SocketException
        && event.getThreadName().matches("(Follower|Observer)RequestProcessor:.*");
  }

  private static Throwable cause(ILoggingEvent event) {
    return event.getThrowableProxy() instanceof ThrowableProxy proxy ? proxy.getThrowable() : null;
  }

  // By name, because this package does not use ZooKeeper's classes.
  private static boolean isOfConnection(Throwable cause) {
    return OF_CONNECTION.contains(cause.getClass().getSimpleName());
  }
}
