package parley.common.host;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Keeps one connection for each host, while hosts move, come and go. Thread-safe.
 *
 * @param <A> an address
 * @param <T> a connection
 */
public final class PerHost<A, T> implements AutoCloseable {
  private final Map<Integer, A> addresses;
  private final BiFunction<Integer, A, T> open;
  private final Consumer<T> close;
  private final SortedMap<Integer, T> connections = new ConcurrentSkipListMap<>();
  private final Map<Integer, A> opened = new HashMap<>();
  private boolean isClosed;

  /**
   * Opens a connection to each address.
   *
   * @param addresses by host number; may be a view that changes
   * @param open must not block, and neither must {@code close}
   */
  public PerHost(Map<Integer, A> addresses, BiFunction<Integer, A, T> open, Consumer<T> close) {
    this.addresses = addresses;
    this.open = open;
    this.close = close;
    update();
  }

  /** Returns a view of the connections by host number. Reading it takes no lock. */
  public SortedMap<Integer, T> byHost() {
    return Collections.unmodifiableSortedMap(connections);
  }

  /**
   * Follows the addresses. Closes the connection to a host's former address before it opens the
   * next, so that two machines never count as one host.
   */
  public synchronized void update() {
    Map<Integer, A> wanted = isClosed ? Map.of() : new HashMap<>(addresses);
    for (int host : List.copyOf(connections.keySet())) {
      if (!opened.get(host).equals(wanted.get(host))) {
        opened.remove(host);
        close.accept(connections.remove(host));
      }
    }
    wanted.forEach((host, address) -> {
      if (!opened.containsKey(host)) {
        connections.put(host, open.apply(host, address));
        opened.put(host, address);
      }
    });
  }

  /** Closes all connections for good. */
  @Override
  public synchronized void close() {
    isClosed = true;
    update();
  }
}
