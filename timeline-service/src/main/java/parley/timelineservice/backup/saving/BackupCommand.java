package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.host.FileTrees;
import parley.common.host.HostSettings;
import parley.common.host.PictureFolder;
import parley.common.host.RestoreReceipt;
import parley.common.host.UpgradeBackup;
import parley.common.tls.KeyProbe;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupHeader;
import parley.proto.store.StatusReply;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.PictureCopy;
import parley.timelineservice.backup.options.HostOptions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley backup}: saves everything that a running host has applied at one moment. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Writes a backup of the whole cluster, taken from this host while it serves. The file has all"
          + " that was acknowledged before the command began, accounts included, and is for its"
          + " owner alone. It gets its name when it is complete and has been read again.",
      "A pipe or a device gets it at once: parley backup /dev/stdout | ssh …",
      "On an observer it works even if all voters are lost, but the newest posts may be missing.",
      "To be called on a host, as the user whom the host runs as."
    })
public final class BackupCommand implements Callable<Integer> {

  private static final Set<String> UP_TO_DATE = Set.of("primary", "standby");
  private static final int SILENT_MS_MAX = 5_000;

  @CommandLine.Spec private CommandSpec spec;
  @Mixin private HostOptions options;

  @Option(
      names = "--pictures",
      paramLabel = "FOLDER",
      description =
          "Also copies pictures and documents to this folder, which the backup itself does not"
              + " have. Each time only new ones: give the same folder again.")
  private Path pictures;

  @Option(
      names = "--confirm-off",
      description =
          "Writes no backup. Confirms that no host is meant to make daily backups any more, which"
              + " ends the warning on all hosts.")
  private boolean confirmOff;

  @Option(
      names = "--skip-for-upgrade",
      description =
          "Writes no backup. Lets the log's format rise without a daily backup of this host, with"
              + " which the upgrade could be taken back.")
  private boolean skipForUpgrade;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The backup; an older one of that name is replaced.")
  private Path file;

