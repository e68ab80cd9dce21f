package parley.timelineservice.backup;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.common.config.BackupSettings;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.host.RepeatedTask;
import parley.coordinator.supervision.HostArguments;
import parley.coordinator.supervision.HostProcess;
import parley.coordinator.supervision.TenthProcess;
import parley.coordinator.zookeeper.WriteProof;
import parley.coordinator.zookeeper.ZooKeeperLock;
import parley.timelineservice.backup.destination.BackupCopier;
import parley.timelineservice.backup.saving.BackupFolder;
import parley.timelineservice.backup.saving.IncrementWriter;
import parley.timelineservice.backup.saving.LocalLog;
import parley.timelineservice.backup.saving.ProgressTracker;
import parley.timelineservice.replica.Replica;
import parley.timelineservice.rpc.ClusterClock;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Runs the {@link IncrementWriter} and the {@link BackupCopier} in the timeline service. Each has a
 * thread of its own, so a slow disk or destination delays no post.
 */
public final class ContinuousBackups {
  private static final Logger log = LoggerFactory.getLogger(ContinuousBackups.class);
  private static final long POLL_MS = 2_000;

  private ContinuousBackups() {}

  /** Starts both threads, unless backups are off or the host is an observer. */
  public static void start(
      HostProcess process, Replica replica, TimelineReads reads, ClusterClock clock)
      throws ConfigException {
    ClusterConfig config = process.config();
    BackupSettings settings = config.settings().backup();
    HostArguments host = process.arguments();
    if (!settings.isOn() || !config.voters().contains(host.hostId())) {
      return;
    }
    BackupFolder folder =
        BackupFolder.of(
            settings.folderOf(host.data(), host.hostId()), host.folder(), config.settings());
    ProgressTracker progress = new ProgressTracker(host.folder(), settings);
    TenthProcess tenth =
        new TenthProcess(host, new ZooKeeperLock(config, WriteProof.of(process.credentials())));
    LocalLog hostLog =
        new LocalLog(
            reads, replica::status, replica.metrics()::copiedFromSlot, clock::ms, host.folder());
    IncrementWriter writer = new IncrementWriter(hostLog, folder, progress);
    // Never interrupted, because that would close the log's file channel under the replica.
    var _ =
        Executors.newSingleThreadScheduledExecutor(
                new ThreadFactoryBuilder()
                    .setNameFormat("backup-increments")
                    .setDaemon(true)
                    .build())
            .scheduleWithFixedDelay(
                new RepeatedTask(
                    "writing increments", () -> writer.poll(monotonicMs(), clock.localMs())),
                POLL_MS,
                POLL_MS,
                TimeUnit.MILLISECONDS);
    try {
      BackupCopier copier =
          BackupCopier.of(process, tenth, hostLog, folder, progress, clock::localMs);
      tenth.start(
          "backup-copies",
          () -> {
            while (true) {
              tenth.pause(POLL_MS);
              copier.poll(replica.status().cluster(), monotonicMs());
            }
          });
    } catch (IOException | IllegalArgumentException e) {
      log.warn("The credentials of backup.destination cannot be read", e);
      progress.warn(
          "copies",
          "the credentials of backup.destination cannot be read; set it again with parley"
              + " destination");
    }
  }

  private static long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
