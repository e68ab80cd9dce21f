package parley.frontend.app;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.SocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.Connections;
import parley.frontend.call.FairQuota;
import parley.frontend.loop.SystemPlatform;

/**
 * Limits the memory and the number of all clients' connections.
 *
 * <p>When clients hold too much memory, one of them is disconnected. It is the client that holds
 * most, at the address that holds most.
 *
 * <p>When there are too many connections, addresses share them fairly. A new connection replaces a
 * silent one at an address that has more, or else is closed at once.
 *
 * <p>This handler belongs to the listening sockets, and {@link #tracers} and {@link #filter} to the
 * gRPC server. Any thread may call.
 */
@Sharable
final class ClientMemory extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(ClientMemory.class);

  /** Memory of a piece of a message beside its bytes. A client may send a message byte by byte. */
  private static final int PIECE_BYTES = 160;

  private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final long bytesMax;
  private final int connectionsMax;
  private final FairQuota<String, ClientConnection> fairQuota;
  private final Map<Ends, ClientConnection> connections = new ConcurrentHashMap<>();
  private final AtomicLong held = new AtomicLong();

  /**
   * The bytes that clients may still add before the open connections can hold too much. It is 0 if
   * that is unknown.
   */
  private final AtomicLong spare = new AtomicLong();

  private final AtomicLong toldNanos = new AtomicLong(SystemPlatform.now() - SILENT_NANOS);

  /**
   * Both ends of a connection. A client may use one port of its own for two ports of this frontend.
   */
  record Ends(SocketAddress client, SocketAddress own) {}

  /**
   * @param bytesMax the limit for all clients together
   * @param connectionsMax the limit for connections
   */
  ClientMemory(long bytesMax, int connectionsMax) {
    this.bytesMax = bytesMax;
    this.connectionsMax = connectionsMax;
    fairQuota = new FairQuota<>(connectionsMax);
  }

  /** Returns how many bytes are held because of all clients. */
  long held() {
    return held.get();
  }

  /** Returns how many bytes clients may hold together. */
  long bytesMax() {
    return bytesMax;
  }

  /** Returns how many clients are connected. */
  int connected() {
    return connections.size();
  }

  /** Returns how many clients may be connected. */
  int connectionsMax() {
    return connectionsMax;
  }

  /** Returns whether there is room to send another client something large. */
  boolean hasRoom() {
    return held.get() < bytesMax / 2;
  }

  /** Accepts or refuses a client that has just connected. */
  @Override
  public void channelRead(ChannelHandlerContext listening, Object accepted) {
    Channel client = (Channel) accepted;
    if (client.remoteAddress() == null) {
      client.unsafe().closeForcibly(); // the client has left already
      return;
    }
    Ends ends = new Ends(client.remoteAddress(), client.localAddress());
    ClientConnection connection = new ClientConnection(ends, this);
    if (!takePlace(connection)) {
      client.unsafe().closeForcibly();
      tell(
          "The limit of %d connections is reached, so new ones are refused; see frontend.connections.max in parley.conf."
              .formatted(connectionsMax));
      return;
    }
    connections.put(ends, connection);
    client.pipeline().addLast(connection);
    listening.fireChannelRead(client);
  }

  private boolean takePlace(ClientConnection connection) {
    if (fairQuota.add(connection.address(), connection)) {
      return true;
    }
    Optional<ClientConnection> silent =
        fairQuota.crowdBefore(connection.address()).stream()
            .filter(ClientConnection::isOpen)
            .max(Comparator.comparingLong(ClientConnection::silentNanos));
    silent.ifPresent(other -> {
      fairQuota.remove(other.address(), other);
      other.close();
    });
    return silent.isPresent() && fairQuota.add(connection.address(), connection);
  }

  /** Gives each call the means to count further memory of its client: {@link Connections#HELD}. */
  ServerTransportFilter filter() {
    return new ServerTransportFilter() {
      @Override
      public Attributes transportReady(Attributes attributes) {
        ClientConnection connection =
            connections.get(
                new Ends(
                    attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                    attributes.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
        return attributes.toBuilder().set(Connections.HELD, connection::hold).build();
      }
    };
  }

  /** Counts the bytes that calls have received and keep. */
  ServerStreamTracer.Factory tracers() {
    return new ServerStreamTracer.Factory() {
      @Override
      public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new Received();
      }
    };
  }

  /** Adds to the memory that all clients hold; a negative number frees some. */
  void hold(long bytes) {
    if (held.addAndGet(bytes) <= bytesMax) {
      if (spare.get() != 0) {
        spare.set(0);
      }
    } else if (bytes > 0 && spare.addAndGet(-bytes) < 0) {
      // This looks at all connections, so no client may cause it with each header that it sends.
      closeGreatest();
    }
  }

  /** Forgets a connection that has ended. */
  void onEnded(ClientConnection connection) {
    connections.remove(connection.ends(), connection);
    fairQuota.remove(connection.address(), connection);
  }

  private synchronized void closeGreatest() {
    long bytes = 0;
    Map<String, Long> byAddress = new HashMap<>();
    for (ClientConnection connection : connections.values()) {
      if (connection.isOpen()) {
        bytes += connection.held();
        byAddress.merge(connection.address(), connection.held(), Long::sum);
      }
    }
    // Connections that are closing will soon free their memory.
    spare.set(Math.max(0, bytesMax - bytes));
    if (bytes > bytesMax) {
      String most = Collections.max(byAddress.entrySet(), Map.Entry.comparingByValue()).getKey();
      ClientConnection greatest =
          connections.values().stream()
              .filter(connection -> connection.isOpen() && connection.address().equals(most))
              .max(Comparator.comparingLong(ClientConnection::held))
              .orElse(null);
      if (greatest == null) {
        return; // it has ended meanwhile
      }
      tell(
          "Clients hold more than %d MB here; the one at %s held most, %d MB, and was disconnected."
              .formatted(bytesMax >> 20, greatest.ends().client(), greatest.held() >> 20));
      greatest.close();
    }
  }

  /**
   * Logs at most one line a minute, because clients can cause these lines as often as they like.
   */
  private void tell(String what) {
    long now = SystemPlatform.now();
    long told = toldNanos.get();
    if (now - told >= SILENT_NANOS && toldNanos.compareAndSet(told, now)) {
      LOG.warn(what);
    }
  }

  /**
   * Counts the bytes that one call has received and keeps: an unfinished message, or its only one.
   */
  private static final class Received extends ServerStreamTracer {
    /** Counts nothing for an unknown method, because nothing that such a call brings is kept. */
    private LongConsumer memory = bytes -> {};

    private boolean keepsMessage;
    private long bytes;

    @Override
    public void serverCallStarted(ServerCallInfo<?, ?> call) {
      memory = call.getAttributes().get(Connections.HELD);
      keepsMessage = call.getMethodDescriptor().getType().clientSendsOneMessage();
    }

    @Override
    public void inboundWireSize(long size) {
      hold(PIECE_BYTES + size);
    }

    @Override
    public void inboundMessageRead(int number, long wireSize, long size) {
      if (!keepsMessage) {
        hold(-bytes);
      }
    }

    @Override
    public void streamClosed(Status status) {
      hold(-bytes);
    }

    private void hold(long change) {
      bytes += change;
      memory.accept(change);
    }
  }
}
