package parley.client.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.BackupSettings;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.config.Host;
import parley.common.config.HostFolder;
import parley.common.host.BackupControl;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley destination}: sets where a host's backups are copied, and shows what is there. */
@Command(
    name = "destination",
    description = {
      "Copies this host's backups to another place from now on.",
      "Tests the place, restarts a running host, and prints what to keep on paper. Without PLACE,"
          + " it lists the backups and their copies. Restic's credentials, such as RESTIC_PASSWORD"
          + " for an existing repository, come from the environment."
    },
    footer = {"", "Example: sudo parley destination sftp:backup@nas.example.org:parley"},
    mixinStandardHelpOptions = true)
public final class DestinationCommand implements Callable<Integer> {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @CommandLine.Mixin private FolderOptions folders;

  @Parameters(
      arity = "0..1",
      paramLabel = "PLACE",
      description = "Either " + DestinationAddress.SYNTAX + ".")
  private String place = "";

  @Option(
      names = "--host",
      paramLabel = "N",
      description = "The host's number (default: by this machine's addresses).")
  private Integer host;

  @Option(
      names = "--same-disk",
      description = "Accepts a folder on the disk of the system or the data, or in memory.")
  private boolean sameDisk;

  @Option(
      names = "--none",
      description =
          "Confirms that this single host is meant to have no destination, which ends the warning.")
  private boolean confirmsNone;

  @Option(
      names = "--remove",
      paramLabel = "ID",
      description = "Deletes another history, here and at the destination, or one copy.")
  private String removed;

  @Option(names = "--yes", description = "Do not ask before deleting.")
  private boolean yes;

  @Override
  public Integer call() throws IOException, InterruptedException, UserError {
    if (removed != null && !place.isEmpty()) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--remove uses the host's own destination; omit PLACE");
    }
    if (confirmsNone && (removed != null || !place.isEmpty())) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--none adds and deletes nothing; omit PLACE and --remove");
    }
    Dialog dialog = new Dialog(spec.commandLine().getErr());
    try {
      SetupFiles files = SetupFiles.of(folders.conf(), folders.data(), "destination");
      Host own = host == null ? files.config().localHost() : files.config().host(host);
      if (own.observes()) {
        throw new UserError(
            "host %d is an observer, which makes no backups; use a voter".formatted(own.id()));
      } else if (confirmsNone) {
        confirmNone(HostFolder.of(files.data(), own.id()), dialog);
      } else if (place.isEmpty()) {
        listOrRemove(files, own.id(), dialog);
      } else {
        add(files, own.id(), dialog);
      }
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  private static void confirmNone(HostFolder host, Dialog dialog) throws IOException, UserError {
    if (!Files.isDirectory(host.path())) {
      throw new UserError("no host has run in %s; pass the host's --data".formatted(host.path()));
    }
    new BackupControl(host.path()).setOneCopyConfirmed(true);
    dialog.tell(
        "Parley no longer warns of a missing destination. Without a copy elsewhere, all accounts"
            + " and posts are lost with this machine.");
  }

  private void add(SetupFiles files, int id, Dialog dialog)
      throws ConfigException, IOException, InterruptedException, UserError {
    DestinationAccess destination = new DestinationAccess(folders.home(), files, place, dialog);
    BackupSettings before = files.config().settings().backup();
    destination.prepare(sameDisk);
    destination.configure();
    Path hostFolder = HostFolder.of(files.data(), id).path();
    if (Files.isDirectory(hostFolder)) {
      // Otherwise an old confirmation would hide the later loss of this destination.
      new BackupControl(hostFolder).setOneCopyConfirmed(sameDisk);
    }
    destination.printPaper(files.config().settings().httpsName());
    if (!before.destination().isEmpty() && !before.destination().text().equals(place)) {
      dialog.tell("The copy at the former destination never expires. Delete it after the drill.");
    }
    if (!before.command().isEmpty()) {
      dialog.tell(
          "backup.command still runs too. If this replaces it, remove it from %s, and restart."
              .formatted(files.settings()));
    }
    LocalHost local = LocalHost.of(folders.home(), files.conf(), files.data(), id);
    if (LocalHost.isRunning(HostFolder.of(files.data(), id))) {
      dialog.tell("Restarting host %d…".formatted(id));
      local.stop();
      local.start().ifPresent(why -> dialog.tell("Still waiting: " + why));
    } else {
      dialog.tell("Copying begins when host %d starts.".formatted(id));
    }
  }

  private void listOrRemove(SetupFiles files, int id, Dialog dialog)
      throws ConfigException, IOException, InterruptedException, UserError {
    BackupSettings settings = files.config().settings().backup();
    if (!settings.isOn()) {
      throw new UserError(
          "host %d makes no backups; parley destination PLACE turns them on".formatted(id));
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                HostFolder.of(files.data(), id).path().toString(),
                settings.folderOf(files.data(), id).toString()));
    if (removed != null) {
      arguments.addAll(List.of("--yes=" + yes, "--", removed));
    }
    new DestinationAccess(folders.home(), files, settings.destination().text(), dialog)
        .run(removed == null ? "list" : "remove", arguments);
  }
}
