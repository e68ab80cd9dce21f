package parley.client.cli.grow;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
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
          + " invitations stay valid. Ports that were only open on loopback admit only the hosts.",
      "After an interruption, run it again. Only the two commands go to standard output."
    },
    footer = {"", "Example: sudo parley grow 10.0.0.2 10.0.0.3"},
    mixinStandardHelpOptions = true)
public final class GrowCommand implements Callable<Integer> {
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
    MachineOptions.requireDistinct(addresses);
    try {
      new FirstMachine(programs.files(), programs, options.timeout, options::tell)
          .grow(
              addresses, options.port, code -> options.announce(own, List.of(second, third), code));
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
    programs.host(1).bootAdvice().ifPresent(options::tell);
    options.tell(
        "Three hosts serve. The new ones now copy the pictures. When parley status lists no"
            + " problem, add their public addresses to the domain's records.");
    return ExitCode.OK;
  }
}
