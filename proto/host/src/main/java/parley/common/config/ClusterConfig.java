package parley.common.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The configuration of a cluster, as every service reads it from a folder. {@code zoo.cfg} names
 * the hosts, and no other file does. {@code parley.conf} has the settings.
 *
 * <p>Thread-safe. Only {@link #adoptHosts} changes it: a running host follows addresses and
 * observers, but never voters or settings.
 */
public final class ClusterConfig {
  /** The advice for an operator whose zoo.cfg names other voters than the cluster has. */
  public static final String VOTERS_ARE_FIXED =
      "the number of voters changes only by backup and restore (see maintenance.md), and the line"
          + " of any further host must end with :observer";

  private static final String CLIENT_PORT = "clientPort";
  private static final String ZOO_CFG = "zoo.cfg";
  private static final String SETTINGS = "parley.conf";
  private static final String PUBLIC_SETTINGS = "public.conf";

  /** The name of the cluster key in the configuration folder. */
  public static final String KEY_FILE = "cluster.p12";

  /**
   * The properties that ZooKeeper uses if zoo.cfg has no others. With them, it notices within 2 s
   * that a host is gone.
   */
  private static final Map<String, Integer> ZOOKEEPER_DEFAULTS = zooKeeperDefaults();

  private final Path folder;
  private final int clientPort;
  private final Settings settings;
  private volatile SortedMap<Integer, Host> hosts;
  private volatile Map<String, String> zooKeeper;

  private ClusterConfig(
      Path folder,
      SortedMap<Integer, Host> hosts,
      int clientPort,
      Map<String, String> zooKeeper,
      Settings settings) {
    this.folder = folder;
    this.hosts = Collections.unmodifiableSortedMap(hosts);
    this.clientPort = clientPort;
    this.zooKeeper = Collections.unmodifiableMap(zooKeeper);
    this.settings = settings;
  }

  /**
   * Reads {@code zoo.cfg} and, if it exists, {@code parley.conf}.
   *
   * @throws ConfigException if the folder or zoo.cfg is missing, or if a line can't be used
   */
  public static ClusterConfig load(Path confDir) throws ConfigException {
    return read(confDir, confDir.resolve(ZOO_CFG), confDir.resolve(SETTINGS));
  }

  /**
   * Reads this folder again, with another file in place of zoo.cfg.
   *
   * @throws ConfigException as {@link #load} does
   */
  public ClusterConfig withHostsOf(Path file) throws ConfigException {
    return read(folder, file, folder.resolve(SETTINGS));
  }

  /**
   * Reads the configuration for a command that only connects to the hosts. If this user may not
   * read {@code parley.conf}, the ports come from {@link #publishPorts}, and other settings have
   * their defaults.
   *
   * @throws ConfigException as {@link #load} does
   */
  public static ClusterConfig loadForClient(Path confDir) throws ConfigException {
    Path published = confDir.resolve(PUBLIC_SETTINGS);
    return !Files.isReadable(confDir.resolve(SETTINGS))
            && Files.exists(published, LinkOption.NOFOLLOW_LINKS)
        ? read(confDir, confDir.resolve(ZOO_CFG), published)
        : load(confDir);
  }

  /**
   * Writes the ports to {@code public.conf} for all users, if the folder has that file or link, or
   * if they cannot read {@code parley.conf}.
   */
  public void publishPorts() throws IOException {
    Path published = folder.resolve(PUBLIC_SETTINGS);
    boolean isNeeded =
        Files.exists(parleyConf())
            && !Files.getPosixFilePermissions(parleyConf())
                .contains(PosixFilePermission.OTHERS_READ);
    if (Files.exists(published, LinkOption.NOFOLLOW_LINKS)
        || (isNeeded && Files.isWritable(folder))) {
      Files.writeString(
          published,
          "# Written at each start. Edit parley.conf instead.\n" + settings.publicLines());
      Files.setPosixFilePermissions(published, PosixFilePermissions.fromString("rw-r--r--"));
    }
  }

  private static ClusterConfig read(Path confDir, Path zooCfg, Path parleyConf)
      throws ConfigException {
    if (!Files.isDirectory(confDir)) {
      throw new ConfigException(
          confDir + ": no such folder; pass --conf DIR, a folder with a zoo.cfg in it.");
    }
    if (!Files.isRegularFile(zooCfg)) {
      throw new ConfigException(
          zooCfg + ": no such file; pass --conf DIR, a folder with a zoo.cfg in it.");
    }

    Settings settings =
        Settings.read(
            Files.exists(parleyConf)
                ? KeyValueFile.read(parleyConf)
                : KeyValueFile.empty(parleyConf));
    KeyValueFile file = KeyValueFile.read(zooCfg);
    Map<String, String> zooKeeper = new TreeMap<>(file.values());
    for (Map.Entry<String, Integer> entry : ZOOKEEPER_DEFAULTS.entrySet()) {
      String key = entry.getKey();
      int max = key.equals(CLIENT_PORT) ? 65_535 : 3_600_000;
      zooKeeper.put(key, Long.toString(file.number(key, entry.getValue(), 1, max)));
    }
    SortedMap<Integer, ServerLine> servers = servers(file);
    SortedMap<Integer, Host> hosts = new TreeMap<>();
    for (ServerLine server : servers.values()) {
      hosts.put(server.host().id(), server.host());
      zooKeeper.remove(server.key());
      zooKeeper.put("server." + server.host().id(), server.value());
    }
    int clientPort = clientPort(file, servers.values());
    zooKeeper.put(CLIENT_PORT, Integer.toString(clientPort));
    refuseSessionOutsideBounds(zooCfg, zooKeeper, settings);
    settings.service().refuseConflicts(parleyConf, hosts.values());
    return new ClusterConfig(confDir, hosts, clientPort, zooKeeper, settings);
  }

  /**
   * Returns the configuration for a command whose user may leave out the folder.
   *
   * @param confDir the folder for {@link #load}; null for the hosts that {@code make run} starts on
   *     this machine
   */
  public static ClusterConfig loadOrLocal(Path confDir) throws ConfigException {
    if (confDir != null) {
      return load(confDir);
    }
    SortedMap<Integer, Host> hosts = new TreeMap<>();
    for (int id = 1; id <= 3; id++) {
      hosts.put(id, new Host(id, "127.0.0." + id));
    }
    Map<String, String> zooKeeper = new TreeMap<>();
    ZOOKEEPER_DEFAULTS.forEach((key, value) -> zooKeeper.put(key, value.toString()));
    int clientPort = ZOOKEEPER_DEFAULTS.get(CLIENT_PORT);
    Path folder = Path.of("zk-conf", "local");
    return new ClusterConfig(folder, hosts, clientPort, zooKeeper, Settings.defaults());
  }

  /** Returns the folder of this configuration. */
  public Path folder() {
    return folder;
  }

  /** Returns the present hosts by id, in ascending order. The result never changes. */
  public SortedMap<Integer, Host> hosts() {
    return hosts;
  }

  /**
   * Returns a read-only view of {@link #hosts} that follows {@link #adoptHosts}. An iteration sees
   * one state, but two calls may see different ones.
   */
  public Map<Integer, Host> liveHosts() {
    return new AbstractMap<>() {
      @Override
      public Set<Map.Entry<Integer, Host>> entrySet() {
        return hosts.entrySet();
      }
    };
  }

  /**
   * Takes over the server lines of a newer configuration, and nothing else.
   *
   * @param self the running host
   * @throws ConfigException if the voters or that host's own line differ; nothing changes then
   */
  public synchronized void adoptHosts(ClusterConfig next, int self) throws ConfigException {
    if (!next.voters().equals(voters())) {
      throw new ConfigException(
          "%s: the voters are %s instead of %s; %s."
              .formatted(zooCfg(), next.voters(), voters(), VOTERS_ARE_FIXED));
    }
    if (!serverLine(self).equals(next.serverLine(self))) {
      throw new ConfigException(
          "%s: the line of host %d itself has changed, which needs a restart of that host."
              .formatted(zooCfg(), self));
    }
    Map<String, String> properties = new TreeMap<>(zooKeeper);
    hosts.keySet().forEach(id -> properties.remove("server." + id));
    next.hosts.keySet().forEach(id -> properties.put("server." + id, next.serverLine(id)));
    zooKeeper = Collections.unmodifiableMap(properties);
    hosts = next.hosts;
  }

  /** Returns a host's line, such as {@code 10.0.0.4:2888:3888:observer}; empty if it has none. */
  public String serverLine(int id) {
    return zooKeeper.getOrDefault("server." + id, "");
  }

  /** Returns all hosts in one line. Equal results mean equal numbers, addresses and roles. */
  public String describeHosts() {
    return hosts.values().stream()
        .map(host -> host.id() + "=" + host.address() + (host.observes() ? " (observer)" : ""))
        .collect(Collectors.joining(", "));
  }

  /** Tells whether zoo.cfg still has only the example addresses with which it is shipped. */
  public boolean isExample() {
    return hosts.values().stream().allMatch(Host::isExample);
  }

  /** Returns the ids of the hosts that vote. */
  public SortedSet<Integer> voters() {
    return ids(host -> !host.observes());
  }

  /** Returns the ids of the hosts that do not vote. */
  public SortedSet<Integer> observers() {
    return ids(Host::observes);
  }

  private SortedSet<Integer> ids(Predicate<Host> which) {
    return hosts.values().stream()
        .filter(which)
        .map(Host::id)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the host with an id.
   *
   * @throws ConfigException if zoo.cfg has no such host
   */
  public Host host(int id) throws ConfigException {
    Host host = hosts.get(id);
    if (host == null) {
      throw new ConfigException(
          "%s: no host %d; pass one of its hosts: --host %s, or add a line server.%d=ADDRESS:2888:3888."
              .formatted(zooCfg(), id, ids(hosts.values()), id));
    }
    return host;
  }

  /**
   * Returns the host that is this machine, by the addresses of its network interfaces. Looks up
   * names, so it may wait for the name service.
   *
   * @throws ConfigException if no host is this machine, or if more than one is
   */
  public Host localHost() throws ConfigException {
    return localHost(ClusterConfig::isOwn);
  }

  Host localHost(Predicate<InetAddress> own) throws ConfigException {
    List<Host> here = new ArrayList<>();
    List<String> unknown = new ArrayList<>();
    for (Host host : hosts.values()) {
      try {
        for (InetAddress address : InetAddress.getAllByName(host.address())) {
          if (own.test(address)) {
            here.add(host);
            break;
          }
        }
      } catch (UnknownHostException e) {
        unknown.add(host.address());
      }
    }
    if (here.size() == 1) {
      return here.get(0);
    }
    if (here.isEmpty()) {
      throw new ConfigException(
          "%s: none of its hosts (%s) has an address of this machine%s; correct the server lines or pass --host N."
              .formatted(
                  zooCfg(),
                  hosts.values().stream().map(Host::address).collect(Collectors.joining(", ")),
                  unknown.isEmpty()
                      ? ""
                      : ", and these names cannot be resolved: " + String.join(", ", unknown)));
    }
    throw new ConfigException(
        "%s: hosts %s all have addresses of this machine; say which one to use: --host N."
            .formatted(zooCfg(), ids(here)));
  }

  /**
   * Returns all peers of the ensemble for ZooKeeper's clients: {@code address:2181,address:2181,…}.
   */
  public String zooKeeperConnectString() {
    return hosts.values().stream()
        .map(host -> host.at(clientPort))
        .collect(Collectors.joining(","));
  }

  /** Returns the port at which each peer serves ZooKeeper's clients. */
  public int zooKeeperClientPort() {
    return clientPort;
  }

  /** Returns all properties of zoo.cfg and Parley's defaults for missing ones, sorted by key. */
  public Map<String, String> zooKeeperProperties() {
    return zooKeeper;
  }

  /** Returns the settings of parley.conf, with defaults for missing ones. */
  public Settings settings() {
    return settings;
  }

  /** Returns the path of zoo.cfg. */
  public Path zooCfg() {
    return folder.resolve(ZOO_CFG);
  }

  /** Returns the path of parley.conf, which need not exist. */
  public Path parleyConf() {
    return folder.resolve(SETTINGS);
  }

  private static Map<String, Integer> zooKeeperDefaults() {
    Map<String, Integer> defaults = new LinkedHashMap<>();
    defaults.put(CLIENT_PORT, 2181);
    defaults.put("tickTime", 200);
    defaults.put("initLimit", 25);
    defaults.put("syncLimit", 6);
    defaults.put("minSessionTimeout", 500);
    defaults.put("maxSessionTimeout", 60_000);
    return defaults;
  }

  private static SortedMap<Integer, ServerLine> servers(KeyValueFile file) throws ConfigException {
    if (file.values().containsKey("dynamicConfigFile")) {
      throw file.wrong(
          "dynamicConfigFile", "is not read; write the server lines of that file here instead.");
    }
    SortedMap<Integer, ServerLine> servers = new TreeMap<>();
    for (String key : file.values().keySet()) {
      ServerLine server = ServerLine.read(file, key);
      if (server == null) {
        continue;
      }
      Host host = server.host();
      for (ServerLine other : servers.values()) {
        if (other.host().address().equalsIgnoreCase(host.address())) {
          throw file.wrong(
              key,
              "has the address of server.%d; give each host its own address."
                  .formatted(other.host().id()));
        }
      }
      if (servers.putIfAbsent(host.id(), server) != null) {
        throw file.wrong(key, "names host %d again; keep one of the lines.".formatted(host.id()));
      }
    }
    if (servers.values().stream().allMatch(server -> server.host().observes())) {
      throw new ConfigException(
          file.path() + ": names no hosts that vote; for each of them " + ServerLine.FORM);
    }
    return servers;
  }

  /**
   * Returns the port for ZooKeeper's clients. It is the same for all hosts. Each server line may
   * repeat it.
   */
  private static int clientPort(KeyValueFile file, Iterable<ServerLine> servers)
      throws ConfigException {
    int port = (int) file.number(CLIENT_PORT, 0, 1, 65_535);
    for (ServerLine server : servers) {
      if (port != 0 && server.clientPort() != 0 && server.clientPort() != port) {
        throw file.wrong(
            server.key(),
            "has another port for clients than %d, which is given elsewhere in the file; give all hosts the same."
                .formatted(port));
      }
      port = Math.max(port, server.clientPort());
    }
    return port == 0 ? ZOOKEEPER_DEFAULTS.get(CLIENT_PORT) : port;
  }

  private static void refuseSessionOutsideBounds(
      Path zooCfg, Map<String, String> zooKeeper, Settings settings) throws ConfigException {
    int min = Integer.parseInt(zooKeeper.get("minSessionTimeout"));
    int max = Integer.parseInt(zooKeeper.get("maxSessionTimeout"));
    int session = settings.zooKeeperSessionMs();
    if (session < min || session > max) {
      throw new ConfigException(
          "%s: minSessionTimeout=%d and maxSessionTimeout=%d must enclose zookeeper.session.ms=%d of parley.conf; change one of them."
              .formatted(zooCfg, min, max, session));
    }
  }

  /**
   * Tells whether an address belongs to this machine. This includes all loopback addresses,
   * although only the first belongs to a network interface.
   */
  public static boolean isOwn(InetAddress address) {
    try {
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }

  private static String ids(Iterable<Host> hosts) {
    List<String> ids = new ArrayList<>();
    hosts.forEach(host -> ids.add(Integer.toString(host.id())));
    return String.join(", ", ids);
  }
}
