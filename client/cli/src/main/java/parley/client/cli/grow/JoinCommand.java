package parley.client.cli.grow;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs a following machine's side. The code is no argument, which all users could see. */
@Command(
    name = "join",
    description = {
      "Runs this machine's part of parley grow, replace or observer.",
      "Reads the code that this command has printed from standard input. A new machine must have"
          + " no cluster's configuration or data. On a running host, only zoo.cfg changes."
    },
    footer = {"", "Example: echo CODE | sudo parley join 10.0.0.1 --address 10.0.0.2"},
    mixinStandardHelpOptions = true)
public final class JoinCommand implements Callable<Integer> {
  @CommandLine.Mixin private MachineOptions options;

  @Parameters(paramLabel = "ADDRESS", description = "The machine that has printed the command.")
  private String first;

  /** Lets options that are appended to a printed command replace those that it has. */
  @CommandLine.Spec
  void configure(CommandLine.Model.CommandSpec spec) {
    spec.parser().overwrittenOptionsAllowed(true);
  }

  @Override
  public Integer call() throws IOException, InterruptedException, UserError {
    if (Terminals.isIn()) {
      options.tell("Enter the code that the first machine has printed:");
    }
    String line = new LineQueue(Utf8Input.reader(System.in)).next();
    JoinCode code = JoinCode.parse(line == null ? "" : line.strip());
    InstalledPrograms programs = options.installation(true);
    InetSocketAddress server = new InetSocketAddress(MachineOptions.resolve(first), options.port);
    try (Link link = Link.connect(options.addressTowards(first), server, code, options.timeout)) {
      Optional<Integer> host =
          switch (link.task()) {
            case GROW ->
                Optional.of(new NewMachine(programs.files(), programs, options::tell).join(link));
            case CHANGE_HOSTS ->
                new ChangeFollower(programs.files(), programs, programs.running(), options::tell)
                    .follow(link);
          };
      if (host.isPresent()) {
        programs.host(host.get()).bootAdvice().ifPresent(options::tell);
        options.tell("This machine serves as host %d.".formatted(host.get()));
      }
      return ExitCode.OK;
    } catch (ConfigException | IOException e) {
      if (Thread.interrupted()) {
        return ExitCode.INTERRUPTED;
      }
      throw new UserError(Link.describe(e) + "; repeat the command on the first machine", e);
    }
  }
}
