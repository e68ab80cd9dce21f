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
import parley.log.EntryCodec;
import parley.timelineservice.paxos.Lineage;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.search.Machine;
import parley.timelineservice.store.search.SearchIndexer;

/**
 * {@code GeneratorMain FOLDER PEOPLE} fills a new folder with the data of three hosts. {@code
 * GeneratorMain FOLDER PEOPLE SLOTS} writes an old community instead: one host without a search
 * index, with about so many slots of one command each.
 */
public final class GeneratorMain {
  /** The format of release 1.0, which can thus be the baseline. */
  private static final int BASELINE_FORMAT = EntryCodec.PROTECTED_FORMAT;

  private static final int SLOT_ENTRIES = 50;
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
      throws IOException, GeneralSecurityException, SQLException, ReflectiveOperationException {
    Path folder = Path.of(args[0]);
    Population population = new Population(Integer.parseInt(args[1]));
    if (args.length > 2) {
      generateAged(folder, population, Long.parseLong(args[2]));
    } else {
      generate(folder, population);
    }
  }

  static void generateAged(Path folder, Population population, long slots)
      throws IOException, ReflectiveOperationException {
    Progress progress = new Progress();
    // The compiler would inline the constant of this release.
    int format = EntryCodec.class.getField("FORMAT").getInt(null);
    Manifest manifest;
    try (ReplicaStorage storage = create(HostFolder.of(folder, 1))) {
      LogWriter log = new LogWriter(storage, format, 1);
      manifest =
          new CommunityLog(population, log, slots, System.currentTimeMillis()).writeAged(progress);
    }
    manifest.write(folder);
    progress.say("generated %s in log format %d", folder, format);
  }

  static void generate(Path folder, Population population)
      throws IOException, GeneralSecurityException, SQLException {
    Progress progress = new Progress();
    HostFolder first = HostFolder.of(folder, 1);
    Manifest manifest;
    try (ReplicaStorage storage = create(first)) {
      LogWriter log = new LogWriter(storage, BASELINE_FORMAT, SLOT_ENTRIES);
      long commands = CommunityLog.COMMANDS_PER_MEMBER_MAX * population.people();
      manifest =
          new CommunityLog(population, log, commands, System.currentTimeMillis())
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

  private static ReplicaStorage create(HostFolder host) throws IOException {
    Files.createDirectories(host.path());
    return ReplicaStorage.restore(
        host.timeline(), host.acknowledged(), BACKUP, () -> INCARNATIONS.get(1));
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
