package parley.common.tls;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ClusterConfig;
import parley.common.config.Host;
import parley.common.config.Settings;
import parley.common.host.RepeatedTask;

/**
 * Decides by the address whether a caller belongs to the cluster. The caller must connect from an
 * address that {@code zoo.cfg} names at present, or from this machine.
 *
 * <p>A thread of its own looks up the names again and again, because machines move. So a question
 * never waits for the name service. If a lookup fails, the last addresses stay valid. Thread-safe.
 */
public final class HostAddresses implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HostAddresses.class);
  private static final Pattern NUMERIC = Pattern.compile("[0-9.]+");

  /** Java itself remembers answers of the name service for 30 s. */
  private static final int LOOK_UP_S = 1;

  private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Map<String, List<InetAddress>> known = new ConcurrentHashMap<>();

  /** The names whose last lookup has failed. */
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  private final Collection<Host> hosts;
  private final NameService names;
  private final ScheduledExecutorService thread;
  private final AtomicLong toldNanos = new AtomicLong(System.nanoTime() - SILENT_NANOS);

  /** Looks up the addresses of a name; may block. */
  @FunctionalInterface
  interface NameService {
    InetAddress[] addresses(String name) throws UnknownHostException;
  }

  /** Begins to look up the names of all hosts. */
  public HostAddresses(ClusterConfig config) {
    this(config.liveHosts().values(), InetAddress::getAllByName);
  }

  HostAddresses(Collection<Host> hosts, NameService names) {
    this.hosts = hosts;
    this.names = names;
    thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread created = new Thread(task, "host-addresses");
              created.setDaemon(true);
              return created;
            });
    hosts.stream().map(Host::address).filter(NUMERIC.asMatchPredicate()).forEach(this::lookUp);
    thread.scheduleWithFixedDelay(
        new RepeatedTask(
            "looking up the hosts", () -> hosts.forEach(host -> lookUp(host.address()))),
        0,
        LOOK_UP_S,
        TimeUnit.SECONDS);
  }

  /** Tells whether an address belongs to the cluster. */
  public boolean include(InetAddress address) {
    return address.isLoopbackAddress()
        || hosts.stream()
            .anyMatch(host -> known.getOrDefault(host.address(), List.of()).contains(address));
  }

  /**
   * Tells whether a caller may stay connected to a port for hosts. Logs refused callers, but at
   * most one line a minute.
   */
  public boolean admit(InetAddress address, int port) {
    if (include(address)) {
      return true;
    }
    tell(
        "Port %d is only for the hosts of zoo.cfg: closed a connection from %s. If that is a host, name this address in its server line."
            .formatted(port, address.getHostAddress()));
    return false;
  }

  /** Does the same for a port for clients, which {@code clients.from} may restrict. */
  public boolean admitClient(Settings settings, InetAddress address, InetSocketAddress port) {
    if (settings.isForEverybody(port.getPort())
        || include(address)
        || address.equals(port.getAddress())
        || settings.webProxies().contains(address)) {
      return true;
    }
    tell(
        "Port %d is only for hosts and proxies: closed a connection from %s. To allow it, set clients.from=anywhere in parley.conf."
            .formatted(port.getPort(), address.getHostAddress()));
    return false;
  }

  /** Logs a warning that strangers can cause as often as they like. Logs at most one a minute. */
  public void tell(String line) {
    long now = System.nanoTime();
    long told = toldNanos.get();
    if (now - told >= SILENT_NANOS && toldNanos.compareAndSet(told, now)) {
      log.warn(line);
    }
  }

  private void lookUp(String name) {
    try {
      known.put(name, List.of(names.addresses(name)));
      unknown.remove(name);
    } catch (UnknownHostException e) {
      if (unknown.add(name)) {
        log.warn(
            "The name service does not know {}, which zoo.cfg names; trying again and again", name);
      }
    }
  }

  /** Ends all lookups. */
  @Override
  public void close() {
    thread.shutdownNow();
  }
}
