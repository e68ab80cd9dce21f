package parley.frontend.app;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledDirectByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import parley.frontend.call.Connections;
import parley.frontend.loop.SystemPlatform;

/**
 * Counts the memory that this process holds because of one client's connection.
 *
 * <p>It counts open streams of HTTP/2 and all buffers of the connection. These hold bytes that the
 * client has sent, and bytes that it has not read yet. Any thread may call.
 */
final class ClientConnection extends ChannelDuplexHandler {
  /** Memory of an open stream and its call. */
  private static final int STREAM_BYTES = 4_096;

  /** Memory of a buffer beside its bytes: the object itself, and its place in HTTP/2's queues. */
  private static final int BUFFER_BYTES = 256;

  /** The default of HTTP/2. */
  private static final int HEADERS_BYTES_MAX = 4_096;

  /** For this long, TCP tries to tell an unreachable client that its connection has ended. */
  private static final int FAREWELL_MINUTES = 10;

  private final ClientMemory.Ends ends;
  private final String address;
  private final ClientMemory memory;
  private final AtomicLong held = new AtomicLong();
  private volatile ChannelHandlerContext context;
  private volatile boolean closing;
  private boolean countsStreams;
  private volatile boolean heard;
  private volatile long heardNanos;

  ClientConnection(ClientMemory.Ends ends, ClientMemory memory) {
    this.ends = ends;
    this.address = Connections.address(ends.client());
    this.memory = memory;
  }

  ClientMemory.Ends ends() {
    return ends;
  }

  /** Returns the address that the client shares with others: see {@link Connections#address}. */
  String address() {
    return address;
  }

  /** Adds to the memory that is held because of this client; a negative number frees some. */
  void hold(long bytes) {
    held.addAndGet(bytes);
    memory.hold(bytes);
  }

  long held() {
    return held.get();
  }

  /** Returns whether the connection is open, and {@link #close()} has not been called. */
  boolean isOpen() {
    return context != null && !closing;
  }

  /**
   * Returns how long ago the client sent its last bytes; {@code Long.MAX_VALUE} if it sent none.
   */
  long silentNanos() {
    return heard ? SystemPlatform.now() - heardNanos : Long.MAX_VALUE;
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object bytes) {
    heardNanos = SystemPlatform.now();
    heard = true;
    from.fireChannelRead(bytes);
  }

  /** Closes the connection at once. This frees everything that is held because of it. */
  void close() {
    closing = true;
    // Start at this handler. If gRPC's handler saw the close, it would wait for calls to end.
    context.close();
  }

  /**
   * Closes the connection, but tells an unreachable client for some minutes that it has ended.
   *
   * <p>gRPC gives up a client that was unreachable for 15 s. A client that only listens, as those
   * of {@code hw2} do, must learn of this when its network is back. Otherwise it would listen for
   * ever. The kernel soon stops trying on a closed socket, but not on a half-closed one.
   */
  @Override
  public void close(ChannelHandlerContext closing, ChannelPromise promise) {
    if (closing.channel() instanceof EpollSocketChannel socket
        && socket.isActive()
        && (isGrpc(closing) || !hasQueuedWrites(socket))
        && socket.tcpInfo().backoff() > 0) {
      if (hasQueuedWrites(socket)) {
        closing.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> closing.close());
      } else {
        socket.shutdownOutput();
      }
      Future<?> end =
          closing
              .executor()
              .schedule(() -> closing.close(promise), FAREWELL_MINUTES, TimeUnit.MINUTES);
      socket.closeFuture().addListener(closed -> end.cancel(false));
    } else {
      closing.close(promise);
    }
  }

  private static boolean isGrpc(ChannelHandlerContext own) {
    Http2ConnectionHandler http2 = own.pipeline().get(Http2ConnectionHandler.class);
    // Only the HTTPS port uses the frame codec.
    return http2 != null && !(http2 instanceof Http2FrameCodec);
  }

  /**
   * With queued writes, Netty polls for room. A half-closed socket always reports room, so its
   * thread would spin. gRPC therefore waits for the writes, and a paused download ends at once.
   */
  private static boolean hasQueuedWrites(EpollSocketChannel socket) {
    ChannelOutboundBuffer queue = socket.unsafe().outboundBuffer();
    return queue != null && !queue.isEmpty();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    added.channel().config().setAllocator(new Buffers());
  }

  @Override
  public void channelActive(ChannelHandlerContext active) {
    active.fireChannelActive();
    countStreams(active);
  }

  /** Counts streams from the first read on: with TLS, HTTP/2 begins only after the handshake. */
  @Override
  public void channelReadComplete(ChannelHandlerContext read) {
    read.fireChannelReadComplete();
    countStreams(read);
  }

  private void countStreams(ChannelHandlerContext own) {
    Http2ConnectionHandler http2 =
        countsStreams ? null : own.pipeline().get(Http2ConnectionHandler.class);
    if (http2 == null) {
      return;
    }
    countsStreams = true;
    if (isGrpc(own)) {
      ClientScheme.addTo(http2.decoder());
    }
    hold((long) STREAM_BYTES * http2.connection().numActiveStreams());
    http2
        .connection()
        .addListener(
            new Http2ConnectionAdapter() {
              @Override
              public void onStreamAdded(Http2Stream stream) {
                hold(STREAM_BYTES);
                limitHeaders(http2.encoder().configuration().headersConfiguration());
              }

              @Override
              public void onStreamRemoved(Http2Stream stream) {
                hold(-STREAM_BYTES);
              }
            });
  }

  /** Limits the table of recently sent headers, which the client may ask to be gigabytes large. */
  private static void limitHeaders(Http2HeadersEncoder.Configuration headers) {
    try {
      headers.maxHeaderTableSize(Math.min(headers.maxHeaderTableSize(), HEADERS_BYTES_MAX));
    } catch (Http2Exception e) {
      throw new IllegalStateException(
          "HTTP/2 does not allow %d bytes".formatted(HEADERS_BYTES_MAX), e);
    }
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    memory.onEnded(this);
  }

  private final class Buffers extends AbstractByteBufAllocator {
    @Override
    protected ByteBuf newHeapBuffer(int capacity, int capacityMax) {
      return new HeapBuffer(this, capacity, capacityMax);
    }

    @Override
    protected ByteBuf newDirectBuffer(int capacity, int capacityMax) {
      return new DirectBuffer(this, capacity, capacityMax);
    }

    @Override
    public boolean isDirectBufferPooled() {
      return false;
    }
  }

  private final class HeapBuffer extends UnpooledHeapByteBuf {
    HeapBuffer(Buffers allocator, int capacity, int capacityMax) {
      super(allocator, capacity, capacityMax);
      hold(BUFFER_BYTES + capacity);
    }

    @Override
    public ByteBuf capacity(int newCapacity) {
      int before = capacity();
      super.capacity(newCapacity);
      hold(newCapacity - before);
      return this;
    }

    @Override
    protected void deallocate() {
      hold(-BUFFER_BYTES - capacity());
      super.deallocate();
    }
  }

  private final class DirectBuffer extends UnpooledDirectByteBuf {
    DirectBuffer(Buffers allocator, int capacity, int capacityMax) {
      super(allocator, capacity, capacityMax);
      hold(BUFFER_BYTES + capacity);
    }

    @Override
    public ByteBuf capacity(int newCapacity) {
      int before = capacity();
      super.capacity(newCapacity);
      hold(newCapacity - before);
      return this;
    }

    @Override
    protected void deallocate() {
      hold(-BUFFER_BYTES - capacity());
      super.deallocate();
    }
  }
}
