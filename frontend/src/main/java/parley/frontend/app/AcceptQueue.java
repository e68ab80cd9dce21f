package parley.frontend.app;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Starts some new connections in each round of the event loop. Once the oldest has waited for
 * seconds, the newest go first (adaptive LIFO). The kernel's queue is FIFO: once it is longer than
 * the clients' timeout, a frontend would serve only clients that have left. Here it serves those
 * who still wait, and a later request passes a crowd.
 *
 * <p>{@link ClientMemory} has counted each connection, which bounds the queue. On the listening
 * socket's thread only.
 */
final class AcceptQueue extends ChannelInboundHandlerAdapter {
  static final int STARTS_PER_ROUND = 128;

  /** A client may close its half of a connection and still read, so only old ones count as gone. */
  static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(4);

  private record Waiting(Channel client, long sinceNanos) {}

  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private final Consumer<Channel> onAccepted;
  private final Predicate<Channel> isClosedByClient;
  private final Consumer<Channel> discard;
  private boolean isRoundDue;

  /**
   * Creates the queue of one listening socket.
   *
   * @param discard closes a connection that was never started
   */
  AcceptQueue(
      Consumer<Channel> onAccepted,
      Predicate<Channel> isClosedByClient,
      Consumer<Channel> discard) {
    this.onAccepted = onAccepted;
    this.isClosedByClient = isClosedByClient;
    this.discard = discard;
  }

  @Override
  public void channelRead(ChannelHandlerContext listening, Object accepted) {
    onAccepted.accept((Channel) accepted);
    waiting.addLast(new Waiting((Channel) accepted, now(listening)));
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext listening) {
    if (!isRoundDue) {
      runRound(listening);
    }
    listening.fireChannelReadComplete();
  }

  /** An orderly stop closes the port, and still answers the connections that it has accepted. */
  @Override
  public void channelInactive(ChannelHandlerContext listening) {
    while (!waiting.isEmpty()) {
      start(listening, waiting.removeFirst());
    }
    listening.fireChannelInactive();
  }

  private void runRound(ChannelHandlerContext listening) {
    // The oldest one also gets a turn, so none starves, and abandoned ones free their places.
    boolean hasStartedOldest = false;
    while (!hasStartedOldest && !waiting.isEmpty()) {
      hasStartedOldest = start(listening, waiting.removeFirst());
    }
    for (int i = 1; i < STARTS_PER_ROUND && !waiting.isEmpty(); i++) {
      start(
          listening,
          isStale(listening, waiting.getFirst()) ? waiting.removeLast() : waiting.removeFirst());
    }
    isRoundDue = !waiting.isEmpty();
    if (isRoundDue) {
      // Netty reads its sockets before a scheduled task, but not between plain ones.
      var unused =
          listening.executor().schedule(() -> runRound(listening), 1, TimeUnit.NANOSECONDS);
    }
  }

  /** Returns false if the client has left. */
  private boolean start(ChannelHandlerContext listening, Waiting next) {
    if (isStale(listening, next) && isClosedByClient.test(next.client)) {
      discard.accept(next.client);
      return false;
    }
    listening.fireChannelRead(next.client);
    return true;
  }

  private static boolean isStale(ChannelHandlerContext listening, Waiting one) {
    return now(listening) - one.sinceNanos >= STALE_NANOS;
  }

  private static long now(ChannelHandlerContext listening) {
    return listening.executor().ticker().nanoTime();
  }
}
