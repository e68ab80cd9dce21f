package parley.common.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line {@code server.N} of {@code zoo.cfg}. It accepts the same lines as ZooKeeper, including the
 * newer form that ends with the port for clients.
 *
 * @param key the key of the line
 * @param host the host in the line
 * @param ports the port for peers and the port for elections, as {@code 2888:3888}
 * @param clientPort the port for ZooKeeper's clients; 0 if the line has none
 */
record ServerLine(String key, Host host, String ports, int clientPort) {
  static final String FORM = "write server.N=ADDRESS:2888:3888.";

  private static final String KEY = "server.";
  private static final int HOST_ID_MAX = 255;
  private static final Pattern VALUE =
      Pattern.compile(
          "(?<address>[a-z0-9._-]+):(?<peers>\\d{1,5}):(?<elections>\\d{1,5})"
              + "(?::\\s*(?<role>participant|observer|)\\s*)?"
              + "(?:;(?:(?<listen>[^;]*):)?(?<clients>\\d{1,5}))?;*",
          Pattern.CASE_INSENSITIVE);

  /**
   * Reads a line of zoo.cfg.
   *
   * @return null if the line is no server line
   */
  static ServerLine read(KeyValueFile file, String key) throws ConfigException {
    Matcher value = VALUE.matcher(file.values().get(key));
    if (!key.startsWith(KEY)) {
      if (value.matches()) {
        // ZooKeeper would ignore the line, and the other hosts would form a cluster without this
        // one.
        throw file.wrong(key, "looks like a host, whose key is server.N; " + FORM);
      }
      return null;
    }
    if (!value.matches()) {
      throw file.wrong(key, "is not a name or IPv4 address with two ports; " + FORM);
    }
    String id = key.substring(KEY.length());
    if (!id.matches("\\d{1,3}") || Integer.parseInt(id) < 1 || Integer.parseInt(id) > HOST_ID_MAX) {
      throw file.wrong(
          key, "has no usable host number; in server.N, N is from 1 to " + HOST_ID_MAX + ".");
    }
    String address = value.group("address");
    String listen = value.group("listen");
    if (listen != null && !listen.equals("0.0.0.0") && !listen.equalsIgnoreCase(address)) {
      throw file.wrong(
          key,
          "lets clients of ZooKeeper connect to another address than the host's; write ;%s without an address."
              .formatted(value.group("clients")));
    }
    int peers = port(file, key, value.group("peers"));
    int elections = port(file, key, value.group("elections"));
    return new ServerLine(
        key,
        new Host(Integer.parseInt(id), address, "observer".equalsIgnoreCase(value.group("role"))),
        peers + ":" + elections,
        value.group("clients") == null ? 0 : port(file, key, value.group("clients")));
  }

  private static int port(KeyValueFile file, String key, String digits) throws ConfigException {
    int port = Integer.parseInt(digits);
    if (port < 1 || port > 65_535) {
      throw file.wrong(key, "has no usable port " + port + "; " + FORM);
    }
    return port;
  }

  /** Returns the value of the line in the older form, without the port for clients. */
  String value() {
    return host.address() + ":" + ports + (host.observes() ? ":observer" : "");
  }
}
