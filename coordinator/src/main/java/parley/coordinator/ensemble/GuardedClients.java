package parley.coordinator.ensemble;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.zookeeper.server.NIOServerCnxn;
import org.apache.zookeeper.server.NIOServerCnxnFactory;

/**
 * Serves ZooKeeper's client port, and bounds the responses that clients have not read. ZooKeeper
 * queues them without limit, so anybody could exhaust the heap by sending requests and reading
 * nothing. Above the limit, the client with the longest queue loses its connection.
 *
 * <p>ZooKeeper creates this class by its name. Any thread may call.
 */
public final class GuardedClients extends NIOServerCnxnFactory {
  private static final long UNSENT_BYTES_MAX = 8 << 20;

  /** Memory of a queued response beside its bytes. */
  private static final int RESPONSE_BYTES = 200;

  /** The connections with unsent responses. Its monitor guards all counts. */
  private final Set<Connection> waiting = new HashSet<>();

  private long unsentBytes;
  private volatile Predicate<Socket> admits = client -> true;

  /** Closes each new connection that fails this test, before anything is read from it. */
  void admitOnly(Predicate<Socket> clients) {
    admits = clients;
  }

  @Override
  protected NIOServerCnxn createConnection(
      SocketChannel socket, SelectionKey key, SelectorThread selector) throws IOException {
    if (!admits.test(socket.socket())) {
      throw new IOException("clients.from excludes " + socket.getRemoteAddress());
    }
    return new Connection(socket, key, selector);
  }

  @Override
  public boolean removeCnxn(NIOServerCnxn connection) {
    ((Connection) connection).onClosed();
    return super.removeCnxn(connection);
  }

  private final class Connection extends NIOServerCnxn {
    /** The sizes of the unsent responses, oldest first. */
    private final Queue<Integer> unsent = new ArrayDeque<>();

    private long bytes;
    private boolean isClosed;

    Connection(SocketChannel socket, SelectionKey key, SelectorThread selector) throws IOException {
      super(GuardedClients.this.zkServer, socket, key, GuardedClients.this, selector);
    }

    @Override
    public void sendBuffer(ByteBuffer... response) {
      int size = RESPONSE_BYTES;
      for (ByteBuffer part : response) {
        size += part.capacity();
      }
      Connection longest = null;
      synchronized (waiting) {
        // Requests that were queued before the connection closed are still answered.
        if (isClosed) {
          return;
        }
        unsent.add(size);
        count(size);
        if (unsentBytes > UNSENT_BYTES_MAX) {
          longest = Collections.max(waiting, Comparator.comparingLong(each -> each.bytes));
        }
      }
      super.sendBuffer(response);
      if (longest != null) {
        longest.close(DisconnectReason.CLIENT_RATE_LIMIT);
      }
    }

    @Override
    protected void packetSent() {
      super.packetSent();
      synchronized (waiting) {
        if (!unsent.isEmpty()) {
          count(-unsent.remove());
        }
      }
    }

    void onClosed() {
      synchronized (waiting) {
        isClosed = true;
        unsent.clear();
        count(-bytes);
      }
    }

    private void count(long change) {
      bytes += change;
      unsentBytes += change;
      if (bytes == 0) {
        waiting.remove(this);
      } else {
        waiting.add(this);
      }
    }
  }
}
