package parley.timelineservice.backup.restoring;

import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.host.PictureFolder;
import parley.common.host.Restriction;
import parley.coordinator.supervision.HostArguments;
import parley.proto.store.BackupHeader;
import parley.proto.store.LogSlot;
import parley.proto.store.LogSlots;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.file.LogSummary;
import parley.timelineservice.backup.file.SlotReceiver;
import parley.timelineservice.backup.options.HostOptions;
import parley.timelineservice.backup.saving.BackupCommand;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Lineage;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.tables.DatabaseFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code parley recover}: begins a new cluster with the data of one host, after a majority was
 * lost. It makes a backup of this data, and restores that. People have to decide this, since no
 * majority can.
 */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description = {
      "For a cluster of which so many hosts have lost their disks for good that no majority is"
          + " left: shows what this one holds, and when you say so, makes the beginning of a new"
          + " cluster of it. The host is stopped.",
      "FILE gets all of that: restore it on every other host, then start them all. What only the"
          + " lost hosts had is lost. If one of their disks can still be saved, save it, and do not"
          + " do this.",
      "On an observer, it only writes FILE, in which the newest posts may be missing."
    })
public final class RecoverCommand implements Callable<Integer> {

  private static final int CHUNK_BYTES = 192 * 1024;

  @CommandLine.Spec private CommandSpec spec;
  @Mixin private HostOptions options;
  @Mixin private AccessOptions access;

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(
      names = "--before-slot",
      paramLabel = "N",
      description =
          "Cuts the log before a slot that no host can apply, as their logs say. Lists the commands"
              + " that this drops before it asks.")
  private Long beforeSlot;

  @Parameters(paramLabel = "FILE", description = "The backup that is made for the other hosts.")
  private Path file;

  @Override
  public Integer call() throws Exception {
    if (beforeSlot != null && beforeSlot < 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          "--before-slot=%d is no slot; slots begin at 1".formatted(beforeSlot));
    }
    HostArguments host = options.stoppedHost();
    HostData data = new HostData(host.folder());
    if (!data.exists()) {
      throw new IOException(
          "host %d has no data in %s".formatted(host.hostId(), host.folder().timeline()));
    }
    BackupFile given = new BackupFile(file);
    // Standard output may be the backup itself.
    PrintWriter out = given.isStream() ? spec.commandLine().getErr() : spec.commandLine().getOut();
    if (ClusterConfig.load(host.conf()).host(host.hostId()).observes()) {
      save(host, true, given, out);
      if (Files.isDirectory(host.folder().pictures())) {
        out.printf(
            "Copy %s to one voter, and restore it with --pictures.%n", host.folder().pictures());
      }
      out.printf(
          "Now restore %s%s on every voter. Then move %s away, and start all hosts.%n",
          file, access.with(Restriction.NONE, false).options(), host.folder().timeline());
      return 0;
    }
    if (!given.isStream()) {
      recover(given, given, host, data, out);
      return 0;
    }
    // This host has to read the backup again, which a stream does not allow.
    BackupFile copy = new BackupFile(data.beside(".backup"));
    try {
      recover(copy, given, host, data, out);
    } finally {
      copy.delete();
    }
    return 0;
  }

  private void recover(
      BackupFile backup, BackupFile given, HostArguments host, HostData data, PrintWriter out)
      throws IOException, ConfigException {
    save(host, false, backup, out);
    if (given.isStream()) {
      backup.copyTo(given);
    }
    HostOptions.confirm(
        yes,
        out,
        beforeSlot != null
            ? "Begin a new cluster without these commands?"
            : "What the lost hosts acknowledged without host %d is missing there. Begin a new cluster with it?"
                .formatted(host.hostId()));
    HostData.Restored restored = data.replaceBy(backup, access.on(host, false), out);
    out.printf("Host %d begins a new cluster with %s.%n", host.hostId(), restored.summary());
    AccessOptions.report(restored.access(), out);
    out.printf(
        "Now restore %s%s on every other host, then start them all.%n",
        file, restored.access().options());
  }

  private void save(HostArguments arguments, boolean observes, BackupFile backup, PrintWriter out)
      throws IOException {
    int host = arguments.hostId();
    HostFolder folder = arguments.folder();
    DatabaseFile files = new DatabaseFile(folder.timeline(), folder.acknowledged());
    try (ReplicaStorage storage =
        beforeSlot == null
            ? TableRebuild.openOrRebuild(files)
            : TableRebuild.openBefore(files, beforeSlot)) {
      DurableState state = storage.durableState();
      if (observes) {
        BackupCommand.warnOfObserver(
            host, storage.timeline().appliedIndex(), spec.commandLine().getErr());
      } else if (!state.voter()) {
        throw new IOException(
            "host %d has no vote: it was copying from others, or was restored and never began; recover another host, or restore a backup. If it was an observer, list it as one in zoo.cfg"
                .formatted(host));
      }
      List<AcceptedBatch> accepted = state.acceptedAlone();
      BackupFile.Log whole = to -> copy(storage, state.committedSlot(), accepted, to);
      Optional<LogCut> cut =
          beforeSlot == null ? Optional.empty() : Optional.of(new LogCut(beforeSlot, state));
      LogSummary logSummary =
          backup.write(
              BackupHeader.newBuilder()
                  .setId(BackupCommand.newId())
                  .setHost(host)
                  .setCluster(Lineage.history(state.founders()))
                  .addAllAncestors(BackupCommand.ancestors(folder))
                  .build(),
              cut.map(it -> it.of(whole)).orElse(whole));
      out.printf("Host %d holds %s.%n", host, logSummary);
      logSummary.lost().report(out);
      cut.ifPresent(out::println);
      if (cut.isEmpty() && !accepted.isEmpty()) {
        out.printf(
            "The last %d of %d slots of its log were still under way: they are taken as"
                + " acknowledged.%n",
            accepted.size(), logSummary.lastSlot());
      }
      long missing = logSummary.missing(new PictureFolder(folder.pictures()));
      if (missing > 0) {
        out.printf(
            "Missing here: %s. Posts will show the descriptions instead.%n",
            LogSummary.count(missing, "picture"));
      }
    }
  }

  static void copy(
      ReplicaStorage storage, long committedSlot, List<AcceptedBatch> accepted, SlotReceiver to)
      throws IOException {
    long last = committedSlot + accepted.size();
    for (long next = 1; next <= committedSlot; ) {
      List<AcceptedBatch> slots = storage.committed(next, CHUNK_BYTES);
      to.onSlots(slots(slots, last));
      next += slots.size();
    }
    to.onSlots(slots(accepted, last));
  }

  private static LogSlots slots(List<AcceptedBatch> rows, long upToSlot) {
    LogSlots.Builder slots = LogSlots.newBuilder().setUpToSlot(upToSlot);
    for (AcceptedBatch row : rows) {
      slots.addSlots(
          LogSlot.newBuilder()
              .setSlot(row.slot())
              .setEpoch(row.epoch().toString())
              .setRestored(row.epoch().isRestored())
              .setCount(row.batch().count())
              .setEntries(UnsafeByteOperations.unsafeWrap(row.batch().bytes())));
    }
    return slots.build();
  }
}
