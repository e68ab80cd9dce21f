package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.DOMAIN;
import static parley.acceptance.scenarios.Machine.TIMEOUT;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;

/**
 * Follows "Moving to three machines" in design/operators/one-machine.md, with the package, systemd
 * and HTTPS.
 */
@ExtendWith(DebianImage.WithSystemd.class)
@InLaboratory
@Tag("operations")
class MoveToThreeHostsIT {
  @TempDir Path folder;

  @Test
  void communityOutlivesItsFirstMachine() throws Exception {
    try (Network network = Network.ofThisProcess();
        Pebble authority = new Pebble(folder, network.address(1));
        BootedMachine first = boot(network, 1, authority);
        BootedMachine second = boot(network, 2, authority);
        BootedMachine third = boot(network, 3, authority)) {
      authority.start(86_400);
      first.disk().addRecord(authority, DOMAIN, first.address());
      long begun = System.nanoTime();
      first.run("parley setup --administrator alice --domain " + DOMAIN);
      System.out.printf("parley setup took %.0f s%n", (System.nanoTime() - begun) / 1e9);
      ImageIO.write(
          new BufferedImage(8, 8, BufferedImage.TYPE_INT_RGB),
          "png",
          first.disk().file("root/a.png").toFile());
      first.run(
          "echo long-enough | parley account ben; parley post ben --picture a.png Before the move");

      first.grow(second, third);
      for (Machine machine : List.of(first, second, third)) {
        assertThat(machine.run("systemctl is-active parley")).isEqualTo("active");
      }

      PATIENCE.await(
          "all hosts are healthy and have certificates",
          () -> second.start("parley check").await(TIMEOUT).status() == 0);
      for (Machine machine : List.of(first, second, third)) {
        assertThat(List.of(8055, 3055, 2181))
            .noneMatch(port -> Strangers.isHeard(machine.address(), port));
      }
      String access = "cd /etc/parley; stat -c '%n %U:%G %a' cluster.p12 parley.conf";
      assertThat(second.run(access)).contains("p12 parley:parley 600", "conf root:parley 640");
      String pictures = "find /var/lib/parley/host?/pictures -type f -printf '%f\\n'";
      String original = first.run(pictures);
      assertThat(original).isNotEmpty();
      PATIENCE.await("the picture is copied", () -> second.run(pictures).equals(original));
      assertThat(first.fail("parley setup")).contains("already describes a cluster");
      first.run("systemctl stop parley");
      second.run("echo long-enough | parley account ben; parley post ben After the move");
      assertThat(second.run("parley timeline ben --posts"))
          .contains("Before the move", "After the move");
      assertThat(second.run("parley status --timeout 30"))
          .contains("2 users, 2 posts")
          .doesNotContain("one copy");
      try (HttpsClient stranger = new HttpsClient(third.address(), DOMAIN)) {
        assertThat(stranger.get("/v1/community")).contains("MEMBERS", "INVITED");
      }
    }
  }

  private BootedMachine boot(Network network, int host, Pebble authority) throws Exception {
    return BootedMachine.boot(
        DebianMachine.create(new DebianImage.WithSystemd(), network, host, authority, folder));
  }
}
