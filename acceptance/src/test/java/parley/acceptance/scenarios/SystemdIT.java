package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.DOMAIN;
import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;

/** The package's service on Debian 13, with Debian's Java and a real systemd. */
@ExtendWith(DebianImage.WithSystemd.class)
@InLaboratory
@Tag("operations")
class SystemdIT {
  private static final String INVOCATION = "systemctl show --value -p InvocationID parley";

  @TempDir Path folder;

  @Test
  void postsSurviveKillsAnUpgradeAndAReboot() throws Exception {
    try (Network network = Network.ofThisProcess();
        Pebble authority = new Pebble(folder, network.address(1))) {
      DebianMachine disk =
          DebianMachine.create(new DebianImage.WithSystemd(), network, 1, authority, folder);
      authority.start(86_400);
      disk.addRecord(authority, DOMAIN, disk.address());
      try (BootedMachine machine = BootedMachine.boot(disk)) {
        assertThat(machine.run("java --version")).startsWith("openjdk 25");
        machine.run("parley setup --administrator alice --domain " + DOMAIN);
        machine.run("echo long-enough | parley account ben");
        convertsConfined(machine);
        assertThat(
                restarts(
                    machine,
                    "read -r _ pid _ </var/lib/parley/host1/run/coordinator.info; kill -9 $pid"))
            .as("a restart of the service for one killed process")
            .isFalse();
        assertThat(restarts(machine, "systemctl kill --signal=KILL parley")).isTrue();
        assertThat(restarts(machine, "dpkg --install parley.deb")).isTrue();
      }
      assertThat(disk.run("tail -n 1 /var/lib/parley/host1/log/timeline-service.out"))
          .contains("stopped");
      try (BootedMachine machine = BootedMachine.boot(disk)) {
        assertThat(machine.run("parley wait --timeout 120; parley timeline ben --posts"))
            .containsSubsequence("kill -9", "systemctl kill", "dpkg");
        try (HttpsClient stranger = new HttpsClient(machine.address(), DOMAIN)) {
          assertThat(stranger.get("/v1/community")).contains("MEMBERS", "INVITED");
        }
        machine.run("dpkg --purge parley");
        assertThat(disk.accepts(443)).isFalse();
        assertThat(disk.file("var/lib/parley/host1/timeline")).isNotEmptyDirectory();
      }
    }
  }

  /** The package has brought ffmpeg, and the service's user can confine it. */
  private static void convertsConfined(Machine machine) throws Exception {
    machine.run(
        """
        ffmpeg -v error -f lavfi -i testsrc2=s=1280x720:d=1 -f lavfi -i sine=d=1 -preset ultrafast short.mp4
        ffmpeg -v error -stream_loop 99 -i short.mp4 -c copy long.mp4
        echo clip | parley post --timeout 120 ben --video short.mp4
        """);
    assertThat(machine.run("parley timeline ben --posts")).contains("video", ".mp4");

    CommandRun upload = machine.start("echo lost | parley post ben --video long.mp4");
    // The converter's trial, in parley-clip-0, may run at any time.
    String find =
        "grep -lsaP '^/bin/ffmpeg\\x00.*clip-[1-9].*libx264' /proc/[0-9]*/cmdline | cut -d/ -f3";
    PATIENCE.await("ffmpeg runs", () -> !machine.run(find).isEmpty() || !upload.isRunning());
    String pid = machine.run(find);
    machine.run("kill -STOP " + pid);
    assertThat(machine.run("cd /proc/%s/root; find etc var -type f".formatted(pid)).lines())
        .map(file -> Path.of(file).getFileName().toString())
        .containsExactlyInAnyOrder("ld.so.cache", "original", "output");
    assertThat(machine.run("grep -o '^ *[a-z0-9]*:' /proc/%s/net/dev".formatted(pid)))
        .isEqualTo("lo:");
    assertThat(machine.run("cat /proc/%s/status".formatted(pid)))
        .doesNotContainPattern("Cap\\w+:\t0*[1-9a-f]")
        .contains("Uid:\t" + machine.run("id -u parley") + "\t", "NoNewPrivs:\t1");

    machine.run("read -r _ pid _ </var/lib/parley/host1/run/frontend.info; kill -9 $pid");
    PATIENCE.await("ffmpeg ends with its frontend", () -> machine.run(find).isEmpty());
    assertThat(upload.await(Machine.TIMEOUT).status()).isNotZero();
  }

  /** Runs commands, posts their text, and tells whether systemd has restarted the service. */
  private static boolean restarts(Machine machine, String commands) throws Exception {
    String before = machine.run(INVOCATION);
    machine.run(commands);
    machine.run(
        "parley wait --timeout 120; echo '%s' | parley post --timeout 120 ben".formatted(commands));
    return !machine.run(INVOCATION).equals(before);
  }
}
