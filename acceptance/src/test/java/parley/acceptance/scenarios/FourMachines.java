package parley.acceptance.scenarios;

import static parley.acceptance.scenarios.Scenario.PATIENCE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import parley.acceptance.cluster.CommandRun;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.ProcessCounter;
import parley.acceptance.cluster.RealHosts;

/**
 * A laboratory's three machines and its spare one, each with its own configuration folder. Machine
 * N starts as host N. Scripts see {@code $CONF}, {@code $DATA}, and both as options in {@code
 * $HOST}.
 */
final class FourMachines implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  private final Network network;
  private final LocalCluster lab;
  private final Path output;
  private final List<CommandRun> commands = new ArrayList<>();

  FourMachines(Network network) throws IOException, InterruptedException {
    this.network = network;
    lab = LocalCluster.create(RealHosts.home(), network, Equipment.PLAIN);
    output = Files.createDirectory(lab.conf().resolveSibling("commands"));
  }

  /** Starts three hosts with a cluster key and a service address. */
  void startThree() throws IOException, InterruptedException {
    run(
        1,
        """
        echo service.address=%2$s >>%1$s/parley.conf
        [[ -f %1$s/cluster.p12 ]] || scripts/parley certs --conf %1$s
        for n in 1 2 3; do cp -a %1$s %1$s$n; done
        """
            .formatted(lab.conf(), serviceAddress()));
    List<CommandRun> starts = new ArrayList<>();
    for (int machine = 1; machine <= LocalCluster.COUNT; machine++) {
      starts.add(begin(machine, "exec scripts/start_zk_and_services.sh $HOST"));
    }
    for (CommandRun start : starts) {
      start.await(TIMEOUT).orThrow();
    }
    lab.awaitServing();
  }

  /**
   * Counts all processes but the operator's shells and commands. The hosts that they start count.
   */
  ProcessCounter countProcesses() {
    return new ProcessCounter(
        lab,
        Duration.ofMillis(500),
        process ->
            process.command().contains("parley.client.cli.Parley")
                || process.command().contains("-ec"));
  }

  String address(int machine) {
    return network.address(machine);
  }

  String serviceAddress() {
    return address(50);
  }

  String frontends() {
    return IntStream.rangeClosed(1, 4).mapToObj(this::address).collect(Collectors.joining(","));
  }

  Path conf(int machine) {
    return lab.conf().resolveSibling("conf" + machine);
  }

  int awaitPrimary() {
    return lab.awaitPrimary();
  }

  /** Returns the two machines that stay, and then the new one. */
  List<Integer> replacing(int old, int next) {
    return IntStream.of(1, 2, 3, next).filter(machine -> machine != old).boxed().toList();
  }

  /** Lets a machine vanish without closing its connections. */
  void powerOff(int machine) throws IOException, InterruptedException {
    run(machine, "ip link set eth0 down");
    lab.powerOff(Set.of(machine));
  }

  /**
   * Runs a command of {@code parley}, and each command that it prints on the machine for it.
   *
   * @return what the first command has told the operator
   */
  String lead(int machine, String arguments, int followers)
      throws IOException, InterruptedException {
    CommandRun leader = begin(machine, "exec scripts/parley " + arguments + " $HOST");
    PATIENCE.await(
        "it prints the commands",
        () -> {
          String printed = Files.readString(leader.outputFile());
          return (printed.endsWith("\n") && printed.lines().count() == followers)
              || !leader.isRunning();
        });
    List<CommandRun> all = new ArrayList<>(List.of(leader));
    for (String line : Files.readAllLines(leader.outputFile())) {
      int other = Integer.parseInt(line.substring(line.lastIndexOf('.') + 1));
      all.add(begin(other, line + " $HOST"));
    }
    for (CommandRun command : all) {
      CommandRun.Result result = command.await(TIMEOUT).orThrow();
      System.out.print(result.output().replaceAll("[0-9a-f]{64}", "CODE") + result.errors());
    }
    return leader.await(TIMEOUT).errors();
  }

  /** Returns the texts in a machine's own copy of the log. */
  List<String> posts(int machine) throws IOException, InterruptedException {
    return run(machine, "scripts/parley sql $HOST --csv 'SELECT text FROM posts() ORDER BY idx'")
        .lines()
        .toList();
  }

  String run(int machine, String script) throws IOException, InterruptedException {
    return begin(machine, script).await(TIMEOUT).orThrow().output();
  }

  private CommandRun begin(int machine, String script) throws IOException {
    String prelude = "cd \"$0\"; CONF=$1; DATA=$2; HOST=\"--conf $1 --data $2\"\n";
    List<String> shell =
        List.of(
            "bash",
            "-ec",
            prelude + script,
            RealHosts.home().toAbsolutePath().toString(),
            conf(machine).toString(),
            lab.data(machine).toString());
    CommandRun command = CommandRun.start(network.onHost(machine, lab.marked(shell)), output);
    commands.add(command);
    return command;
  }

  @Override
  public void close() throws IOException {
    commands.forEach(CommandRun::kill);
    try (lab) {
      lab.powerOff(Set.of(1, 2, 3, 4));
    }
  }
}
