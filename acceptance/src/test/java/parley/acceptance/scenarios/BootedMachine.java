package parley.acceptance.scenarios;

import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.RealHosts;

/** A {@link DebianMachine} under its own systemd. Closing it shuts it down in order. */
record BootedMachine(DebianMachine disk, Process container, ProcessHandle systemd)
    implements Machine, AutoCloseable {

  /** Returns when the boot is complete, even if a service has failed. */
  static BootedMachine boot(DebianMachine disk) throws IOException {
    Path console = disk.output().resolve("console" + disk.host());
    List<String> command =
        List.of(RealHosts.home() + "/acceptance/boot_debian.sh", disk.file("").toString());
    Process container =
        new ProcessBuilder(disk.network().onHost(disk.host(), command))
            .redirectErrorStream(true)
            .redirectOutput(console.toFile())
            .start();
    PATIENCE.await("systemd starts", () -> systemd(container).isPresent() || !container.isAlive());
    if (!container.isAlive()) {
      throw new IOException("the machine did not boot: " + Files.readString(console));
    }
    BootedMachine machine = new BootedMachine(disk, container, systemd(container).orElseThrow());
    PATIENCE.await(
        "the boot is complete",
        () ->
            machine
                .start("systemctl is-system-running --wait")
                .await(TIMEOUT)
                .output()
                .matches("(running|degraded)\n"));
    return machine;
  }

  private static Optional<ProcessHandle> systemd(Process container) {
    return container
        .children()
        .flatMap(ProcessHandle::children)
        .filter(process -> process.info().command().orElse("").endsWith("/systemd"))
        .findAny();
  }

  @Override
  public String address() {
    return disk.address();
  }

  @Override
  public CommandRun start(String commands) throws IOException {
    return CommandRun.start(
        DebianMachine.rootShell(List.of("nsenter", "--all", "--target=" + systemd.pid()), commands),
        disk.output());
  }

  @Override
  public void close() {
    container.children().forEach(ProcessHandle::destroy);
    PATIENCE.await("the machine has shut down", () -> !container.isAlive());
  }
}
