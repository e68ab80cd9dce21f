package parley.frontend.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A frontend does not blame a gRPC client for its own delay. */
@Tag("system")
@Timeout(120)
class KeepAliveTest {
  private static final int ANSWER_MS = 1_000;

  private final CompletableFuture<Channel> accepted = new CompletableFuture<>();

  @AutoClose
  private final PublicServer server =
      new PublicServer(
          ANSWER_MS,
          new ClientMemory(Long.MAX_VALUE, 10),
          new GrpcServices(1, new ServerTransportFilter() {}, List.of()),
          this::noteAccepted);

  @AutoClose private Socket client;

  private record Frame(byte type, byte[] payload) {}

  @BeforeEach
  void connect() throws IOException {
    server.listen(new InetSocketAddress("127.0.0.1", 0), InsecureServerCredentials.create());
    client = new Socket("127.0.0.1", server.ports().get(0));
    client.setSoTimeout(60_000);
    client
        .getOutputStream()
        .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    send(Http2FrameTypes.SETTINGS, 0, new byte[0]);
  }

  @Test
  void anAnswerDuringAStallCountsAndSilenceDoesNot() throws Exception {
    Frame ping = next();
    stallAfterNextRead();
    send(Http2FrameTypes.PING, Http2Flags.ACK, ping.payload());

    assertThat(next().type()).as("after an answer").isEqualTo(Http2FrameTypes.PING);
    assertThat(next().type()).as("after silence").isEqualTo(Http2FrameTypes.GO_AWAY);
  }

  @Test
  void pingsThatAreReadTogetherAreAllAnswered() throws Exception {
    for (int i = 0; i < 10; i++) {
      send(Http2FrameTypes.PING, 0, new byte[8]);
    }
    for (int i = 0; i < 10; i++) {
      assertThat(next().type()).isEqualTo(Http2FrameTypes.PING);
    }
  }

  /** Blocks the connection's thread where it has read its sockets, and will run its timers next. */
  private void stallAfterNextRead() throws Exception {
    CountDownLatch stalled = new CountDownLatch(1);
    var stall =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelReadComplete(ChannelHandlerContext context) {
            context.fireChannelReadComplete().pipeline().remove(this);
            stalled.countDown();
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(2 * ANSWER_MS));
          }
        };
    Channel connection = accepted.get();
    connection.eventLoop().submit(() -> connection.pipeline().addFirst(stall)).sync();
    // gRPC does not take this frame for an answer.
    send(Http2FrameTypes.SETTINGS, 0, new byte[0]);
    stalled.await();
  }

  private void noteAccepted(Channel listener) {
    listener
        .pipeline()
        .addLast(
            new ChannelInboundHandlerAdapter() {
              @Override
              public void channelRead(ChannelHandlerContext context, Object connection) {
                accepted.complete((Channel) connection);
                context.fireChannelRead(connection);
              }
            });
  }

  private void send(byte type, int flags, byte[] payload) throws IOException {
    ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(0).put(payload);
    client.getOutputStream().write(frame.array());
  }

  /** Reads up to the next PING or GOAWAY. */
  private Frame next() throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    while (true) {
      int lengthAndType = in.readInt();
      in.skipNBytes(5); // the flags and the stream
      Frame frame = new Frame((byte) lengthAndType, in.readNBytes(lengthAndType >>> 8));
      if (frame.type() == Http2FrameTypes.PING || frame.type() == Http2FrameTypes.GO_AWAY) {
        return frame;
      }
    }
  }
}
