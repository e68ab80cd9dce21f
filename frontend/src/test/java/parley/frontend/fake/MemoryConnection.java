package parley.frontend.fake;

import com.google.common.reflect.Reflection;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import java.net.SocketAddress;
import java.util.function.BooleanSupplier;
import parley.frontend.app.Frontend;

/**
 * An HTTP connection to a frontend: two embedded channels, between which the simulation moves
 * bytes.
 */
public final class MemoryConnection implements BooleanSupplier {
  private static final int LINE_BYTES_MAX = 64 << 10;

  private final ManualPlatform platform = Simulation.platform();
  private final ServerEnd server = new ServerEnd(platform);
  private final EmbeddedChannel client =
      EmbeddedChannel.builder()
          .ticker(platform.ticker())
          .handlers(new HttpClientCodec(LINE_BYTES_MAX, LINE_BYTES_MAX, LINE_BYTES_MAX))
          .build();

  public MemoryConnection(Frontend frontend) {
    frontend.serveHttp(server);
    platform.addActor(this);
  }

  /** Throws at the frontend's next request for a buffer. */
  void failNextWrite() {
    ByteBufAllocator intact = server.alloc();
    server
        .config()
        .setAllocator(
            Reflection.newProxy(
                ByteBufAllocator.class,
                (proxy, method, arguments) -> {
                  server.config().setAllocator(intact);
                  throw new IllegalStateException("injected");
                }));
  }

  /** Returns how often the frontend has passed bytes to what would be the socket. */
  public int flushes() {
    return server.flushes;
  }

  public EmbeddedChannel client() {
    return client;
  }

  @Override
  public boolean getAsBoolean() {
    boolean wasBusy = move(client, server);
    wasBusy |= move(server, client);
    if (client.isOpen() && server.isOpen()) {
      return wasBusy;
    }
    close();
    return true;
  }

  void close() {
    platform.removeActor(this);
    server.finishAndReleaseAll();
    client.finishAndReleaseAll();
  }

  private static boolean move(EmbeddedChannel from, EmbeddedChannel to) {
    boolean wasBusy = from.hasPendingTasks() || !from.outboundMessages().isEmpty();
    if (wasBusy && from.isOpen()) {
      from.flushOutbound(); // runs the tasks one after the other; runPendingTasks would nest them
    }
    while (to.isOpen() && !from.outboundMessages().isEmpty()) {
      to.writeInbound(from.<Object>readOutbound());
    }
    return wasBusy;
  }

  /** Closes the whole connection where a socket would close one direction. */
  private static final class ServerEnd extends EmbeddedChannel implements DuplexChannel {
    private int flushes;

    ServerEnd(ManualPlatform platform) {
      super(builder().ticker(platform.ticker()));
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer pending) throws Exception {
      flushes++;
      super.doWrite(pending);
    }

    @Override
    protected SocketAddress remoteAddress0() {
      return MemoryNetwork.CLIENT;
    }

    @Override
    protected SocketAddress localAddress0() {
      return MemoryNetwork.CLIENT;
    }

    @Override
    public boolean isInputShutdown() {
      return !isOpen();
    }

    @Override
    public ChannelFuture shutdownInput() {
      return close();
    }

    @Override
    public ChannelFuture shutdownInput(ChannelPromise promise) {
      return close(promise);
    }

    @Override
    public boolean isOutputShutdown() {
      return !isOpen();
    }

    @Override
    public ChannelFuture shutdownOutput() {
      return close();
    }

    @Override
    public ChannelFuture shutdownOutput(ChannelPromise promise) {
      return close(promise);
    }

    @Override
    public boolean isShutdown() {
      return !isOpen();
    }

    @Override
    public ChannelFuture shutdown() {
      return close();
    }

    @Override
    public ChannelFuture shutdown(ChannelPromise promise) {
      return close(promise);
    }
  }
}
