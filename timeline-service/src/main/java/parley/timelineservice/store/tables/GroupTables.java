package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.timelineservice.state.Change;
import parley.timelineservice.state.StateSink;

/**
 * The tables {@code user_groups} and {@code memberships}. For the thread that writes the tables.
 */
final class GroupTables {
  private final PreparedStatement putGroup;
  private final PreparedStatement putMembership;
  private final PreparedStatement deleteMembership;

  GroupTables(Connection connection) throws SQLException {
    putGroup = connection.prepareStatement("INSERT INTO user_groups VALUES(?, ?, ?)");
    putMembership =
        connection.prepareStatement("MERGE INTO memberships KEY(id, group_id) VALUES(?, ?, ?, ?)");
    deleteMembership =
        connection.prepareStatement("DELETE FROM memberships WHERE id = ? AND group_id = ?");
  }

  void write(Change.GroupCreated created) throws SQLException {
    putGroup.setInt(1, created.group().id());
    putGroup.setInt(2, created.creator());
    putGroup.setBoolean(3, created.byAdministrator());
    putGroup.executeUpdate();
  }

  void write(Change.MembershipSet set) throws SQLException {
    boolean ends = set.role() == GroupRole.NONE;
    PreparedStatement statement = ends ? deleteMembership : putMembership;
    statement.setInt(1, set.user());
    statement.setInt(2, set.group());
    if (!ends) {
      statement.setString(3, set.role().name());
      statement.setLong(4, set.since());
    }
    statement.executeUpdate();
  }

  /** Restores groups and memberships, after the users. */
  static void read(Statement statement, StateSink timeline) throws SQLException {
    try (ResultSet rows =
        statement.executeQuery(
            "SELECT g.*, name FROM user_groups g LEFT JOIN users ON users.id = g.id")) {
      while (rows.next()) {
        GroupRef group = new GroupRef(rows.getInt(1), rows.getString(4));
        timeline.restore(new Change.GroupCreated(group, rows.getInt(2), rows.getBoolean(3)));
      }
    }
    try (ResultSet rows = statement.executeQuery("SELECT * FROM memberships")) {
      while (rows.next()) {
        timeline.restore(
            new Change.MembershipSet(
                rows.getInt(1),
                rows.getInt(2),
                GroupRole.valueOf(rows.getString(3)),
                rows.getLong(4)));
      }
    }
  }
}
