package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static parley.coordinator.zookeeper.Processes.SOON;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.Host;
import parley.common.config.ProcessKind;
import parley.coordinator.testing.TestEnsemble;

/**
 * Election, epoch and registry on a healthy ensemble. Sessions last so long that nothing here can
 * happen because one expired.
 */
@Tag("system")
class ZooKeeperPackageTest {
  private static final int SESSION_MS = 40_000;
  @TempDir private static Path folder;
  private static TestEnsemble ensemble;
  private Processes processes;

  @BeforeAll
  static void startEnsemble() throws Exception {
    ensemble = TestEnsemble.of(folder, 3, SESSION_MS).startAll();
  }

  @AfterAll
  static void stopEnsemble() {
    ensemble.close();
  }

  @BeforeEach
  void start() {
    processes = new Processes(ensemble);
  }

  @AfterEach
  void stop() throws Exception {
    try {
      processes.endProcesses();
      processes.forget();
    } finally {
      processes.end();
    }
  }

  @Test
  void nextInLineLeadsAsSoonAsTheLeadersSessionIsClosed() throws Exception {
    PrimaryElection first = processes.election(1, processes.client(1));
    first.queue();
    await().atMost(SOON).until(first::leading);
    PrimaryElection second = processes.election(2, processes.client(2));
    second.queue();
    await().atMost(SOON).until(() -> processes.children(PrimaryElection.PATH).size() == 2);

    SessionCredentials closed = processes.session(1);
    assertThat(processes.closeSession(1)).isEqualTo(SessionCloser.Result.CLOSED);
    assertThat(new SessionCloser(ensemble.config()).close(closed, SOON))
        .isEqualTo(SessionCloser.Result.GONE);

    await().atMost(SOON).until(second::leading);
    // The first lives on, in a new session and at the end of the queue.
    await().atMost(SOON).until(() -> processes.children(PrimaryElection.PATH).size() == 2);
    processes.awaitLeadershipHeard(1, true, false);
    processes.awaitLeadershipHeard(2, true);
    assertThat(first.leading()).isFalse();
  }

  @Test
  void whoLeavesAndQueuesAgainStandsAtTheEnd() throws Exception {
    PrimaryElection first = processes.election(1, processes.client(1));
    PrimaryElection second = processes.election(2, processes.client(2));
    first.queue();
    await().atMost(SOON).until(first::leading);
    second.queue();
    await().atMost(SOON).until(() -> processes.children(PrimaryElection.PATH).size() == 2);

    first.leave();
    first.queue();
    await().atMost(SOON).until(second::leading);
    assertThat(first.leading()).isFalse();
    await().atMost(SOON).until(() -> processes.children(PrimaryElection.PATH).size() == 2);

    second.leave();
    await().atMost(SOON).until(first::leading);
    assertThat(second.leading()).isFalse();
  }

  @Test
  void queueingAndLeavingAgainAndAgainLeavesOnePlaceOrNone() throws Exception {
    PrimaryElection election = processes.election(1, processes.client(1));
    for (int i = 0; i < 20; i++) {
      election.queue();
      election.queue();
      election.leave();
      election.leave();
    }
    election.queue();
    await()
        .atMost(SOON)
        .until(() -> election.leading() && processes.children(PrimaryElection.PATH).size() == 1);
    election.leave();
    await().atMost(SOON).until(() -> processes.children(PrimaryElection.PATH).isEmpty());
    assertThat(election.leading()).isFalse();
  }

