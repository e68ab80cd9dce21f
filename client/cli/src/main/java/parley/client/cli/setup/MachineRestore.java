package parley.client.cli.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import parley.client.cli.shared.UserError;
import parley.common.config.ConfigException;
import parley.common.config.DestinationAddress;
import parley.common.config.Settings;
import parley.common.config.SetupHost;
import parley.common.host.BackupCopy;
import parley.common.host.ConfigurationArchive;
import parley.common.host.FileTrees;
import parley.common.host.RestoreReceipt;

/**
 * Brings a community's data, backups and configuration from a destination to an empty machine. The
 * work folder stays until the end, so an interrupted run continues without fetching again.
 */
final class MachineRestore {
  private static final String WORK = "restoring";

  /** A machine that has written its copy within this time may still run. */
  private static final Duration RECENT = Duration.ofMinutes(15);

  /** Files that must stay this machine's. */
  private static final Set<String> OWN_FILES =
      Set.of(
          "zoo.cfg",
          "public.conf",
          DestinationAddress.SECRETS_FILE,
          DestinationAddress.SSH_KEY_FILE,
          DestinationAddress.SSH_KEY_FILE + ".pub");

  private final SetupFiles files;
  private final DestinationAccess destination;
  private final RestoreOptions state;
  private final Dialog dialog;
  private final Path fetched;
  private final ConfigurationArchive archive;

  MachineRestore(
      SetupFiles files, DestinationAccess destination, RestoreOptions state, Dialog dialog)
      throws IOException, UserError {
    this.files = files;
    this.destination = destination;
    this.state = state;
    this.dialog = dialog;
    fetched = files.data().resolve(WORK).resolve("fetched");
    archive = new ConfigurationArchive(fetched.resolve(ConfigurationArchive.NAME));
    boolean resumes =
        Files.exists(fetched) && RestoreReceipt.read(files.folder().timeline()).isPresent();
    if (!files.folder().lacksDatabase() && !resumes) {
      throw new UserError(
          "%s already holds a community, so nothing was changed. To replace it, stop Parley and move that folder away. To finish an earlier restore, run parley setup"
              .formatted(files.folder().path()));
    }
  }

  /** Fetches the copy, and installs its settings and keys. The host must be stopped. */
  void fetch(Optional<String> trialDomain)
      throws IOException, InterruptedException, UserError, ConfigException {
    if (!files.folder().lacksDatabase()) {
      return;
    }
    destination.open();
    List<String> arguments = new ArrayList<>(state.arguments());
    if (trialDomain.isEmpty()) {
      arguments.add("--recent-ms=" + (System.currentTimeMillis() - RECENT.toMillis()));
    }
    destination.run("fetch", arguments, destination.workFolder(WORK));
    BackupCopy copy = BackupCopy.read(fetched).orElseThrow();
    if (Files.exists(archive.file())) {
      archive.unpack(ConfigurationArchive.CONF, files.conf(), files.data(), OWN_FILES);
      files.makeSingleHost(archive.text("zoo.cfg"));
      files.set("service.address", "");
      files.set("service.command", "");
    } else {
      dialog.tell(
          "This destination has no settings or keys. If you used email or single sign-on, set them"
              + " up again.");
      files.set("backup.days", Integer.toString(copy.days()));
    }
    Settings original = files.config().settings();
    if (trialDomain.isPresent()) {
      if (!original.isTrial() && original.httpsName().equalsIgnoreCase(trialDomain.get())) {
        throw new UserError(
            "%s is the community's own domain; give the trial another one"
                .formatted(trialDomain.get()));
      }
      files.set("trial", "yes");
      files.set("backup.destination", "");
      // The original's folder may be on a disk that both machines have mounted.
      files.set("backup.folder", "backups");
    } else {
      if (original.isTrial()) {
        files.set("trial", "no");
      }
      destination.adoptFolder();
      destination.configure();
    }
    Path folder = Path.of(files.config().settings().backup().folder());
    if (folder.isAbsolute() && !Files.isDirectory(folder)) {
      dialog.tell(
          "backup.folder %s does not exist here, so backups go to the data folder."
              .formatted(folder));
      files.set("backup.folder", "backups");
    }
  }

  /** Restores the data. The fetched backups become the host's own, and expire as usual. */
  void restore(boolean keepsSignIns)
      throws IOException, InterruptedException, UserError, ConfigException {
    HostUser user = new HostUser(files.data());
    Path backups = fetched.resolve("backups");
    Path restored = fetched.resolve("restored");
    if (files.folder().lacksDatabase() || Files.notExists(restored)) {
      // A copy that was chosen by its ID may have a successor, which only the destination has.
      List<String> signIns =
          keepsSignIns
              ? List.of("--keep-sign-ins")
              : state.hasHistory() ? List.of("--end-sign-ins") : List.of();
      state.setHistory(BackupCopy.read(fetched).orElseThrow().history());
      List<String> command =
          new ArrayList<>(
              List.of(
                  "restore",
                  "--yes",
                  "--for-setup",
                  "--conf=" + files.conf(),
                  "--data=" + files.data(),
                  "--host=1",
                  backups.toString()));
      command.addAll(state.arguments());
      command.addAll(signIns);
      if (!destination.runParley(user, command)) {
        throw new UserError("the restore failed; correct the problem above, and try again");
      }
      Files.write(restored, new byte[0]);
    }
    if (Files.exists(archive.file())) {
      archive.unpack(ConfigurationArchive.HTTPS, files.folder().https(), files.data(), Set.of());
    }
    Path own = files.config().settings().backup().folderOf(files.data(), SetupHost.HOST.id());
    if (Files.notExists(own)) {
      if (Files.notExists(own.getParent())) {
        user.own(Files.createDirectories(own.getParent()));
      }
      // Unlike Java, mv moves a folder to another disk.
      LocalHost.run(List.of("mv", "-T", backups.toString(), own.toString()));
    }
    FileTrees.delete(fetched.getParent());
  }
}
