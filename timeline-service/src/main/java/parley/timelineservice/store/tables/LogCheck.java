package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.state.StateMachine;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Compares the log with the tables that point into it, which the state hash does not cover: {@code
 * slots}, {@code edits} and the {@link HistoryTables}. It verifies each batch's checksum,
 * recomputes the running hash that replicas compare (R17), and checks that removed texts are
 * erased. One instance makes one pass.
 */
final class LogCheck {

  private record SlotRow(
      long firstIndex, long slot, int count, List<Integer> ineffective, long digest) {}

  private record EditRow(long edit, long post, SlotsTable.EntryPosition erased) {}

  private final Connection connection;
  private final BatchFile entries;

  /** Those of the present snapshot. */
  private HistoryTables history;

  private long slot;
  private long index;
  private long digest;

  LogCheck(Connection connection, BatchFile entries) {
    this.connection = connection;
    this.entries = entries;
  }

  /**
   * Checks some more slots. The connection must see one transaction whose erasures are finished.
   *
   * @param replica the row of that transaction
   * @return false if the pass is complete
   * @throws StorageFailure if anything differs
   */
  boolean checkNext(ReplicaRow replica) throws SQLException {
    AppliedState applied = replica.progress();
    history = new HistoryTables(connection, applied.logFormat());
    if (slot < applied.appliedSlot()) {
      check(
          LogTable.committedPage(connection, entries, slot + 1, applied.appliedSlot()),
          replica.hardState().promised());
    }
    if (slot < applied.appliedSlot()) {
      return true;
    }
    require(
        index == applied.appliedIndex() && digest == applied.digest() && slotRows(1).isEmpty(),
        "slots");
    require(editRows(index, Long.MAX_VALUE).isEmpty(), "edits");
    require(history.hasOnlyRealEdits(), "edit_buckets");
    return false;
  }

  long index() {
    return index;
  }

  private void check(List<AcceptedBatch> page, Epoch promised) throws SQLException {
    long indexBefore = index;
    Deque<SlotRow> rows = new ArrayDeque<>(slotRows(page.size()));
    Set<Long> removed =
        history.removedBetween(
            index, index + page.stream().mapToLong(row -> row.batch().count()).sum());
    Map<Long, Map<Integer, Long>> edited =
        new EditedTexts(connection, entries).places(slot + 1, slot + page.size());
    List<EditRow> edits = new ArrayList<>();
    for (AcceptedBatch stored : page) {
      slot++;
      byte[] bytes = stored.batch().bytes();
      List<Entry> batch = EntryCodec.decode(bytes);
      require(batch.size() == stored.batch().count() && !stored.epoch().above(promised), "log");
      BitSet erased = new BitSet();
      Set<Integer> withLaterEdit = edited.getOrDefault(slot, Map.of()).keySet();
      if (!rows.isEmpty() && rows.peek().slot() == slot) {
        checkEffects(rows.remove(), batch, removed, withLaterEdit, erased, edits);
      } else {
        erased.set(0, batch.size());
      }
      withLaterEdit.forEach(erased::set);
      // Releases up to 1.0 did not erase a push key that had no effect.
      IntStream.range(0, batch.size())
          .filter(at -> batch.get(at).command() instanceof Command.SetPushKey)
          .forEach(erased::clear);
      require(
          erased.isEmpty()
              || Arrays.equals(bytes, EntryCodec.withoutTexts(bytes, (at, user) -> erased.get(at))),
          "slots, edits or erasures");
    }
    require(edits.equals(editRows(indexBefore, index)), "edits");
  }

  /** Advances over one slot. Collects the positions that must be erased, and the expected edits. */
  private void checkEffects(
      SlotRow row,
      List<Entry> batch,
      Set<Long> removed,
      Set<Integer> withLaterEdit,
      BitSet erased,
      List<EditRow> edits)
      throws SQLException {
    require(
        row.firstIndex() == index + 1 && row.count() + row.ineffective().size() == batch.size(),
        "slots");
    row.ineffective().forEach(erased::set);
    for (int at = erased.nextClearBit(0); at < batch.size(); at = erased.nextClearBit(at + 1)) {
      digest = StateMachine.digestAfter(digest, batch.get(at));
      erased.set(at, removed.contains(++index));
      require(
          history.agreesWith(index, batch.get(at).command(), withLaterEdit.contains(at)),
          "replaced_blocks or edit_buckets");
      if (batch.get(at).command() instanceof Command.EditPost edit) {
        edits.add(expectedEdit(edit.index()));
      }
    }
    require(row.digest() == digest, "slots");
  }

  private EditRow expectedEdit(long post) throws SQLException {
    long previous =
        Sql.number(
            connection,
            "SELECT edit_idx FROM edits USE INDEX(edits_by_post) WHERE idx = ? AND edit_idx < ?"
                + " ORDER BY idx, edit_idx DESC LIMIT 1",
            post,
            index);
    return new EditRow(index, post, SlotsTable.find(connection, Math.max(post, previous)));
  }

  private List<SlotRow> slotRows(int limit) throws SQLException {
    return Sql.list(
        connection,
        "SELECT * FROM slots WHERE first_index > ? ORDER BY first_index LIMIT ?",
        row ->
            new SlotRow(
                row.getLong(1),
                row.getLong(2),
                row.getInt(3),
                SlotsTable.positions(row.getArray(4)),
                row.getLong(5)),
        index,
        limit);
  }

  private List<EditRow> editRows(long after, long upTo) throws SQLException {
    return Sql.list(
        connection,
        "SELECT * FROM edits WHERE edit_idx > ? AND edit_idx <= ? ORDER BY edit_idx",
        row ->
            new EditRow(
                row.getLong(1),
                row.getLong(2),
                new SlotsTable.EntryPosition(row.getLong(3), row.getInt(4))),
        after,
        upTo);
  }

  private void require(boolean matches, String table) {
    if (!matches) {
      throw StorageFailure.damagedState("table %s differs from the log near slot %d", table, slot);
    }
  }
}
