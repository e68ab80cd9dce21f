package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static parley.coordinator.zookeeper.Processes.SOON;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import parley.common.config.ProcessKind;
import parley.coordinator.testing.TestEnsemble;

/** What happens while ZooKeeper is away, emptied or confused. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("system")
class ZooKeeperTroubleTest {
  /**
   * For tests that wait until the client has counted sessions. ZooKeeper drops a connection that is
   * silent for two thirds of it, and these tests need theirs to last.
   */
  private static final int SHORT_SESSION_MS = 2_000;

  /** For tests in which the length of a session plays no part. */
  private static final int ENDLESS_SESSION_MS = 60_000;

  @TempDir private Path folder;
  private TestEnsemble ensemble;
  private Processes processes;

  private void prepare(int sessionMs) throws Exception {
    ensemble = TestEnsemble.of(folder, 1, sessionMs);
    processes = new Processes(ensemble);
  }

  @AfterEach
  void stop() throws Exception {
    try {
      processes.end();
    } finally {
      ensemble.close();
    }
  }

  @Test
  void processStartsWithoutZooKeeperAndTakesPartWhenItComesAndWhenItComesBack() throws Exception {
    prepare(SHORT_SESSION_MS);
    // The old session cannot be ended while ZooKeeper is away; that must not hold anybody up for
    // good.
    ensemble.folder(1).create();
    processes.sessionFile(1).write(SessionCredentials.of(77, new byte[16]));
    ZooKeeperClient client = processes.client(1);
    List<ZooKeeperState> heard = new CopyOnWriteArrayList<>();
    client.onConnection(heard::add);
    PrimaryElection election = processes.election(1, client);
    EpochNode epoch = new EpochNode(client);
    election.queue();
    epoch.advertise(3, 1, "192.0.2.1:3056");
    assertThat(client.connection()).isEqualTo(ZooKeeperState.WAITING);

    ensemble.startAll();
    await().atMost(SOON).until(election::leading);
    processes.awaitAdvertised("{\"epoch\":3,\"host\":1,\"address\":\"192.0.2.1:3056\"}");

    ensemble.stop(1);
    await().atMost(SOON).until(() -> heard.contains(ZooKeeperState.LOST));
    assertThat(client.connection()).isEqualTo(ZooKeeperState.LOST);
    await().atMost(SOON).until(() -> !election.leading());
    assertThat(heard)
        .containsExactly(ZooKeeperState.CONNECTED, ZooKeeperState.SUSPENDED, ZooKeeperState.LOST);

    ensemble.startAll();
    await().atMost(SOON).until(election::leading);
    processes.awaitLeadershipHeard(1, true, false, true);
    assertThat(processes.fatal()).isEmpty();
  }

  @Test
  void placeThatSomebodyDeletedIsTakenAnew() throws Exception {
    prepare(SHORT_SESSION_MS);
    ensemble.startAll();
    PrimaryElection election = processes.election(1, processes.client(1));
    election.queue();
    await().atMost(SOON).until(election::leading);
    List<String> before = processes.children(PrimaryElection.PATH);

    // Curator's latch does not notice that its own node is gone, and would lead for ever.
    processes.eyes().delete(PrimaryElection.PATH + "/" + before.get(0), -1);

    await()
        .atMost(SOON)
        .until(() ->
            processes.children(PrimaryElection.PATH).size() == 1
                && !processes.children(PrimaryElection.PATH).equals(before)
                && election.leading());
    assertThat(processes.fatal()).isEmpty();
  }

  @Test
  void allComesBackAfterSomebodyDeletedTheWholeTree() throws Exception {
    prepare(SHORT_SESSION_MS);
    ensemble.startAll();
    ZooKeeperClient client = processes.client(1);
    PrimaryElection election = processes.election(1, client);
    ServiceEntry entry = new ServiceEntry(ProcessKind.FRONTEND, ensemble.host(1), 3055, 8055);
    new ServiceRegistry(client).register(entry);
    election.queue();
    await()
        .atMost(SOON)
        .until(() -> election.leading() && processes.data(entry.path()).isPresent());
    List<String> before = processes.children(PrimaryElection.PATH);

    processes.forget();

    await()
        .atMost(SOON)
        .until(() ->
            processes.data(entry.path()).isPresent()
                && processes.children(PrimaryElection.PATH).size() == 1
                && !processes.children(PrimaryElection.PATH).equals(before)
                && election.leading());
    assertThat(processes.fatal()).isEmpty();
  }

  @Test
  void whatStrangersPutIntoTheQueueHoldsNobodyUp() throws Exception {
    prepare(ENDLESS_SESSION_MS);
    ensemble.startAll();
    ZooKeeper stranger = processes.eyes();
    for (String path : List.of("/parley", PrimaryElection.PATH)) {
      stranger.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    byte[] host = "1".getBytes(StandardCharsets.UTF_8);
    for (String stray : List.of("0", "0/child", "latch-!", "latch-0000000000")) {
      CreateMode mode = stray.startsWith("0") ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL;
      stranger.create(PrimaryElection.PATH + "/" + stray, host, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    PrimaryElection election = processes.election(1, processes.client(1));
    election.queue();

    await().atMost(SOON).until(election::leading);
    assertThat(processes.children(PrimaryElection.PATH)).hasSize(1);
  }

  @Test
  void entryThatNobodyMayMakeDoesNotEndTheSession() throws Exception {
    // A busy machine ends short ones.
    prepare(10_000);
    ensemble.startAll();
    ZooKeeperClient client = processes.client(1);
    PrimaryElection election = processes.election(1, client);
    election.queue();
    await().atMost(SOON).until(election::leading);
    processes
        .eyes()
        .create("/parley/services", null, ZooDefs.Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);

    new ServiceRegistry(client)
        .register(new ServiceEntry(ProcessKind.FRONTEND, ensemble.host(1), 3055, 0));

    await().during(Duration.ofSeconds(5)).atMost(SOON).until(election::leading);
    assertThat(processes.leadershipHeard(1)).containsExactly(true);
  }

  @Test
  void processThatFindsNoProperPlaceGoesOnUntilItDoes() throws Exception {
    // The client gives a session up after six times its length. So it is short, and may also end by
    // itself.
    prepare(500);
    ensemble.startAll();
    PrimaryElection election = processes.election(1, processes.client(1));
    election.queue();
    await().atMost(SOON).until(election::leading);

    // Close the queue before its place goes. Otherwise a new session could take one in between.
    int nothingNew = ZooDefs.Perms.ALL & ~ZooDefs.Perms.CREATE;
    // ZooKeeper asks whether null is in it, which List.of does not take.
    List<ACL> closed = Collections.singletonList(new ACL(nothingNew, ZooDefs.Ids.ANYONE_ID_UNSAFE));
    processes.eyes().setACL(PrimaryElection.PATH, closed, -1);
    for (String place : processes.children(PrimaryElection.PATH)) {
      try {
        processes.eyes().delete(PrimaryElection.PATH + "/" + place, -1);
      } catch (KeeperException.NoNodeException e) {
        // It has ended with its session.
      }
    }
    for (int session = 0; session < 2; session++) {
      SessionCredentials before = processes.session(1);
      await().atMost(SOON).until(() -> !processes.session(1).equals(before));
    }
    assertThat(election.leading()).isFalse();
    assertThat(processes.fatal()).isEmpty();

    processes.eyes().setACL(PrimaryElection.PATH, ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
    await().atMost(SOON).until(election::leading);
  }

  @Test
  void sessionCannotBeClosedWhileZooKeeperIsAway() throws Exception {
    prepare(ENDLESS_SESSION_MS);
    assertThat(
            new SessionCloser(ensemble.config())
                .close(SessionCredentials.of(1, new byte[16]), Duration.ofMillis(300)))
        .isEqualTo(SessionCloser.Result.UNREACHABLE);
  }
}
