package parley.timelineservice.backup.restoring;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.common.config.RepairNotes;
import parley.coordinator.supervision.HostArguments;
import parley.log.MalformedEntries;
import parley.proto.store.LogSlot;
import parley.timelineservice.backup.file.BackupFile;
import parley.timelineservice.backup.options.HostOptions;
import parley.timelineservice.store.tables.BatchRepair;
import parley.timelineservice.store.tables.DatabaseFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code parley repair}: replaces a host's damaged batches with those of an earlier backup. */
@Command(
    name = "repair",
    mixinStandardHelpOptions = true,
    description = {
      "Replaces the damaged batches in a stopped host's log with those of an earlier backup, and"
          + " keeps all later writes. The next start repeats later deletions and edits.",
      "It changes nothing unless the backup is of this host's history, and has all those batches."
    })
public final class RepairCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandSpec spec;
  @Mixin private HostOptions options;

  @Parameters(paramLabel = "BACKUP", description = "The newest backup; - for standard input.")
  private Path file;

  @Override
  public Integer call() throws Exception {
    HostArguments host = options.stoppedHost();
    Path timeline = host.folder().timeline();
    DatabaseFile data = new DatabaseFile(timeline, host.folder().acknowledged());
    if (!Files.exists(data.path())) {
      throw new IOException(
          "host %d has no data in %s; use parley restore".formatted(host.hostId(), timeline));
    }
    RepairNotes notes = new RepairNotes(timeline);
    BatchRepair.Repaired repaired =
        BatchRepair.run(
            data, this::copyTo, () -> notes.damaged("parley repair has replaced batches", true));

    PrintWriter out = spec.commandLine().getOut();
    if (repaired.slots().isEmpty()) {
      out.printf("Host %d has no damaged batch, so nothing was changed.%n", host.hostId());
      return 0;
    }
    repaired.slots().forEach(slot -> out.printf("Replaced the batch of slot %d.%n", slot));
    if (!repaired.lostSecrets().isEmpty()) {
      out.printf(
          "Backups have no secrets. These members may have to sign in again, or set up their"
              + " authenticator app again: %s.%n",
          String.join(", ", repaired.lostSecrets()));
    }
    out.printf(
        "Now start host %d, which first repeats later deletions and edits. Then make a backup.%n",
        host.hostId());
    return 0;
  }

  private void copyTo(BatchRepair.BatchReceiver to) throws IOException {
    BackupFile backup = new BackupFile(file);
    try {
      backup.read(slots -> {
        for (LogSlot slot : slots.getSlotsList()) {
          to.onBatch(slot.getSlot(), slot.getEntries().toByteArray());
        }
      });
    } catch (MalformedEntries e) {
      throw backup.damaged(e.getMessage());
    }
  }
}
