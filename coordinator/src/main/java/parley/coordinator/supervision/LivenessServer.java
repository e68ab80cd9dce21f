package parley.coordinator.supervision;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows other processes of this machine that this one is alive. An open connection ends in the
 * instant in which the process does. A probe is answered only if the process's own loop turns.
 *
 * <p>Requests are single bytes. {@link #PROBE} is sent back once the {@link Probe} has completed.
 * The answer to {@link #STATE} is a line for people, at once. {@link #CHECK} and {@link
 * #CHECK_BY_ADDRESS} get the line of {@link Answers#checkConfiguration}, and {@link #HOSTS} that of
 * {@link Answers#hosts}. Any other byte ends the connection. The thread {@code liveness} accepts
 * connections and does housekeeping. Each connection has a thread {@code liveness-answers}, at most
 * {@value #CONNECTIONS_MAX}.
 */
final class LivenessServer implements Closeable {
  static final int PROBE = 'p';
  static final int STATE = 's';
  static final int CHECK = 'c';
  static final int CHECK_BY_ADDRESS = 'a';
  static final int HOSTS = 'h';

  private static final int CONNECTIONS_MAX = 16;
  private static final int SECOND_MS = 1_000;
  private static final Logger log = LoggerFactory.getLogger(LivenessServer.class);

  private final ServerSocket server;
  private final Path infoFile;
  private final LivenessAddress info;
  private final Answers answers;
  private final Runnable everySecond;

  /** In the order in which they came. */
  private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();

  private boolean infoFailed;

  /**
   * The questions of a liveness port to its process. Several threads may call all methods at once.
   */
  interface Answers extends Probe {
    /** Returns what the process does, in a few words for people. */
    String state();

    /** Returns the hosts that the process uses now, for {@code parley replace}. */
    String hosts();

    /**
     * Reads the configuration again, for a start script that has no room for a JVM of its own.
     *
     * @param byAddress whether this machine's addresses must identify this host, too
     * @return the host's address, a blank and the configuration folder; empty if the check fails
     */
    String checkConfiguration(boolean byAddress);
  }

  private LivenessServer(
      ServerSocket server, Path infoFile, Answers answers, Runnable everySecond) {
    this.server = server;
    this.infoFile = infoFile;
    this.answers = answers;
    this.everySecond = everySecond;
    info = new LivenessAddress(ProcessHandle.current().pid(), server.getLocalPort());
  }

  /**
   * Opens the liveness port of this process, and writes its address into the file. The disk may be
   * full. This is then reported once, and tried again until it succeeds.
   *
   * @param everySecond small housekeeping of the process; must neither block nor throw
   * @throws IOException if no port can be opened on the loopback address
   */
  static LivenessServer open(Path infoFile, Answers answers, Runnable everySecond)
      throws IOException {
    ServerSocket server = new ServerSocket(0, CONNECTIONS_MAX, InetAddress.getLoopbackAddress());
    LivenessServer liveness = new LivenessServer(server, infoFile, answers, everySecond);
    liveness.keepInfoTrue();
    // No daemon: the JVM runs as long as its process has a liveness port.
    new Thread(liveness::accept, "liveness").start();
    return liveness;
  }

  /** Ends the liveness port. To other processes, this one seems to have ended. */
  @Override
  public void close() throws IOException {
    server.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }

  private void accept() {
    long houseKept = System.nanoTime();
    while (!server.isClosed()) {
      long sinceMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - houseKept);
      if (sinceMs >= SECOND_MS) {
        houseKept = System.nanoTime();
        sinceMs = 0;
        keepInfoTrue();
        everySecond.run();
      }
      try {
        server.setSoTimeout((int) (SECOND_MS - sinceMs));
        Socket connection = server.accept();
        connections.add(connection);
        if (connections.size() > CONNECTIONS_MAX) {
          // Close the oldest connection, never the newest. Otherwise strangers could keep out all
          // processes that watch this one. To them it would be hung.
          connections.remove().close();
        }
        Thread thread = new Thread(() -> answer(connection), "liveness-answers");
        thread.setDaemon(true);
        thread.start();
      } catch (SocketTimeoutException e) {
        // Time for housekeeping.
      } catch (IOException e) {
        if (!server.isClosed()) {
          log.warn("The liveness port could not take a connection: {}", e.getMessage());
          LockSupport.parkNanos(SECOND_MS * 1_000_000L);
        }
      }
    }
  }

  private void keepInfoTrue() {
    if (LivenessAddress.read(infoFile).equals(Optional.of(info))) {
      return;
    }
    try {
      info.write(infoFile);
      infoFailed = false;
    } catch (IOException e) {
      if (!infoFailed) {
        log.error(
            "{} cannot be written ({}); until it can, other processes cannot see whether this one"
                + " is hung.",
            infoFile,
            e.getMessage());
      }
      infoFailed = true;
    }
  }

  private void answer(Socket connection) {
    try (connection) {
      connection.setTcpNoDelay(true);
      InputStream questions = connection.getInputStream();
      OutputStream out = connection.getOutputStream();
      for (int question = questions.read(); question >= 0; question = questions.read()) {
        if (question == PROBE) {
          if (loopTurns()) {
            out.write(PROBE);
          }
        } else if (question == STATE) {
          out.write((answers.state() + "\n").getBytes(StandardCharsets.UTF_8));
        } else if (question == HOSTS) {
          out.write((answers.hosts() + "\n").getBytes(StandardCharsets.UTF_8));
        } else if (question == CHECK || question == CHECK_BY_ADDRESS) {
          String line = answers.checkConfiguration(question == CHECK_BY_ADDRESS);
          out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
          return;
        }
      }
    } catch (IOException e) {
      log.debug("A watcher has gone: {}", e.getMessage());
    } finally {
      connections.remove(connection);
    }
  }

  private boolean loopTurns() {
    try {
      answers.turn().toCompletableFuture().join();
      return true;
    } catch (RuntimeException e) {
      log.error("This process's loop does not turn any more: {}", e.toString());
      return false;
    }
  }
}
