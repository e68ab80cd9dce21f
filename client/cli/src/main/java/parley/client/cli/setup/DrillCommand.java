package parley.client.cli.setup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.host.BackupControl;
import parley.common.host.BackupCopy;
import parley.common.host.BackupLag;
import parley.common.host.ConfigurationArchive;
import parley.common.host.FileTrees;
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
      drillAlone(SetupFiles.of(folders.conf(), folders.data(), "drill"));
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  /** All drills use one folder, so that each deletes what an interrupted one has left. */
  private void drillAlone(SetupFiles files)
      throws ConfigException, IOException, InterruptedException, UserError {
    Path lock = FileTrees.createPrivate(files.data()).resolve("drill.lock");
    try (FileChannel file =
        FileChannel.open(
            lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      new HostUser(files.data()).own(lock);
      if (file.tryLock() == null) {
        throw new UserError(
            "another drill is running in %s; wait until it has ended".formatted(files.data()));
      }
      drill(files, spec.commandLine().getOut());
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
    boolean triesNewest = !state.selectsState();
    Optional<Path> host = state.hasHistory() ? Optional.empty() : writerOf(chosen, files);
    if (host.isPresent()) {
      state.setHistory(BackupLag.read(host.get()).copyName());
    }
    try {
      boolean hasRestored = destination.tryRun("drill", state.arguments(), work);
      if (host.isPresent() && (hasLost(work) || hasRestored && triesNewest)) {
        new BackupControl(host.get()).setDrillFailed(hasLost(work));
      }
      if (!hasRestored) {
        throw new UserError("the drill has failed for the reason above");
      }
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
      out.println(hasLost(work) ? "The drill has passed only in part." : "The drill has passed.");
    } finally {
      if (keep && Files.exists(work.resolve("fetched/backups"))) {
        out.printf(
            "The backups are in %s; delete %s when you are done.%n",
            work.resolve("fetched/backups"), work);
      } else {
        FileTrees.delete(work);
      }
    }
  }

  private static boolean hasLost(Path work) {
    return work.resolve(BackupCopy.LOST_FILE).toFile().length() > 0;
  }

  /** Finds the folder of a host on this machine that has a copy at a place. */
  private static Optional<Path> writerOf(String place, SetupFiles files)
      throws ConfigException, IOException {
    if (files.config().settings().backup().destination().text().equals(place)) {
      for (int id : files.config().voters()) {
        Path host = HostFolder.of(files.data(), id).path();
        if (!BackupLag.read(host).copyName().isEmpty()) {
          return Optional.of(host);
        }
      }
    }
    return Optional.empty();
  }
}
