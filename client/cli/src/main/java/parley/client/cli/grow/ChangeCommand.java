package parley.client.cli.grow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that change one host of a running cluster, through a {@link ChangeLeader}. */
public abstract class ChangeCommand implements Callable<Integer> {
  private static final String STEPS =
      "Run it on a host that stays. It prints one command for each other machine, and waits for"
          + " them. All other voters must vote, and keep serving. After an interruption, run it"
          + " again.";

  @Mixin private MachineOptions options;

  private ChangeCommand() {}

  abstract HostChange change(ClusterConfig config) throws UserError;

  /** Returns what is left for the operator to do. */
  abstract String advice(int host);

  @Override
  public final Integer call() throws IOException, InterruptedException, UserError {
    InstalledPrograms programs = options.installation(false);
    try {
      ClusterConfig config = ClusterConfig.load(programs.files().conf());
      HostChange change = change(config);
      Host own = ownHost(config, programs.files().data());
      RemainingHost self =
          new RemainingHost(programs.files(), programs.running(), own.id(), change);
      new ChangeLeader(self, programs.release(), options.timeout, options::tell)
          .lead(
              options.port,
              (others, code) ->
                  options.announce(
                      own.address(), others.stream().map(Host::address).toList(), code));
      options.tell(advice(change.id()));
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  private Host ownHost(ClusterConfig config, Path data) throws IOException, UserError {
    Set<Integer> here = HostFolder.hosts(data);
    List<Host> own =
        config.hosts().values().stream()
            .filter(host -> here.contains(host.id()))
            .filter(host -> options.address == null || options.address.equals(host.address()))
            .toList();
    if (own.size() != 1) {
      throw new UserError(
          "%s does not hold exactly one of the hosts %s; run this on a host, with its --conf, --data and --address"
              .formatted(data, config.describeHosts()));
    }
    return own.get(0);
  }

  /** {@code parley replace}. */
  @Command(
      name = "replace",
      description = {
        "Moves a host to a new machine while the others serve.",
        "The new machine gets the settings and keys, and copies the data. The old one is refused"
            + " from then on.",
        STEPS
      },
      footer = {"", "Example: sudo parley replace 2 10.0.0.9"},
      mixinStandardHelpOptions = true)
  public static final class Replace extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "HOST", description = "The N of its server.N line.")
    private int host;

    @Parameters(index = "1", paramLabel = "ADDRESS", description = "The new machine.")
    private String address;

    @Override
    HostChange change(ClusterConfig config) throws UserError {
      return HostChange.replace(config, host, address);
    }

    @Override
    String advice(int host) {
      return "Host %d runs at %s. Update DNS, firewalls and monitoring. The old machine still holds the data and the keys: erase it as maintenance.md describes, or change the keys."
          .formatted(host, address);
    }
  }

  /** {@code parley observer}. */
  @Command(
      name = "observer",
      description = "Adds or removes a host that serves users, but does not vote.",
      subcommands = {AddObserver.class, RemoveObserver.class},
      footer = {"", "Example: sudo parley observer add 10.0.0.4"},
      mixinStandardHelpOptions = true)
  public static final class Observer {}

  @Command(
      name = "add",
      description = {"Adds a new machine as an observer, with the next host number.", STEPS},
      footer = {"", "Example: sudo parley observer add 10.0.0.4"},
      mixinStandardHelpOptions = true)
  static final class AddObserver extends ChangeCommand {
    @Parameters(paramLabel = "ADDRESS", description = "The new machine.")
    private String address;

    @Override
    HostChange change(ClusterConfig config) throws UserError {
      return HostChange.addObserver(config, address);
    }

    @Override
    String advice(int host) {
      return "Host %d observes at %s. Once parley status shows no lag, send clients there."
          .formatted(host, address);
    }
  }

  @Command(
      name = "remove",
      description = {"Removes an observer from all hosts' zoo.cfg.", STEPS},
      footer = {"", "Example: sudo parley observer remove 4"},
      mixinStandardHelpOptions = true)
  static final class RemoveObserver extends ChangeCommand {
    @Parameters(paramLabel = "HOST", description = "The N of its server.N line.")
    private int host;

    @Override
    HostChange change(ClusterConfig config) throws UserError {
      return HostChange.removeObserver(config, host);
    }

    @Override
    String advice(int host) {
      return "No host %d is left. Its machine still holds the data and the keys: stop it, and erase its configuration folder and host%1$d in its data folder."
          .formatted(host);
    }
  }
}
