package parley.acceptance.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.acceptance.scenarios.Machine.DOMAIN;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.InLaboratory;
import parley.acceptance.cluster.Network;

/** The package's service on Debian 13, with Debian's Java and a real systemd. */
@ExtendWith(DebianImage.Trixie.class)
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
          DebianMachine.create(new DebianImage.Trixie(), network, 1, authority, folder);
      authority.start(86_400);
      disk.addRecord(authority, DOMAIN, disk.address());
      try (BootedMachine machine = BootedMachine.boot(disk)) {
        assertThat(machine.run("java --version")).startsWith("openjdk 21");
        machine.run("parley setup --administrator alice --domain " + DOMAIN);
        machine.run("echo long-enough | parley account ben");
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

  /** Runs commands, posts their text, and tells whether systemd has restarted the service. */
  private static boolean restarts(Machine machine, String commands) throws Exception {
    String before = machine.run(INVOCATION);
    machine.run(commands);
    machine.run(
        "parley wait --timeout 120; echo '%s' | parley post --timeout 120 ben".formatted(commands));
    return !machine.run(INVOCATION).equals(before);
  }
}
