package parley.coordinator.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.coordinator.testing.TestEnsemble;

/** Anonymous reads on the client port cannot exhaust the coordinator's heap. */
@Tag("system")
class GuardedClientsTest {
  private static final String NODE = "/large";
  private static final int NODE_BYTES = 10_000;
  private static final int SESSION_MS = 60_000;

  @TempDir private Path data;
  private TestEnsemble ensemble;
  private InetSocketAddress address;
  private ZooKeeper other;

  @BeforeEach
  void start() throws Exception {
    ensemble = TestEnsemble.of(data, 3, SESSION_MS).startAll();
    address =
        new InetSocketAddress(ensemble.host(1).address(), ensemble.config().zooKeeperClientPort());
    other = new ZooKeeper(address.getHostString() + ":" + address.getPort(), SESSION_MS, e -> {});
    other.create(NODE, new byte[NODE_BYTES], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  @AfterEach
  void stop() throws InterruptedException {
    other.close();
    ensemble.close();
  }

  private static List<Op> reads(int count) {
    return Collections.nCopies(count, Op.getData(NODE));
  }

  @Test
  void aMultiReadWithALargeResponseIsRefused() throws Exception {
    assertThat(other.multi(reads(20))).hasSize(20);
    assertThatThrownBy(() -> other.multi(reads(50))).isInstanceOf(KeeperException.class);
    assertThat(other.getData(NODE, false, null)).hasSize(NODE_BYTES);
  }

  @Test
  void aClientThatReadsItsResponsesMayAskWithoutLimit() throws Exception {
    for (int i = 0; i < 100; i++) {
      assertThat(other.multi(reads(20))).hasSize(20);
    }
  }

  @Test
  void aClientThatReadsNoResponseLosesItsConnection() throws Exception {
    try (Socket greedy = new Socket(address.getAddress(), address.getPort())) {
      send(greedy, new ConnectRequest(0, 0, SESSION_MS, 0, new byte[16], false));
      DataInputStream session = new DataInputStream(greedy.getInputStream());
      session.skipNBytes(session.readInt());
      Record reads = new MultiOperationRecord(reads(20));

      assertThatThrownBy(
              () -> {
                // The kernel's buffers hold far fewer requests.
                for (int id = 1; id < 200_000; id++) {
                  send(greedy, new RequestHeader(id, ZooDefs.OpCode.multiRead), reads);
                }
              })
          .isInstanceOf(SocketException.class);
    }
    assertThat(other.getData(NODE, false, null)).hasSize(NODE_BYTES);
    assertThat(ensemble.fatal()).isEmpty();
  }

  private static void send(Socket socket, Record... parts) throws IOException {
    ByteArrayOutputStream packet = new ByteArrayOutputStream();
    for (Record part : parts) {
      part.serialize(BinaryOutputArchive.getArchive(packet), "part");
    }
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    new DataOutputStream(frame).writeInt(packet.size());
    packet.writeTo(frame);
    frame.writeTo(socket.getOutputStream());
  }
}
