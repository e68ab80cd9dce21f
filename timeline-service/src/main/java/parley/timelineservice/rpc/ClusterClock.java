package parley.timelineservice.rpc;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import parley.log.EntryCodec;

/**
 * Tells the cluster's time, the median of the hosts' clocks. So one wrong clock changes nothing,
 * however wrong it is. The time is for people, and for the ends of tokens and polls. It orders
 * nothing, and no timeout uses it.
 *
 * <p>For each other clock, this class remembers how far it was last ahead of this process's
 * monotonic clock. Replicas tell each other of all clocks that they know. So a replica that starts
 * while a host is down still agrees with the others. Any thread may call it.
 */
public final class ClusterClock {

  /** One-time codes still work while the time is ahead by this much. */
  private static final long STANDSTILL_MS_MAX = 30_000;

  private final int host;
  private final Set<Integer> hosts;
  private final LongSupplier clockMs;
  private final LongSupplier nanos;

  /** How far each other host's clock is ahead of the monotonic one. */
  private final Map<Integer, Long> aheadMs = new TreeMap<>();

  private long toldMs;

  /**
   * @param host this host
   * @param hosts all hosts
   * @param clockMs this host's clock, in milliseconds since 1970
   * @param nanos the monotonic clock
   */
  public ClusterClock(int host, Set<Integer> hosts, LongSupplier clockMs, LongSupplier nanos) {
    this.host = host;
    this.hosts = Set.copyOf(hosts);
    this.clockMs = clockMs;
    this.nanos = nanos;
  }

  /** Returns what this host's own clock shows. */
  public long localMs() {
    return clockMs.getAsLong();
  }

  /** Returns what each known clock shows now, by host. */
  synchronized Map<Integer, Long> clocks() {
    Map<Integer, Long> clocks = new TreeMap<>();
    long sinceStartMs = sinceStartMs();
    aheadMs.forEach((other, ahead) -> clocks.put(other, ahead + sinceStartMs));
    clocks.put(host, clockMs.getAsLong());
    return clocks;
  }

  /** Notes what another host has told of the clocks. It knows its own clock best. */
  synchronized void heard(int from, Map<Integer, Long> clocks) {
    clocks.forEach((other, ms) -> {
      if (other != host
          && hosts.contains(other)
          && (other == from || !aheadMs.containsKey(other))) {
        aheadMs.put(other, ms - sinceStartMs());
      }
    });
  }

  private long sinceStartMs() {
    return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
  }

  /**
   * Returns the cluster's time, in milliseconds since 1970. Once the clocks of a majority are
   * known, as they are to a primary, it falls only if a majority is more than 30 s behind it. After
   * a smaller step back, it stands still until the clocks have caught up.
   */
  public synchronized long ms() {
    Map<Integer, Long> clocks = clocks();
    long[] sorted = clocks.values().stream().mapToLong(ms -> ms).sorted().toArray();
    int first = 0;
    while (first < sorted.length - 1 && sorted[first] < EntryCodec.EARLIEST_TIME_MS) {
      first++;
    }
    // Take the earlier one of two. From there the time can be corrected without going back.
    long median = sorted[(first + sorted.length - 1) / 2];
    if (clocks.size() <= hosts.size() / 2) {
      return median;
    }
    boolean isMajorityFarBehind = toldMs - sorted[hosts.size() / 2] > STANDSTILL_MS_MAX;
    toldMs = isMajorityFarBehind ? median : Math.max(toldMs, median);
    return toldMs;
  }
}
