package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class ClientConnectionTest {
  @ParameterizedTest
  @CsvSource({"50000, true", "5000000, false"})
  void aStuckConnectionStaysHalfOpenOnlyIfTheKernelHasAllItsBytes(int bytes, boolean staysOpen)
      throws Exception {
    assumeTrue(Epoll.isAvailable());
    var loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    try (ServerSocket neverReads = new ServerSocket()) {
      neverReads.setReceiveBufferSize(4_096);
      neverReads.bind(new InetSocketAddress("127.0.0.1", 0));
      EpollSocketChannel socket = new EpollSocketChannel();
      socket.config().setSendBufferSize(200_000);
      loop.register(socket).sync();
      socket.connect(neverReads.getLocalSocketAddress()).sync();
      var ends = new ClientMemory.Ends(socket.remoteAddress(), socket.localAddress());
      socket.pipeline().addLast(new ClientConnection(ends, new ClientMemory(Long.MAX_VALUE, 1)));
      socket.writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
      await().until(() -> socket.tcpInfo().backoff() > 1);

      socket.close();

      assertThat(loop.submit(socket::isOpen).get()).isEqualTo(staysOpen);
    } finally {
      loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }
}