  @Test
  void restartedProcessEndsItsOldSessionBeforeItQueues() throws Exception {
    // What a killed process leaves behind: its session file, and a living session that stands first
    // in the queue.
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper ghost =
        new ZooKeeper(
            ensemble.config().zooKeeperConnectString(), SESSION_MS, event -> connected.countDown());
    assertThat(connected.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
    for (String path : List.of("/parley", PrimaryElection.PATH)) {
      ghost.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    String ghostPlace =
        ghost.create(
            PrimaryElection.PATH + "/_c_ghost-latch-",
            "1".getBytes(StandardCharsets.UTF_8),
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL_SEQUENTIAL);
    ensemble.folder(1).create();
    processes
        .sessionFile(1)
        .write(SessionCredentials.of(ghost.getSessionId(), ghost.getSessionPasswd()));

    PrimaryElection election = processes.election(1, processes.client(1));
    election.queue();

    await().atMost(SOON).until(election::leading);
    assertThat(processes.data(ghostPlace)).isEmpty();
    assertThat(processes.session(1).id()).isNotEqualTo(ghost.getSessionId());
    ghost.close();
  }

  @Test
  void entriesAppearAndVanishWithTheirProcess() throws Exception {
    ServiceEntry one =
        new ServiceEntry(ProcessKind.TIMELINE_SERVICE, new Host(1, "192.0.2.1"), 3056, 0);
    ServiceEntry two = new ServiceEntry(ProcessKind.FRONTEND, new Host(2, "192.0.2.2"), 3055, 8055);
    ZooKeeperClient first = processes.client(1);
    new ServiceRegistry(first).register(one);
    ServiceRegistry second = new ServiceRegistry(processes.client(2));
    second.register(two);
    second.register(two);

    await()
        .atMost(SOON)
        .until(
            () -> processes.data(one.path()).isPresent() && processes.data(two.path()).isPresent());
    assertThat(processes.data(two.path()).orElseThrow())
        .asString()
        .startsWith(
            "{\"name\":\"frontend\",\"id\":\"host2\",\"address\":\"192.0.2.2\",\"port\":3055,");
    first.close();
    await("sooner than the session could expire")
        .atMost(Duration.ofMillis(SESSION_MS / 2))
        .until(() -> processes.data(one.path()).isEmpty());
    assertThat(processes.data(two.path())).isPresent();
  }

  @Test
  void entryComesBackAfterItsSessionWasLost() throws Exception {
    ZooKeeperClient client = processes.client(1);
    ServiceEntry entry =
        new ServiceEntry(ProcessKind.TIMELINE_SERVICE, new Host(1, "192.0.2.1"), 3056, 0);
    new ServiceRegistry(client).register(entry);
    await().atMost(SOON).until(() -> processes.data(entry.path()).isPresent());
    SessionCredentials before = processes.session(1);

    assertThat(processes.closeSession(1)).isEqualTo(SessionCloser.Result.CLOSED);
    await()
        .atMost(SOON)
        .until(
            () -> processes.data(entry.path()).isPresent() && !processes.session(1).equals(before));
    await().atMost(SOON).until(() -> client.connection() == ZooKeeperState.CONNECTED);

    assertThat(processes.fatal()).isEmpty();
  }

  @Test
  void operatorsReadWhichHostBecamePrimaryLastWhateverStoodThereBefore() throws Exception {
    EpochNode node = new EpochNode(processes.client(1));
    for (String path : List.of("/parley", EpochNode.PATH)) {
      byte[] junk = "junk".getBytes(StandardCharsets.UTF_8);
      processes.eyes().create(path, junk, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    node.advertise(7, 1, "192.0.2.1:3056");
    processes.awaitAdvertised("{\"epoch\":7,\"host\":1,\"address\":\"192.0.2.1:3056\"}");
    new EpochNode(processes.client(2)).advertise(8, 2, "192.0.2.2:3056");
    processes.awaitAdvertised("{\"epoch\":8,\"host\":2,\"address\":\"192.0.2.2:3056\"}");

    String last = "{\"epoch\":%d,\"host\":9,\"address\":\"\"}".formatted(Long.MAX_VALUE - 1);
    processes.eyes().setData(EpochNode.PATH, last.getBytes(StandardCharsets.UTF_8), -1);
    node.advertise(9, 1, "192.0.2.1:3056");
    processes.awaitAdvertised("{\"epoch\":9,\"host\":1,\"address\":\"192.0.2.1:3056\"}");
  }

  @Test
  void closingIsFinalAndLeavesNoThread() throws Exception {
    ZooKeeperClient client = processes.client(1);
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    client.execute(() -> thread.complete(Thread.currentThread()));
    PrimaryElection election = processes.election(1, client);
    election.queue();
    await().atMost(SOON).until(election::leading);
    client.close();
    client.close();
    election.queue();
    assertThat(election.leading()).isFalse();
    assertThat(processes.children(PrimaryElection.PATH)).isEmpty();
    await().atMost(SOON).until(() -> !thread.join().isAlive());
  }
}
