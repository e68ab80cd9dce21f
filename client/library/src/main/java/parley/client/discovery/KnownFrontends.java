package parley.client.discovery;

import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import parley.client.ServerAddress;

/**
 * Remembers the frontends of one target, and decides when to forget them. Has no clock: callers
 * pass the time in nanoseconds of the monotonic clock. Not thread-safe.
 *
 * <p>An entry leaves the registry when its frontend dies, but also when ZooKeeper was away so long
 * that the sessions ended. In the second case, all frontends still run, and their entries return
 * one by one. If channels followed the registry exactly, they would lose good connections, and all
 * of them would go to the first entry that returns. Therefore:
 *
 * <ol>
 *   <li>A frontend that has left the registry stays known for {@link #LINGER}, after the registered
 *       ones.
 *   <li>The last frontends stay known until another registered one has a socket address.
 * </ol>
 */
final class KnownFrontends {
  /**
   * The time after which a vanished frontend is forgotten. ZooKeeper and then the frontends'
   * sessions return sooner.
   */
  static final Duration LINGER = Duration.ofSeconds(30);

  /** Limits the memory, whatever the registry holds. No cluster has so many frontends. */
  static final int COUNT_MAX = 255;

  private final Map<ServerAddress, Entry> entries = new LinkedHashMap<>();

  /** Adds the frontends that an earlier watch knew, as vanished ones. */
  void remember(List<FrontendAddress> frontends, long nanos) {
    for (FrontendAddress frontendAddress : frontends) {
      Entry entry = new Entry(frontendAddress.address());
      entry.sockets = frontendAddress.sockets();
      entry.vanishedAt = nanos;
      entries.put(frontendAddress.address(), entry);
    }
  }

  /** Replaces the registered frontends. */
  void register(Collection<ServerAddress> addresses, long nanos) {
    Set<ServerAddress> registered = new LinkedHashSet<>();
    addresses.stream().limit(COUNT_MAX).forEach(registered::add);
    for (Entry entry : entries.values()) {
      if (entry.registered && !registered.contains(entry.address)) {
        entry.registered = false;
        entry.vanishedAt = nanos;
      }
    }
    for (ServerAddress address : registered) {
      entries.computeIfAbsent(address, Entry::new).registered = true;
    }
    expire(nanos);
  }

  /** Sets the socket addresses of a frontend. Ignores an unknown frontend. */
  void locate(ServerAddress address, List<SocketAddress> sockets) {
    Entry entry = entries.get(address);
    if (entry != null) {
      entry.sockets = List.copyOf(sockets);
    }
  }

  /** Forgets frontends that vanished {@link #LINGER} ago. */
  void expire(long nanos) {
    entries.values().removeIf(entry -> !entry.registered && entry.sockets.isEmpty());
    if (!frontends(true).isEmpty()) {
      entries
          .values()
          .removeIf(entry -> !entry.registered && nanos - entry.vanishedAt >= LINGER.toNanos());
    }
    while (entries.values().stream().filter(entry -> !entry.registered).count() > COUNT_MAX) {
      Optional<Entry> oldest =
          entries.values().stream()
              .filter(entry -> !entry.registered)
              .max(Comparator.comparingLong(entry -> nanos - entry.vanishedAt));
      oldest.ifPresent(entry -> entries.remove(entry.address));
    }
  }

  /** Returns all registered frontends, with and without socket addresses. */
  List<ServerAddress> registered() {
    return entries.values().stream()
        .filter(entry -> entry.registered)
        .map(entry -> entry.address)
        .toList();
  }

  /** Returns the registered frontends without socket addresses. */
  List<ServerAddress> unlocated() {
    return entries.values().stream()
        .filter(entry -> entry.registered && entry.sockets.isEmpty())
        .map(entry -> entry.address)
        .toList();
  }

  /** Returns all frontends with socket addresses. Empty if none was ever known. */
  Optional<FrontendList.Frontends> frontends() {
    FrontendList.Frontends frontends =
        new FrontendList.Frontends(frontends(true), frontends(false));
    return frontends.registered().isEmpty() && frontends.vanished().isEmpty()
        ? Optional.empty()
        : Optional.of(frontends);
  }

  private List<FrontendAddress> frontends(boolean registered) {
    List<FrontendAddress> frontends = new ArrayList<>();
    for (Entry entry : entries.values()) {
      if (entry.registered == registered && !entry.sockets.isEmpty()) {
        frontends.add(new FrontendAddress(entry.address, entry.sockets));
      }
    }
    return frontends;
  }

  private static final class Entry {
    private final ServerAddress address;
    private List<SocketAddress> sockets = List.of();
    private boolean registered;

    /** Valid only while the frontend is not registered. */
    private long vanishedAt;

    Entry(ServerAddress address) {
      this.address = address;
    }
  }
}
