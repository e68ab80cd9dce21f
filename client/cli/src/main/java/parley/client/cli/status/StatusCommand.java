package parley.client.cli.status;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import parley.client.ClusterHistory;
import parley.client.ClusterProbe;
import parley.client.ClusterStatus;
import parley.client.ServerAddress;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.Style;
import parley.client.cli.shared.TargetOption;
import parley.client.cli.shared.TokenFile;
import parley.client.cli.shared.UserError;
import parley.client.v1.ClientOptions;
import parley.client.v1.ParleyException;
import parley.common.config.OperatorKey;
import parley.common.terminal.Terminals;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the state of all hosts at a glance: the primary, lagging replicas, and missing hosts. */
@Command(
    name = "status",
    description = {
      "Shows the state of each host.",
      "Columns: role; lag: commands behind the primary; memory: used for users and follows; data:"
          + " size on disk; disk free; sync: time of a write to the log; ZooKeeper's role; and"
          + " version. Below: why the primary changed last, and any problems.",
      "A closed community shows strangers only which hosts serve. It shows everything on a host,"
          + " and to members who are signed in.",
      "Exit status 0: a primary serves; 1: none does. With --history, 0: a host has told it. Ctrl-C"
          + " ends --watch, with exit status 0."
    },
    footer = {
      "",
      "Examples:",
      "  parley status --conf zk-conf --watch",
      "  parley status --history",
      "  parley status --server 10.0.0.1,10.0.0.2,10.0.0.3 --json"
    },
    mixinStandardHelpOptions = true)
public final class StatusCommand implements Callable<Integer> {

  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J\u001b[3J";

  /** A host that is cut off from the primary must not delay the table for longer. */
  private static final Duration COMMUNITY_TIMEOUT = Duration.ofSeconds(2);

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private TargetOption target;

  @Option(
      names = "--watch",
      arity = "0..1",
      fallbackValue = "1",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      description = "Refresh every SECONDS seconds (${FALLBACK-VALUE}).")
  private Duration pause;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "5",
      converter = Seconds.class,
      description = "Seconds to wait for each host (${DEFAULT-VALUE}).")
  private Duration timeout;

  @Option(names = "--json", description = "Print an object instead of the table.")
  private boolean json;

  @Option(
      names = "--history",
      description =
          "Show what has happened at all hosts instead: changes of the primary, restarts, and"
              + " periods of slow calls.")
  private boolean history;

  private Set<String> names;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    List<ServerAddress> frontends = target.discover(timeout);
    names = target.names(frontends);
    try (ClusterProbe probe = new ClusterProbe(frontends, target.trust())) {
      return pause == null ? show(probe, "") : watch(probe);
    }
  }

  private int watch(ClusterProbe probe) throws IOException, UserError {
    // On a terminal, each table replaces the last one.
    String before = Terminals.isOut() && !json ? CLEAR_SCREEN : "";
    try {
      int exitCode = show(probe, before);
      while (!spec.commandLine().getOut().checkError()) {
        Thread.sleep(pause.toMillis());
        exitCode = show(probe, before);
      }
      return exitCode;
    } catch (InterruptedException ctrlC) {
      // People end the command with Ctrl-C.
      return ExitCode.OK;
    }
  }

  private int show(ClusterProbe probe, String before) throws IOException, UserError {
    if (history) {
      ClusterHistory past = askHistory(probe);
      String text =
          json ? HistoryOutput.json(past) : HistoryOutput.text(past, ZoneId.systemDefault());
      spec.commandLine().getOut().println(before + text);
      return ExitCode.OK;
    }
    ClusterStatus status = ask(probe);
    String shown = json ? StatusJson.of(status) : new StatusTable(Style.ofOut()).of(status);
    spec.commandLine().getOut().println(before + shown);
    return status.primary().isPresent() ? ExitCode.OK : ExitCode.FAILURE;
  }

  /** Reads the keys each time, because a frontend draws a new one when it starts. */
  private Function<ServerAddress, String> asOperator() throws IOException {
    Map<String, String> keys = new HashMap<>();
    for (OperatorKey key : target.keys(names)) {
      keys.put(key.frontend(), ClientOptions.DEFAULT.withOperatorKey(key.key()).authorization());
    }
    return frontend -> keys.getOrDefault(frontend.toString(), "");
  }

  private ClusterHistory askHistory(ClusterProbe probe) throws IOException, UserError {
    Optional<ClusterHistory> found = probe.history(timeout, asOperator());
    for (String token : TokenFile.ofThisUser().findAll(names)) {
      String authorization = ClientOptions.DEFAULT.withToken(token).authorization();
      found = found.or(() -> probe.history(timeout, frontend -> authorization));
    }
    return found.orElseThrow(() ->
        new UserError(
            "no host has told its history. See whether they answer with parley status. In a closed"
                + " community, type this on a host, or sign in with parley account NAME"));
  }

  private ClusterStatus ask(ClusterProbe probe) throws IOException {
    ClusterStatus status = askAs(probe, asOperator());
    // A frontend needs a primary to check a token, and people ask most when there is none.
    if (status.isForStrangers() && status.primary().isPresent()) {
      for (String token : TokenFile.ofThisUser().findAll(names)) {
        String authorization = ClientOptions.DEFAULT.withToken(token).authorization();
        ClusterStatus whole = askAs(probe, frontend -> authorization);
        if (!whole.isForStrangers() && whole.primary().isPresent()) {
          return whole;
        }
      }
    }
    return status;
  }

  private ClusterStatus askAs(ClusterProbe probe, Function<ServerAddress, String> authorization) {
    ClusterStatus status = probe.statusWithPrimary(timeout, authorization);
    List<String> notices = new ArrayList<>(status.notices());
    target.unfinishedMove().ifPresent(notices::add);
    if (probe.lacksAdministrator(
        status, Collections.min(List.of(timeout, COMMUNITY_TIMEOUT)), authorization)) {
      notices.add(
          "The community has no administrator. On a host, run: parley member NAME --administrator");
    }
    return new ClusterStatus(
        status.hosts(),
        status.users(),
        status.posts(),
        status.lastChange(),
        status.copies(),
        status.backups(),
        notices,
        status.restore(),
        status.keyNotice());
  }
}
