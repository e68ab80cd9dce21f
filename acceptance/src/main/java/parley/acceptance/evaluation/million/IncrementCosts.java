package parley.acceptance.evaluation.million;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.ProgressWait;
import parley.client.v1.ClientOptions;
import parley.client.v1.Outbox;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.config.HostFolder;
import parley.common.config.OperatorKey;
import parley.common.config.ProcessKind;
import parley.common.host.BackupControl;
import parley.common.host.BackupLag;
import parley.common.host.BackupState;

/**
 * Measures the CPU time of an increment of 20 posts, on single hosts of two sizes in turn. It
 * counts the writing thread alone, because a large host has other background work. For one thread.
 */
final class IncrementCosts {
  private static final int WARM_UP_TURNS = 5;
  private static final int TURNS = 20;
  private static final int POSTS = 20;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofHours(1)).lookingEvery(Duration.ofMillis(100));

  private final LocalCluster hosts;
  private final Figures figures;
  private final Path folder;

  /** Starts host 1, which has a community's data, and waits for its full backup. */
  IncrementCosts(LocalCluster hosts, Figures figures) throws IOException, InterruptedException {
    this.hosts = hosts;
    this.figures = figures;
    folder = HostFolder.of(hosts.data(1), 1).path();
    hosts.addSettings("backup.folder=backups", "backup.increment.seconds=1");
    Testbed.startAlone(hosts, figures);
    PATIENCE.await(
        "the full backup is made",
        () -> BackupState.read(folder).filter(state -> state.completeMs() != 0).isPresent());
  }

  void compareWith(IncrementCosts other) throws IOException, InterruptedException {
    for (int turn = -WARM_UP_TURNS; turn < TURNS; turn++) {
      for (IncrementCosts each : List.of(this, other)) {
        double ms = each.incrementMs();
        if (turn >= 0) {
          each.figures.note("an increment, CPU ms", ms);
        }
      }
    }
  }

  private double incrementMs() throws IOException, InterruptedException {
    OperatorKey key = OperatorKey.read(new HostFolder(folder));
    // The lock keeps the posts in one increment.
    Closeable lock = new BackupControl(folder).lock();
    long before;
    long slot;
    try (lock;
        ParleyClient client =
            ParleyClient.connect(
                key.frontend(), ClientOptions.DEFAULT.withOperatorKey(key.key()))) {
      ParleyClient.await(client.accounts().create("incremental", "only for this measurement"));
      Outbox outbox = client.outbox("incremental");
      for (int post = 0; post < POSTS; post++) {
        ParleyClient.await(
            outbox.post("The garden is quiet today, " + UUID.randomUUID()).committed());
      }
      slot = hosts.committedSlot();
      before = writerNanos();
    } catch (ParleyException e) {
      throw new IOException("a post failed: " + e.getMessage(), e);
    }
    PATIENCE.await(
        "the increment is written", () -> BackupLag.read(folder).progress().getSavedSlot() >= slot);
    return (writerNanos() - before) / 1e6;
  }

  private long writerNanos() throws IOException {
    long pid = hosts.running(ProcessKind.TIMELINE_SERVICE, 1).pid();
    try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path thread : threads) {
        if (Files.readString(thread.resolve("comm")).startsWith("backup-incr")) {
          return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
        }
      }
    }
    throw new IOException("process %d has no thread that writes increments".formatted(pid));
  }
}
