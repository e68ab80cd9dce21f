package parley.timelineservice.backup;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.common.DiskReserve;
import parley.common.PictureFolder;
import parley.common.config.ClusterConfig;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.StatusReply;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a backup to a {@link BackupFolder}. Only the coordinator runs this command. */
@Command(name = "daily-backup", hidden = true)
final class DailyBackupCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private HostOptions options;

  @Option(names = "--days", required = true)
  private int days;

  @Parameters private Path folder;

  @Override
  public Integer call() throws Exception {
    if (days < 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--days=%d would keep no backup; give at least 1".formatted(days));
    }
    HostArguments host = options.host();
    ClusterConfig config = ClusterConfig.load(host.conf());
    PictureFolder own = new PictureFolder(host.folder().pictures());
    // Rotation would delete the host's own files.
    if (Files.exists(folder) && Files.isSameFile(folder, host.folder().path())) {
      throw new IOException(
          "backup.folder is the data folder %s; name another folder".formatted(host.data()));
    }
    PrintWriter out = spec.commandLine().getOut();
    long reserve =
        new DiskReserve(config.settings().diskReserveBytes()).bytes(folder.getParent().toFile());
    try (LogDownload service = BackupCommand.connect(host, config)) {
      StatusReply status = service.status();
      BackupCommand.refuseOld(status);
      long missing =
          new BackupFolder(folder, reserve, folder.toFile()::getUsableSpace, out)
              .add(BackupCommand.header(status), service::copyLog, own, days);
      if (missing > 0) {
        // Lost files must not fail every backup from now on. The status counts them separately.
        out.printf(
            "The backup lacks %s that the host does not have.%n",
            LogSummary.count(missing, "file"));
        own.reportMissing();
        if (status.getPicturesToCopy() > 0) {
          throw new IOException("the host is still copying pictures from the others");
        }
      }
    }
    return 0;
  }
}
