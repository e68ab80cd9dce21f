package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import parley.timelineservice.state.AppliedSlot;
import parley.timelineservice.state.values.Change;

/**
 * The tables that follow from applied slots (R9): users, accounts, follows, mutes, seats, groups,
 * the community, producers, outcomes, writers, keys of reactions, and slots. A row that changes
 * several times in one transaction is written once. {@link StateReader} reads them.
 */
final class StateTables {

  private record Seat(int user, long talk) {}

  private final PreparedStatement putUser;
  private final AccountsTable accounts;
  private final FolloweesTable followees;
  private final MutesTable mutes;
  private final GroupTables groups;
  private final PreparedStatement putSeat;
  private final PreparedStatement deleteSeat;
  private final PreparedStatement putInForce;
  private final PreparedStatement deleteInForce;
  private final PreparedStatement putProducer;
  private final PreparedStatement fenceProducer;
  private final PreparedStatement putOutcome;
  private final PreparedStatement deleteOutcome;
  private final PreparedStatement deleteOutcomes;
  private final WritersTable writers;
  private final PreparedStatement putReaction;
  private final PreparedStatement deleteReaction;
  private final PreparedStatement putSlot;
  private final Rows rows = new Rows();

  StateTables(Connection connection) throws SQLException {
    putUser = connection.prepareStatement("INSERT INTO users VALUES(?, ?, ?, ?)");
    accounts = new AccountsTable(connection);
    followees = new FolloweesTable(connection);
    mutes = new MutesTable(connection);
    groups = new GroupTables(connection);
    putSeat = connection.prepareStatement("MERGE INTO seats KEY(id, talk) VALUES(?, ?, ?)");
    deleteSeat = connection.prepareStatement("DELETE FROM seats WHERE id = ? AND talk = ?");
    putInForce = connection.prepareStatement("INSERT INTO community VALUES(?)");
    deleteInForce = connection.prepareStatement("DELETE FROM community WHERE idx = ?");
    putProducer =
        connection.prepareStatement("MERGE INTO clients KEY(incarnation) VALUES(?, ?, FALSE, ?)");
    fenceProducer =
        connection.prepareStatement("UPDATE clients SET superseded = TRUE WHERE incarnation = ?");
    putOutcome = connection.prepareStatement("INSERT INTO outcomes VALUES(?, ?, ?)");
    deleteOutcome =
        connection.prepareStatement("DELETE FROM outcomes WHERE client = ? AND number = ?");
    deleteOutcomes = connection.prepareStatement("DELETE FROM outcomes WHERE client = ?");
    writers = new WritersTable(connection);
    putReaction = connection.prepareStatement("INSERT INTO reaction_keys VALUES(?, ?, ?)");
    deleteReaction = connection.prepareStatement("DELETE FROM reaction_keys WHERE idx = ?");
    putSlot = connection.prepareStatement("INSERT INTO slots VALUES(?, ?, ?, ?, ?)");
  }

  /**
   * @param format of the log after these slots
   */
  void write(List<AppliedSlot> applied, int format) throws SQLException {
    Map<Object, Change> lastOfRow = new LinkedHashMap<>();
    for (AppliedSlot slot : applied) {
      addSlot(slot);
      for (Change change : slot.changes()) {
        Object row = changingRow(change);
        if (row == null) {
          change.passTo(rows);
        } else {
          lastOfRow.put(row, change);
        }
      }
    }
    for (Change last : lastOfRow.values()) {
      last.passTo(rows);
    }
    writers.flush(format);
    flush();
  }

  /** Identifies a row that changes often, so that only its last change is written; else null. */
  private static Object changingRow(Change change) {
    if (change instanceof Change.AccountStands account) {
      return account.user();
    } else if (change instanceof Change.ProducerAdvanced producer) {
      return producer.producerId();
    } else if (change instanceof Change.SeatStands seat) {
      return new Seat(seat.user(), seat.talk());
    } else if (change instanceof Change.SeatEnded seat) {
      return new Seat(seat.user(), seat.talk());
    }
    return null;
  }

  private void addSlot(AppliedSlot slot) throws SQLException {
    if (slot.count() == 0) {
      return;
    }
    putSlot.setLong(1, slot.firstIndex());
    putSlot.setLong(2, slot.slot());
    putSlot.setInt(3, slot.count());
    putSlot.setObject(
        4, slot.ineffective().isEmpty() ? null : slot.ineffective().toArray(Integer[]::new));
    putSlot.setLong(5, slot.digest());
    putSlot.addBatch();
  }

