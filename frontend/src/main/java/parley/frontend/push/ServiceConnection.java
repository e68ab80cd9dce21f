package parley.frontend.push;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection of HTTP/1.1 to a push service. Strangers choose its other end, so it reads only a
 * few kilobytes of each answer. Java's own clients cannot connect to an address that was judged
 * before. One thread uses it at a time, and any thread may close it.
 */
final class ServiceConnection {
  private static final Logger LOG = LoggerFactory.getLogger(ServiceConnection.class);
  private static final int HEAD_BYTES_MAX = 16_384;
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.([01]) ([1-9]\\d\\d)( .*)?");

  /** A longer body is not read, and its connection is not used again. */
  private static final Pattern SHORT_LENGTH = Pattern.compile("\\d{1,4}");

  private final String origin;
  private final Socket plain;
  private final Socket secure;
  private final InputStream in;
  private int headBytesLeft;

  /**
   * The beginning of an answer.
   *
   * @param headers by their names in lower case
   */
  record Head(int status, boolean isHttp11, Map<String, String> headers) {
    String header(String name) {
      return headers.getOrDefault(name, "");
    }
  }

  /**
   * @param secure the same connection, with TLS if it has that
   */
  ServiceConnection(String origin, Socket plain, Socket secure) throws IOException {
    this.origin = origin;
    this.plain = plain;
    this.secure = secure;
    this.in = new BufferedInputStream(secure.getInputStream());
  }

  String origin() {
    return origin;
  }

  boolean isOpen() {
    return !plain.isClosed();
  }

  /** Sends a request, and waits for the answer until somebody closes the connection. */
  Head exchange(byte[] request) throws IOException {
    secure.getOutputStream().write(request);
    headBytesLeft = HEAD_BYTES_MAX;
    Head head = readHead();
    while (head.status() < 200) {
      head = readHead();
    }
    skipBodyOrClose(head);
    return head;
  }

  private Head readHead() throws IOException {
    Matcher status = STATUS.matcher(readLine());
    if (!status.matches()) {
      throw new ProtocolException("the answer is no HTTP");
    }
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = Math.max(0, line.indexOf(':'));
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    return new Head(Integer.parseInt(status.group(2)), status.group(1).equals("1"), headers);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    while (headBytesLeft-- > 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the connection has ended without an answer");
      } else if (next == '\n') {
        return line.toString().strip();
      }
      line.append((char) next);
    }
    throw new ProtocolException("the answer has too many headers");
  }

  private void skipBodyOrClose(Head head) {
    String length = head.status() == 204 ? "0" : head.header("content-length");
    if (!head.isHttp11()
        || head.header("connection").equalsIgnoreCase("close")
        || !head.header("transfer-encoding").isEmpty()
        || !SHORT_LENGTH.matcher(length).matches()) {
      close();
      return;
    }
    try {
      in.skipNBytes(Integer.parseInt(length));
    } catch (IOException e) {
      LOG.debug("{} has sent its status, but not its whole answer", origin, e);
      close();
    }
  }

  /** Closes the connection at once. The farewell of TLS could wait for the other end. */
  void close() {
    try {
      plain.close();
    } catch (IOException e) {
      LOG.debug("a connection to {} cannot be closed", origin, e);
    }
  }
}
