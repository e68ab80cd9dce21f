package parley.frontend.outbound;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.apache.hc.client5.http.io.ManagedHttpClientConnection;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.Method;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.io.Closer;
import org.apache.hc.core5.util.Timeout;

/**
 * A pooled connection that a hostile server cannot keep busy. Unlike the library's default, it
 * limits the total bytes of a response, stays closed once it is cancelled, and has no wire log. One
 * thread uses it at a time, and any thread may close it.
 */
final class BoundedConnection extends DefaultBHttpClientConnection
    implements ManagedHttpClientConnection {
  static final long IDLE_MS = 20_000;

  /** Raises the library's limits, so that only the total counts. */
  private static final Http1Config CONFIG =
      Http1Config.custom()
          .setMaxHeaderCount(Integer.MAX_VALUE)
          .setMaxLineLength(Integer.MAX_VALUE)
          .build();

  private final OutboundClient.Policy policy;
  private final ScheduledExecutorService timer;

  /** Guarded by this. */
  private boolean isClosed;

  /** Null until the connection first returns to the pool. */
  private volatile Future<?> idleTimeout;

  private boolean isTunnelRequest;
  private int bytesLeft;

  /** The server has closed a reused connection, and the request may use another one. */
  static final class StaleException extends IOException {}

  BoundedConnection(OutboundClient.Policy policy, ScheduledExecutorService timer) {
    super(CONFIG, null, null, null, null, null, new DefaultHttpResponseParserFactory(CONFIG));
    this.policy = policy;
    this.timer = timer;
  }

  @Override
  public void bind(Socket plain) throws IOException {
    bind(
        new SocketHolder(plain) {
          @Override
          protected InputStream getInputStream(Socket socket) throws IOException {
            return new LimitedInput(socket.getInputStream());
          }
        });
  }

  @Override
  public void bind(SSLSocket secure, Socket plain) throws IOException {
    bind(
        new SocketHolder(secure, plain) {
          @Override
          protected InputStream getInputStream(Socket socket) throws IOException {
            return new LimitedInput(socket.getInputStream());
          }
        });
  }

  /** Refuses after the deadline, when the library would still try each address of the server. */
  @Override
  protected synchronized void bind(SocketHolder holder) throws IOException {
    if (isClosed) {
      throw new SocketException("the request is cancelled");
    }
    super.bind(holder);
  }

  @Override
  public Socket getSocket() {
    SocketHolder holder = getSocketHolder();
    return holder == null ? null : holder.getSocket();
  }

  @Override
  public void sendRequestHeader(ClassicHttpRequest request) throws HttpException, IOException {
    bytesLeft = policy.headBytesMax();
    if (isReused() && hasEnded()) {
      throw new StaleException();
    }
    isTunnelRequest = Method.CONNECT.isSame(request.getMethod());
    super.sendRequestHeader(request);
  }

  private boolean isReused() {
    return idleTimeout != null;
  }

  /** Data on an idle connection also ends it: some servers send status 408 before they close. */
  private boolean hasEnded() {
    try {
      return super.isStale() || bytesLeft < policy.headBytesMax();
    } catch (IOException broken) {
      return true;
    }
  }

  @Override
  public ClassicHttpResponse receiveResponseHeader() throws IOException {
    ClassicHttpResponse response;
    try {
      response = super.receiveResponseHeader();
    } catch (HttpException | IllegalArgumentException e) {
      throw invalidResponse();
    } catch (IOException e) {
      throw policy.mayResend() && isReused() && bytesLeft == policy.headBytesMax()
          ? new StaleException()
          : e;
    }
    if (isTunnelRequest && response.getCode() != HttpStatus.SC_OK) {
      // The library would return the proxy's response as if the server had sent it.
      throw new IOException("the proxy refused the connection with status " + response.getCode());
    } else if (response.getCode() == HttpStatus.SC_SWITCHING_PROTOCOLS) {
      throw invalidResponse();
    }
    return response;
  }

  @Override
  public void receiveResponseEntity(ClassicHttpResponse response) throws IOException {
    bytesLeft = policy.bodyBytesMax() + policy.headBytesMax();
    setSocketTimeout(Timeout.ofMilliseconds(policy.bodyPauseMsMax()));
    try {
      super.receiveResponseEntity(response);
    } catch (HttpException e) {
      throw invalidResponse();
    }
  }

  /** Has no cause, because the library quotes the response, which may echo a secret. */
  private static ProtocolException invalidResponse() {
    return new ProtocolException("the server sent no HTTP response");
  }

  /** Starts the idle timeout. The pool's own timeout depends on the wall clock. */
  @Override
  public void passivate() {
    idleTimeout = timer.schedule(() -> close(), IDLE_MS, TimeUnit.MILLISECONDS);
  }

  /** Stops the idle timeout. Does not read, because the deadline cannot interrupt the pool. */
  @Override
  public boolean isStale() {
    return !idleTimeout.cancel(false) || !isOpen();
  }

  @Override
  public void activate() {
    setSocketTimeout(Timeout.DISABLED);
  }

  @Override
  public void close() {
    close(CloseMode.IMMEDIATE);
  }

  /** Never closes gracefully, because TLS could wait for the server. */
  @Override
  public synchronized void close(CloseMode ignored) {
    isClosed = true;
    if (isReused()) {
      idleTimeout.cancel(false);
    }
    SocketHolder holder = getSocketHolder();
    if (holder != null) {
      Closer.closeQuietly(holder.getBaseSocket());
    }
    super.close(CloseMode.IMMEDIATE);
  }

  /** Limits reads into arrays, which are the only ones that the library makes. */
  private final class LimitedInput extends FilterInputStream {
    LimitedInput(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (bytesLeft == 0) {
        throw new ProtocolException("the response has too many headers");
      }
      int count = in.read(into, offset, Math.min(length, bytesLeft));
      bytesLeft -= Math.max(count, 0);
      return count;
    }
  }
}
