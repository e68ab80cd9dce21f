package parley.acceptance.evaluation.million.generator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Progress;
import parley.acceptance.cluster.ProgressWait;
import parley.common.config.HostFolder;
import parley.timelineservice.paxos.Lineage;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.search.Machine;
import parley.timelineservice.store.search.SearchIndexer;

/** {@code GeneratorMain FOLDER PEOPLE} fills a new folder with the data of three hosts. */
public final class GeneratorMain {
  private static final long BACKUP = 1;
  static final Map<Integer, Long> INCARNATIONS = Map.of(1, 101L, 2, 103L, 3, 105L);
  private static final ProgressWait PATIENCE = new ProgressWait(Duration.ofMinutes(10));

  /** Keeps the indexer from pausing for other work. */
  private static final class IdleMachine implements Machine {
    @Override
    public long nanoTime() {
      return LOCAL.nanoTime();
    }

    @Override
    public long freeBytes(Path folder) throws IOException {
      return LOCAL.freeBytes(folder);
    }

    @Override
    public double idleProcessors() {
      return 1;
    }
  }

  private GeneratorMain() {}

  public static void main(String[] args)
      throws IOException, GeneralSecurityException, SQLException {
    generate(Path.of(args[0]), new Population(Integer.parseInt(args[1])));
  }

  static void generate(Path folder, Population population)
      throws IOException, GeneralSecurityException, SQLException {
    Progress progress = new Progress();
    HostFolder first = HostFolder.of(folder, 1);
    Files.createDirectories(first.path());
    Manifest manifest;
    try (ReplicaStorage storage =
        ReplicaStorage.restore(
            first.timeline(), first.acknowledged(), BACKUP, () -> INCARNATIONS.get(1))) {
      manifest =
          new CommunityLog(population, new LogWriter(storage), System.currentTimeMillis())
              .write(Lineage.history(INCARNATIONS), progress);
      progress.say("indexing %s", manifest);
      index(storage, first);
    }
    for (int host = 2; host <= LocalCluster.COUNT; host++) {
      progress.say("copying to host %d", host);
      HostCopy.create(first, HostFolder.of(folder, host), INCARNATIONS.get(host));
    }
    manifest.write(folder);
    progress.say(
        "generated %s in %d s of processor time",
        folder, ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds());
  }

  private static void index(ReplicaStorage storage, HostFolder host) throws IOException {
    PATIENCE.await(
        "the tables hold the log",
        () -> storage.fingerprint().appliedIndex() == storage.timeline().appliedIndex());
    try (SearchIndexer indexer = storage.reads().indexIn(host.search(), new IdleMachine())) {
      PATIENCE
          .lookingEvery(Duration.ZERO)
          .await(
              "the search index is complete",
              () -> !indexer.step() && indexer.status().lag() == 0,
              () -> indexer.status().lag());
    }
  }
}
