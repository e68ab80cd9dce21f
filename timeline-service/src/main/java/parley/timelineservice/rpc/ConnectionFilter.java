package parley.timelineservice.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks each new connection. It closes connections of strangers before anything is read from them.
 * If one host has the cluster's key and another has none, it says so in the log. Neither host could
 * tell this from its errors.
 */
@Sharable
final class ConnectionFilter extends ChannelInboundHandlerAdapter {

  private static final Logger log = LoggerFactory.getLogger(ConnectionFilter.class);

  private static final int TLS_HANDSHAKE = 0x16;
  private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Access access;
  private final Map<Channel, InetAddress> callers = new ConcurrentHashMap<>();
  private final AtomicLong toldNanos = new AtomicLong(System.nanoTime() - SILENT_NANOS);

  ConnectionFilter(Access access) {
    this.access = access;
  }

  @Override
  public void channelRead(ChannelHandlerContext listening, Object accepted) {
    Channel caller = (Channel) accepted;
    // A connection without an address is gone already.
    if (caller.remoteAddress() instanceof InetSocketAddress from
        && access.admits().test(from.getAddress())) {
      callers.put(caller, from.getAddress());
      caller.pipeline().addLast(new FirstByte());
      listening.fireChannelRead(accepted);
    } else {
      caller.unsafe().closeForcibly();
    }
  }

  /** Closes the connections of machines that are no longer hosts. Any thread may call it. */
  void dismissFormerHosts() {
    callers.keySet().removeIf(caller -> !caller.isOpen());
    callers.forEach((caller, address) -> {
      if (caller.isRegistered() && !access.admits().test(address)) {
        // An ordinary close would let gRPC wait for the end of its streams.
        caller.eventLoop().execute(() -> caller.unsafe().close(caller.voidPromise()));
      }
    });
  }

  private void tellOfKey(InetSocketAddress other) {
    long now = System.nanoTime();
    long told = toldNanos.get();
    if (now - told >= SILENT_NANOS && toldNanos.compareAndSet(told, now)) {
      String address = other.getAddress().getHostAddress();
      log.warn(
          access.hasCertificate()
              ? "The host at {} has no key of the cluster, and this one has: copy cluster.p12"
                  + " there, beside zoo.cfg, and start that host again."
              : "Somebody at {} speaks TLS, and this host has no key of the cluster. If that is a"
                  + " host, copy cluster.p12 from there, beside zoo.cfg, and start this one"
                  + " again.",
          address);
    }
  }

  private final class FirstByte extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext from, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      boolean secret = bytes.getUnsignedByte(bytes.readerIndex()) == TLS_HANDSHAKE;
      if (secret == access.hasCertificate()) {
        from.pipeline().remove(this);
        from.fireChannelRead(message);
      } else {
        ReferenceCountUtil.release(message);
        tellOfKey((InetSocketAddress) from.channel().remoteAddress());
        from.close();
      }
    }
  }
}
