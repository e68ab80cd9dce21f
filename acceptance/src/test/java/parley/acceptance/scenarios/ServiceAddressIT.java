package parley.acceptance.scenarios;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.ActiveFault;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Fault.Kind;
import parley.acceptance.cluster.Fault.Together;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;

/** The service address moves between real hosts, with the kernel's own ARP. */
@Tag("operations")
@InLaboratory
class ServiceAddressIT {
  private static final String ADDRESS = "10.77.0.50";
  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final ProgressWait PATIENCE =
      new ProgressWait(LIMIT).lookingEvery(Duration.ofMillis(300));

  @TempDir private Path folder;
  private Network network;
  private LocalCluster hosts;

  @Test
  void oneServingHostHoldsTheAddress() throws Exception {
    network = Network.ofThisProcess();
    try (LocalCluster cluster = LocalCluster.create(RealHosts.home(), network, Equipment.PLAIN)) {
      hosts = cluster;
      assumeThat(hosts.wires()).isPresent();
      Path command =
          Files.writeString(
              folder.resolve("command"), "echo \"$PARLEY_HOLDER: $PARLEY_SERVING\" >$0.out");
      Files.writeString(
          hosts.conf().resolve("parley.conf"),
          "\nservice.address=%s\nservice.command=sh %s\n".formatted(ADDRESS, command),
          CREATE,
          APPEND);

      enableHttps();
      run(words("ip address add " + ADDRESS + "/32 dev bridge"));
      hosts.start();
      PATIENCE.await(
          "the refusal", () -> status(hosts.address(1)).contains("another machine answers"));
      assertThat(holders()).isEmpty();
      run(words("ip address delete " + ADDRESS + "/32 dev bridge"));

      int first = awaitHolderOtherThan(0);
      assertThat(
              hosts.script("parley", "status", "--server", ADDRESS + ":3055").await(LIMIT).output())
          .contains(": holds service.address " + ADDRESS);
      assertThat(on(first, "ip route get " + hosts.address(first % 3 + 1)))
          .contains("src " + hosts.address(first));

      ActiveFault unplugged = Kind.UNPLUG.of(first).inject(hosts);
      int second = awaitHolderOtherThan(first);
      awaitCommand(second, ALL.stream().filter(host -> host != first).toList());
      unplugged.heal();
      awaitCommand(second, ALL);
      assertThat(holders()).as("it does not move back").containsExactly(second);

      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        on(host, "iptables -I INPUT -p tcp --dport 2181 -j REJECT --reject-with tcp-reset");
      }
      Files.delete(folder.resolve("command.out"));
      hosts.killFrontend(second);
      PATIENCE.await("the address to be removed", () -> !holders().contains(second));
      awaitHolderOtherThan(0);
      for (int host = 1; host <= LocalCluster.COUNT; host++) {
        on(host, "iptables -F");
      }
      int third = awaitElectedHolder();

      int fourth = cutWhileConnecting(third);
      CommandRun stop =
          hosts.scriptOn(fourth, "stop_zk_and_services.sh", hosts.hostOptions(fourth));
      PATIENCE
          .lookingEvery(Duration.ofMillis(20))
          .await(
              "the stop",
              () -> {
                assertThat(requestWithoutRetry()).startsWith("HTTP/1.1 200");
                return !stop.isRunning();
              });
      stop.awaitSuccess(LIMIT);
      assertThat(holders()).doesNotContain(fourth);
      awaitHolderOtherThan(fourth);
    }
  }

  private void enableHttps() throws Exception {
    run(
        List.of(
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-nodes",
            "-subj",
            "/CN=talk.test",
            "-keyout",
            folder + "/key",
            "-out",
            folder + "/certificate"));
    Files.writeString(
        hosts.conf().resolve("parley.conf"),
        "https.port=443\ntls.certificate=%s/certificate\ntls.key=%s/key\n"
            .formatted(folder, folder),
        APPEND);
  }

  /**
   * Cuts the holder from the other hosts, and returns its successor. A refused connection throws.
   */
  private int cutWhileConnecting(int holder) throws Exception {
    ActiveFault cut =
        new Together(Kind.CUT.of(holder, holder % 3 + 1), Kind.CUT.of(holder, (holder + 1) % 3 + 1))
            .inject(hosts);
    PATIENCE
        .lookingEvery(Duration.ofMillis(10))
        .await(
            "the address to leave",
            () -> {
              new Socket(ADDRESS, 443).close();
              return !on(holder, "ip -4 address").contains(ADDRESS);
            });
    PATIENCE.await("its HTTPS port to close", () -> !on(holder, "ss -ltn").contains(":443 "));
    int successor = awaitHolderOtherThan(holder);
    cut.heal();
    awaitCommand(successor, ALL);
    return successor;
  }

  private static String requestWithoutRetry() {
    try (Socket socket = new Socket(ADDRESS, 8055)) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      socket
          .getOutputStream()
          .write(
              ("GET /v1/cluster HTTP/1.1\r\nHost: " + ADDRESS + "\r\nConnection: close\r\n\r\n")
                  .getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return e.toString();
    }
  }

  /**
   * Returns the holder once ZooKeeper is back. It need not be the host that took the address
   * without ZooKeeper, because another host's last probe may still have found the address free.
   */
  private int awaitElectedHolder() {
    return PATIENCE.awaitPresent(
        "service.command on the only holder",
        () -> {
          List<Integer> holders = holders();
          return holders.size() == 1 && lastCommand().equals(command(holders.get(0), ALL))
              ? Optional.of(holders.get(0))
              : Optional.empty();
        });
  }

  private void awaitCommand(int holder, List<Integer> serving) {
    String expected = command(holder, serving);
    PATIENCE.await("service.command for " + expected, () -> lastCommand().equals(expected));
  }

  private String command(int holder, List<Integer> serving) {
    return hosts.address(holder)
        + ": "
        + String.join(" ", serving.stream().map(hosts::address).toList());
  }

  /** Returns what {@code service.command} last wrote; empty if it has not run. */
  private String lastCommand() throws IOException {
    Path output = folder.resolve("command.out");
    return Files.exists(output) ? Files.readString(output).strip() : "";
  }

  private int awaitHolderOtherThan(int former) {
    return PATIENCE.awaitPresent(
        "one holder other than host " + former,
        () -> {
          List<Integer> holders = holders();
          return holders.stream()
              .findFirst()
              .filter(host ->
                  holders.size() == 1
                      && host != former
                      && status(ADDRESS).contains("holds service.address"));
        });
  }

  private String status(String address) {
    try {
      URLConnection connection =
          URI.create("http://" + address + ":8055/v1/cluster")
              .toURL()
              .openConnection(Proxy.NO_PROXY);
      connection.setConnectTimeout(5_000);
      connection.setReadTimeout(5_000);
      try (InputStream body = connection.getInputStream()) {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  private List<Integer> holders() throws Exception {
    List<Integer> holders = new ArrayList<>();
    for (int host = 1; host <= LocalCluster.COUNT; host++) {
      if (on(host, "ip -4 address").contains(ADDRESS + "/")) {
        holders.add(host);
      }
    }
    return holders;
  }

  private String on(int host, String command) throws Exception {
    return run(network.onHost(host, words(command)));
  }

  private static List<String> words(String command) {
    return List.of(command.split(" "));
  }

  private String run(List<String> command) throws Exception {
    return CommandRun.start(command, folder).await(LIMIT).orThrow().output();
  }
}
