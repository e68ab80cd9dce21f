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
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;

/** Follows "Moving to three machines" in design/one-machine.md, with the package and HTTPS. */
@ExtendWith(DebianMachine.Installation.class)
@InLaboratory
@Tag("operations")
class MoveToThreeHostsIT {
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
      String access = "cd /etc/parley; stat -c '%n %U:%G %a' cluster.p12 parley.conf";
      assertThat(second.run(access)).contains("p12 parley:parley 600", "conf root:parley 640");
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
    String third = machines.get(2).address();
    CommandRun grow = first.start("parley grow " + machines.get(1).address() + " " + third);
    PATIENCE.await(
        "grow prints two commands",
        () -> Files.readString(grow.outputFile()).endsWith(third + "\n") || !grow.isRunning());
    if (!grow.isRunning()) {
      grow.await(TIMEOUT).orThrow();
    }
    List<String> printed = Files.readAllLines(grow.outputFile());
    String sudo = "sudo() { \"$@\"; }; "; // A minimal Debian lacks it.
    for (CommandRun command :
        List.of(
            machines.get(1).start(sudo + printed.get(0)),
            machines.get(2).start(sudo + printed.get(1)),
            grow)) {
      System.out.print(command.await(TIMEOUT).orThrow().errors());
    }
  }
}
