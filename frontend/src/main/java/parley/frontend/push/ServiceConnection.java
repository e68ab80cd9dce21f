package parley.frontend.push;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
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

  /** The connection is not used again after a longer body. */
  private static final Pattern SHORT_LENGTH = Pattern.compile("\\d{1,4}");

  private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,7})(;.*)?");
  private static final int ERROR_BYTES_MAX = 2_048;

  /** An error's body only serves the log, so a thread waits no longer for its next byte. */
  private static final int ERROR_WAIT_MS = 1_000;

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
   * An answer of the push service.
   *
   * @param error the beginning of the body; empty after a success
   */
  record Response(Head head, String error) {}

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
  Response exchange(byte[] request) throws IOException {
    secure.getOutputStream().write(request);
    headBytesLeft = HEAD_BYTES_MAX;
    Head head = readHead();
    while (head.status() < 200) {
      head = readHead();
    }
    ByteArrayOutputStream error = new ByteArrayOutputStream();
    try {
      readBody(head, error);
    } catch (IOException e) {
      LOG.debug("{} has sent its status, but not its whole answer", origin, e);
      close();
    }
    return new Response(head, error.toString(StandardCharsets.UTF_8));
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

  /** Keeps the beginning of an error's body. Closes the connection unless it can be used again. */
  private void readBody(Head head, ByteArrayOutputStream error) throws IOException {
    String length = head.status() == 204 ? "0" : head.header("content-length");
    boolean isChunked = !head.header("transfer-encoding").isEmpty();
    boolean isShort = !isChunked && SHORT_LENGTH.matcher(length).matches();
    if (head.status() / 100 != 2) {
      plain.setSoTimeout(ERROR_WAIT_MS);
      if (isChunked) {
        copyChunks(error);
      } else {
        copy(isShort ? Integer.parseInt(length) : ERROR_BYTES_MAX, error);
      }
      plain.setSoTimeout(0);
    }
    if (isShort && head.isHttp11() && !head.header("connection").equalsIgnoreCase("close")) {
      in.skipNBytes(Integer.parseInt(length) - error.size());
    } else {
      close();
    }
  }

  private void copyChunks(ByteArrayOutputStream error) throws IOException {
    while (error.size() < ERROR_BYTES_MAX) {
      Matcher size = CHUNK_SIZE.matcher(readLine());
      int bytes = size.matches() ? Integer.parseInt(size.group(1), 16) : 0;
      if (bytes == 0) {
        return;
      }
      copy(bytes, error);
      readLine();
    }
  }

  /** Copies byte by byte, so that a body that breaks off keeps its beginning. */
  private void copy(int bytes, ByteArrayOutputStream error) throws IOException {
    for (int left = Math.min(bytes, ERROR_BYTES_MAX - error.size()); left > 0; left--) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException("the body has ended");
      }
      error.write(next);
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
