package parley.coordinator.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.tls.HostCertificate;
import parley.common.tls.KeyProbe;

/**
 * Finds the hosts that have another cluster key, from the connections that this process opens. All
 * hosts call each other, so both sides notice, and no stranger can cause a report. Thread-safe.
 */
final class KeyMismatches implements HostCertificate.ServerListener {
  private static final Logger log = LoggerFactory.getLogger(KeyMismatches.class);
  private static final Pattern HOST = Pattern.compile("CN=host(\\d{1,3})");

  /** A process calls a missing host at least once a second, so a host silent for longer is down. */
  private static final long REPORTED_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final int self;
  private final LongSupplier nanoTime;
  private final Map<Integer, Long> refusedNanos = new TreeMap<>();

  KeyMismatches(int self, LongSupplier nanoTime) {
    this.self = self;
    this.nanoTime = nanoTime;
  }

  @Override
  public synchronized void onCertificate(List<X509Certificate> chain, boolean isTrusted) {
    Matcher name = HOST.matcher(chain.get(0).getSubjectX500Principal().getName());
    if (!name.matches()) {
      return;
    }
    int host = Integer.parseInt(name.group(1));
    forgetOld();
    if (isTrusted) {
      refusedNanos.remove(host);
    } else if (refusedNanos.put(host, nanoTime.getAsLong()) == null) {
      log.warn("Refusing host {}, because {}.", host, KeyProbe.mismatch(self, List.of(host)));
    }
  }

  synchronized Optional<String> problem() {
    forgetOld();
    return refusedNanos.isEmpty()
        ? Optional.empty()
        : Optional.of(KeyProbe.mismatch(self, refusedNanos.keySet()));
  }

  private void forgetOld() {
    refusedNanos.values().removeIf(nanos -> nanoTime.getAsLong() - nanos > REPORTED_NANOS);
  }
}
