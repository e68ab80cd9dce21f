package parley.coordinator.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.flexible.QuorumMaj;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.common.tls.HostAddresses;
import parley.coordinator.testing.TestEnsemble;

/** The port for elections does not close unnoticed. */
@Tag("system")
class GuardedElectionsTest {
  private final Error limit = new OutOfMemoryError("unable to create native thread");

  @TempDir private Path data;

  @Test
  void anErrorWhileAHostConnectsReachesTheHandlerOfUncaughtErrors() throws Exception {
    QuorumPeer peer = new QuorumPeer();
    peer.setQuorumVerifier(new QuorumMaj(Map.of()), false);
    List<Throwable> uncaught = new ArrayList<>();
    try (TestEnsemble ensemble = TestEnsemble.of(data, 1, 2_000);
        HostAddresses hosts = new HostAddresses(ensemble.config());
        Socket socket = new FailingSocket()) {
      GuardedElections elections = new GuardedElections(peer, hosts);
      // ZooKeeper's listener also runs in a future.
      Thread listener =
          new Thread(new FutureTask<>(() -> elections.receiveConnection(socket), null));
      listener.setUncaughtExceptionHandler((thread, e) -> uncaught.add(e));
      listener.start();
      listener.join();
    }

    assertThat(uncaught).containsExactly(limit);
  }

  private final class FailingSocket extends Socket {
    @Override
    public InetAddress getInetAddress() {
      return InetAddress.getLoopbackAddress();
    }

    @Override
    public InputStream getInputStream() {
      throw limit;
    }
  }
}
