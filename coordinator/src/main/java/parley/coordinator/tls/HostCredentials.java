package parley.coordinator.tls;

import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.host.RepeatedTask;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;

/**
 * The TLS credentials of one process, which follow the key files while it runs.
 *
 * <ol>
 *   <li>When {@code cluster-next.p12} appears, the process accepts both keys. Connections stay
 *       open.
 *   <li>When that file replaces {@code cluster.p12}, the process refuses the old key. It closes all
 *       connections that it opened or accepted before, and its peers reconnect.
 * </ol>
 *
 * <p>A missing, damaged or unrelated file never changes a running process. Thread-safe.
 */
public final class HostCredentials implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HostCredentials.class);
  private static final int REFRESH_MS = 250;

  private final Path conf;
  private final Host host;
  private final KeyMismatches mismatches;
  private final GrpcTls grpc = new GrpcTls(this::certificate);
  private final SocketTls sockets = new SocketTls(this::certificate);
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(HostCredentials::newThread);
  private volatile Keys keys;

  /** The attributes of the files when they were last read. Only {@link #refresh} uses it. */
  private List<Map<String, Object>> seen = List.of();

  private record Keys(ClusterKey key, Optional<ClusterKey> next, HostCertificate certificate) {}

  HostCredentials(Path conf, Host host, ClusterKey key, LongSupplier nanoTime) {
    this.conf = conf;
    this.host = host;
    this.mismatches = new KeyMismatches(host.id(), nanoTime);
    this.keys = sign(key, readNext(key, Optional.empty()));
  }

  /**
   * Reads the key of a configuration folder, and starts a thread that follows it.
   *
   * @return empty if the cluster has no key
   * @throws ConfigException if {@code cluster.p12} cannot be used
   */
  public static Optional<HostCredentials> follow(Path conf, Host host) throws ConfigException {
    return ClusterKey.of(conf)
        .map(key -> new HostCredentials(conf, host, key, System::nanoTime).start());
  }

  /** Returns the credentials of a gRPC server that only hosts may call. */
  public ServerCredentials forServer() {
    return grpc.forServer();
  }

  /** Returns the credentials of channels to it. They must use {@link HostCertificate#name}. */
  public ChannelCredentials forChannels() {
    return grpc.forChannels();
  }

  /** Returns a context whose socket factory serves both ends of ZooKeeper's connections. */
  public SSLContext forSockets() {
    return sockets.context();
  }

  /** Returns the keys that this process accepts now: one, or two while the key changes. */
  public List<ClusterKey> acceptedKeys() {
    Keys present = keys;
    return Stream.concat(Stream.of(present.key()), present.next().stream()).toList();
  }

  /** Names the hosts that have another key, in one line for operators. */
  public Optional<String> mismatch() {
    return mismatches.problem();
  }

  /** Reminds operators, in one line, while this process accepts two keys. */
  public Optional<String> unfinishedChange() {
    return keys.next()
        .map(next -> "it still accepts the old cluster key: finish with parley certs --switch");
  }

  /** Stops following the files. Connections stay open. */
  @Override
  public void close() {
    thread.shutdown();
  }

  private HostCredentials start() {
    thread.scheduleWithFixedDelay(
        new RepeatedTask("reading the cluster key", this::refresh),
        REFRESH_MS,
        REFRESH_MS,
        TimeUnit.MILLISECONDS);
    return this;
  }

  /** Applies changes of the files. One thread at a time may call it. */
  void refresh() {
    List<Map<String, Object>> attributes = attributes();
    if (!attributes.equals(seen)) {
      Keys found = read();
      // A switch between the reads of the two files would hide the new key.
      if (attributes.equals(attributes())) {
        seen = attributes;
        adopt(found);
      }
    }
    // Each time, because a connection may have been opening while the keys changed.
    grpc.closeOutdated();
    sockets.closeOutdated();
  }

  private Keys read() {
    ClusterKey key = readKey();
    boolean isSameKey = key.isSameAs(keys.key());
    Optional<ClusterKey> next = readNext(key, isSameKey ? keys.next() : Optional.empty());
    boolean isSameNext =
        next.map(found -> keys.next().filter(found::isSameAs).isPresent())
            .orElse(keys.next().isEmpty());
    return isSameKey && isSameNext ? keys : sign(key, next);
  }

  private ClusterKey readKey() {
    ClusterKey used = keys.key();
    try {
      ClusterKey found = ClusterKey.of(conf).orElse(used);
      if (found.isSameAs(used) || found.succeeds(used)) {
        return found;
      }
      log.warn("{} has an unrelated key, which takes effect at a restart.", ClusterKey.file(conf));
    } catch (ConfigException e) {
      log.warn("Keeping the cluster key in use. {}", e.getMessage());
    }
    return used;
  }

  /** A file that is just being copied again must not take the new key away. */
  private Optional<ClusterKey> readNext(ClusterKey key, Optional<ClusterKey> ifUnusable) {
    try {
      return key.next(conf);
    } catch (ConfigException e) {
      log.warn("Ignoring {}", e.getMessage());
      return ifUnusable;
    }
  }

  private Keys sign(ClusterKey key, Optional<ClusterKey> next) {
    HostCertificate signed =
        next.map(it -> key.signWith(it, host.name())).orElseGet(() -> key.sign(host.name()));
    return new Keys(key, next, signed.reportingTo(mismatches));
  }

  private void adopt(Keys found) {
    if (!found.equals(keys)) {
      keys = found;
      log.info(
          found.next().isPresent()
              ? "Accepting the keys in cluster.p12 and cluster-next.p12."
              : "Accepting only the key in cluster.p12, and closing earlier connections.");
    }
  }

  HostCertificate certificate() {
    return keys.certificate();
  }

  private List<Map<String, Object>> attributes() {
    return Stream.of(ClusterKey.file(conf), ClusterKey.nextFile(conf))
        .map(HostCredentials::attributes)
        .toList();
  }

  private static Map<String, Object> attributes(Path file) {
    try {
      return Files.readAttributes(file, "unix:ino,size,ctime,mode,uid");
    } catch (IOException missing) {
      return Map.of();
    }
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "cluster-key");
    thread.setDaemon(true);
    return thread;
  }
}
