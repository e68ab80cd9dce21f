package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.nio.file.Path;
import parley.common.config.HostFolder;
import parley.proto.store.BackupHeader;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.saving.BackupCommand;
import parley.timelineservice.paxos.DurableState;
import parley.timelineservice.paxos.Lineage;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.TableRebuild;
import parley.timelineservice.store.tables.DatabaseFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The storage steps of {@code parley grow} and {@code join}, which run them as the host's user. */
@Command(name = "grow-data", hidden = true)
public final class GrowDataCommand {

  /** Writes a stopped host's log, with the secrets that mail, push and single sign-on need. */
  @Command(name = "export")
  void export(@Parameters(index = "0") Path hostFolder, @Parameters(index = "1") Path file)
      throws IOException {
    HostFolder host = new HostFolder(hostFolder);
    try (ReplicaStorage storage =
        TableRebuild.openOrRebuild(new DatabaseFile(host.timeline(), host.acknowledged()))) {
      DurableState state = storage.durableState();
      if (!state.voter() || state.founders().size() != 1) {
        throw new IOException(
            host.timeline()
                + " is not the data of a single host that has served; see parley status");
      }
      BackupHeader header =
          BackupHeader.newBuilder()
              .setId(BackupCommand.newId())
              .setHost(1)
              .setCluster(Lineage.history(state.founders()))
              .build();
      BackupFile.withSecrets(file)
          .write(
              header,
              to -> RecoverCommand.copy(storage, state.committedSlot(), state.acceptedAlone(), to));
    }
  }

  /** Creates a founder's data in a new folder. A host may use each exported file only once. */
  @Command(name = "import")
  void importLog(
      @Parameters(index = "0") Path data,
      @Parameters(index = "1") int id,
      @Parameters(index = "2") Path file,
      @Parameters(index = "3") Path target)
      throws IOException {
    HostFolder host = HostFolder.of(data, id);
    host.create();
    BackupFile log = new BackupFile(file);
    BackupHeader header = log.header();
    long incarnation = Lineage.incarnation(id, header.getId(), header.getCluster());
    try (ReplicaStorage storage =
        ReplicaStorage.restore(target, host.acknowledged(), header.getId(), () -> incarnation)) {
      Replay replay = new Replay(storage);
      log.read(replay);
      replay.finish();
    }
    BackupFile.sync(target.getParent());
    BackupFile.sync(data);
  }
}
