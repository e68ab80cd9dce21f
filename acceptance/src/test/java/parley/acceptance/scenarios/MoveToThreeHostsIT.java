package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.DebianMachine.DOMAIN;
import static parley.acceptance.scenarios.DebianMachine.TIMEOUT;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;

/** Restores the backup of a single host on three machines with the package. */
@ExtendWith(DebianMachine.Installation.class)
@InLaboratory
@Tag("operations")
class MoveToThreeHostsIT {
  private static final String START = "/usr/share/parley/scripts/start_zk_and_services.sh";
  private static final String STOP = "/usr/share/parley/scripts/stop_zk_and_services.sh";

  @TempDir Path folder;

  @Test
  void communityOutlivesItsFirstMachine() throws Exception {
    try (Network network = Network.ofThisProcess();
        Pebble authority = new Pebble(folder, network.address(1))) {
      List<DebianMachine> machines = new ArrayList<>();
      for (int host = 1; host <= 3; host++) {
        machines.add(DebianMachine.create(network, host, authority, folder));
      }
      DebianMachine first = machines.get(0);
      DebianMachine second = machines.get(1);
      authority.start(86_400);
      first.addRecord(authority, DOMAIN, first.address());
      long begun = System.nanoTime();
      first.run("parley setup --administrator alice --domain " + DOMAIN);
      System.out.printf("parley setup took %.0f s%n", (System.nanoTime() - begun) / 1e9);
      ImageIO.write(
          new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB),
          "png",
          first.file("root/a.png").toFile());
      first.run(
          "echo long-enough | parley account ben; parley post ben --picture a.png Before the move");

      move(machines);

      PATIENCE.await(
          "all hosts are healthy and have certificates",
          () -> second.start("parley check").await(TIMEOUT).status() == 0);
      String pictures = "find /var/lib/parley/host?/pictures -type f -printf '%f\\n'";
      String original = first.run(pictures);
      assertThat(original).isNotEmpty();
      PATIENCE.await("the picture is copied", () -> second.run(pictures).equals(original));
      assertThat(first.fail("parley setup")).contains("already describes a cluster");
      first.run(STOP);
      second.run("echo long-enough | parley account ben; parley post ben After the move");
      assertThat(second.run("parley timeline ben --posts"))
          .contains("Before the move", "After the move");
      assertThat(second.run("parley status --timeout 30"))
          .contains("2 users, 2 posts")
          .doesNotContain("one copy");
      try (HttpsClient stranger = new HttpsClient(machines.get(2).address(), DOMAIN)) {
        assertThat(stranger.get("/v1/community")).contains("MEMBERS", "INVITED");
      }
    }
  }

  private static void move(List<DebianMachine> machines) throws Exception {
    DebianMachine first = machines.get(0);
    first.run("sed -i 's/^https.listen=.*/https.listen=auto/' /etc/parley/parley.conf");
    first.run(STOP + "; " + START);
    assertThat(first.accepts(443)).as("whether members can write after the backup").isFalse();
    first.run(
        """
        install -d -o parley -m 700 /var/backups/parley
        runuser -u parley -- parley backup --pictures /var/backups/parley/pictures /var/backups/parley/log
        """);
    first.run(STOP + "; sed -i /^server/d /etc/parley/zoo.cfg");
    for (DebianMachine each : machines) {
      first.run(
          "echo server.%d=%s:2888:3888 >>/etc/parley/zoo.cfg"
              .formatted(each.host(), each.address()));
    }
    first.run("tar -C / -c etc/parley var/backups/parley/log >move.tar");
    for (DebianMachine other : machines.subList(1, 3)) {
      Files.copy(first.file("root/move.tar"), other.file("root/move.tar"));
      other.run("tar -C / -x <move.tar");
    }
    for (DebianMachine each : machines) {
      each.run("runuser -u parley -- parley restore --yes /var/backups/parley/log");
    }
    for (DebianMachine each : List.of(machines.get(1), machines.get(2), first)) {
      each.run(START);
    }
  }
}
