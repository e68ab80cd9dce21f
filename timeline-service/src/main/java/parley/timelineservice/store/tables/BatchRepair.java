package parley.timelineservice.store.tables;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.state.reads.LastingCommands;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Replaces the damaged batches of a closed replica with those of a backup. It replaces none unless
 * the backup is a prefix of the log, and a replay with its batches gives the stored hashes.
 *
 * <p>A backup lacks later erasures, so the tables must be rebuilt afterwards. {@link Salvage} then
 * repeats all erasures, and overwrites the damaged bytes.
 */
public final class BatchRepair {

  /** Passes on the batches of a backup in order, from slot 1 on. */
  public interface Backup {
    void copyTo(BatchReceiver to) throws IOException;
  }

  /** Takes the encoded entries of a slot. */
  public interface BatchReceiver {
    void onBatch(long slot, byte[] batch) throws IOException;
  }

  /**
   * The outcome of a repair.
   *
   * @param slots those whose batches were replaced
   * @param lostSecrets the users who still used a secret in them, which backups do not have
   */
  public record Repaired(List<Long> slots, SortedSet<String> lostSecrets) {}

  private final DatabaseFile file;
  private final Connection connection;
  private final BatchFile entries;
  private final ReplicaRow replica;
  private final Optional<Checksums> sums;
  private final RecentWrites recent;
  private final long lastSlot;
  private final StateMachine state = new StateMachine();
  private final SortedMap<Long, byte[]> replacements = new TreeMap<>();
  private final Map<Long, Command> secretsByIndex = new HashMap<>();
  private long digest;

  private BatchRepair(DatabaseFile file, Connection connection, BatchFile entries)
      throws SQLException, IOException {
    this.file = file;
    this.connection = connection;
    this.entries = entries;
    connection.setAutoCommit(false);
    ReplicaTable.requireFormat(connection);
    Schema.complete(connection);
    replica = new ReplicaTable(connection).read();
    sums = Checksums.read(connection, replica);
    if (sums.isPresent()) {
      sums.get().requireAcceptor(connection, replica);
      sums.get().requireErasures(connection);
    }
    recent = RecentWrites.read(file.files(), replica.flushedRecord());
    lastSlot =
        recent.unflushedSlots().stream()
            .reduce(Sql.number(connection, "SELECT MAX(slot) FROM log"), Math::max);
    entries.damage().tolerate();
    // A half-erased batch would look damaged.
    LogTable.carryOut(LogTable.pendingErasures(connection), entries);
  }

  /**
   * Replaces all damaged batches, or none.
   *
   * @param requestRebuild called before any batch is replaced; it must durably make the next start
   *     rebuild the tables
   * @throws IOException in one line for people, if the backup cannot repair this log
   */
  public static Repaired run(DatabaseFile file, Backup backup, Runnable requestRebuild)
      throws IOException {
    Connection connection = file.open();
    try {
      try (BatchFile entries = BatchFile.open(file.files(), BatchFile.size(file.files()))) {
        BatchRepair repair = new BatchRepair(file, connection, entries);
        backup.copyTo(repair::onBatch);
        repair.replayRest();
        if (!repair.replacements.isEmpty()) {
          requestRebuild.run();
          repair.store();
        }
        return new Repaired(List.copyOf(repair.replacements.keySet()), repair.lostSecrets());
      } finally {
        DatabaseFile.shutDown(connection);
      }
    } catch (SQLException | StorageFailure e) {
      throw file.failure(e);
    }
  }

  private void onBatch(long slot, byte[] saved) throws IOException {
    // A backup that has continued elsewhere may have erased or edited texts that are current here.
    if (slot > lastSlot) {
      throw otherHistory("this host's log ends before its slot " + slot);
    }
    if (slot > replica.progress().appliedSlot()) {
      return;
    }
    List<Entry> batch = EntryCodec.decode(saved);
    Optional<List<Entry>> own = ownBatch(slot);
    if (own.isPresent() && !ids(own.get()).equals(ids(batch))) {
      throw otherHistory("its slot %d has other commands".formatted(slot));
    }
    AppliedSlot applied = apply(own.orElse(batch));
    if (own.isEmpty()) {
      replacements.put(slot, saved);
      noteSecrets(applied, EntryCodec.without(saved, applied.ineffective()));
    }
  }

