package parley.timelineservice.backup.saving;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.host.PictureFolder;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupHeader;
import parley.proto.store.StatusReply;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.backup.options.HostOptions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a backup to a {@link BackupFolder}. Only the coordinator runs this command. */
@Command(name = "daily-backup", hidden = true)
public final class DailyBackupCommand implements Callable<Integer> {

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
    RemoteLog log = new RemoteLog(host, config);
    PrintWriter out = spec.commandLine().getOut();
    long missing = BackupFolder.of(folder, host.folder(), config.settings()).add(log, days, out);
    if (missing > 0) {
      // Lost files must not fail every backup from now on. The status counts them separately.
      out.printf(
          "The backup lacks %s that the host does not have.%n", LogSummary.count(missing, "file"));
      own.reportMissing();
      if (log.status().getPicturesToCopy() > 0) {
        throw new IOException("the host is still copying pictures from the others");
      }
    }
    return 0;
  }

  /** Connects for each call, because the operator's key may change during a long backup. */
  private record RemoteLog(HostArguments host, ClusterConfig config) implements LiveLog {
    private LogDownload connect() throws IOException {
      try {
        return BackupCommand.connect(host, config);
      } catch (ConfigException e) {
        throw new IOException(e.getMessage(), e);
      }
    }

    StatusReply status() throws IOException {
      try (LogDownload service = connect()) {
        return service.status();
      }
    }

    @Override
    public BackupHeader header() throws IOException {
      StatusReply status = status();
      BackupCommand.refuseOld(status);
      return BackupCommand.header(status, host.folder());
    }

    @Override
    public void copy(long fromSlot, long upToSlot, SlotReceiver to) throws IOException {
      try (LogDownload service = connect()) {
        service.copyLog(fromSlot, upToSlot, to);
      }
    }
  }
}
