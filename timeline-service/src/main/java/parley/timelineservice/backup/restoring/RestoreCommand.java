package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.host.BackupCopy;
import parley.common.host.KeyMode;
import parley.common.host.PictureFolder;
import parley.common.host.Restriction;
import parley.common.terminal.Printable;
import parley.coordinator.supervision.HostArguments;
import parley.timelineservice.backup.file.Backup;
import parley.timelineservice.backup.file.BackupChain;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.FullBackup;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.PictureCopy;
import parley.timelineservice.backup.options.HostOptions;
import parley.timelineservice.backup.options.StateOptions;
import parley.timelineservice.backup.saving.BackupFolder;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code parley restore}: replaces a host's data by a backup. A cluster begins only if all hosts
 * have restored the same backup (R15). So no majority can lack any of it.
 */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Makes this host's data of a backup. The host is stopped, and what it held before is moved"
          + " aside, not deleted.",
      "From a host's backup folder, it restores the newest state with its increments and pictures.",
      "A closed community stays closed. All sign-ins, tokens and webhooks end, unless a single host"
          + " restores the newest state of its own backup folder or of a destination.",
      "Do this on every host, with the same file and options, then start them all: when they have"
          + " found each other, a new history begins. Cursors and page tokens of the old one are"
          + " refused in it."
    })
