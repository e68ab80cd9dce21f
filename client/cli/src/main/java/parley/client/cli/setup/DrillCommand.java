package parley.client.cli.setup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.ConfigurationArchive;
import parley.common.FileTrees;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley drill}: proves that a destination can bring the community back. */
@Command(
    name = "drill",
    description = {
      "Proves that the copy of the backups can be restored.",
      "Restores it in a temporary folder on the data disk. It serves and sends nothing, and does"
          + " not change the destination. It also works on an empty machine."
    },
    footer = {"", "Example: sudo parley drill"},
    mixinStandardHelpOptions = true)
public final class DrillCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @CommandLine.Mixin private FolderOptions folders;
  @CommandLine.Mixin private RestoreOptions state;

  @Parameters(
      arity = "0..1",
      paramLabel = "PLACE",
      description = "The destination (default: this host's).")
  private String place;

  @Option(
      names = "--keep",
      description = "Keeps the fetched backups, for parley restore, until the next drill.")
  private boolean keep;

  @Override
  public Integer call() throws IOException, InterruptedException, UserError {
    try {
      drill(SetupFiles.of(folders.conf(), folders.data(), "drill"), spec.commandLine().getOut());
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  private void drill(SetupFiles files, PrintWriter out)
      throws ConfigException, IOException, InterruptedException, UserError {
    String chosen = place == null ? files.config().settings().backup().destination().text() : place;
    if (chosen.isEmpty()) {
      throw new UserError(
          "this machine has no destination; name one, or add one with parley destination PLACE");
    }
    DestinationAccess destination =
        new DestinationAccess(
            folders.home(), files, chosen, new Dialog(spec.commandLine().getErr()));
    destination.open();
    FileTrees.delete(files.data().resolve("drill"));
    Path work = destination.workFolder("drill");
    try {
      destination.run("drill", state.arguments(), work);
      Path archive = work.resolve("fetched").resolve(ConfigurationArchive.NAME);
      if (Files.exists(archive)) {
        Path conf = work.resolve("conf");
        new ConfigurationArchive(archive)
            .unpack(ConfigurationArchive.CONF, conf, files.data(), Set.of());
        String domain = ClusterConfig.load(conf).settings().httpsName();
        out.printf("It has the settings and keys%s.%n", domain.isEmpty() ? "" : " for " + domain);
      } else {
        out.println("It has no settings or keys, so a restore asks for the domain.");
      }
      out.println("The drill has passed.");
    } finally {
      if (keep) {
        out.printf(
            "The backups are in %s; delete %s when you are done.%n",
            work.resolve("fetched/backups"), work);
      } else {
        FileTrees.delete(work);
      }
    }
  }
}
