package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class ClientConnectionTest {
  @ParameterizedTest
  @CsvSource({"50000, false, true", "5000000, false, false", "5000000, true, true"})
  void aStuckClientLearnsOfTheEndUnlessItHasPausedADownload(
      int bytes, boolean grpc, boolean staysOpen) throws Exception {
    assumeTrue(Epoll.isAvailable());
    var loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try (ServerSocket paused = new ServerSocket()) {
      paused.setReceiveBufferSize(4_096);
      paused.bind(new InetSocketAddress("127.0.0.1", 0));
      EpollSocketChannel socket = new EpollSocketChannel();
      socket.config().setSendBufferSize(200_000);
      loop.register(socket).sync();
      socket.connect(paused.getLocalSocketAddress()).sync();
      var ends = new ClientMemory.Ends(socket.remoteAddress(), socket.localAddress());
      socket.pipeline().addLast(new ClientConnection(ends, new ClientMemory(Long.MAX_VALUE, 1)));
      socket.writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
      await().until(() -> socket.tcpInfo().backoff() > 1);

      var http2 =
          new Http2ConnectionHandlerBuilder().frameListener(new Http2FrameAdapter()).build();
      ChannelHandler closer = grpc ? http2 : new ChannelDuplexHandler();
      loop.submit(() -> socket.pipeline().addLast(closer).context(closer).close()).sync();

      assertThat(loop.submit(socket::isOpen).get()).isEqualTo(staysOpen);
      if (staysOpen) {
        try (Socket client = paused.accept()) {
          client.setSoTimeout(60_000);
          assertThat(client.getInputStream().readAllBytes().length).isGreaterThanOrEqualTo(bytes);
        }
      }
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }
}
