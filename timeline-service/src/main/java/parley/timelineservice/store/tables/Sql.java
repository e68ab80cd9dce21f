package parley.timelineservice.store.tables;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Runs single statements whose parameters are numbers. */
final class Sql {

  /** Converts the current row. */
  interface Mapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  /** Takes the current row. */
  interface Visitor {
    void visit(ResultSet row) throws SQLException;
  }

  private Sql() {}

  static void forEach(Connection connection, String sql, Visitor visitor) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        visitor.visit(rows);
      }
    }
  }

  static <T> List<T> list(Connection connection, String sql, Mapper<T> mapper, long... parameters)
      throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(sql);
        ResultSet rows = bind(select, parameters).executeQuery()) {
      List<T> all = new ArrayList<>();
      while (rows.next()) {
        all.add(mapper.map(rows));
      }
      return all;
    }
  }

  /** Returns the first value that a query finds; 0 for none or NULL. */
  static long number(Connection connection, String sql, long... parameters) throws SQLException {
    return list(connection, sql, row -> row.getLong(1), parameters).stream().findFirst().orElse(0L);
  }

  static void update(Connection connection, String sql, long... parameters) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(sql)) {
      bind(update, parameters).execute();
    }
  }

  private static PreparedStatement bind(PreparedStatement statement, long... parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      statement.setLong(i + 1, parameters[i]);
    }
    return statement;
  }
}
