package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProgressWait;
import parley.acceptance.cluster.RealHosts;

/**
 * Hosts that share a domain name get their certificates by themselves, whichever of them the
 * authority asks, and whatever is down meanwhile.
 */
@InLaboratory
@Tag("operations")
class CertificatesIT {
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(90)).lookingEvery(Duration.ofMillis(200));

  private static final String NAME = "talk.parley.test";

  /** A new certificate is due after two thirds of it. */
  private static final int LIFE_S = 24;

  @TempDir Path folder;

  @Test
  void everyHostGetsAndRenewsACertificateOfItsOwn() throws Exception {
    assumeThat(Pebble.isInstalled()).as("whether the package pebble is installed").isTrue();
    try (LocalCluster hosts =
        LocalCluster.create(RealHosts.home(), Network.ofThisProcess(), Equipment.PLAIN)) {
      assumeThat(hosts.wires()).as("namespaces, each with a free port 80").isPresent();
      try (Pebble authority = new Pebble(folder, hosts.address(1))) {
        authority.setAddresses(NAME, List.of(hosts.address(2), hosts.address(3)), PATIENCE);
        Files.writeString(
            hosts.conf().resolve("parley.conf"),
            "https.name=%s\nhttps.authority=%s\n%s"
                .formatted(NAME, authority.directory(), Pebble.account()),
            StandardOpenOption.APPEND);
        hosts.setJavaOptions(authority.javaOptions());
        hosts.start();
        PATIENCE.await(
            "hosts say that the authority is out of reach",
            () ->
                StatusReport.ask(hosts).hosts().stream()
                    .map(host -> host.path("problem").asText())
                    .allMatch(problem -> problem.contains("cannot reach the authority")));

        authority.start(LIFE_S);
        List<X509Certificate> first = awaitOthers(hosts, 3, List.of());
        assertThat(first).extracting(X509Certificate::getPublicKey).doesNotHaveDuplicates();
        try (HttpsClient app = new HttpsClient(hosts.address(3), NAME)) {
          assertThat(app.get("/api/v2/instance")).contains("\"wss://" + NAME + "\"");
          assertThat(app.get("/v1/cluster")).contains("\"https://" + NAME + "\"");
        }

        authority.setAddresses(NAME, List.of(hosts.address(1), hosts.address(3)), PATIENCE);
        hosts.powerOff(Set.of(3));
        renewUnderLoad(hosts, first);
      }
    }
  }

  private static void renewUnderLoad(LocalCluster hosts, List<X509Certificate> first)
      throws Exception {
    try (Conversation conversation = new Conversation(hosts, PATIENCE, 1, 2);
        HttpsClient one = new HttpsClient(hosts.address(1), NAME);
        HttpsClient two = new HttpsClient(hosts.address(2), NAME)) {
      PATIENCE.await(
          "both hosts have new certificates",
          () -> {
            conversation.say(10);
            conversation.awaitHeard();
            assertThat(List.of(one.get("/livez"), two.get("/livez"))).containsOnly("ok\n");
            return others(hosts, 2, first).size() == 2;
          });
      conversation.endAndCheck();
    }
  }

  private static List<X509Certificate> awaitOthers(
      LocalCluster hosts, int count, List<X509Certificate> known) {
    List<X509Certificate> found = new ArrayList<>();
    PATIENCE.await(
        "all hosts have certificates",
        () -> {
          found.clear();
          found.addAll(others(hosts, count, known));
          return found.size() == count;
        });
    return found;
  }

  /** The certificates that the first hosts show, but for those that are known. */
  private static List<X509Certificate> others(
      LocalCluster hosts, int count, List<X509Certificate> known) throws IOException {
    List<X509Certificate> shown = new ArrayList<>();
    for (int host = 1; host <= count; host++) {
      try (HttpsClient client = new HttpsClient(hosts.address(host), NAME)) {
        shown.add(client.certificate());
      } catch (ConnectException e) {
        continue; // it has none yet
      }
    }
    shown.removeAll(known);
    return shown;
  }
}
