package parley.coordinator.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.config.HostFolder;

/** Whether a peer that has lost its database may vote with an empty one. */
class PeerDataTest {
  @TempDir private Path data;

  @Test
  void oneOfThreeVotersMustCopyFirst() throws IOException {
    assertThat(trustsEmptyDatabaseAfterLoss(1, 2, 3)).isFalse();
  }

  @Test
  void onlyVoterDoesNotWaitForOthers() throws IOException {
    assertThat(trustsEmptyDatabaseAfterLoss(1)).isTrue();
  }

  private boolean trustsEmptyDatabaseAfterLoss(Integer... voters) throws IOException {
    HostFolder folder = HostFolder.of(data, 1);
    Files.createDirectories(folder.path());
    PeerData peer = new PeerData(folder);
    peer.markJoined();

    peer.prepare(1, new TreeSet<>(List.of(voters)));

    return Files.exists(folder.zooKeeper().resolve("initialize"));
  }
}
