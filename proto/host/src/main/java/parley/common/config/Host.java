package parley.common.config;

import java.net.InetSocketAddress;

/**
 * One machine of the cluster, from a {@code server.N} line of {@code zoo.cfg}.
 *
 * @param id the N of the line, 1 to 255
 * @param address the name or IPv4 address by which hosts and clients reach it
 * @param observes whether it copies the log and serves users, but does not vote
 */
public record Host(int id, String address, boolean observes) {
  /** Creates a host that votes. */
  public Host(int id, String address) {
    this(id, address, false);
  }

  /** Returns {@code address:port}. */
  public String at(int port) {
    return address + ":" + port;
  }

  /**
   * Returns the address at which this host listens for HTTPS. It is any address of the machine,
   * because users may reach it by another one than the hosts do. On a loopback address, it is only
   * that one, because several hosts may share the machine.
   */
  public InetSocketAddress forEverybody(int port) {
    InetSocketAddress own = new InetSocketAddress(address, port);
    return own.isUnresolved() || own.getAddress().isLoopbackAddress()
        ? own
        : new InetSocketAddress(port);
  }

  /** Returns the name of this host in folders, znodes, logs and messages. */
  public String name() {
    return "host" + id;
  }

  /** Tells whether the address is only for documentation (RFC 5737), as in the shipped zoo.cfg. */
  public boolean isExample() {
    return address.startsWith("192.0.2.");
  }
}
