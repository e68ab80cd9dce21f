package parley.acceptance.online;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import parley.acceptance.cluster.LocalCluster;

/** The failover rules of the web UI's {@code transport/hosts.js}, for one tab. Thread-safe. */
final class HostOrder {
  static final int ANSWER_S = 8;
  static final int LATE_MS = 1_000;

  private final List<Integer> hosts = new ArrayList<>();
  private final Random random;

  /** Begins with the host that served the page. The others follow in a random order. */
  HostOrder(int origin, long seed) {
    // Random's first values hardly differ between consecutive seeds.
    random = new Random(new SplittableRandom(seed).nextLong());
    IntStream.rangeClosed(1, LocalCluster.COUNT).filter(host -> host != origin).forEach(hosts::add);
    Collections.shuffle(hosts, random);
    hosts.add(0, origin);
  }

  synchronized int current() {
    return hosts.get(0);
  }

  /** Returns the hosts besides this one, in the order in which the tab would try them. */
  synchronized List<Integer> others(int host) {
    return hosts.stream().filter(other -> other != host).toList();
  }

  /** Switches to the next host, unless another call has done so already. */
  synchronized void leave(int host) {
    if (host == current()) {
      Collections.rotate(hosts, -1);
    }
  }

  synchronized void prefer(int host) {
    hosts.remove(Integer.valueOf(host));
    hosts.add(0, host);
  }

  /** Draws the pause after a failed attempt. Attempts are numbered from 0. */
  long pauseMs(int attempt) {
    double ms = Math.min(15_000, 100 * Math.pow(2, Math.max(0, attempt - LocalCluster.COUNT + 1)));
    return (long) (ms * (0.5 + random.nextDouble()));
  }
}
