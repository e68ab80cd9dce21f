package parley.coordinator.zookeeper;

import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes in ZooKeeper where this process is reached, as long as it lives. It regularly looks for
 * its entries and creates missing ones. An entry is missing after a lost session, or when somebody
 * has deleted it. A lost session may leave an entry with the same content, which is replaced when
 * it expires.
 *
 * <p>Any thread may call it, and no method blocks.
 */
public final class ServiceRegistry {
  private static final Logger log = LoggerFactory.getLogger(ServiceRegistry.class);

  private final ZooKeeperClient client;
  private final Set<ServiceEntry> entries = new LinkedHashSet<>();

  public ServiceRegistry(ZooKeeperClient client) {
    this.client = client;
    client.onConnection(zooKeeperState -> entries.forEach(this::check));
    client.add(
        new CuratorUser() {
          @Override
          public void tick(long nanos, boolean usable) {
            entries.forEach(ServiceRegistry.this::check);
          }
        });
  }

  /**
   * Keeps an entry in ZooKeeper until the client is closed. A second registration changes nothing.
   */
  public void register(ServiceEntry entry) {
    client.execute(() -> {
      entries.add(entry);
      check(entry);
    });
  }

  private void check(ServiceEntry entry) {
    client
        .handle()
        .ifPresent(handle ->
            handle.exists(
                entry.path(),
                false,
                (rc, path, context, stat) -> {
                  if (rc == Code.NONODE.intValue()) {
                    client.execute(() ->
                        client
                            .curator()
                            .ifPresent(curator -> create(curator, entry.path(), entry.json())));
                  } else if (rc == Code.OK.intValue() && stat.getEphemeralOwner() == 0) {
                    // The node of a stranger, which would stay for ever.
                    handle.delete(path, stat.getVersion(), (done, at, why) -> {}, null);
                  }
                },
                null));
  }

  /** Creates an ephemeral node in the background. */
  static void create(CuratorFramework curator, String path, byte[] data) {
    try {
      curator
          .create()
          .creatingParentsIfNeeded()
          .withMode(CreateMode.EPHEMERAL)
          .inBackground((from, event) -> log.debug("{}: {}", path, event))
          .forPath(path, data);
    } catch (Exception e) {
      // The next look at the entry tries again.
      log.warn("{} cannot be registered now: {}", path, e.toString());
    }
  }
}
