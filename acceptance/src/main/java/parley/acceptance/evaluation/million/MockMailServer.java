package parley.acceptance.evaluation.million;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.acceptance.cluster.LocalCluster;

/** Accepts mails over SMTP on loopback, counts them and discards them. Thread-safe. */
final class MockMailServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MockMailServer.class);

  private final ServerSocket server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicLong received = new AtomicLong();

  MockMailServer() throws IOException {
    server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    // Each frontend has at most one connection.
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      threads.execute(this::serve);
    }
  }

  String url() {
    return "smtp://" + server.getInetAddress().getHostAddress() + ":" + server.getLocalPort();
  }

  long received() {
    return received.get();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket socket = server.accept()) {
        converse(
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)),
            new PrintStream(socket.getOutputStream(), true, StandardCharsets.UTF_8));
      } catch (IOException e) {
        if (!server.isClosed()) {
          LOG.warn("an SMTP connection failed: {}", e.toString());
        }
      }
    }
  }

  private void converse(BufferedReader in, PrintStream out) throws IOException {
    out.print("220 ready\r\n");
    for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
      if (line.equals("DATA")) {
        out.print("354 continue\r\n");
        if (in.lines().anyMatch("."::equals)) {
          received.incrementAndGet();
        }
      }
      out.print("250 OK\r\n");
    }
    out.print("221 bye\r\n");
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdown();
  }
}