  /**
   * Writes the collected changes. Deletions come after insertions, since they may delete what was
   * just inserted. No deleted row comes back: an outcome does not return under its sequence, nor a
   * reaction or an entry in force under its index. A seat is either inserted or deleted.
   */
  private void flush() throws SQLException {
    putSlot.executeBatch();
    putUser.executeBatch();
    accounts.flush();
    followees.flush();
    mutes.flush();
    putSeat.executeBatch();
    deleteSeat.executeBatch();
    putInForce.executeBatch();
    deleteInForce.executeBatch();
    putProducer.executeBatch();
    fenceProducer.executeBatch();
    putOutcome.executeBatch();
    deleteOutcome.executeBatch();
    deleteOutcomes.executeBatch();

    putReaction.executeBatch();
    deleteReaction.executeBatch();
  }

  /** Collects the rows of each kind of change. */
  private final class Rows implements Change.Handler<SQLException> {
    @Override
    public void on(Change.UserCreated user) throws SQLException {
      putUser.setInt(1, user.id());
      putUser.setString(2, user.name());
      putUser.setLong(3, user.index());
      putUser.setInt(4, user.createdSeconds());
      putUser.addBatch();
    }

    @Override
    public void on(Change.AccountStands account) throws SQLException {
      accounts.add(account);
    }

    @Override
    public void on(Change.Followed follow) throws SQLException {
      followees.add(follow);
    }

    @Override
    public void on(Change.Unfollowed end) throws SQLException {
      followees.remove(end);
    }

    @Override
    public void on(Change.Muted mute) throws SQLException {
      mutes.add(mute);
    }

    @Override
    public void on(Change.Unmuted end) throws SQLException {
      mutes.remove(end);
    }

    @Override
    public void on(Change.CameIntoForce came) throws SQLException {
      putInForce.setLong(1, came.index());
      putInForce.addBatch();
    }

    @Override
    public void on(Change.ForceEnded ended) throws SQLException {
      deleteInForce.setLong(1, ended.index());
      deleteInForce.addBatch();
    }

    @Override
    public void on(Change.SeatStands seat) throws SQLException {
      putSeat.setInt(1, seat.user());
      putSeat.setLong(2, seat.talk());
      putSeat.setLong(3, seat.readIndex());
      putSeat.addBatch();
    }

    @Override
    public void on(Change.SeatEnded seat) throws SQLException {
      deleteSeat.setInt(1, seat.user());
      deleteSeat.setLong(2, seat.talk());
      deleteSeat.addBatch();
    }

    @Override
    public void on(Change.GroupCreated group) throws SQLException {
      groups.write(group);
    }

    @Override
    public void on(Change.MembershipSet membership) throws SQLException {
      groups.write(membership);
    }

    @Override
    public void on(Change.PostEdited edited) {
      // The eraser stores it.
    }

    @Override
    public void on(Change.TextRemoved text) {
      // The eraser stores it.
    }

    @Override
    public void on(Change.SignUpPartReplaced replaced) {
      // The eraser stores it.
    }

    @Override
    public void on(Change.PicturesHidden pictures) {
      // The eraser stores it.
    }

    @Override
    public void on(Change.UserRemoved user) {
      // The eraser stores it.
    }

    @Override
    public void on(Change.ProducerAdvanced producer) throws SQLException {
      putProducer.setLong(1, producer.producerId());
      putProducer.setInt(2, producer.host());
      putProducer.setLong(3, producer.lastSequence());
      putProducer.addBatch();
    }

    @Override
    public void on(Change.ProducerFenced producer) throws SQLException {
      fenceProducer.setLong(1, producer.producerId());
      fenceProducer.addBatch();
      deleteOutcomes.setLong(1, producer.producerId());
      deleteOutcomes.addBatch();
    }

    @Override
    public void on(Change.OutcomeKept outcome) throws SQLException {
      putOutcome.setLong(1, outcome.producerId());
      putOutcome.setLong(2, outcome.sequence());
      putOutcome.setString(3, outcome.outcome().name());
      putOutcome.addBatch();
    }

    @Override
    public void on(Change.OutcomeForgotten outcome) throws SQLException {
      deleteOutcome.setLong(1, outcome.producerId());
      deleteOutcome.setLong(2, outcome.sequence());
      deleteOutcome.addBatch();
    }

    @Override
    public void on(Change.WriterAdvanced writer) {
      writers.add(writer);
    }

    @Override
    public void on(Change.WriterForgotten writer) throws SQLException {
      writers.remove(writer);
    }

    @Override
    public void on(Change.ReactionBegun reaction) throws SQLException {
      putReaction.setLong(1, reaction.index());
      putReaction.setInt(2, reaction.user());
      putReaction.setLong(3, reaction.key());
      putReaction.addBatch();
    }

    @Override
    public void on(Change.ReactionForgotten reaction) throws SQLException {
      deleteReaction.setLong(1, reaction.index());
      deleteReaction.addBatch();
    }
  }
}
