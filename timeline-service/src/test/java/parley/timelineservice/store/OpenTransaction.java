package parley.timelineservice.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import parley.timelineservice.store.tables.DatabaseFile;

/** A process that ends in the middle of a transaction, a moment that random timing rarely hits. */
final class OpenTransaction {

  private OpenTransaction() {}

  /** Opens a transaction, and exits at the end of its input. */
  public static void main(String[] arguments) throws Exception {
    Connection connection = new DatabaseFile(Path.of(arguments[0])).open();
    begin(connection);
    System.out.println("open");
    System.exit(System.in.read());
  }

  static void begin(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    connection.createStatement().execute("UPDATE replica SET posts = 5");
  }

  /** Returns whether the process changes the database file on SIGTERM, or else on System.exit. */
  static boolean isStoredAtExit(Path folder, boolean bySignal)
      throws IOException, InterruptedException {
    ReplicaStorage.open(folder, () -> 1).close();
    Path file = new DatabaseFile(folder).path();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                OpenTransaction.class.getName(),
                folder.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      if (!"open".equals(process.inputReader().readLine())) {
        throw new IOException("the process has opened no transaction in " + folder);
      }
      byte[] before = Files.readAllBytes(file);
      if (bySignal) {
        process.toHandle().destroy();
      } else {
        process.getOutputStream().close();
      }
      process.waitFor();
      return !Arrays.equals(before, Files.readAllBytes(file));
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
