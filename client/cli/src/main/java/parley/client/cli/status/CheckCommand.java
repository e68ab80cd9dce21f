package parley.client.cli.status;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import parley.client.ClusterProbe;
import parley.client.ClusterProbe.Write;
import parley.client.ClusterStatus;
import parley.client.ServerAddress;
import parley.client.cli.shared.Seconds;
import parley.client.cli.shared.TargetOption;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Tells a monitor whether people can post at each host. */
@Command(
    name = "check",
    description = {
      "Tells a monitor, such as Nagios, whether each host accepts posts.",
      "Makes a test write through each frontend, which no user sees, and prints one line.",
      "Exit status: 0 OK: all hosts accept posts and report no problem; 1 WARNING: there is a"
          + " problem, but at least one host accepts posts; 2 CRITICAL: no host accepts posts; 3"
          + " UNKNOWN: wrong usage, or an unreadable configuration."
    },
    footer = {"", "Example: parley check --server 10.0.0.1,10.0.0.2,10.0.0.3 --timeout 5"},
    exitCodeOnInvalidInput = CheckCommand.UNKNOWN,
    mixinStandardHelpOptions = true)
public final class CheckCommand implements Callable<Integer> {

  /** The state of the cluster is unknown. */
  static final int UNKNOWN = 3;

  private enum State {
    // In the order of the exit statuses.
    OK,
    WARNING,
    CRITICAL
  }

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private TargetOption target;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "10",
      converter = Seconds.class,
      description = "Seconds to wait for each host (${DEFAULT-VALUE}).")
  private Duration timeout;

  @Override
  public Integer call() throws InterruptedException {
    try (ClusterProbe probe = new ClusterProbe(target.discover(timeout), target.trust())) {
      return check(probe);
    } catch (ParleyException e) {
      spec.commandLine().getOut().println("PARLEY CRITICAL - " + Printable.of(e.getMessage()));
      return State.CRITICAL.ordinal();
    } catch (UserError e) {
      spec.commandLine().getOut().println("PARLEY UNKNOWN - " + Printable.of(e.getMessage()));
      return UNKNOWN;
    }
  }

  private int check(ClusterProbe probe) {
    List<Write> writes = probe.write(timeout);
    Map<ServerAddress, String> problems = new LinkedHashMap<>();
    writes.forEach(write -> problems.put(write.frontend(), write.failure()));
    long committed = writes.stream().filter(write -> write.failure().isEmpty()).count();
    ClusterStatus status = probe.status(timeout);
    for (ClusterStatus.Host host : status.hosts()) {
      problems.merge(host.frontend(), host.problem(), CheckCommand::explained);
    }
    problems.values().removeIf(String::isEmpty);
    String times =
        writes.stream()
            .filter(write -> write.failure().isEmpty())
            .map(CheckCommand::time)
            .collect(Collectors.joining(" "));
    State state = problems.isEmpty() ? State.OK : committed > 0 ? State.WARNING : State.CRITICAL;
    spec.commandLine()
        .getOut()
        .println(
            "PARLEY %s - %d of %d hosts accept posts%s%s%s"
                .formatted(
                    state,
                    committed,
                    writes.size(),
                    problems.entrySet().stream()
                        .map(each -> "; " + each.getKey().host() + ": " + oneLine(each))
                        .collect(Collectors.joining()),
                    status.keyNotice().isEmpty() ? "" : "; " + Printable.of(status.keyNotice()),
                    times.isEmpty() ? "" : " | " + times));
    return state.ordinal();
  }

  /** Adds the problem that a host reports to the failure of its write. Either may be empty. */
  private static String explained(String failure, String problem) {
    if (failure.isEmpty()) {
      return problem;
    }
    return problem.isEmpty() || problem.contains(failure) ? failure : failure + "; " + problem;
  }

  private static String oneLine(Map.Entry<ServerAddress, String> problem) {
    return Printable.of(problem.getValue());
  }

  private static String time(Write write) {
    return String.format(Locale.ROOT, "'%s'=%.3fs", write.frontend().host(), write.nanos() / 1e9);
  }
}