  /** A producer's random id and a sequence never stand for another command (R12). */
  private static List<List<Long>> ids(List<Entry> batch) {
    return batch.stream().map(entry -> List.of(entry.producerId(), entry.sequence())).toList();
  }

  private void replayRest() throws IOException {
    long savedSlots = state.appliedSlot();
    for (long slot = savedSlots + 1; slot <= replica.progress().appliedSlot(); slot++) {
      Optional<List<Entry>> own = ownBatch(slot);
      if (own.isEmpty()) {
        throw new IOException(
            ("slot %d is damaged, but the backup ends at slot %d, so nothing was changed. Use a"
                    + " newer backup, or see \"If no backup has the batch\" in recovery.md")
                .formatted(slot, savedSlots));
      }
      apply(own.get());
    }
    boolean isSame =
        digest == replica.progress().digest()
            && sums.map(stored -> stored.state() == state.stateHash()).orElse(true);
    if (!isSame && !replacements.isEmpty()) {
      throw otherHistory("its batches give another timeline");
    }
  }

  private static IOException otherHistory(String why) {
    return new IOException(
        "the backup is of another history: %s. Nothing was changed; use a backup of this cluster"
            .formatted(why));
  }

  private AppliedSlot apply(List<Entry> batch) {
    AppliedSlot applied = state.apply(state.appliedSlot() + 1, batch);
    digest = applied.digest();
    return applied;
  }

  /** Returns a batch from the log, or else from the WAL, which also has its secrets. */
  private Optional<List<Entry>> ownBatch(long slot) {
    try {
      return entries
          .damage()
          .skipping(
              () -> LogTable.committedPage(connection, entries, slot, slot).get(0).batch().bytes())
          .or(() -> replaceFromWal(slot))
          .map(EntryCodec::decode);
    } catch (SQLException e) {
      throw file.failure(e);
    }
  }

  private Optional<byte[]> replaceFromWal(long slot) {
    Optional<byte[]> found =
        recent.flushed().stream()
            .filter(row -> row.slot() == slot)
            .map(row -> row.batch().bytes())
            .findAny();
    found.ifPresent(batch -> replacements.put(slot, batch));
    return found;
  }

  private void noteSecrets(AppliedSlot slot, byte[] effective) {
    for (int at = 0; at < slot.count(); at++) {
      byte[] entry = EntryCodec.part(effective, at, at + 1);
      if (EntryCodec.withoutSecrets(entry) != entry) {
        secretsByIndex.put(slot.firstIndex() + at, EntryCodec.decodeAt(entry, 0).command());
      }
    }
  }

  private SortedSet<String> lostSecrets() {
    LastingCommands lasting = new LastingCommands(state.community(), state.removals());
    SortedSet<String> users = new TreeSet<>();
    secretsByIndex.forEach((index, command) -> {
      if (!command.user().isEmpty() && lasting.has(index, command)) {
        users.add(command.user());
      }
    });
    return users;
  }

  /** Appends the batches, because the texts of edits give them other lengths in a backup. */
  private void store() throws SQLException, IOException {
    for (Map.Entry<Long, byte[]> batch : replacements.entrySet()) {
      BatchFile.Extent extent = entries.append(batch.getValue());
      Sql.update(
          connection,
          "UPDATE log SET entries_at = ?, entries_length = ? WHERE slot = ?",
          extent.at(),
          extent.length(),
          batch.getKey());
    }
    entries.sync();
    Sql.update(connection, "UPDATE replica SET entries_end = ?", entries.end());
    ReplicaTable table = new ReplicaTable(connection);
    Checksums.of(
            connection,
            table.read(),
            table.readFounders(),
            Eraser.readUnfinished(connection),
            state.stateHash())
        .write(connection);
    connection.commit();
    Sql.update(connection, "CHECKPOINT SYNC");
  }
}
