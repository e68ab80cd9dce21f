package parley.coordinator.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes and watches which frontends serve, and which of them is the holder. The first to create
 * the holder's ephemeral node wins. A latch would not do: its queue forms anew after a ZooKeeper
 * outage, which would move the address.
 *
 * <p>Any thread may call it, and no method blocks.
 */
public final class HolderElection {
  private static final Logger log = LoggerFactory.getLogger(HolderElection.class);
  private static final String ROOT = "/parley/availability";
  private static final String HOLDER = ROOT + "/holder";
  private static final String SERVING = ROOT + "/serving";

  /**
   * What ZooKeeper last said, which may be stale. Hosts have names such as {@code host2}.
   *
   * @param holder empty if there is none
   * @param isOwn whether this process's present session made the claim
   */
  public record View(String holder, boolean isOwn, Set<String> serving) {}

  private final ZooKeeperClient client;
  private final String host;
  private final Watcher watcher = event -> refresh();
  private volatile Optional<View> view = Optional.empty();
  private volatile boolean serves;
  private volatile boolean claims;

  /** Only watches, until {@link #publish} is called for the host of this name. */
  public HolderElection(ZooKeeperClient client, String host) {
    this.client = client;
    this.host = host;
    client.onConnection(state -> {
      view = Optional.empty();
      watch();
    });
    client.add(
        new CuratorUser() {
          @Override
          public void tick(long nanos, boolean usable) {
            watch();
          }
        });
  }

  /** Returns the latest view; empty while ZooKeeper is unreachable. */
  public Optional<View> view() {
    return client.connection() == ZooKeeperState.CONNECTED ? view : Optional.empty();
  }

  /** Sets whether this host serves, and whether it claims the holder's node when that is vacant. */
  public synchronized void publish(boolean serves, boolean claims) {
    if (this.serves != serves || this.claims != claims) {
      this.serves = serves;
      this.claims = claims;
      refresh();
    }
  }

  private void watch() {
    client
        .handle()
        .ifPresent(handle ->
            handle.addWatch(
                ROOT,
                watcher,
                AddWatchMode.PERSISTENT_RECURSIVE,
                (rc, path, context) -> refresh(),
                null));
  }

  private void refresh() {
    client.execute(() -> client.handle().ifPresent(this::read));
  }

  private void read(ZooKeeper handle) {
    handle.multi(
        List.of(Op.getData(HOLDER), Op.getData(SERVING + "/" + host), Op.getChildren(SERVING)),
        (rc, path, context, results) -> {
          if (results == null) {
            log.debug("{} cannot be read now: {}", ROOT, Code.get(rc));
          } else {
            client.execute(() -> onRead(handle, results.get(0), results.get(1), results.get(2)));
          }
        },
        null);
  }

  private void onRead(ZooKeeper handle, OpResult holder, OpResult entry, OpResult serving) {
    view =
        Optional.of(
            new View(
                holder instanceof OpResult.GetDataResult node && node.getData() != null
                    ? new String(node.getData(), UTF_8)
                    : "",
                isOwnedBy(handle.getSessionId(), holder),
                serving instanceof OpResult.GetChildrenResult nodes
                    ? Set.copyOf(nodes.getChildren())
                    : Set.of()));
    reconcile(handle, SERVING + "/" + host, entry, serves);
    reconcile(handle, HOLDER, holder, claims);
  }

  private static boolean isOwnedBy(long session, OpResult read) {
    return read instanceof OpResult.GetDataResult node
        && node.getStat().getEphemeralOwner() == session;
  }

  /** The next tick repeats a change that fails. A node without a session would never expire. */
  private void reconcile(ZooKeeper handle, String path, OpResult read, boolean wanted) {
    if (isOwnedBy(0, read) || (!wanted && isOwnedBy(handle.getSessionId(), read))) {
      handle.delete(path, -1, (rc, at, context) -> log.debug("{}: {}", at, Code.get(rc)), null);
    } else if (wanted && read instanceof OpResult.ErrorResult) {
      client
          .curator()
          .ifPresent(curator -> ServiceRegistry.create(curator, path, host.getBytes(UTF_8)));
    }
  }
}
