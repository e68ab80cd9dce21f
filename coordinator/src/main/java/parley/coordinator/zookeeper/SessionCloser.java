package parley.coordinator.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;

/**
 * Ends the ZooKeeper session of a dead process. So its place in the election and its registrations
 * vanish now, not after the session's time-out.
 *
 * <p>It is only for the dead: a living process would lose its session. So the process that restarts
 * another one first reads its session file, before the new process can have written it.
 * Thread-safe. Blocks, up to the limit and about a second.
 */
public final class SessionCloser {
  /** What has become of the session. */
  public enum Result {
    /** It was alive, and has been ended. */
    CLOSED,
    /** It had ended before. */
    GONE,
    /**
     * ZooKeeper did not answer in time. The session lives until it expires, or until somebody
     * closes it.
     */
    UNREACHABLE
  }

  private static final Logger log = LoggerFactory.getLogger(SessionCloser.class);

  private final ClusterConfig config;
  private final int timeoutMs;

  public SessionCloser(ClusterConfig config) {
    this.config = config;
    this.timeoutMs = config.settings().zooKeeperSessionMs();
  }

  /** Takes the session over and closes it. */
  public Result close(SessionCredentials sessionCredentials, Duration limit)
      throws InterruptedException {
    CompletableFuture<KeeperState> answer = new CompletableFuture<>();
    String connect = config.zooKeeperConnectString();
    ZooKeeper zooKeeper;
    try {
      zooKeeper =
          new ZooKeeper(
              connect,
              timeoutMs,
              event -> {
                if (event.getState() != KeeperState.Disconnected) {
                  answer.complete(event.getState());
                }
              },
              sessionCredentials.id(),
              sessionCredentials.password());
    } catch (IOException e) {
      log.warn(
          "ZooKeeper at {} cannot be asked to close session {}: {}",
          connect,
          sessionCredentials,
          e);
      return Result.UNREACHABLE;
    }
    try {
      KeeperState state = answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return state == KeeperState.SyncConnected ? Result.CLOSED : Result.GONE;
    } catch (TimeoutException e) {
      return Result.UNREACHABLE;
    } catch (ExecutionException e) {
      throw new AssertionError("nobody fails the answer", e);
    } finally {
      // If the session was reached, this closes it.
      zooKeeper.close();
    }
  }
}
