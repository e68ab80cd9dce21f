package parley.acceptance.online;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import parley.acceptance.cluster.LocalCluster;
import parley.client.ServerAddress;

/** Decides which frontend a client's connection reaches. Thread-safe. */
public final class Frontends {
  /** About what clients wait for a real {@code service.address} after a frontend is killed. */
  private static final long MOVE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LocalCluster hosts;
  private final boolean shareAddress;
  private volatile boolean hasCrowdAddresses;
  private int formerHolder = 1;
  private int holder = 1;
  private long movedNanos = System.nanoTime();

  private Frontends(LocalCluster hosts, boolean shareAddress) {
    this.hosts = hosts;
    this.shareAddress = shareAddress;
  }

  /** Lets clients choose among the hosts. */
  public static Frontends separate(LocalCluster hosts) {
    return new Frontends(hosts, false);
  }

  /** Models a service address, which leads all clients to one host at a time, first to host 1. */
  public static Frontends atOneAddress(LocalCluster hosts) {
    return new Frontends(hosts, true);
  }

  /** Notes that a frontend was killed. If its host held the address, the next host takes it. */
  public synchronized void killed(int host) {
    if (host == holder) {
      formerHolder = holder;
      holder = holder % LocalCluster.COUNT + 1;
      movedNanos = System.nanoTime() + MOVE_NANOS;
    }
  }

  /** Returns the host that a client reaches when it tries the chosen one. */
  synchronized int reach(int chosen) {
    if (!shareAddress) {
      return chosen;
    }
    return System.nanoTime() - movedNanos < 0 ? formerHolder : holder;
  }

  boolean shareAddress() {
    return shareAddress;
  }

  /**
   * Gives each client an address of its own, although the hosts are in network namespaces.
   *
   * @throws IOException also if they are not, for want of root
   */
  public void connectCrowd() throws IOException, InterruptedException {
    hosts
        .wires()
        .orElseThrow(() -> new IOException("only root can create network namespaces"))
        .connectCrowd();
    hasCrowdAddresses = true;
  }

  boolean hasCrowdAddresses() {
    return hasCrowdAddresses;
  }

  ServerAddress web(int host) {
    return hosts.web(host);
  }
}
