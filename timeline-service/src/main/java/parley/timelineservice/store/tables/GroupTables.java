package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import parley.log.GroupRef;
import parley.log.GroupRole;
import parley.timelineservice.state.values.Change;

/**
 * The tables {@code user_groups} and {@code memberships}. For the thread that writes the tables.
 */
final class GroupTables {
  static final String ALL_GROUPS =
      "SELECT g.*, name FROM user_groups g LEFT JOIN users ON users.id = g.id";
  static final String ALL_MEMBERSHIPS = "SELECT * FROM memberships";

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

  static Change group(ResultSet row) throws SQLException {
    GroupRef group = new GroupRef(row.getInt(1), row.getString(4));
    return new Change.GroupCreated(group, row.getInt(2), row.getBoolean(3));
  }

  static Change membership(ResultSet row) throws SQLException {
    return new Change.MembershipSet(
        row.getInt(1), row.getInt(2), GroupRole.valueOf(row.getString(3)), row.getLong(4));
  }
}
