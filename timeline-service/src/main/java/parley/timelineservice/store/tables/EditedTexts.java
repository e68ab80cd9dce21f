package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.Entry;
import parley.log.EntryCodec;
import parley.timelineservice.paxos.AcceptedBatch;
import parley.timelineservice.paxos.Batch;

/**
 * Finds the text of an edited post, by table {@code edits}. The log has that text only once, in the
 * newest edit. Example: a post has index 4700, and edits at 4950 and 5100. The log then has zeros
 * at 4700 and 4950.
 *
 * <p>The caller must read a batch first, and ask here afterwards. A text is erased after its row is
 * committed, so a reader that has found zeros also finds the row. For the connection's thread.
 */
public final class EditedTexts {

  /** Edits add at most so much to a copied batch or a run, so that it still fits into a message. */
  public static final int GROWTH_BYTES_MAX = (4 << 20) - (64 << 10);

  /** More than the tags, the lengths and the time that come with a new text. */
  private static final int FRAME_BYTES = 32;

  private final Connection connection;
  private final BatchFile file;

  EditedTexts(Connection connection, BatchFile file) {
    this.connection = connection;
    this.file = file;
  }

  /** Returns the most bytes that the text of an edit adds to an entry. */
  public static int growth(Command.EditPost edit) {
    return edit.textBytes() + FRAME_BYTES;
  }

  /**
   * Stores an edit.
   *
   * @param lost the place that loses its text: that of the edit before, or else that of the post
   */
  void add(long edit, long post, SlotsTable.EntryPosition lost) throws SQLException {
    try (PreparedStatement put =
        connection.prepareStatement("INSERT INTO edits VALUES(?, ?, ?, ?)")) {
      put.setLong(1, edit);
      put.setLong(2, post);
      put.setLong(3, lost.slot());
      put.setInt(4, lost.position());
      put.executeUpdate();
    }
  }

  /** Returns the index of a post's newest edit; 0 for none. */
  long newestIndex(long post) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT edit_idx FROM edits WHERE idx = ? ORDER BY idx, edit_idx DESC LIMIT 1")) {
      select.setLong(1, post);
      try (ResultSet row = select.executeQuery()) {
        return row.next() ? row.getLong(1) : 0;
      }
    }
  }

  /** Returns a post's newest edit. It has no text if the post or its author was removed. */
  Optional<Command.EditPost> newest(long post) throws SQLException {
    Command.EditPost edit = null;
    long read = 0;
    // A further edit may erase the text between the two reads.
    for (long index = newestIndex(post); index != read; index = newestIndex(post)) {
      read = index;
      EffectiveSlot slot = SlotsTable.read(connection, file, index, true, 0).get(0);
      edit = (Command.EditPost) slot.entryAt(index).command();
      if (!edit.removed()) {
        break;
      }
    }
    return Optional.ofNullable(edit);
  }

  /** Returns the post of each of those edits that is stored. */
  Map<Long, Long> posts(Set<? extends Long> edits) throws SQLException {
    Map<Long, Long> posts = new HashMap<>();
    try (PreparedStatement select =
        connection.prepareStatement("SELECT idx FROM edits WHERE edit_idx = ?")) {
      for (long edit : edits) {
        select.setLong(1, edit);
        try (ResultSet row = select.executeQuery()) {
          if (row.next()) {
            posts.put(edit, row.getLong(1));
          }
        }
      }
    }
    return posts;
  }

  /** Returns an entry of a slot, and a post with its newest text. */
  Entry entryAt(EffectiveSlot slot, long index) throws SQLException {
    Entry entry = slot.entryAt(index);
    return entry.isPost()
        ? newest(index).map(edit -> slot.entryAt(index, edit)).orElse(entry)
        : entry;
  }

  /** Returns all entries of a slot. Erased posts have their newest texts. */
  List<Entry> entries(EffectiveSlot slot) throws SQLException {
    List<Entry> entries = new ArrayList<>(slot.decoded());
    for (int i = 0; i < entries.size(); i++) {
      long index = slot.firstIndex() + i;
      if (entries.get(i).command() instanceof Command.RemovedPost && newestIndex(index) != 0) {
        entries.set(i, entryAt(slot, index));
      }
    }
    return entries;
  }

  /** Returns the places in these slots that edits have erased: by slot and position, the post. */
  Map<Long, Map<Integer, Long>> places(long fromSlot, long upToSlot) throws SQLException {
    Map<Long, Map<Integer, Long>> places = new HashMap<>();
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT slot, position, idx FROM edits WHERE slot BETWEEN ? AND ?")) {
      select.setLong(1, fromSlot);
      select.setLong(2, upToSlot);
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          places
              .computeIfAbsent(rows.getLong(1), slot -> new TreeMap<>())
              .put(rows.getInt(2), rows.getLong(3));
        }
      }
    }
    return places;
  }

  /**
   * Returns a batch for a copy of the log, with the newest texts in its erased {@link #places}. So
   * a copy is whole wherever it ends, and a host that applies it can deliver each post at its
   * index. That host erases the texts again when it comes to the edits. Texts beyond {@link
   * #GROWTH_BYTES_MAX} stay out. So do the zeros in their places, or each copy of a copy could grow
   * by as much again.
   */
  AcceptedBatch copy(AcceptedBatch row, Map<Integer, Long> places) throws SQLException {
    if (places.isEmpty()) {
      return row;
    }
    Map<Integer, Command.EditPost> texts = new HashMap<>();
    int grown = 0;
    for (Map.Entry<Integer, Long> place : places.entrySet()) {
      Command.EditPost edit = newest(place.getValue()).orElseThrow();
      grown += growth(edit);
      texts.put(place.getKey(), grown > GROWTH_BYTES_MAX ? edit.withoutText() : edit);
    }
    byte[] entries = EntryCodec.withEdits(row.batch().bytes(), texts);
    return new AcceptedBatch(row.slot(), row.epoch(), new Batch(row.batch().count(), entries));
  }
}
