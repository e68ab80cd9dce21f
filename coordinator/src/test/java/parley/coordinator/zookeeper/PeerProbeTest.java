package parley.coordinator.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A probe gives up on a peer that hangs. */
@Tag("system")
class PeerProbeTest {

  @Test
  void hungPeerIsNotWaitedForForEver() throws IOException {
    // Its kernel takes connections; nobody accepts them.
    try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      InetSocketAddress address = new InetSocketAddress("127.0.0.1", hung.getLocalPort());
      assertThat(PeerProbe.role(address, Duration.ofMillis(100))).isEmpty();
    }
  }
}
