package parley.timelineservice.sql;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import parley.common.FileProblem;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.config.HostFolder;
import parley.common.terminal.CheckedOutput;
import parley.common.terminal.Printable;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import parley.timelineservice.backup.options.WrongUsage;
import parley.timelineservice.backup.restoring.Replay;
import parley.timelineservice.backup.saving.LogDownload;
import parley.timelineservice.store.ReplicaStorage;
import parley.timelineservice.store.tables.DatabaseFile;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code parley sql}: lets people read a replica's data. Each call reads a copy made for it. */
@Command(
    name = "parley sql",
    mixinStandardHelpOptions = true,
    description = "Reads one replica's data with SQL, from a copy made now.",
    footer = {
      "",
      "posts(), posts('alice') and timeline('bob') show posts by index (idx): all, alice's, and"
          + " those of all whom bob follows; timeline() everything that took effect, follows() who"
          + " follows whom, profiles() what users tell of themselves and how far they have read,"
          + " tokens() where they are signed in, and deeds() what administrators and hosts did."
          + " The tables users, clients, log and slots are the replica's own.",
      "",
      "Exit status: 0 done, 1 failed, 2 wrong usage.",
      "Example:",
      "  parley sql \"SELECT text FROM posts('alice') ORDER BY idx DESC LIMIT 20\""
    })
public final class SqlMain implements Callable<Integer> {

  private static final int FAILED = 1;
  private static final int MISUSED = 2;
  private static final Path HOME = Path.of(System.getProperty("parley.home", ""));
  private static final Path LOCAL = HOME.resolve("data/local");
  private static final Path INSTALLED = HOME.resolve("data");

  @CommandLine.Spec private CommandSpec spec;

  @Option(
      names = "--data",
      description =
          "Data folder on this machine, which only the user may read whom the host runs as"
              + " (default: that of make run, or else of this installation).")
  private Path data;

  @Option(
      names = "--host",
      description = "Number of the host. Needed where several have data in the folder.")
  private Integer host;

  @Option(
      names = "--conf",
      description = "Configuration that names the hosts (default: as for --data).")
  private Path conf;

  @Option(
      names = "--server",
      description = "ADDRESS:PORT of the running timeline service (default: as configured).")
  private String server;

  @Option(names = "--csv", description = "Comma-separated values instead of a table.")
  private boolean csv;

  @Parameters(
      arity = "0..1",
      description =
          "The statements, separated by semicolons; without them, they are read from standard"
              + " input.")
  private String query;

  private final PrintStream out;
  private final UnaryOperator<String> values;

  /** For {@code parley completion}, which only reads the options. */
  SqlMain() {
    this(System.out, UnaryOperator.identity());
  }

  /**
   * @param values converts each value before it is printed
   */
  SqlMain(PrintStream out, UnaryOperator<String> values) {
    this.out = out;
    this.values = values;
  }

  public static void main(String[] arguments) {
    UnaryOperator<String> values = Terminals.isOut() ? Printable::of : UnaryOperator.identity();
    CheckedOutput standardOut = CheckedOutput.standard();
    PrintStream out =
        new PrintStream(new BufferedOutputStream(standardOut), false, StandardCharsets.UTF_8);
    CommandLine line =
        commandLine(out, values).setOut(new PrintWriter(out, true, StandardCharsets.UTF_8));
    int status = line.execute(Utf8Input.arguments(arguments));
    out.flush();
    System.exit(standardOut.exitStatus(status, line.getErr()));
  }

  static CommandLine commandLine(PrintStream out, UnaryOperator<String> values) {
    return new CommandLine(new SqlMain(out, values))
        .setExpandAtFiles(false)
        .setParameterExceptionHandler(new WrongUsage())
        .setExecutionExceptionHandler(SqlMain::failed);
  }

  private static int failed(Exception e, CommandLine line, CommandLine.ParseResult parsed) {
    String message =
        e instanceof SQLException sql
            ? Statements.message(sql)
            : e instanceof IOException file ? FileProblem.words(file) : e.getMessage();
    line.getErr().println("parley sql: " + Printable.of(String.valueOf(message)));
    return e instanceof ConfigException ? MISUSED : FAILED;
  }

  @Override
  public Integer call() throws Exception {
    chooseHost();
    try (TemporaryFolder copy =
        new TemporaryFolder(Path.of(System.getProperty("java.io.tmpdir")))) {
      copyTo(copy.path());
      try (Connection connection = new DatabaseFile(copy.path()).open()) {
        hideParticipants(connection);
        run(new Statements(connection, out, values, csv));
      }
      return 0;
    }
  }

  /**
   * Empties the tables of the copy that tell who has written or reacted in a talk or a group, takes
   * part in one, or has voted.
   */
  private static void hideParticipants(Connection copy) throws SQLException {
    try (Statement statement = copy.createStatement()) {
      statement.execute("TRUNCATE TABLE seats");
      statement.execute("TRUNCATE TABLE writers");
      statement.execute("TRUNCATE TABLE post_keys");
      statement.execute("TRUNCATE TABLE memberships");
      statement.execute("TRUNCATE TABLE reaction_keys");
    }
  }

  /** Chooses the data folder and the host that the options leave open. */
  private void chooseHost() throws IOException {
    if (data == null && holds(LOCAL)) {
      data = LOCAL;
    } else if (data == null && holds(INSTALLED)) {
      data = INSTALLED;
      conf = conf == null ? HOME.resolve("zk-conf") : conf;
    }
    if (host != null) {
      return;
    }
    Path folder = data == null ? LOCAL : data;
    Set<Integer> hosts = HostFolder.hosts(folder);
    if (hosts.size() != 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(),
          hosts.isEmpty()
              ? "no host has data in %s; name another folder with --data".formatted(folder)
              : "hosts %s have data in %s; choose one, as in --host %d"
                  .formatted(
                      hosts.stream().map(String::valueOf).collect(Collectors.joining(", ")),
                      folder,
                      hosts.iterator().next()));
    }
    host = hosts.iterator().next();
  }

  private boolean holds(Path folder) throws IOException {
    Set<Integer> hosts = HostFolder.hosts(folder);
    return host == null ? !hosts.isEmpty() : hosts.contains(host);
  }

  private void copyTo(Path copy) throws ConfigException, IOException {
    if (server == null
        && data != null
        && new StoppedFile(HostFolder.of(data, host).timeline()).maybeCopyTo(copy)) {
      return;
    }
    Path folder = data == null ? LOCAL : data;
    Path key = conf == null ? HOME.resolve("zk-conf/local") : ClusterConfig.load(conf).folder();
    try (LogDownload service = new LogDownload(address(), HostFolder.of(folder, host), key);
        ReplicaStorage storage = ReplicaStorage.open(copy, () -> 1)) {
      Replay replay = new Replay(storage);
      if (service.copyAvailable(replay) > 0) {
        spec.commandLine()
            .getErr()
            .println("Warning: this host lags, so values that were replaced since may be erased.");
      }
      replay.finish();
    }
  }

  private String address() throws ConfigException {
    if (server != null) {
      return server;
    }
    ClusterConfig config = ClusterConfig.loadOrLocal(conf);
    return config.host(host).address() + ":" + config.settings().timelinePort();
  }

  private void run(Statements statements) throws SQLException, IOException {
    if (query != null) {
      statements.run(new StringReader(query));
      return;
    }
    Reader input = Utf8Input.reader(System.in);
    if (Terminals.isInteractive()) {
      statements.runTyped(input);
    } else {
      statements.run(input);
    }
  }
}
