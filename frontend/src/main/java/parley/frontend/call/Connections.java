package parley.frontend.call;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HexFormat;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import parley.frontend.presence.LocalPresence;

/** Gives each client's connection an id, and tells {@link LocalPresence} when it opens and ends. */
public final class Connections extends ServerTransportFilter {
  /**
   * Adds to the memory that this process holds because of the client; a negative number frees some.
   */
  public static final Attributes.Key<LongConsumer> HELD = Attributes.Key.create("parley-held");

  /** Present on the connections of HTTP clients. */
  public static final Attributes.Key<Boolean> HTTP = Attributes.Key.create("parley-http");

  private static final int IPV6_NETWORK_BYTES = 8;

  private static final Attributes.Key<Long> ID = Attributes.Key.create("parley-connection");

  private final Executor loop;
  private final LocalPresence presence;
  private final AtomicLong lastId = new AtomicLong();

  /**
   * @param loop calls {@code presence}
   */
  public Connections(Executor loop, LocalPresence presence) {
    this.loop = loop;
    this.presence = presence;
  }

  static long of(ServerCall<?, ?> call) {
    return call.getAttributes().get(ID);
  }

  static String address(ServerCall<?, ?> call) {
    return address(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
  }

  /**
   * Returns the client's address. For IPv6 this is the network, because its owner can use all
   * addresses in it.
   */
  public static String address(SocketAddress client) {
    byte[] bytes = ((InetSocketAddress) client).getAddress().getAddress();
    return HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, IPV6_NETWORK_BYTES));
  }

  @Override
  public Attributes transportReady(Attributes attributes) {
    long id = lastId.incrementAndGet();
    loop.execute(() -> presence.onConnected(id));
    return attributes.toBuilder().set(ID, id).build();
  }

  @Override
  public void transportTerminated(Attributes attributes) {
    // The attributes are null if the connection ended before it was ready.
    Long id = attributes == null ? null : attributes.get(ID);
    if (id != null) {
      loop.execute(() -> presence.onDisconnected(id));
    }
  }
}
