package parley.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.common.base.Stopwatch;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;
import parley.client.v1.ParleyClient;

/**
 * The next holder of the service address resets the connections of one that has vanished. These
 * clients send nothing meanwhile, so nothing else could end their wait. It prints the waits.
 */
@InLaboratory
@Tag("operations")
class StrandedConnectionsIT {
  private static final String ADDRESS = "10.77.0.50";
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final ProgressWait PATIENCE =
      new ProgressWait(LIMIT).lookingEvery(Duration.ofMillis(200));

  private LocalCluster hosts;

  @Test
  void waitingRequestsAndIdleStreamsAreReset() throws Exception {
    try (LocalCluster cluster =
        LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), Equipment.PLAIN)) {
      hosts = cluster;
      assumeThat(hosts.wires()).isPresent();
      Files.writeString(
          hosts.conf().resolve("parley.conf"),
          "\nservice.address=" + ADDRESS + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
      hosts.start();
      try (ParleyClient client = ParleyClient.connect(hosts.frontends())) {
        ParleyClient.await(client.createUser("ann"));
      }
      for (HostFault fault : List.of(HostFault.UNPLUG, HostFault.UNPLUG, HostFault.POWER)) {
        hosts.awaitServing();
        strand(fault).heal();
      }
    }
  }

  private ActiveFault strand(HostFault fault) throws Exception {
    int holder = awaitHolder();
    try (Socket stream = send("GET /v1/users/ann/home/events HTTP/1.1\r\nHost: x\r\n\r\n");
        Socket request = send("POST /v1/users HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n")) {
      assertThat(statusLine(stream)).isEqualTo("HTTP/1.1 200");
      assertThat(
              hosts.script("parley", "status", "--server", ADDRESS + ":3055").await(LIMIT).output())
          .contains("host %d: holds service.address".formatted(holder));

      Stopwatch wait = Stopwatch.createStarted();
      ActiveFault active = fault.inject(hosts, holder);
      awaitReset(stream);
      awaitReset(request);
      String reset = wait.toString();
      try (Socket next = send("GET /v1/cluster HTTP/1.1\r\nHost: x\r\n\r\n")) {
        assertThat(statusLine(next)).isEqualTo("HTTP/1.1 200");
      }
      System.out.printf("%s: reset after %s, answered after %s%n", fault, reset, wait);
      return active;
    }
  }

  private int awaitHolder() {
    return PATIENCE.awaitPresent(
        "exactly one host holds " + ADDRESS,
        () -> {
          List<Integer> holders = hosts.wires().orElseThrow().hostsWith(ADDRESS);
          return holders.size() == 1 ? Optional.of(holders.get(0)) : Optional.empty();
        });
  }

  private static Socket send(String request) throws IOException {
    Socket socket = new Socket(ADDRESS, 8055);
    socket.setSoTimeout((int) LIMIT.toMillis());
    socket
        .getOutputStream()
        .write(request.replace("Host: x", "Host: " + ADDRESS).getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private static String statusLine(Socket socket) throws IOException {
    return new String(
        socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.UTF_8);
  }

  private static void awaitReset(Socket socket) {
    assertThatThrownBy(() -> socket.getInputStream().transferTo(OutputStream.nullOutputStream()))
        .isInstanceOf(SocketException.class)
        .hasMessage("Connection reset");
  }
}
