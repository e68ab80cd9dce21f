package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import parley.timelineservice.state.collections.Varints;

/**
 * A growing set of indexes, in a table with one row for each block of them. A row has about one
 * byte for each member, so millions are read in a moment. It caches rows until {@link #flush}, so a
 * reader needs a new instance for each snapshot. For the connection's thread.
 */
final class IndexSetTable {
  /** Keeps a row small, because each new member writes its row again. Fixed by the data format. */
  private static final int BLOCK = 4_096;

  private final Connection connection;
  private final String table;
  private final Map<Long, BitSet> blocks = new TreeMap<>();

  IndexSetTable(Connection connection, String table) {
    this.connection = connection;
    this.table = table;
  }

  void add(long index) throws SQLException {
    block(index / BLOCK).set((int) (index % BLOCK));
  }

  boolean contains(long index) throws SQLException {
    return block(index / BLOCK).get((int) (index % BLOCK));
  }

  private BitSet block(long number) throws SQLException {
    BitSet members = blocks.get(number);
    if (members == null) {
      members = new BitSet();
      String query = "SELECT gaps FROM " + table + " WHERE block = ?";
      for (byte[] gaps : Sql.list(connection, query, row -> row.getBytes(1), number)) {
        decode(gaps, members::set);
      }
      blocks.put(number, members);
    }
    return members;
  }

  void flush() throws SQLException {
    if (blocks.isEmpty()) {
      return;
    }
    try (PreparedStatement put =
        connection.prepareStatement("MERGE INTO " + table + " KEY(block) VALUES(?, ?)")) {
      for (Map.Entry<Long, BitSet> block : blocks.entrySet()) {
        if (!block.getValue().isEmpty()) {
          put.setLong(1, block.getKey());
          put.setBytes(2, encode(block.getValue()));
          put.executeUpdate();
        }
      }
    }
    blocks.clear();
  }

  /** Passes on the members in a row with both columns, ascending. */
  static void forEach(ResultSet row, LongConsumer index) throws SQLException {
    long first = row.getLong(1) * BLOCK;
    decode(row.getBytes(2), position -> index.accept(first + position));
  }

  private static byte[] encode(BitSet members) {
    ByteArrayOutputStream gaps = new ByteArrayOutputStream();
    int previous = 0;
    for (int next = members.nextSetBit(0); next >= 0; next = members.nextSetBit(next + 1)) {
      Varints.put(gaps::write, next - previous);
      previous = next;
    }
    return gaps.toByteArray();
  }

  private static void decode(byte[] gaps, IntConsumer member) {
    int position = 0;
    for (Varints numbers = new Varints(gaps); numbers.hasNext(); ) {
      position += (int) numbers.next();
      member.accept(position);
    }
  }
}
