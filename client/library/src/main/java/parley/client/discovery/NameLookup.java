package parley.client.discovery;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.client.ServerAddress;
import parley.client.base.DaemonThreads;

/**
 * Looks up host names on threads of its own, because a name service may be slow. Only the owner's
 * thread may call these methods.
 */
final class NameLookup implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(NameLookup.class);
  private static final int THREADS = 4;
  private static final int IDLE_S = 5;

  private final Executor owner;
  private final BiConsumer<ServerAddress, List<SocketAddress>> answers;
  private final Set<ServerAddress> asked = new HashSet<>();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          IDLE_S,
          TimeUnit.SECONDS,
          // Bounded, because each name is in it once at most.
          new LinkedBlockingQueue<>(),
          task -> DaemonThreads.named("parley-discovery-names", task),
          // Ignores tasks after close().
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * @param answers runs on the owner's thread; an empty list means that the name is unknown
   */
  NameLookup(Executor owner, BiConsumer<ServerAddress, List<SocketAddress>> answers) {
    this.owner = owner;
    this.answers = answers;
    threads.allowCoreThreadTimeOut(true);
  }

  /**
   * Returns the socket address of a numeric host. Empty for a name, and for an IPv6 address with a
   * network interface, which may not exist here.
   */
  static Optional<List<SocketAddress>> numeric(ServerAddress address) {
    return InetAddresses.isInetAddress(address.host()) && address.host().indexOf('%') < 0
        ? Optional.of(
            List.of(new InetSocketAddress(InetAddresses.forString(address.host()), address.port())))
        : Optional.empty();
  }

  /** Looks up a name, unless a lookup is going on already. */
  void ask(ServerAddress address) {
    if (asked.add(address)) {
      threads.execute(() -> {
        List<SocketAddress> sockets = lookUp(address);
        owner.execute(() -> {
          asked.remove(address);
          answers.accept(address, sockets);
        });
      });
    }
  }

  /** Tells whether a lookup is going on. */
  boolean busy() {
    return !asked.isEmpty();
  }

  /** Ends the threads. Does not wait for lookups that are going on. */
  @Override
  public void close() {
    threads.shutdownNow();
  }

  private static List<SocketAddress> lookUp(ServerAddress address) {
    try {
      return Arrays.stream(InetAddress.getAllByName(address.host()))
          .<SocketAddress>map(found -> new InetSocketAddress(found, address.port()))
          .toList();
    } catch (UnknownHostException e) {
      log.debug("{} is registered, but its name is not known here", address);
      return List.of();
    }
  }
}