  @Override
  public Integer call() throws Exception {
    boolean writesNone = confirmOff || skipForUpgrade;
    if (writesNone ? file != null || pictures != null : file == null) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          writesNone
              ? (confirmOff ? "--confirm-off" : "--skip-for-upgrade")
                  + " writes no backup; omit FILE and --pictures"
              : "FILE is missing");
    }
    HostArguments host = options.host();
    ClusterConfig config = ClusterConfig.load(host.conf());
    if (skipForUpgrade) {
      if (!new UpgradeBackup(host.folder().path()).release()) {
        throw new IOException(
            "no upgrade waits for a backup in %s; see parley status, and pass the host's --data"
                .formatted(host.folder().path()));
      }
      spec.commandLine()
          .getOut()
          .printf("The log's format no longer waits for a backup of host %d.%n", host.hostId());
    }
    if (confirmOff) {
      confirmOff(host.folder().path(), config);
    }
    if (writesNone) {
      return 0;
    }
    BackupFile backup = new BackupFile(file);
    try (LogDownload service = connect(host, config)) {
      StatusReply status = service.status();
      // An observer or a suspended host may have the last copy, which must not be refused.
      if (config.host(host.hostId()).observes()) {
        warnOfObserver(
            host.hostId(), status.getStatus().getAppliedIndex(), spec.commandLine().getErr());
      } else if (status.getRole().equals("suspended")) {
        if (config.voters().size() > 1) {
          spec.commandLine()
              .getErr()
              .printf(
                  "Warning: host %d is suspended, so the newest posts may be missing. If another"
                      + " host serves, use that one instead.%n",
                  host.hostId());
        }
      } else {
        refuseOld(status);
        refuseMissingPictures(status);
      }
      // Standard output may be the backup itself.
      PrintWriter out =
          backup.isStream() ? spec.commandLine().getErr() : spec.commandLine().getOut();
      BackupHeader header = header(status, host.folder());
      if (pictures == null) {
        int leftOut = write(backup, service, header, out).files().size();
        if (leftOut > 0) {
          out.printf(
              "Left out: %s of pictures and documents. Add --pictures FOLDER to back them up.%n",
              LogSummary.count(leftOut, "file"));
        }
      } else {
        writeWithPictures(
            backup, service, header, new PictureFolder(host.folder().pictures()), out);
      }
    }
    return 0;
  }

  private void confirmOff(Path folder, ClusterConfig config) throws IOException {
    HostSettings known = HostSettings.read(folder);
    if (known.byHost().isEmpty()) {
      throw new IOException(
          "no host of this release has run in %s; pass the host's --data".formatted(folder));
    }
    List<Integer> active = known.mayMakeBackups(config.voters());
    if (known.expectsBackups() && !active.isEmpty()) {
      throw new IOException(
          "%s may still make daily backups, so nothing was confirmed; set backup.folder=none there, restart, and wait until parley status says that the backups have ended"
              .formatted(KeyProbe.names(active)));
    }
    known.confirmEndOfBackups(folder);
    spec.commandLine()
        .getOut()
        .println("The cluster expects no daily backups until a voter makes them again.");
  }

  private void refuseMissingPictures(StatusReply status) throws IOException {
    if (pictures != null && status.getPicturesToCopy() > 0) {
      throw new IOException(
          "host %d has still to copy %d pictures itself; take the backup at another host, or later"
              .formatted(status.getStatus().getHost(), status.getPicturesToCopy()));
    }
  }

  /** Warns that an observer's copy may be behind, and refuses an empty one. */
  public static void warnOfObserver(int host, long appliedIndex, PrintWriter err)
      throws IOException {
    if (appliedIndex == 0) {
      throw new IOException(
          "host %d is an observer that has copied nothing yet; use another host, or restore a backup"
              .formatted(host));
    }
    err.printf(
        "Warning: host %d is an observer, so the newest posts may be missing. If a voter is left,"
            + " use that host instead.%n",
        host);
  }

  static LogDownload connect(HostArguments host, ClusterConfig config)
      throws IOException, ConfigException {
    String address = config.host(host.hostId()).address() + ":" + config.settings().timelinePort();
    return new LogDownload(address, host.folder(), host.conf());
  }

  static BackupHeader header(StatusReply status, HostFolder host) throws IOException {
    return BackupHeader.newBuilder()
        .addAllAncestors(ancestors(host))
        .setId(newId())
        .setLogFormat(status.getStatus().getFormat())
        .setConsistent(UP_TO_DATE.contains(status.getRole()))
        .setCluster(status.getStatus().getCluster())
        .setHost(status.getStatus().getHost())
        .setTimeMs(status.getStatus().getTimeMs())
        .build();
  }

  public static List<Long> ancestors(HostFolder host) throws IOException {
    return RestoreReceipt.read(host.timeline()).map(RestoreReceipt::ancestors).orElse(List.of());
  }

  private LogSummary write(
      BackupFile backup, LogDownload service, BackupHeader header, PrintWriter out)
      throws IOException {
    LogSummary logSummary =
        backup.write(header, header.getConsistent() ? service::copyLog : service::copyAvailable);
    String size = backup.isStream() ? "" : "; %,d bytes".formatted(backup.size());
    out.printf("%s: %s%s%n", file, logSummary, size);
    logSummary.lost().report(out);
    return logSummary;
  }

  /**
   * Copies pictures before and after the log. Users may remove some while the log is copied, and
   * only the first run has these. Users may also add some, and only the second run has those: the
   * log names no picture before hosts have its file.
   */
  private void writeWithPictures(
      BackupFile backup,
      LogDownload service,
      BackupHeader header,
      PictureFolder own,
      PrintWriter out)
      throws IOException {
    FileTrees.createPrivate(pictures); // A restore needs the folder even if it is empty.
    PictureFolder saved = new PictureFolder(pictures);
    // The operator's folder may hold other things, so only Parley's own parts of it are closed.
    for (int part = 0; part < PictureFolder.PARTS; part++) {
      BackupFolder.closeToOthers(pictures.resolve("%02x".formatted(part)), out);
    }
    PictureCopy copy = new PictureCopy(own, saved);
    copy.run();
    LogSummary logSummary = write(backup, service, header, out);
    copy.run();
    out.println(copy);
    long missing = logSummary.missing(saved);
    if (missing > 0) {
      for (String name : copy.damaged().keySet()) {
        own.verify(name); // The host fetches only files that are missing.
      }
      own.reportMissing();
      throw new IOException(
          "%s is incomplete: host %d has lost or damaged the files of %s, unless members deleted them during the backup, and now looks for them on the others; run the backup again in a minute, or on another host. If it says the same then, no host has them"
              .formatted(saved.path(), header.getHost(), LogSummary.count(missing, "picture")));
    }
  }

  /** Returns a random number for a backup, but never 0, which stands for none. */
  public static long newId() {
    return new SecureRandom().nextLong() | 1;
  }

  /** Refuses a host that does not hear a primary. Its data may be a week old. */
  static void refuseOld(StatusReply status) throws IOException {
    if (!UP_TO_DATE.contains(status.getRole())
        || status.getStatus().getPrimarySilentMs() > SILENT_MS_MAX) {
      throw new IOException(
          "host %d (%s) does not hear a primary now, so what it holds may be old; take the backup at another host, or see parley status"
              .formatted(status.getStatus().getHost(), status.getRole()));
    }
  }
}
