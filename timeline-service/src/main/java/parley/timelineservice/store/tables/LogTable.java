package parley.timelineservice.store.tables;

import java.io.IOException;
import java.io.Reader;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import parley.log.EntryCodec;
import parley.log.SignUpPart;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;
import parley.timelineservice.paxos.Epoch;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Table {@code log}, one row per slot, with the {@link BatchFile} to which its rows point.
 *
 * <p>Table {@code erasures} names each extent of that file before it is overwritten. The same
 * transaction makes the old content needless. After a crash, the next start overwrites it again, so
 * nothing stays half done.
 *
 * <p>The caller makes its changes, then calls {@link #beforeCommit}, commits, and calls {@link
 * #afterCommit}.
 */
final class LogTable {

  private static final int PAGE_ROWS_MAX = 1024;

  /** So many full batches take 8 MB. */
  private static final int COMMITTED_PAGE_ROWS = 32;

  // Table erasures stores these flags above a position, from EntryCodec.ERASURE_FORMAT on.
  private static final int ONLY_PROFILE = 1 << 29;
  private static final int ONLY_PASSWORD = 1 << 30;

  /**
   * An extent to overwrite.
   *
   * @param targets the position of each command that loses all its texts, and a {@link
   *     LogTable#target} for each that loses a part; null to overwrite everything
   * @param sum the checksum of the entries that are left
   */
  record Erasure(BatchFile.Extent extent, Set<Integer> targets, int sum) {
    void eraseTexts(BatchFile file) throws IOException {
      file.erase(extent, entries -> without(entries, targets), sum);
    }
  }

  private final Connection connection;
  private final BatchFile file;
  private final PreparedStatement put;
  private final PreparedStatement putErasure;

  /** The batches of this transaction. Only the last batch of each slot is stored. */
  private final Map<Long, AcceptedBatch> added = new TreeMap<>();

  private final List<Erasure> erasures = new ArrayList<>();
  private boolean erased;
  private long lastSlot;

  /** Opens the table, and finishes the erasures that were under way when the process ended. */
  LogTable(Connection connection, BatchFile file) throws SQLException, IOException {
    this.connection = connection;
    this.file = file;
    put = connection.prepareStatement("MERGE INTO log KEY(slot) VALUES(?, ?, ?, ?, ?, ?, ?)");
    putErasure = connection.prepareStatement("INSERT INTO erasures VALUES(?, ?, ?, ?)");
    lastSlot = Sql.number(connection, "SELECT MAX(slot) FROM log");
    erasures.addAll(pendingErasures(connection));
    afterCommit();
  }

  static List<Erasure> pendingErasures(Connection connection) throws SQLException {
    return Sql.list(
        connection,
        "SELECT * FROM erasures",
        row ->
            new Erasure(
                new BatchFile.Extent(row.getLong(1), row.getInt(2)),
                row.getArray(3) == null ? null : Set.copyOf(SlotsTable.positions(row.getArray(3))),
                row.getInt(4)));
  }

  static Epoch highestEpoch(Connection connection) throws SQLException {
    return Sql.list(
            connection,
            "SELECT DISTINCT epoch_number, epoch_host, epoch_incarnation FROM log",
            row -> new Epoch(row.getLong(1), row.getInt(2), row.getLong(3)))
        .stream()
        .reduce(Epoch.NONE, Epoch::max);
  }

  /** Collects a batch for its slot. {@link #flush} stores it. */
  void add(AcceptedBatch row) {
    added.put(row.slot(), row);
  }

  /** Stores the collected batches. Plans to overwrite the batches that their slots held before. */
  void flush() throws SQLException, IOException {
    for (AcceptedBatch row : added.values()) {
      if (row.slot() <= lastSlot) {
        BatchFile.Extent before = find(row.slot());
        if (before != null) {
          plan(new Erasure(before, null, 0));
        }
      }
      lastSlot = Math.max(lastSlot, row.slot());
      put(row, file.append(row.batch().bytes()));
    }
    added.clear();
    put.executeBatch();
    file.sync();
  }

  private void put(AcceptedBatch row, BatchFile.Extent extent) throws SQLException {
    put.setLong(1, row.slot());
    put.setLong(2, row.epoch().number());
    put.setInt(3, row.epoch().host());
    put.setLong(4, row.epoch().incarnation());
    put.setInt(5, row.batch().count());
    put.setLong(6, extent.at());
    put.setInt(7, extent.length());
    put.addBatch();
  }

  /**
   * Plans to erase the texts of these {@link Erasure#targets}, if they are there. Called at most
   * once per slot and transaction.
   *
   * @return false if the batch is damaged, so that the texts stay
   */
  boolean erase(long slot, Set<Integer> targets) throws SQLException {
    BatchFile.Extent extent = find(slot);
    byte[] entries = file.damage().skipping(() -> file.read(extent)).orElse(null);
    if (entries == null) {
      return false;
    }
    byte[] left = without(entries, targets);
    if (BatchFile.sum(left) != BatchFile.sum(entries)) {
      plan(new Erasure(extent, targets, BatchFile.sum(left)));
    }
    return true;
  }

  /** Returns the number that stands for one part of the sign-up at a position. */
  static int target(int position, SignUpPart part) {
    return switch (part) {
      case PROFILE -> position | ONLY_PROFILE;
      case PASSWORD -> position | ONLY_PASSWORD;
    };
  }

  private static byte[] without(byte[] entries, Set<Integer> targets) {
    byte[] left = EntryCodec.withoutTexts(entries, (at, user) -> targets.contains(at));
    for (SignUpPart part : SignUpPart.values()) {
      // Most erasures have no part, and need no further pass over the batch.
      if (targets.stream().anyMatch(one -> (one & target(0, part)) != 0)) {
        left = EntryCodec.withoutPart(left, part, (at, user) -> targets.contains(target(at, part)));
      }
    }
    return left;
  }

  private void plan(Erasure erasure) throws SQLException {
    erasures.add(erasure);
    putErasure.setLong(1, erasure.extent().at());
    putErasure.setInt(2, erasure.extent().length());
    putErasure.setObject(
        3, erasure.targets() == null ? null : erasure.targets().toArray(Integer[]::new));
    putErasure.setInt(4, erasure.sum());
    putErasure.addBatch();
  }

  private BatchFile.Extent find(long slot) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT entries_at, entries_length FROM log WHERE slot = ?")) {
      select.setLong(1, slot);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? new BatchFile.Extent(row.getLong(1), row.getInt(2)) : null;
      }
    }
  }

  /** Writes the planned erasures into their table, and deletes those that are done. */
  void beforeCommit() throws SQLException {
    if (erased) {
      try (Statement delete = connection.createStatement()) {
        delete.executeUpdate("DELETE FROM erasures");
      }
      erased = false;
    }
    putErasure.executeBatch();
  }

  /** Carries out the planned erasures. */
  void afterCommit() throws IOException {
    if (erasures.isEmpty()) {
      return;
    }
    carryOut(erasures, file);
    erasures.clear();
    erased = true;
  }

  /** Overwrites extents durably. The repair of a damaged batch repeats its erasures. */
  static void carryOut(List<Erasure> erasures, BatchFile file) throws IOException {
    for (Erasure erasure : erasures) {
      if (erasure.targets() == null) {
        file.erase(erasure.extent());
      } else {
        try {
          erasure.eraseTexts(file);
        } catch (StorageFailure e) {
          file.damage().requireTolerated(e);
        }
      }
    }
    file.force();
  }

  /**
   * Returns the rows of a range of slots, in order, until {@code maxBytes} are reached. The first
   * row always comes. Edited posts have their newest texts. Any thread may call this, with a
   * connection of its own.
   */
  static List<AcceptedBatch> read(
      Connection connection, BatchFile file, long fromSlot, long upToSlot, long maxBytes)
      throws SQLException {
    List<AcceptedBatch> rows = new ArrayList<>();
    long bytes = 0;
    long from = fromSlot;
    int page = 4;
    EditedTexts edited = new EditedTexts(connection, file);
    while (from <= upToSlot) {
      List<AcceptedBatch> more = page(connection, file, from, upToSlot, page);
      if (more.isEmpty()) {
        break;
      }
      long last = more.get(more.size() - 1).slot();
      Map<Long, Map<Integer, Long>> places = edited.places(from, last);
      for (AcceptedBatch stored : more) {
        AcceptedBatch row = edited.copy(stored, places.getOrDefault(stored.slot(), Map.of()));
        bytes += row.batch().bytes().length;
        if (!rows.isEmpty() && bytes > maxBytes) {
          return rows;
        }
        rows.add(row);
      }
      if (more.size() < page || bytes >= maxBytes) {
        break;
      }
      from = last + 1;
      page = nextPage(page, rows.size(), bytes, maxBytes);
    }
    return rows;
  }

  /**
   * Returns some committed slots exactly as they are stored, from the first one on and without a
   * gap.
   *
   * @throws StorageFailure if one is missing or damaged
   */
  static List<AcceptedBatch> committedPage(
      Connection connection, BatchFile file, long fromSlot, long upToSlot) throws SQLException {
    long last = Math.min(upToSlot, fromSlot + COMMITTED_PAGE_ROWS - 1);
    List<AcceptedBatch> page = page(connection, file, fromSlot, last, COMMITTED_PAGE_ROWS);
    if (page.size() <= last - fromSlot) {
      throw StorageFailure.damagedLog(
          "one of the committed slots %d to %d is missing", fromSlot, last);
    }
    return page;
  }

  /** Returns how many rows should fit, by the size of those read so far. */
  static int nextPage(int page, int rows, long bytes, long maxBytes) {
    long fitting = (maxBytes - bytes) * rows / Math.max(1, bytes) + 1;
    return (int) Math.max(1, Math.min(Math.min(fitting, 4L * page), PAGE_ROWS_MAX));
  }

  static List<AcceptedBatch> page(
      Connection connection, BatchFile file, long fromSlot, long upToSlot, int limit)
      throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            """
            SELECT slot, epoch_number, epoch_host, epoch_incarnation, entry_count, entries_at,
              entries_length
            FROM log WHERE slot BETWEEN ? AND ? ORDER BY slot LIMIT ?\
            """)) {
      select.setLong(1, fromSlot);
      select.setLong(2, upToSlot);
      select.setInt(3, limit);
      List<AcceptedBatch> page = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        BatchFile.Reader reader = file.new Reader();
        while (rows.next()) {
          Epoch epoch = new Epoch(rows.getLong(2), rows.getInt(3), rows.getLong(4));
          byte[] entries = reader.read(new BatchFile.Extent(rows.getLong(6), rows.getInt(7)));
          page.add(new AcceptedBatch(rows.getLong(1), epoch, new Batch(rows.getInt(5), entries)));
        }
      }
      return page;
    }
  }
}
