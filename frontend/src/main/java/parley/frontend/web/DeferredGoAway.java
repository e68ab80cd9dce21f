package parley.frontend.web;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Times the GOAWAY of an orderly stop for the JDK's {@code HttpClient}, which in 17.0.15 fails all
 * its open requests on that frame. On the connection's thread only.
 *
 * <p>GOAWAY is due when all requests except live streams are answered, the client has acknowledged
 * a PING after the last response, and {@link #QUIET_MS} have passed without a new request.
 */
final class DeferredGoAway {
  /** The client acknowledges a PING before it has passed earlier responses to its caller. */
  private static final int QUIET_MS = 400;

  /** A busy client never pauses, so its requests after this time are left for GOAWAY to refuse. */
  private static final int ACCEPTING_MS = 500;

  private final ChannelHandlerContext context;
  private final Runnable goAway;
  private final Set<HttpConnection> requests = new HashSet<>();
  private Future<?> quiet = CompletableFuture.completedFuture(null);
  private boolean isStarted;
  private boolean isAccepting = true;

  /** Counts down, unlike the PINGs of {@link Http2Session}. */
  private long lastPing;

  DeferredGoAway(ChannelHandlerContext context, Runnable goAway) {
    this.context = context;
    this.goAway = goAway;
  }

  /** Recognizes the JDK by its default settings, because applications replace its User-Agent. */
  static boolean isNeededBy(Http2Settings client) {
    return Objects.equals(client.headerTableSize(), 16_384L)
        && Objects.equals(client.maxFrameSize(), 16_384);
  }

  /** Begins the wait. A second call does nothing. */
  void start() {
    if (!isStarted) {
      isStarted = true;
      var _ =
          context
              .executor()
              .schedule(() -> isAccepting = false, ACCEPTING_MS, TimeUnit.MILLISECONDS);
      restartWait();
    }
  }

  /** Returns whether a new request may be executed. */
  boolean isAccepting() {
    return isAccepting;
  }

  /** Records whether GOAWAY must wait for a request. */
  void setAwaited(HttpConnection request, boolean isAwaited) {
    boolean isChange = isAwaited ? requests.add(request) : requests.remove(request);
    if (isChange && isStarted) {
      restartWait();
    }
  }

  private void restartWait() {
    quiet.cancel(false);
    Http2PingFrame ping = new DefaultHttp2PingFrame(--lastPing);
    if (requests.isEmpty()) {
      context.executor().execute(() -> context.writeAndFlush(ping));
    }
  }

  void onPingAcknowledged(long content) {
    if (isStarted && content == lastPing && quiet.isDone()) {
      quiet = context.executor().schedule(goAway, QUIET_MS, TimeUnit.MILLISECONDS);
    }
  }
}
