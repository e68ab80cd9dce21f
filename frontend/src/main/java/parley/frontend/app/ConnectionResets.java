package parley.frontend.app;

import com.google.common.net.InetAddresses;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resets the connections that a previous holder of the service address had at one listener's port.
 * It sends a SYN with such a connection's addresses and ports. The client answers with an ACK, and
 * this kernel with a reset that has the right sequence number (RFC 9293, 3.5.1). Owned by the
 * listener's thread.
 */
final class ConnectionResets {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionResets.class);

  /** Netty's own option works only for listeners. */
  private static final ChannelOption<Integer> SO_REUSEPORT =
      new IntegerUnixChannelOption("SO_REUSEPORT of Linux", 1, 15);

  /** Each attempt takes an open file. */
  private static final int ATTEMPTS_AT_ONCE = 256;

  /** Lets the kernel repeat a SYN once, for a client that had not yet learned of the move. */
  private static final int ATTEMPT_MS = 1_200;

  private final Queue<InetSocketAddress> waiting = new ArrayDeque<>();
  private final Bootstrap sockets;

  private ConnectionResets(Channel listener, InetSocketAddress from) {
    // Linux shares a port only among sockets of one user, and only if all have this option. Setting
    // it this late keeps a second frontend from listening there unnoticed.
    listener.config().setOption(SO_REUSEPORT, 1);
    sockets =
        new Bootstrap()
            .group(listener.eventLoop())
            .channel(EpollSocketChannel.class)
            .localAddress(from)
            .option(ChannelOption.SO_REUSEADDR, true)
            .option(SO_REUSEPORT, 1)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, ATTEMPT_MS)
            .handler(new Silent());
  }

  /** Encodes an accepted IPv4 connection as {@code handover.proto} describes. */
  static long encode(InetSocketAddress client, int serverPort) {
    return (long) InetAddresses.coerceToInteger(client.getAddress()) << 32
        | (long) client.getPort() << 16
        | serverPort;
  }

  private static InetSocketAddress client(long connection) {
    return new InetSocketAddress(
        InetAddresses.fromInteger((int) (connection >>> 32)), (int) (connection >>> 16) & 0xFFFF);
  }

  /**
   * Begins to reset those of the connections that had this listener's port. Any thread may call.
   */
  static void start(Channel listener, InetAddress address, List<Long> connections) {
    int port = ((InetSocketAddress) listener.localAddress()).getPort();
    List<InetSocketAddress> clients =
        connections.stream()
            .filter(connection -> (connection & 0xFFFF) == port)
            .map(ConnectionResets::client)
            // Clients on the Internet seldom answer, so they must not delay the others.
            .sorted(Comparator.comparing(client -> !client.getAddress().isSiteLocalAddress()))
            .toList();
    listener
        .eventLoop()
        .execute(() -> {
          if (listener.isOpen() && !clients.isEmpty()) {
            LOG.info("Resetting {} former connections at port {}", clients.size(), port);
            new ConnectionResets(listener, new InetSocketAddress(address, port)).run(clients);
          }
        });
  }

  private void run(List<InetSocketAddress> clients) {
    waiting.addAll(clients);
    for (int i = 0; i < ATTEMPTS_AT_ONCE; i++) {
      attemptNext();
    }
  }

  private void attemptNext() {
    InetSocketAddress client = waiting.poll();
    if (client != null) {
      ChannelFuture attempt = sockets.connect(client);
      attempt.addListener(done -> {
        // A refusal or a timeout is the usual end, whether or not the client was reset.
        if (!(done.cause() instanceof ConnectException)) {
          LOG.debug("The connection of {} may not be reset", client, done.cause());
        }
        attempt.channel().close();
        sockets.config().group().execute(this::attemptNext);
      });
    }
  }

  @Sharable
  private static final class Silent extends ChannelInboundHandlerAdapter {}
}
