package parley.common.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import parley.common.config.Host;

/**
 * Finds out which cluster key running hosts use, by a TLS handshake with their timeline services.
 * It works with hosts of any release, and a host cannot claim a key that it does not have.
 */
public final class KeyProbe {
  private static final int TIMEOUTS_MAX = 6;

  /** How a host's keys relate to a given key. */
  public enum Result {
    /** It accepts this key alone. */
    SAME,
    /** It accepts this key and its predecessor. */
    ALSO_PREVIOUS,
    /** It accepts this key and a successor. */
    ALSO_NEXT,
    /** It does not have this key, but another one. */
    OTHER,
    /** It completes no handshake: it is down, unreachable, or has no key. */
    SILENT
  }

  private KeyProbe() {}

  /**
   * Asks the hosts concurrently, and blocks until all have answered or timed out.
   *
   * @param port that of the timeline services
   * @param timeout how long a host may be silent. The whole call may take a few times as long, so
   *     that this JVM's first, slow handshake does not count against the host
   * @return a result for each host's id
   */
  public static SortedMap<Integer, Result> ask(
      Collection<Host> hosts, int port, ClusterKey key, Duration timeout) {
    HostCertificate own = key.sign("operator");
    Map<Integer, CompletableFuture<Result>> pending = new TreeMap<>();
    for (Host host : hosts) {
      pending.put(
          host.id(),
          CompletableFuture.supplyAsync(() -> ask(host, port, own, timeout), KeyProbe::startThread)
              .completeOnTimeout(
                  Result.SILENT, TIMEOUTS_MAX * timeout.toMillis(), TimeUnit.MILLISECONDS));
    }
    SortedMap<Integer, Result> results = new TreeMap<>();
    pending.forEach((host, result) -> results.put(host, result.join()));
    return results;
  }

  /** Tells operators, in one line, that a host and some others refuse each other's keys. */
  public static String mismatch(int host, Collection<Integer> others) {
    return "the cluster keys differ: host %d has another cluster.p12 than %s. Copy the file that most hosts have to the others, and restart those. Never copy it to a stolen machine: use parley replace"
        .formatted(host, names(others));
  }

  /** Returns host ids as words: "host 1 and host 3". */
  public static String names(Collection<Integer> hosts) {
    return hosts.stream().map(id -> "host " + id).collect(Collectors.joining(" and "));
  }

  private static Result ask(Host host, int port, HostCertificate own, Duration timeout) {
    AtomicReference<Result> shown = new AtomicReference<>(Result.SILENT);
    HostCertificate watching =
        own.reportingTo(
            (chain, isTrusted) -> shown.set(isTrusted ? classify(chain, own) : Result.OTHER));
    try (Socket plain = new Socket(Proxy.NO_PROXY)) {
      plain.connect(new InetSocketAddress(host.address(), port), (int) timeout.toMillis());
      plain.setSoTimeout((int) timeout.toMillis());
      try (SSLSocket tls =
          (SSLSocket)
              watching
                  .forSockets()
                  .getSocketFactory()
                  .createSocket(plain, Certificate.NAME, port, true)) {
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        tls.setSSLParameters(parameters);
        tls.startHandshake();
        return shown.get();
      }
    } catch (IOException e) {
      // Only a complete handshake proves that the host owns the certificate.
      return shown.get() == Result.OTHER ? Result.OTHER : Result.SILENT;
    }
  }

  /** A host with two keys presents a certificate of the newer one, and the cross-certificate. */
  private static Result classify(List<X509Certificate> chain, HostCertificate own) {
    if (chain.size() == 1) {
      return Result.SAME;
    }
    return chain.get(0).getIssuerX500Principal().equals(own.certificate().getIssuerX500Principal())
        ? Result.ALSO_PREVIOUS
        : Result.ALSO_NEXT;
  }

  private static void startThread(Runnable task) {
    Thread thread = new Thread(task, "key-probe");
    thread.setDaemon(true);
    thread.start();
  }
}
