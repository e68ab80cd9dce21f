package parley.coordinator.zookeeper;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import parley.common.config.ProcessKind;
import parley.coordinator.testing.TestEnsemble;

/**
 * The ZooKeeper sides of the timeline services of several hosts, and an observer's eyes on the
 * tree.
 */
final class Processes {
  /**
   * The election looks at its place every 2 s, and acts after three sessions. So the client's own
   * timers fill up to 10 s of one wait. They begin again after each lost connection.
   */
  static final Duration SOON = Duration.ofSeconds(60);

  private final TestEnsemble ensemble;
  private final List<ZooKeeperClient> clients = new ArrayList<>();
  private final Map<Integer, List<Boolean>> leadership = new TreeMap<>();
  private final Collection<String> fatal = new ConcurrentLinkedQueue<>();
  private ZooKeeper eyes;

  Processes(TestEnsemble ensemble) {
    this.ensemble = ensemble;
  }

  ZooKeeperClient client(int host) throws IOException {
    ensemble.folder(host).create();
    ZooKeeperClient client =
        new ZooKeeperClient(ensemble.config(), sessionFile(host), WriteProof.NONE, fatal::add);
    clients.add(client);
    client.start();
    return client;
  }

  PrimaryElection election(int host, ZooKeeperClient client) {
    List<Boolean> heard = new CopyOnWriteArrayList<>();
    leadership.put(host, heard);
    return new PrimaryElection(
        client,
        host,
        new LeadershipListener() {
          @Override
          public void leadershipGained() {
            heard.add(true);
          }

          @Override
          public void leadershipLost() {
            heard.add(false);
          }
        });
  }

  List<Boolean> leadershipHeard(int host) {
    return leadership.get(host);
  }

  /** Waits until a host's listener has heard exactly this. It hears after the election knows. */
  void awaitLeadershipHeard(int host, Boolean... expected) {
    await().atMost(SOON).until(() -> leadershipHeard(host), List.of(expected)::equals);
  }

  Collection<String> fatal() {
    return fatal;
  }

  SessionFile sessionFile(int host) {
    return SessionFile.of(ensemble.folder(host), ProcessKind.TIMELINE_SERVICE);
  }

  SessionCredentials session(int host) throws IOException {
    return sessionFile(host).read().orElseThrow();
  }

  SessionCloser.Result closeSession(int host) throws IOException, InterruptedException {
    return new SessionCloser(ensemble.config()).close(session(host), SOON);
  }

  ZooKeeper eyes() throws IOException {
    if (eyes == null) {
      eyes = new ZooKeeper(ensemble.config().zooKeeperConnectString(), 10_000, event -> {});
    }
    return eyes;
  }

  Optional<byte[]> data(String path) throws Exception {
    try {
      return Optional.of(eyes().getData(path, false, null));
    } catch (KeeperException.NoNodeException e) {
      return Optional.empty();
    }
  }

  /** Waits until {@code /parley/epoch} has exactly this text. */
  void awaitAdvertised(String expected) {
    await()
        .atMost(SOON)
        .until(() ->
            data(EpochNode.PATH)
                .map(json -> new String(json, StandardCharsets.UTF_8))
                .filter(expected::equals)
                .isPresent());
  }

  List<String> children(String path) throws Exception {
    try {
      return eyes().getChildren(path, false);
    } catch (KeeperException.NoNodeException e) {
      return List.of();
    }
  }

  void end() throws InterruptedException {
    endProcesses();
    if (eyes != null) {
      eyes.close();
    }
  }

  void endProcesses() {
    clients.forEach(ZooKeeperClient::close);
  }

  /** Empties the tree, all at once. */
  void forget() throws Exception {
    // The observer's peer may lag, and still list nodes of a session that has ended.
    eyes().sync("/", (code, path, context) -> {}, null);
    if (eyes().exists("/parley", false) != null) {
      List<String> paths = new ArrayList<>(ZKUtil.listSubTreeBFS(eyes(), "/parley"));
      Collections.reverse(paths);
      eyes().multi(paths.stream().map(path -> Op.delete(path, -1)).toList());
    }
  }
}
