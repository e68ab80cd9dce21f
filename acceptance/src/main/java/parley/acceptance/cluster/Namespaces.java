package parley.acceptance.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The network of a {@link Laboratory}, made of network namespaces: one for its clients, which has
 * the bridge, and one per host, whose {@code eth0} ends there as {@code hostN}. The fourth is a
 * spare machine.
 *
 * @param name what all their names begin with
 */
record Namespaces(String name) implements Network {
  /** By which a JVM knows that it is in a clients' namespace, and in whose. */
  static final String PROPERTY = "parley.lab.namespaces";

  static final String SUBNET = "10.77.0.";
  private static final int CLIENTS_NUMBER = 100;

  /** Those in whose clients' namespace this JVM was started, if it was. */
  static Optional<Namespaces> ofThisProcess() {
    return Optional.ofNullable(System.getProperty(PROPERTY)).map(Namespaces::new);
  }

  String clients() {
    return name + "c";
  }

  String host(int host) {
    return name + "h" + host;
  }

  List<String> all() {
    return List.of(clients(), host(1), host(2), host(3), host(4));
  }

  /** The clients' end of a host's cable. */
  String port(int host) {
    return "host" + host;
  }

  @Override
  public String address(int host) {
    return SUBNET + host;
  }

  @Override
  public List<String> onHost(int host, List<String> command) {
    return Stream.concat(Stream.of("ip", "netns", "exec", host(host)), command.stream()).toList();
  }

  @Override
  public Optional<Wires> wires() {
    return Optional.of(new Wires(this));
  }

  @Override
  public void close() {
    new Wires(this).healAll();
  }

  String clientsAddress() {
    return SUBNET + CLIENTS_NUMBER;
  }
}
