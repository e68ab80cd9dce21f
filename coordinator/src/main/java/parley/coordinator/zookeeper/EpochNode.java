package parley.coordinator.zookeeper;

import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.KeeperException.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells operators which host became primary last, as JSON at {@code /parley/epoch}. No program
 * reads it, so nothing guarantees that it is right. After trouble with ZooKeeper it may name an
 * earlier primary until the next election.
 *
 * <p>Any thread may call it, and no method blocks.
 */
public final class EpochNode {
  static final String PATH = "/parley/epoch";
  private static final Logger log = LoggerFactory.getLogger(EpochNode.class);

  private final ZooKeeperClient client;

  /** The text that is not written yet; empty if there is none. */
  private String unwritten = "";

  public EpochNode(ZooKeeperClient client) {
    this.client = client;
    client.onConnection(zooKeeperState -> write());
  }

  /**
   * Writes an epoch, at the latest when ZooKeeper is back.
   *
   * @param address where the primary's timeline service is reached, as {@code address:port}
   */
  public void advertise(long epoch, int host, String address) {
    client.execute(() -> {
      unwritten = "{\"epoch\":" + epoch + ",\"host\":" + host + ",\"address\":\"" + address + "\"}";
      write();
    });
  }

  private void write() {
    String json = unwritten;
    if (json.isEmpty() || client.handle().isEmpty()) {
      return;
    }
    try {
      client
          .curator()
          .orElseThrow()
          .create()
          .orSetData()
          .creatingParentsIfNeeded()
          .inBackground(
              (from, event) -> client.execute(() -> onWritten(json, event.getResultCode())))
          .forPath(PATH, json.getBytes(StandardCharsets.UTF_8));
    } catch (Exception e) {
      log.warn("{} cannot be written now: {}", PATH, e.toString());
    }
  }

  private void onWritten(String json, int result) {
    log.info("{} {}: {}", PATH, json, Code.get(result));
    if (result == Code.OK.intValue() && json.equals(unwritten)) {
      unwritten = "";
    }
  }
}
