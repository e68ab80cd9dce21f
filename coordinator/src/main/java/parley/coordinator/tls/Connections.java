package parley.coordinator.tls;

import com.google.common.collect.MapMaker;
import java.util.Map;
import java.util.function.Consumer;
import parley.common.tls.HostCertificate;

/**
 * Remembers with which credentials each connection was opened, until the connection is garbage.
 * Thread-safe.
 */
final class Connections<C> {
  private final Map<C, HostCertificate> opened = new MapMaker().weakKeys().makeMap();
  private final Consumer<C> abort;

  /**
   * @param abort closes a connection without waiting for the other side, which may be hostile
   */
  Connections(Consumer<C> abort) {
    this.abort = abort;
  }

  void add(C connection, HostCertificate credentials) {
    opened.put(connection, credentials);
  }

  /** Closes the connections whose credentials accepted a key that the present ones refuse. */
  void closeOutdated(HostCertificate present) {
    opened.forEach((connection, credentials) -> {
      if (!present.acceptsAllOf(credentials)) {
        opened.remove(connection);
        abort.accept(connection);
      }
    });
  }
}
