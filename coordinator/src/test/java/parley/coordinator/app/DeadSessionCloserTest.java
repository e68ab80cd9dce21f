package parley.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;
import parley.common.config.ProcessKind;
import parley.coordinator.testing.TestEnsemble;
import parley.coordinator.zookeeper.SessionCredentials;
import parley.coordinator.zookeeper.SessionFile;
import parley.coordinator.zookeeper.WriteProof;
import parley.coordinator.zookeeper.ZooKeeperClient;

/** A service's death ends its own ZooKeeper session, and no other. */
@SuppressWarnings("try") // A client only has to be there.
@Tag("system")
class DeadSessionCloserTest {
  /** Longer than the test: no session ends by itself. */
  private static final int SESSION_MS = 60_000;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir Path folder;

  @Test
  void deathEndsTheSessionOfThatServiceAlone() throws Exception {
    try (TestEnsemble ensemble = TestEnsemble.of(folder, 3, SESSION_MS).startAll()) {
      HostFolder host = ensemble.folder(1);
      SessionFile timelineService = SessionFile.of(host, ProcessKind.TIMELINE_SERVICE);
      SessionFile frontend = SessionFile.of(host, ProcessKind.FRONTEND);
      try (ZooKeeperClient first = client(ensemble, timelineService);
          ZooKeeperClient second = client(ensemble, frontend)) {
        SessionCredentials dead =
            await().atMost(PATIENCE).until(timelineService::read, Optional::isPresent).get();
        SessionCredentials living =
            await().atMost(PATIENCE).until(frontend::read, Optional::isPresent).get();

        new DeadSessionCloser(ensemble.config(), host).onDeath(ProcessKind.TIMELINE_SERVICE);

        // The client, which is not dead at all, finds its session ended and takes another one.
        await()
            .atMost(PATIENCE)
            .until(timelineService::read, next -> !next.equals(Optional.of(dead)));
        assertThat(frontend.read()).contains(living);
      }
    }
  }

  @Test
  void deathOfWhatNeverHadASessionIsNothing() throws Exception {
    TestEnsemble ensemble = TestEnsemble.of(folder, 1, SESSION_MS);
    DeadSessionCloser sessions = new DeadSessionCloser(ensemble.config(), ensemble.folder(1));
    assertThatCode(() -> sessions.onDeath(ProcessKind.FRONTEND)).doesNotThrowAnyException();
  }

  private static ZooKeeperClient client(TestEnsemble ensemble, SessionFile file) {
    ZooKeeperClient client =
        new ZooKeeperClient(ensemble.config(), file, WriteProof.NONE, why -> {});
    client.start();
    return client;
  }
}
