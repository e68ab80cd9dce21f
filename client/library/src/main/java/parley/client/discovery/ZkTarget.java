package parley.client.discovery;

import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import parley.client.ServerAddress;

/**
 * The parts of a target.
 *
 * @param zooKeepers any of ZooKeeper's servers
 * @param path the parent of the znodes of the services
 */
record ZkTarget(List<ServerAddress> zooKeepers, String path) {
  static final String SCHEME = "zk";
  static final String FRONTENDS = "/parley/services/frontend";

  private static final String EXAMPLE = "zk://host1,host2,host3" + FRONTENDS;
  private static final int ZOOKEEPER_PORT = 2181;
  private static final Pattern HOST = Pattern.compile("[\\w.:-]+");
  private static final Pattern PATH = Pattern.compile("(/(?!\\.{1,2}(/|$))[\\w.~-]+)+");

  ZkTarget {
    zooKeepers = List.copyOf(zooKeepers);
    for (ServerAddress zooKeeper : zooKeepers) {
      if (!HOST.matcher(zooKeeper.host()).matches()) {
        throw new IllegalArgumentException("'" + zooKeeper.host() + "' is not a host name");
      }
    }
    if (path.isEmpty()) {
      throw new IllegalArgumentException("it has no path after ZooKeeper's hosts");
    }
    if (!PATH.matcher(path).matches()) {
      throw new IllegalArgumentException("'" + path + "' is not the path of a znode");
    }
  }

  /**
   * Reads {@code zk:///SERVERS/PATH} or {@code zk://SERVERS/PATH}. The default port is 2181.
   *
   * @throws IllegalArgumentException if the target is wrong; the message is for people
   */
  static ZkTarget parse(URI target) {
    try {
      String servers = target.getAuthority();
      String path = target.getPath();
      if (servers == null) {
        if (FRONTENDS.equals(path)) {
          throw new IllegalArgumentException("it names no ZooKeeper host before the path");
        }
        int end = path == null ? -1 : path.indexOf('/', 1);
        if (end < 0) {
          throw new IllegalArgumentException("it needs both ZooKeeper's hosts and a path");
        }
        servers = path.substring(1, end);
        path = path.substring(end);
      }
      if (target.getRawQuery() != null || target.getRawFragment() != null) {
        throw new IllegalArgumentException("nothing may follow the path");
      }
      return new ZkTarget(ServerAddress.parseList(servers, ZOOKEEPER_PORT), path);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the target '%s' cannot be used: %s; write it like %s"
              .formatted(target, e.getMessage(), EXAMPLE),
          e);
    }
  }

  /** Returns the servers in the form that ZooKeeper's clients expect. */
  String connectString() {
    return zooKeepers.stream().map(ServerAddress::toString).collect(Collectors.joining(","));
  }

  /** Returns the name of the service: the last part of the path. */
  String service() {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
