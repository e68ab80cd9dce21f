package parley.coordinator.app;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.coordinator.supervision.DeathListener;
import parley.coordinator.zookeeper.SessionCloser;
import parley.coordinator.zookeeper.SessionCredentials;
import parley.coordinator.zookeeper.SessionFile;

/**
 * Ends the ZooKeeper session of each process of this host that has died. So the others elect a
 * primary at once, not after the session's time-out.
 *
 * <p>Each session has a thread {@code session-closer}, since ZooKeeper may take its time.
 */
final class DeadSessionCloser implements DeathListener {
  private static final Logger log = LoggerFactory.getLogger(DeadSessionCloser.class);

  /** The timeline service and the frontend have one each. */
  private static final int SESSIONS = 2;

  private static final int PASSWORD_BYTES = 16;
  private static final SessionCredentials NOBODYS =
      new SessionCredentials(1, "00".repeat(PASSWORD_BYTES));

  private final SessionCloser closer;
  private final HostFolder folder;

  /** After this time the session has expired, or soon will. */
  private final Duration limit;

  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          SESSIONS,
          task -> {
            Thread thread = new Thread(task, "session-closer");
            thread.setDaemon(true);
            return thread;
          });

  DeadSessionCloser(ClusterConfig config, HostFolder folder) {
    closer = new SessionCloser(config);
    limit = Duration.ofMillis(config.settings().zooKeeperSessionMs());
    this.folder = folder;
  }

  /**
   * Closes a session that does not exist, on another thread. A first connection loads and compiles
   * many classes, and this should not slow down the first real one. Must be called when ZooKeeper
   * serves.
   */
  void rehearse() {
    threads.execute(() -> {
      try {
        closer.close(NOBODYS, limit);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  @Override
  public CompletableFuture<Void> onDeath(ProcessKind kind) {
    if (kind == ProcessKind.COORDINATOR) {
      throw new IllegalArgumentException("a coordinator has no session");
    }
    // Read the file now, since the next process will soon replace it.
    try {
      Optional<SessionCredentials> session = SessionFile.of(folder, kind).read();
      if (session.isPresent()) {
        return CompletableFuture.runAsync(() -> end(kind, session.get()), threads);
      }
    } catch (IOException e) {
      log.warn(
          "The session of the dead {} cannot be read, and will expire: {}",
          kind.label(),
          e.toString());
    }
    return CompletableFuture.completedFuture(null);
  }

  private void end(ProcessKind kind, SessionCredentials sessionCredentials) {
    try {
      log.info(
          "ZooKeeper session {} of the dead {}: {}",
          sessionCredentials,
          kind.label(),
          closer.close(sessionCredentials, limit));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
