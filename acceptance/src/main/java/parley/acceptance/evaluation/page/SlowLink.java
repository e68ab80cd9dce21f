package parley.acceptance.evaluation.page;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.ServerAddress;

/**
 * A TCP relay on loopback that behaves like a phone's link. All connections share its bandwidth,
 * and each pays a round trip for the TCP handshake. It models neither loss nor slow start.
 * Thread-safe.
 */
final class SlowLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SlowLink.class);
  private static final long ROUND_TRIP_NANOS = 150_000_000;
  private static final int SEGMENT_BYTES = 1_460;

  private final Direction down = new Direction(1_600_000);
  private final Direction up = new Direction(750_000);
  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  private interface Transfer {
    void run() throws IOException, InterruptedException;
  }

  SlowLink(ServerAddress server) throws IOException {
    start(threads, () -> accept(server));
  }

  private void accept(ServerAddress address) throws IOException {
    while (!listener.isClosed()) {
      Socket client = listener.accept();
      sockets.add(client);
      Socket server = new Socket(address.host(), address.port());
      sockets.add(server);
      start(threads, () -> down.relay(server, client));
      start(
          threads,
          () -> {
            TimeUnit.NANOSECONDS.sleep(ROUND_TRIP_NANOS);
            up.relay(client, server);
          });
    }
  }

  private static void start(Executor executor, Transfer transfer) {
    executor.execute(() -> {
      try {
        transfer.run();
      } catch (IOException e) {
        LOG.trace("a connection has ended", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    });
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Returns the bytes that the server has sent so far, including TLS. */
  long bytesDown() {
    return down.bytes.get();
  }

  /** Closes all connections, so that the next visit pays for its handshakes. */
  void disconnect() throws IOException {
    for (Socket socket : Set.copyOf(sockets)) {
      socket.close();
      sockets.remove(socket);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    disconnect();
    threads.shutdownNow();
    up.wire.shutdown();
    down.wire.shutdown();
  }

  /**
   * One direction, which delivers the segments of all connections in the order of their arrival.
   */
  private static final class Direction {
    private final long bitsPerSecond;
    private final AtomicLong bytes = new AtomicLong();
    private final ExecutorService wire =
        new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new ThreadPoolExecutor.DiscardPolicy());
    private long freeAtNanos = System.nanoTime();

    Direction(long bitsPerSecond) {
      this.bitsPerSecond = bitsPerSecond;
    }

    void relay(Socket from, Socket to) throws IOException {
      try {
        to.setTcpNoDelay(true);
        byte[] buffer = new byte[SEGMENT_BYTES];
        for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
          byte[] segment = Arrays.copyOf(buffer, length);
          send(length, () -> to.getOutputStream().write(segment));
        }
      } finally {
        send(0, to::close);
      }
    }

    private synchronized void send(int length, Transfer delivery) {
      bytes.addAndGet(length);
      freeAtNanos =
          Math.max(freeAtNanos, System.nanoTime()) + length * 8_000_000_000L / bitsPerSecond;
      long dueNanos = freeAtNanos + ROUND_TRIP_NANOS / 2;
      start(
          wire,
          () -> {
            TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
            delivery.run();
          });
    }
  }
}
