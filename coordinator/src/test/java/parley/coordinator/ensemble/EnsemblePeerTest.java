package parley.coordinator.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.util.ServiceUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.common.config.ConfigException;
import parley.common.tls.ClusterKey;
import parley.common.tls.HostCertificate;
import parley.coordinator.testing.TestEnsemble;

/**
 * Embedded ZooKeeper peers form a majority again after lost, old or unreadable data, or a stuck
 * election.
 */
@Tag("system")
class EnsemblePeerTest {
  private static final Duration SOON = Duration.ofSeconds(20);
  private static final int UNTIL_IT_ENDS = 0;

  @TempDir private Path data;
  private TestEnsemble ensemble;

  @AfterEach
  void stop() {
    if (ensemble != null) {
      ensemble.close();
    }
  }

  @Test
  void hostThatStartsAloneWaitsUntilAnotherCompletesTheMajority() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    ensemble.start(1);
    await().atMost(SOON).until(() -> ensemble.peer(1).state() == PeerState.LOOKING);

    ensemble.start(2);
    ensemble.awaitServing(1, 2);

    assertThat(List.of(ensemble.peer(1).state(), ensemble.peer(2).state()))
        .containsExactlyInAnyOrder(PeerState.FOLLOWING, PeerState.LEADING);
    assertThat(word("ruok", 1)).isEqualTo("imok");
    assertThat(word("srvr", 2)).contains("Mode: ");
    assertThat(word("dump", 1)).contains("not in the whitelist");
    assertThat(ensemble.fatal()).isEmpty();
  }

  @Test
  void withTheClustersKeyPeersElectAndServeButSpeakToNobodyWithoutIt() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    ClusterKey.make(ensemble.config().folder());
    ensemble.startAll();
    int leader = IntStream.of(1, 2, 3).filter(this::leads).findFirst().orElseThrow();
    HostCertificate own = ClusterKey.of(ensemble.config().folder()).orElseThrow().sign("test");
    SSLContext stranger = SSLContext.getInstance("TLSv1.3");
    stranger.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    for (int port : new int[] {2888, 3888}) {
      assertThat(silence(own.forSockets(), leader, port, 500))
          .isInstanceOf(SocketTimeoutException.class);
      assertThat(silence(stranger, leader, port, UNTIL_IT_ENDS))
          .isInstanceOfAny(SSLException.class, SocketException.class);
    }

    ensemble.stop(leader);

    int[] others = IntStream.of(1, 2, 3).filter(host -> host != leader).toArray();
    ensemble.awaitServing(others);
    assertThat(IntStream.of(others)).anyMatch(this::leads);
    assertThat(ensemble.fatal()).isEmpty();
  }

  private boolean leads(int host) {
    return ensemble.peer(host).state() == PeerState.LEADING;
  }

  /**
   * Calls a peer, shows it who calls, and says nothing. Returns what ends the silence: the time
   * limit, or the peer's refusal. A peer that only tires of it returns null.
   */
  private Throwable silence(SSLContext self, int host, int port, int limitMs) {
    return catchThrowable(() -> {
      try (SSLSocket socket =
          (SSLSocket) self.getSocketFactory().createSocket(ensemble.host(host).address(), port)) {
        socket.startHandshake();
        socket.setSoTimeout(limitMs);
        socket.getInputStream().read();
      }
    });
  }

  @Test
  void peerWithDeletedDataCopiesItFromTheOthersBeforeItVotes() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000).startAll();
    awaitJoined(1);
    ensemble.stop(1);
    delete(ensemble.folder(1).zooKeeper());

    ensemble.start(1);
    ensemble.awaitServing(1);
    assertThat(ensemble.peer(1).state()).isEqualTo(PeerState.FOLLOWING);
    ensemble.stop(1);
    ensemble.stop(2);
    delete(ensemble.folder(1).zooKeeper());
    ensemble.stop(3);

    // Host 3 alone holds everything: with the emptied host 1 it is no majority, with host 2 it is.
    ensemble.start(1);
    ensemble.start(3);
    await()
        .during(Duration.ofSeconds(2))
        .atMost(Duration.ofSeconds(6))
        .until(() -> ensemble.peer(3).state() != PeerState.LEADING && !ensemble.serving(1));
    ensemble.start(2);
    ensemble.awaitServing(1, 2, 3);
    assertThat(ensemble.peer(1).state()).isEqualTo(PeerState.FOLLOWING);
  }

  @Test
  void dataThatCannotBeReadEndsOneStartAndIsCopiedFromTheOthers() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000).startAll();
    awaitJoined(1);
    Path files = ensemble.folder(1).zooKeeper().resolve("version-2");
    for (String damaged : List.of("currentEpoch", "acceptedEpoch")) {
      ensemble.stop(1);
      try (DirectoryStream<Path> all = Files.newDirectoryStream(files, damaged + "*")) {
        for (Path file : all) {
          Files.writeString(file, "nonsense");
        }
      }
      int ends = ensemble.fatal().size();
      ensemble.start(1);
      await().atMost(SOON).until(() -> ensemble.fatal().size() > ends);
      ensemble.stop(1);
      ensemble.start(1);
      ensemble.awaitServing(1);
    }
  }

  @Test
  void databaseThatWasNeverPartOfAMajorityMayBeEmptyAtEachStart() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    PeerData peerData = new PeerData(ensemble.folder(1));
    Path initialize = ensemble.folder(1).zooKeeper().resolve("initialize");
    peerData.prepare(1, ensemble.config().voters());
    Files.delete(initialize);
    peerData.prepare(1, ensemble.config().voters());
    assertThat(initialize).exists();
    assertThat(peerData.isMissing()).isFalse();

    Files.delete(initialize);
    peerData.markJoined();
    peerData.prepare(1, ensemble.config().voters());
    assertThat(initialize).doesNotExist();
    assertThat(peerData.isMissing()).isTrue();
  }

  /** As after the loss of two machines for good: the new ones find each other first. */
  @Test
  void hostWithAnOldDatabaseJoinsOthersWhoHaveBegunAnew() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000).startAll();
    // Each election is an epoch.
    for (int election = 0; election < 2; election++) {
      int leader = IntStream.of(1, 2, 3).filter(this::leads).findFirst().orElseThrow();
      ensemble.stop(leader);
      ensemble.awaitServing(IntStream.of(1, 2, 3).filter(host -> host != leader).toArray());
      ensemble.start(leader);
      ensemble.awaitServing(1, 2, 3);
    }
    for (int host = 1; host <= 3; host++) {
      ensemble.stop(host);
    }
    delete(ensemble.folder(2).path());
    delete(ensemble.folder(3).path());

    ensemble.start(2);
    ensemble.start(3);
    ensemble.awaitServing(2, 3);
    ensemble.start(1);

    await().atMost(SOON.multipliedBy(3)).until(() -> ensemble.serving(1));
    assertThat(ensemble.peer(1).state()).isEqualTo(PeerState.FOLLOWING);
  }

  @ParameterizedTest
  @CsvSource({"2, 3", "1, 2"})
  void singleHostGrowsToThreeInAnyOrder(int first, int second) throws Exception {
    runSingleHost();

    startThreeHosts(first, second);

    assertThat(nodes(1)).containsExactlyInAnyOrder("zookeeper", "new");
  }

  @Test
  void peerReplacesTheDataOfAnotherEnsembleThatDoesNotNameItsVoters() throws Exception {
    runSingleHost();
    Files.delete(ensemble.folder(1).zooKeeper().resolve("voters"));

    startThreeHosts(2, 3);

    await()
        .atMost(SOON.multipliedBy(3))
        .ignoreExceptionsInstanceOf(KeeperException.class)
        .untilAsserted(() -> assertThat(nodes(1)).containsExactlyInAnyOrder("zookeeper", "new"));
    assertThat(ensemble.fatal()).isEmpty();
  }

  private void runSingleHost() throws Exception {
    ensemble = TestEnsemble.of(data, 1, 2_000).startAll();
    awaitJoined(1);
    nodes(1, "/old");
    ensemble.close();
  }

  /** The node "new" gets the transaction id that "old" had. */
  private void startThreeHosts(int first, int second) throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    ensemble.start(first);
    ensemble.start(second);
    ensemble.awaitServing(first, second);
    nodes(first, "/new");
    ensemble.startAll();
  }

  /** Creates nodes through a host, and returns the top-level nodes that this host has. */
  private List<String> nodes(int host, String... created) throws Exception {
    String server = ensemble.host(host).address() + ":" + ensemble.config().zooKeeperClientPort();
    ZooKeeper client = new ZooKeeper(server, 60_000, event -> {});
    try {
      await().atMost(SOON).until(() -> client.getState().isConnected());
      for (String path : created) {
        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      }
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }

  @Test
  void peersThatAllLostTheirDataCanBeginAnew() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000).startAll();
    for (int host = 1; host <= 3; host++) {
      awaitJoined(host);
      ensemble.stop(host);
      delete(ensemble.folder(host).zooKeeper());
    }
    // What a start without data leaves behind, and then what the watch does after a while.
    ensemble.start(1);
    Path epoch = ensemble.folder(1).zooKeeper().resolve("version-2").resolve("currentEpoch");
    await().atMost(SOON).until(() -> Files.exists(epoch));
    ensemble.stop(1);
    for (int host = 1; host <= 3; host++) {
      PeerData peerData = new PeerData(ensemble.folder(host));
      peerData.prepare(host, ensemble.config().voters());
      peerData.beginAnew();
    }
    ensemble.startAll();
    ensemble.awaitServing(1, 2, 3);
  }

  @Test
  void peerWhoseElectionHangsWhileAnotherHostIsReachableIsRestartedAndThenJoins() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    try (ServerSocket silent =
        new ServerSocket(3888, 50, InetAddress.getByName(ensemble.host(2).address()))) {
      assertThat(silent.isBound()).isTrue();
      ensemble.start(1);
      long firstLife = peerThread();
      await().atMost(SOON).until(() -> peerThread() != 0 && peerThread() != firstLife);
    }
    ensemble.start(2);
    ensemble.awaitServing(1, 2);
    assertThat(ensemble.fatal()).isEmpty();
  }

  @Test
  void followerWhoseDiskIsFullDoesNotGoOnInThisProcess() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000).startAll();
    int follower = IntStream.of(1, 2, 3).filter(host -> !leads(host)).findFirst().orElseThrow();
    // The first transaction of an epoch begins a new log.
    Path logs = ensemble.folder(follower).zooKeeper().resolve("version-2");
    List<Path> fulls =
        IntStream.rangeClosed(1, 9)
            .mapToObj(epoch -> logs.resolve("log." + epoch + "00000001"))
            .toList();
    for (Path full : fulls) {
      Files.createSymbolicLink(full, Path.of("/dev/full"));
    }
    int other = follower % 3 + 1;
    String server = ensemble.host(other).address() + ":" + ensemble.config().zooKeeperClientPort();
    // A short session would end the write if the machine stands still.
    ZooKeeper client = new ZooKeeper(server, 60_000, event -> {});
    try {
      client.create("/post", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      await().atMost(SOON).until(() -> !ensemble.fatal().isEmpty());
    } finally {
      client.close();
      for (Path full : fulls) {
        Files.delete(full);
      }
    }
    assertThat(ensemble.fatal())
        .first()
        .asString()
        .contains("log cannot be written", "No space left");
  }

  @Test
  void zooKeeperNeitherTakesTheEmbeddingsKeysFromZooCfgNorEndsTheProcess() throws Exception {
    ensemble =
        TestEnsemble.of(data, 1, 2_000, "dataDir=/nowhere", "admin.enableServer=true").startAll();
    assertThat(ensemble.folder(1).zooKeeper().resolve("version-2")).isDirectory();
    assertThat(System.getProperty("zookeeper.admin.enableServer")).isEqualTo("false");
    ServiceUtils.requestSystemExit(10);
    assertThat(ensemble.fatal())
        .containsExactly("ZooKeeper asked for the end of the process, with code 10");
  }

  @Test
  void whatKeepsAPeerFromStartingIsOneClearLine() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 2_000);
    int port = ensemble.config().zooKeeperClientPort();
    String address = ensemble.host(1).address();
    try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName(address))) {
      assertThat(taken.isBound()).isTrue();
      assertThatThrownBy(() -> ensemble.start(1))
          .isInstanceOf(ConfigException.class)
          .hasMessageContaining("zoo.cfg: port %d at %s cannot be opened", port, address);
    }
    ensemble.close();
    ensemble = TestEnsemble.of(data, 3, 2_000, "syncEnabled=perhaps");
    assertThatThrownBy(() -> ensemble.start(1))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("zoo.cfg: ZooKeeper does not accept it")
        .hasMessageContaining("perhaps");
  }

  /** The id of the thread that runs the only peer, 0 while there is none. */
  private static long peerThread() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("ensemble-peer"))
        .mapToLong(Thread::threadId)
        .findAny()
        .orElse(0);
  }

  private void awaitJoined(int host) {
    await()
        .atMost(SOON)
        .until(() -> Files.exists(ensemble.folder(host).path().resolve("zookeeper.joined")));
  }

  private String word(String word, int host) throws IOException {
    try (Socket socket =
        new Socket(ensemble.host(host).address(), ensemble.config().zooKeeperClientPort())) {
      socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().flush();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).collect(Collectors.toList())) {
        Files.delete(file);
      }
    }
  }

  @Test
  void processKeepsItsHandlerOfUncaughtErrors() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                FailingProcess.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("own handler");
  }

  /** Loads what a coordinator does, and then fails. */
  static final class FailingProcess {
    private FailingProcess() {}

    public static void main(String[] arguments) throws IllegalAccessException {
      Thread.setDefaultUncaughtExceptionHandler((thread, e) -> System.out.println("own handler"));
      MethodHandles.lookup().ensureInitialized(EnsemblePeer.class);
      MethodHandles.lookup().ensureInitialized(NIOServerCnxnFactory.class);
      throw new NoClassDefFoundError();
    }
  }
}
