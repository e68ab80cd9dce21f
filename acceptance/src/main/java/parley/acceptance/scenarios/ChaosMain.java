package parley.acceptance.scenarios;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.Callable;
import parley.acceptance.cluster.Equipment;
import parley.acceptance.cluster.Laboratory;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.Network;
import parley.acceptance.cluster.Progress;
import parley.acceptance.fuzz.FuzzRun;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Does random things to three hosts under load, and judges what their users saw. */
@Command(
    name = "chaos",
    description = {
      "Starts three hosts, and kills a process or takes an interface down every half minute, while",
      "users post in the rhythm of a real trace and in bursts. Fails if anything is lost, doubled,",
      "altered or out of order, a stream to a living frontend breaks, or the library tells a user"
          + " of",
      "an error, or the history of a profile, a setting or a sign-in is not linearizable.",
      "Also reports the latest delivery to 300 web UI streams, which must get each post once.",
      "Then, for a fifth of that time, sends random and nearly right bytes to each door of",
      "three new hosts. Fails if a process ends, a log has a stack trace, or others are not served."
    },
    footer = {"", "Example: make chaos MINUTES=30 SEED=7"},
    mixinStandardHelpOptions = true)
final class ChaosMain implements Callable<Integer> {
  private enum Part {
    FAULTS,
    CLIENTS
  }

  @Spec private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "The built Parley: a folder with scripts/ and zk-conf/.")
  private Path home;

  @Option(
      names = "--minutes",
      defaultValue = "10",
      paramLabel = "N",
      description = "How long faults go on, or the only part (${DEFAULT-VALUE}).")
  private double minutes;

  @Option(names = "--seed", paramLabel = "N", description = "Repeats what a run has drawn.")
  private Long seed;

  @Option(
      names = "--spare",
      paramLabel = "HOST",
      description = "Hit no process of this host, and show how what they hold grows.")
  private Integer spared;

  @Option(names = "--only", description = "One part: ${COMPLETION-CANDIDATES}.")
  private Part only;

  @Option(names = "--keep", description = "Keep history, data and logs, and say where.")
  private boolean keep;

  private final Progress progress = new Progress();

  /** Runs and exits with 0 if all was well, 1 if not, 2 after wrong usage. */
  public static void main(String[] args) {
    System.exit(
        new CommandLine(new ChaosMain())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler((e, command, parsed) -> {
              command.getErr().println("chaos: " + e);
              return 1;
            })
            .execute(args));
  }

  @Override
  public Integer call() throws Exception {
    if (minutes <= 0 || spared != null && (spared < 1 || spared > LocalCluster.COUNT)) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--minutes must be positive, and --spare a host from 1 to 3");
    }
    long chosen = seed != null ? seed : new Random().nextInt(1_000_000);
    progress.say("seed %d, %s minutes", chosen, minutes);
    Duration time = Duration.ofMillis((long) (minutes * Duration.ofMinutes(1).toMillis()));
    boolean good = only == Part.CLIENTS || survivesFaults(chosen, time);
    good &= only == Part.FAULTS || survivesClients(chosen, only == null ? time.dividedBy(5) : time);
    progress.say("seed %d: %s", chosen, good ? "all is well" : "NOT as it should be");
    return good ? 0 : 1;
  }

  private boolean survivesFaults(long chosen, Duration time)
      throws IOException, InterruptedException {
    Path history = Files.createTempFile("parley-history-", ".gz");
    try (LocalCluster hosts = LocalCluster.create(home, Network.ofThisProcess(), Equipment.PLAIN)) {
      boolean good = false;
      try {
        if (hosts.wires().isEmpty()) {
          progress.say("left out: interfaces that go down, as loopback addresses have none");
        }
        hosts.addSettings(Laboratory.PLAINTEXT_HOSTS, BackupChains.SETTINGS);
        start(hosts);
        OptionalInt host = spared == null ? OptionalInt.empty() : OptionalInt.of(spared);
        good = new Campaign(hosts, chosen, host, history, progress).run(time);
      } finally {
        if (keep || !good) {
          progress.say("the history is kept in %s", history);
          keep(hosts);
        } else {
          Files.delete(history);
        }
      }
      return good;
    }
  }

  /** At loopback addresses, where hosts cannot tell strangers from each other. */
  private boolean survivesClients(long chosen, Duration time)
      throws IOException, InterruptedException {
    try (LocalCluster hosts = LocalCluster.create(home)) {
      start(hosts);
      progress.say("hostile clients for %d s", time.toSeconds());
      FuzzRun run = new FuzzRun(hosts, chosen);
      List<String> faults = run.run(time);
      progress.say("%s", run.told());
      faults.forEach(System.out::println);
      if (keep || !faults.isEmpty()) {
        keep(hosts);
      }
      return faults.isEmpty();
    }
  }

  private static void start(LocalCluster hosts) throws IOException, InterruptedException {
    hosts.start();
    hosts.awaitServing();
  }

  private void keep(LocalCluster hosts) {
    hosts.keep().ifPresent(kept -> progress.say("configuration, data and logs in %s", kept));
  }
}