public final class RestoreCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandSpec spec;
  @Mixin private HostOptions options;
  @Mixin private StateOptions state;
  @Mixin private AccessOptions access;

  @Option(
      names = "--to-file",
      paramLabel = "FILE",
      description = "Changes no host. Writes the folder's state as one backup, for several hosts.")
  private Path toFile;

  /** Setup starts the host itself. */
  @Option(names = "--for-setup", hidden = true)
  private boolean forSetup;

  @Option(names = "--yes", description = "Do not ask before data is moved aside.")
  private boolean yes;

  @Option(
      names = "--pictures",
      paramLabel = "FOLDER",
      description =
          "Also copies pictures and documents from the folder that parley backup was given. One"
              + " host is enough: the others copy them from it.")
  private Path pictures;

  @Parameters(paramLabel = "FILE", description = "A backup, or a host's backup folder.")
  private Path file;

  @Override
  public Integer call() throws Exception {
    boolean isFolder = Files.isDirectory(file);
    if (!isFolder && (state.isGiven() || toFile != null)) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--until, --history, --partial and --to-file need a backup folder, and %s is none"
              .formatted(file));
    }
    if (toFile != null) {
      writeFile(new BackupFile(toFile));
      return 0;
    }
    if (pictures != null && !(Files.isDirectory(pictures) && Files.isReadable(pictures))) {
      throw new IOException(
          "--pictures %s is not a folder that this user can read, so nothing was changed; name the folder that parley backup wrote, or omit the option"
              .formatted(pictures));
    }
    HostArguments host = options.stoppedHost();
    ClusterConfig config = ClusterConfig.load(host.conf());
    if (config.host(host.hostId()).observes()) {
      throw new IOException(
          "host %d is an observer: restore the backup on the voters, and start this host without data, so that it copies theirs"
              .formatted(host.hostId()));
    }
    HostData data = new HostData(host.folder());
    if (isFolder) {
      BackupChain chain = state.choose(file, spec.commandLine().getOut());
      spec.commandLine().getOut().printf("Restoring %s.%n", chain);
      pictures = pictures == null ? BackupFolder.picturesOf(file).path() : pictures;
      // Several hosts must decide alike, and only one of them can see where the state comes from.
      boolean isNewest =
          config.voters().size() == 1
              && new ContinuousCopy(host, config.settings().backup()).endsWith(chain);
      restore(
          chain,
          afterLaterStates(access.on(host, isNewest), chain, spec.commandLine().getOut()),
          host,
          data);
      return 0;
    }
    BackupFile given = new BackupFile(file);
    if (!given.isStream()) {
      restore(given, access.on(host, false), host, data);
      return 0;
    }
    // The backup is read twice, first to see whether it is whole. A stream does not allow that.
    BackupFile copy = new BackupFile(data.beside(".backup"));
    try {
      restore(given.copyTo(copy), access.on(host, false), host, data);
    } finally {
      copy.delete();
    }
    return 0;
  }

  private void writeFile(BackupFile target) throws IOException {
    PrintWriter out = target.isStream() ? spec.commandLine().getErr() : spec.commandLine().getOut();
    BackupChain chain = state.choose(file, out);
    out.printf("Writing %s.%n", chain);
    RestoredAccess wanted = afterLaterStates(access.with(Restriction.NONE, false), chain, out);
    LogSummary summary = chain.writeTo(target);
    out.printf(
        "%s: %s%nRestore it on every host%s, and on one with --pictures %s%n",
        toFile, summary, withOptions(wanted), BackupFolder.picturesOf(file).path());
    if (!wanted.keepsSignIns()) {
      out.println("That ends all sign-ins, tokens and webhooks, unless you add --keep-sign-ins.");
    }
    summary.lost().report(out);
  }

  private static String withOptions(RestoredAccess access) {
    return access.options().isEmpty() ? "" : " with" + access.options();
  }

  /** Adds the restriction of the folder's newest state, which a new machine has no marker of. */
  private RestoredAccess afterLaterStates(
      RestoredAccess wanted, BackupChain chosen, PrintWriter out) throws IOException {
    if (wanted.restriction().equals(Restriction.STRICTEST)) {
      return wanted;
    }
    Optional<String> history = Optional.of(BackupCopy.historyName(chosen.header().getCluster()));
    FullBackup last =
        FullBackup.newestFirst(file).stream()
            .filter(backup -> backup.history().equals(history))
            .findFirst()
            .orElse(chosen.full());
    try {
      BackupChain newest = BackupChain.of(last, Long.MAX_VALUE);
      return newest.header().getLastSlot() <= chosen.header().getLastSlot()
          ? wanted
          : new RestoredAccess(
              wanted.keepsSignIns(), wanted.restriction().and(newest.replay().restriction()));
    } catch (IOException e) {
      // A state before the damage may be just what the operator wants.
      out.println(
          "Warning: if the community was closed later, add --readers members. Its newest state"
              + " cannot be read: "
              + Printable.of(FileProblem.words(e)));
      return wanted;
    }
  }

  private void restore(Backup backup, RestoredAccess wanted, HostArguments host, HostData data)
      throws IOException, ConfigException {
    PrintWriter out = spec.commandLine().getOut();
    if (KeyMode.of(ClusterConfig.load(host.conf())) == KeyMode.PUBLIC
        && backup.replay().needsClusterKey()) {
      throw new IOException(
          KeyMode.refusal(
              "nothing was restored: the backup has passwords, single sign-on or a closed"
                  + " community"));
    }
    if (data.exists() && !yes) {
      // The question needs the summary, which costs a replay of its own.
      HostOptions.confirm(
          false,
          out,
          "Host %d has data, which is moved to %s. Replace it by the backup (%s)?"
              .formatted(host.hostId(), data.aside(), backup.replay()));
    } else if (backup instanceof BackupFile) {
      backup.scan();
    }
    HostData.Restored restored = data.replaceBy(backup, wanted, out);
    LogSummary logSummary = restored.summary();
    if (pictures != null) {
      restorePictures(new PictureFolder(pictures), host.folder(), logSummary, out);
    } else {
      reportLeftOut(host, logSummary, out);
    }
    out.printf("Host %d holds %s.%n", host.hostId(), logSummary);
    logSummary.lost().report(out);
    AccessOptions.report(restored.access(), out);
    if (forSetup) {
      return;
    }
    out.println(
        ClusterConfig.load(host.conf()).voters().size() == 1
            ? "Now start it."
            : backup instanceof BackupChain
                ? "The other hosts need the same state: repeat this command with --to-file FILE, restore that file on each%s, then start them all."
                    .formatted(withOptions(restored.access()))
                : "Restore the same file on every other host%s, then start them all."
                    .formatted(withOptions(restored.access())));
  }

  private static void reportLeftOut(HostArguments host, LogSummary logSummary, PrintWriter out) {
    int files = logSummary.files().size();
    if (files > 0) {
      long missing = logSummary.missing(new PictureFolder(host.folder().pictures()));
      out.printf(
          "Left out: %s of pictures and documents. %s%n",
          LogSummary.count(files, "file"),
          missing == 0
              ? "This host still has all of them."
              : "This host lacks %d: unless another host has them, restore again with --pictures FOLDER."
                  .formatted(missing));
    }
  }

  static void restorePictures(
      PictureFolder saved, HostFolder host, LogSummary logSummary, PrintWriter out)
      throws IOException {
    PictureCopy copy = new PictureCopy(saved, new PictureFolder(host.pictures()));
    // The folder also serves later backups, whose pictures may have been deleted since.
    copy.run(logSummary.files());
    out.println(copy);
    copy.damaged()
        .forEach(
            (name, why) -> out.printf("Not restored: %s in %s: %s%n", name, saved.path(), why));
    long missing = logSummary.missing(saved);
    if (missing > 0) {
      out.printf(
          "Missing in %s: %s. Unless a host still has the files, posts will show the descriptions"
              + " instead.%n",
          saved.path(), LogSummary.count(missing, "picture"));
    }
  }
}
