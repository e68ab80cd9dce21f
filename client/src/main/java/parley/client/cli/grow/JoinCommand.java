package parley.client.cli.grow;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs a new machine's side of the move. The code is no argument, which all users could see. */
@Command(
    name = "join",
    description = {
      "Adds this new machine to a host that runs parley grow.",
      "Reads the code that parley grow prints from standard input. It refuses a machine that"
          + " already has a cluster's configuration or data."
    },
    footer = {"", "Example: echo CODE | sudo parley join 10.0.0.1 --address 10.0.0.2"},
    mixinStandardHelpOptions = true)
public final class JoinCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @CommandLine.Mixin private MachineOptions options;

  @Parameters(paramLabel = "ADDRESS", description = "The machine that runs parley grow.")
  private String first;

  @Override
  public Integer call() throws IOException, InterruptedException, UserError {
    if (Terminals.isIn()) {
      tell("Enter the code that parley grow has printed:");
    }
    String line = new LineQueue(Utf8Input.reader(System.in)).next();
    JoinCode code = JoinCode.parse(line == null ? "" : line.strip());
    InstalledPrograms programs = options.installation(true);
    InetSocketAddress server = new InetSocketAddress(MachineOptions.resolve(first), options.port);
    try (Link link = Link.connect(options.addressTowards(first), server, code, options.timeout)) {
      int host = new NewMachine(programs.files(), programs, this::tell).join(link);
      programs.host(host).bootAdvice().ifPresent(this::tell);
      tell("This machine serves as host %d.".formatted(host));
      return ExitCode.OK;
    } catch (ConfigException | IOException e) {
      if (Thread.interrupted()) {
        return ExitCode.INTERRUPTED;
      }
      throw new UserError(Link.describe(e) + "; run parley grow again on the first machine", e);
    }
  }

  private void tell(String line) {
    spec.commandLine().getErr().println(Printable.of(line));
  }
}
