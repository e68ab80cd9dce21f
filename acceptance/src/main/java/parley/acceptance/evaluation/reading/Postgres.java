package parley.acceptance.evaluation.reading;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.ProgressWait;

/**
 * Debian's PostgreSQL in a temporary folder, reachable only by a socket file there. It stops when
 * it is closed, or when the thread that started it ends. For one thread.
 */
final class Postgres implements AutoCloseable {
  /** The resources NAME.sql, which all return the same home page if it is the first. */
  static final List<String> QUERIES =
      List.of("merge", "pruned-merge", "older-pruned-merge", "feed");

  private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
  private static final int PAGE_POSTS = 20;
  private static final int CHECKED_READERS = 100;
  // Of cutime in /proc/PID/stat; cstime follows.
  private static final int CHILDREN_TIME_FIELD = 15;
  private static final int TICK_MS = 10;
  private static final ProgressWait PATIENCE =
      new ProgressWait(Duration.ofSeconds(60)).lookingEvery(Duration.ofMillis(50));

  private final Path programs;
  private final Workspace folder;
  private final Dataset data;
  private Optional<ProcessHandle> server = Optional.empty();
  private Set<ProcessHandle> background = Set.of();
  private long pageBytes;

  Postgres(Path programs, Dataset data) throws IOException {
    this.programs = programs;
    this.data = data;
    folder = Workspace.create();
  }

  /** Returns the folder with the programs of the newest installed server. */
  static Optional<Path> find() throws IOException {
    if (!Files.isDirectory(VERSIONS)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(VERSIONS)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(bin -> Files.exists(bin.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  /** Starts the server, loads the data, and checks the queries. */
  void start() throws IOException, InterruptedException {
    String launch = "setpriv --pdeathsig QUIT ";
    if (folder.run("id -u").strip().equals("0")) { // PostgreSQL refuses to run as root.
      folder.run("chown postgres .");
      launch += "--reuid postgres --regid postgres --clear-groups ";
    }
    folder.run(launch + programs + "/initdb -N -A trust -U postgres --no-locale -E UTF8 data");
    Files.writeString(
        folder.path().resolve("data/postgresql.conf"), Workspace.resource("postgresql.conf"));
    CommandRun run =
        folder.start(launch + programs + "/postgres -D data -p 5432 -k", folder.path());
    Path pidFile = folder.path().resolve("data/postmaster.pid");
    PATIENCE.await(
        "PostgreSQL serves",
        () ->
            !run.isRunning()
                || Files.exists(pidFile) && Files.readString(pidFile).contains("\nready"));
    if (!run.isRunning()) {
      throw new IOException("PostgreSQL did not start: " + Workspace.output(run));
    }
    server = ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).get(0)));
    background = server.orElseThrow().children().collect(Collectors.toSet());
    data.export(folder.path());
    psql(Workspace.resource("load.sql"));
    checkQueries();
  }

  /** pgbench discards results, so a sample shows that all queries return the same full pages. */
  private void checkQueries() throws IOException, InterruptedException {
    List<String> results = new ArrayList<>();
    for (String name : QUERIES) {
      String query = Workspace.resource(name + ".sql");
      String pages =
          psql(
              IntStream.range(0, CHECKED_READERS)
                  .mapToObj(reader -> variables(reader, data.posts()) + query)
                  .collect(Collectors.joining()));
      results.add(pages);
      int posts = pages.split("\"text\"", -1).length - 1;
      if (posts != CHECKED_READERS * PAGE_POSTS || !pages.equals(results.get(0))) {
        throw new IOException(
            "%s.sql returns short or different pages: %d posts for %d readers"
                .formatted(name, posts, CHECKED_READERS));
      }
    }
    pageBytes = results.get(0).length() / CHECKED_READERS;
  }

  private static String variables(Object reader, Object beforePost) {
    return "\\set reader " + reader + "\n\\set before " + beforePost + "\n";
  }

  /** Reads home pages of random readers, and throws if a query fails. */
  Pages read(String query, int connections, int seconds) throws IOException, InterruptedException {
    String pgbench = "pgbench -n -M prepared --random-seed 1 -l -j 2 -c %s -T %s";
    String variables =
        variables(
            "random(0, %d)".formatted(data.people() - 1),
            "random(%d, %d)".formatted(data.olderPagePostMin(), data.posts()));
    client(pgbench.formatted(connections, seconds), variables + Workspace.resource(query + ".sql"));
    List<Long> latenciesUs = new ArrayList<>();
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder.path(), "pgbench_log.*")) {
      for (Path log : logs) {
        Files.readAllLines(log)
            .forEach(line -> latenciesUs.add(Long.valueOf(line.split(" ", -1)[2])));
        Files.delete(log);
      }
    }
    return new Pages(seconds, latenciesUs, pageBytes, List.of());
  }

  /** Returns the server's processor time for all sessions so far. Linux adds it when they end. */
  double processorMs() throws IOException {
    ProcessHandle parent = server.orElseThrow();
    PATIENCE.await(
        "PostgreSQL's sessions end", () -> parent.children().allMatch(background::contains));
    String[] stat = Files.readString(Path.of("/proc/" + parent.pid() + "/stat")).split(" ", -1);
    return TICK_MS
        * (Double.parseDouble(stat[CHILDREN_TIME_FIELD])
            + Double.parseDouble(stat[CHILDREN_TIME_FIELD + 1]));
  }

  private String psql(String script) throws IOException, InterruptedException {
    return client("psql -XqAt -v ON_ERROR_STOP=1", script);
  }

  /** Runs a client without the inherited variables, which could name another server. */
  private String client(String command, String script) throws IOException, InterruptedException {
    Path file = Files.writeString(folder.path().resolve("script.sql"), script);
    return folder.run(
        "env -i PGUSER=postgres " + programs + "/" + command + " -h", folder.path(), "-f", file);
  }

  @Override
  public void close() throws IOException {
    server.ifPresent(ProcessHandle::destroy);
    PATIENCE.await("PostgreSQL stops", () -> server.filter(ProcessHandle::isAlive).isEmpty());
    folder.close();
  }
}
