package parley.frontend.fake;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A client that speaks HTTP/2 by itself. It can leave unfinished what gRPC always finishes, and
 * reads no answers.
 */
public final class RawConnection implements AutoCloseable {
  /** Of each connection that is closed while something is written, gRPC tells at length. */
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

  static {
    GRPC_LOG.setLevel(Level.SEVERE);
  }

  private static final EventLoopGroup THREADS =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("raw-connections", true), NioIoHandler.newFactory());

  private final Channel connection;
  private final Http2StreamChannelBootstrap streams;

  public RawConnection(int port) {
    connection =
        new Bootstrap()
            .group(THREADS)
            .channel(NioSocketChannel.class)
            // Nothing would release buffers that are never read.
            .option(ChannelOption.ALLOCATOR, new UnpooledByteBufAllocator(false, true))
            .handler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    channel
                        .pipeline()
                        .addLast(
                            Http2FrameCodecBuilder.forClient().build(),
                            new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
                            new ChannelInboundHandlerAdapter() {
                              @Override
                              public void exceptionCaught(ChannelHandlerContext c, Throwable e) {
                                // Its end is what isOpen() tells.
                              }
                            });
                  }
                })
            .connect("127.0.0.1", port)
            .syncUninterruptibly()
            .channel();
    streams = new Http2StreamChannelBootstrap(connection).option(ChannelOption.AUTO_READ, false);
  }

  /** Makes a call with a request in text format, and reads nothing of the answer. */
  public void ask(MethodDescriptor<?, ?> method, String request) {
    ask(method, ((Message) ParleyClient.request(method, request)).toByteArray());
  }

  /** Makes a call, and reads nothing of the answer. */
  public void ask(MethodDescriptor<?, ?> method, byte[] message) {
    ByteBuf data = Unpooled.buffer().writeByte(0).writeInt(message.length).writeBytes(message);
    open(method, stream -> stream.writeAndFlush(new DefaultHttp2DataFrame(data, true)));
  }

  /**
   * Begins a call, and never ends it.
   *
   * @param announced how long its message is said to be
   * @param pieces how many parts of it are sent
   */
  public void begin(MethodDescriptor<?, ?> method, int announced, int pieces, int pieceBytes) {
    open(
        method,
        stream -> {
          send(stream, Unpooled.buffer().writeByte(0).writeInt(announced));
          for (int i = 0; i < pieces && isOpen(); i++) {
            send(stream, Unpooled.wrappedBuffer(new byte[pieceBytes]));
          }
        });
  }

  /** Does nothing if the connection has ended. */
  private void open(MethodDescriptor<?, ?> method, Consumer<Http2StreamChannel> then) {
    Future<Http2StreamChannel> stream = streams.open().awaitUninterruptibly();
    if (stream.isSuccess()) {
      stream
          .getNow()
          .write(
              new DefaultHttp2HeadersFrame(
                  new DefaultHttp2Headers()
                      .method("POST")
                      .scheme("http")
                      .path("/" + method.getFullMethodName())
                      .add("content-type", "application/grpc")
                      .add("te", "trailers")));
      then.accept(stream.getNow());
    }
  }

  private static void send(Http2StreamChannel stream, ByteBuf data) {
    // Pieces that wait together would be sent as one.
    stream.writeAndFlush(new DefaultHttp2DataFrame(data)).awaitUninterruptibly();
  }

  /** Whether the other side has not closed it. */
  public boolean isOpen() {
    return connection.isActive();
  }

  @Override
  public void close() {
    connection.close();
  }
}
