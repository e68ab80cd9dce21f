package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static parley.coordinator.zookeeper.Processes.SOON;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.ProcessKind;
import parley.common.tls.ClusterKey;
import parley.coordinator.supervision.ClusterLock.Claim;
import parley.coordinator.testing.TestEnsemble;
import parley.coordinator.tls.HostCredentials;

/** With a cluster key, a host's address is not enough to write to ZooKeeper. */
@Tag("system")
class WriteProofTest {
  private static final byte[] DATA = {};

  @TempDir private Path data;
  private TestEnsemble ensemble;
  private Path conf;
  private final List<ZooKeeper> sessions = new ArrayList<>();

  @BeforeEach
  void start() throws Exception {
    ensemble = TestEnsemble.of(data, 3, 30_000);
    conf = ensemble.config().folder();
    ClusterKey.make(conf);
    ensemble.startAll();
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (ZooKeeper session : sessions) {
      session.close();
    }
    ensemble.close();
  }

  @Test
  void localUserReadsAtEachPeerButWritesOnlyWithTheKey(@TempDir Path other) throws Exception {
    ClusterKey.make(other);
    for (int host = 1; host <= 3; host++) {
      String path = "/host" + host;
      create(connect(host, ensemble.peer(host).writeProof()), path);

      ZooKeeper user = connect(host, WriteProof.NONE);
      ZooKeeper withOtherKey = connect(host, proofOf(other));
      user.sync(path);
      assertThat(user.getData(path, false, null)).isEmpty();
      for (ZooKeeper refused : List.of(user, withOtherKey)) {
        assertThatThrownBy(() -> create(refused, "/new")).isInstanceOf(NoAuthException.class);
        assertThatThrownBy(() -> refused.setData(path, DATA, -1))
            .isInstanceOf(NoAuthException.class);
        assertThatThrownBy(() -> refused.delete(path, -1)).isInstanceOf(NoAuthException.class);
        assertThatThrownBy(() -> refused.setACL(path, ZooDefs.Ids.READ_ACL_UNSAFE, -1))
            .isInstanceOf(NoAuthException.class);
      }
    }

    ZooKeeper ended = connect(1, WriteProof.NONE);
    String name = Long.toHexString(ended.getSessionId());
    ended.close();
    String secret = ClusterKey.of(conf).orElseThrow().derive("ZooKeeper session " + name);
    ZooKeeper late = connect(1, WriteProof.NONE);
    late.addAuthInfo("digest", (name + ":" + secret).getBytes(StandardCharsets.US_ASCII));
    assertThatThrownBy(() -> create(late, "/new"))
        .as("with the secret of a session that has ended")
        .isInstanceOf(NoAuthException.class);
  }

  @Test
  void sessionsOfAHostFollowAChangeOfTheKeyAndTheOldKeyEnds() throws Exception {
    WriteProof old = proofOf(conf);
    Optional<HostCredentials> credentials = HostCredentials.follow(conf, ensemble.host(1));
    WriteProof proof = WriteProof.of(credentials);
    SessionFile file = SessionFile.of(ensemble.folder(1), ProcessKind.FRONTEND);
    try (HostCredentials own = credentials.orElseThrow();
        ZooKeeperClient client = new ZooKeeperClient(ensemble.config(), file, proof, why -> {})) {
      client.start();
      await().atMost(SOON).until(() -> client.handle().isPresent());
      create(client.handle().orElseThrow(), "/parley");
      assertThat(
              new ZooKeeperLock(ensemble.config(), proof)
                  .run(Claim.IN_TURN, new CompletableFuture<>(), lost -> {}))
          .isTrue();
      ZooKeeper thief = connect(1, old);

      ClusterKey.of(conf).orElseThrow().makeNext(conf);
      await().atMost(SOON).until(() -> own.acceptedKeys().size() == 2);
      ClusterKey.switchToNext(conf);

      await()
          .atMost(SOON)
          .untilAsserted(() ->
              assertThatThrownBy(() -> thief.setData("/parley", DATA, -1))
                  .isInstanceOf(NoAuthException.class));
      await()
          .atMost(SOON)
          .ignoreExceptions()
          .until(() -> client.handle().orElseThrow().setData("/parley", DATA, -1) != null);
    }
  }

  private static WriteProof proofOf(Path folder) throws Exception {
    List<ClusterKey> keys = List.of(ClusterKey.of(folder).orElseThrow());
    return new WriteProof(() -> keys);
  }

  private ZooKeeper connect(int host, WriteProof proof) throws Exception {
    String server = ensemble.host(host).at(ensemble.config().zooKeeperClientPort());
    ZooKeeper session = new ZooKeeper(server, 60_000, event -> {});
    sessions.add(session);
    await().atMost(SOON).until(() -> session.getState().isConnected());
    proof.senderFor(session).run();
    return session;
  }

  private static void create(ZooKeeper session, String path) throws Exception {
    session.create(path, DATA, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }
}
