package parley.client.cli.grow;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the first machine's side of the move to three machines. */
@Command(
    name = "grow",
    description = {
      "Moves this single host to three machines.",
      "Prints one command for each new machine, and waits for both. It checks releases and ports,"
          + " stops the host, copies its settings and data, and starts all three. Sign-ins and"
          + " invitations stay valid.",
      "After an interruption, run it again. Only the two commands go to standard output."
    },
    footer = {"", "Example: sudo parley grow 10.0.0.2 10.0.0.3"},
    mixinStandardHelpOptions = true)
public final class GrowCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @CommandLine.Mixin private MachineOptions options;

  @Parameters(index = "0", paramLabel = "ADDRESS", description = "The machine for host 2.")
  private String second;

  @Parameters(index = "1", paramLabel = "ADDRESS", description = "The machine for host 3.")
  private String third;

  @Override
  public Integer call() throws IOException, InterruptedException, UserError {
    InstalledPrograms programs = options.installation(false);
    String own = options.addressTowards(second);
    List<String> addresses = List.of(own, second, third);
    requireDistinct(addresses);
    try {
      new FirstMachine(programs.files(), programs, options.timeout, this::tell)
          .grow(addresses, options.port, code -> announce(own, code, programs.home()));
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
    programs.host(1).bootAdvice().ifPresent(this::tell);
    tell(
        "Three hosts serve. The new ones now copy the pictures. When parley status lists no"
            + " problem, add their public addresses to the domain's records.");
    return ExitCode.OK;
  }

  static void requireDistinct(List<String> addresses) throws UserError {
    Set<InetAddress> resolved = new HashSet<>();
    for (String address : addresses) {
      if (!resolved.add(MachineOptions.resolve(address))) {
        throw new UserError(
            "%s occurs twice among %s; name two other machines".formatted(address, addresses));
      }
    }
    if (resolved.stream().map(InetAddress::isLoopbackAddress).distinct().count() > 1) {
      throw new UserError(
          "%s mixes loopback and network addresses; use those at which the machines reach each other"
              .formatted(addresses));
    }
  }

  private void announce(String own, JoinCode code, Path home) {
    tell("Run each command on the machine at its --address. Keep the code secret:");
    String program = home.equals(Path.of("/usr/share/parley")) ? "sudo parley" : "scripts/parley";
    String port = options.port == MachineOptions.PORT ? "" : " --port " + options.port;
    for (String address : List.of(second, third)) {
      spec.commandLine()
          .getOut()
          .printf(
              "echo %s | %s join %s --address %s%s%n", code.text(), program, own, address, port);
    }
  }

  private void tell(String line) {
    spec.commandLine().getErr().println(Printable.of(line));
  }
}
