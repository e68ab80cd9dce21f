package parley.acceptance.scenarios;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Stands between hosts and {@link Pebble}, and does what other authorities do and Pebble does not:
 * each answer says when to ask again. Each connection carries one request.
 */
final class PebbleGate implements AutoCloseable {
  private static final String END = "\r\n";
  private static final Pattern LENGTH = Pattern.compile("(?i)\ncontent-length: *(\\d+)");

  private final ServerSocket server;
  private final InetSocketAddress authority;
  private final SSLContext tls;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /**
   * @param tls the certificate of both sides, and the trust in it
   */
  PebbleGate(InetSocketAddress address, InetSocketAddress authority, SSLContext tls)
      throws IOException {
    this.authority = authority;
    this.tls = tls;
    server = tls.getServerSocketFactory().createServerSocket();
    server.bind(address);
    threads.execute(this::accept);
  }

  private void accept() {
    try {
      while (true) {
        Socket host = server.accept();
        threads.execute(() -> serve(host));
      }
    } catch (IOException closed) {
      return; // The test has ended.
    }
  }

  private void serve(Socket host) {
    try (host;
        Socket behind =
            tls.getSocketFactory().createSocket(authority.getAddress(), authority.getPort())) {
      send(behind.getOutputStream(), readRequest(host.getInputStream()), "Connection: close");
      send(host.getOutputStream(), behind.getInputStream().readAllBytes(), "Retry-After: 1");
    } catch (IOException e) {
      return; // Hosts take a broken connection for an authority out of reach, and ask again.
    }
  }

  /** Sends a request or an answer, with one more header behind the first line. */
  private static void send(OutputStream out, byte[] message, String header) throws IOException {
    String text = new String(message, StandardCharsets.ISO_8859_1);
    String more = text.replaceFirst(END, END + header + END);
    out.write(more.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }

  private static byte[] readRequest(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    StringBuilder head = new StringBuilder();
    while (head.indexOf(END + END) < 0) {
      head.append((char) data.readUnsignedByte());
    }
    Matcher length = LENGTH.matcher(head);
    byte[] body = data.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
    return (head + new String(body, StandardCharsets.ISO_8859_1))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
