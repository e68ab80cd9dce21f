package parley.client.cli;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.tls.ClusterKey;
import parley.common.tls.KeyProbe;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates or changes the key by which the hosts of a cluster recognize each other. */
@Command(
    name = "certs",
    description = {
      "Creates or changes the key with which the hosts of a cluster use TLS among themselves.",
      "Hosts with DIR/cluster.p12 only accept hosts that have the same file.",
      "Copy it with zoo.cfg to the same folder of each host, readable only by the user that runs"
          + " Parley, then restart all hosts. Keep it secret: any machine with this file"
          + " can join the cluster.",
      "To change it without an outage, use --renew on one host, copy DIR/cluster-next.p12 to the"
          + " others, and use --switch on each host."
    },
    footer = {"", "Example: parley certs --conf zk-conf"},
    mixinStandardHelpOptions = true)
final class CertsCommand implements Callable<Integer> {
  /** How long hosts may take to notice a changed file. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int PAUSE_MS = 500;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      defaultValue = "zk-conf",
      description = "The folder with the hosts' zoo.cfg (${DEFAULT-VALUE}).")
  private Path conf;

  @Option(
      names = "--renew",
      description = "Create a new key, which hosts accept beside the old one.")
  private boolean renew;

  @Option(
      names = "--switch",
      description = "Refuse the old key on this host. All hosts must have the new one.")
  private boolean switchOver;

  @Option(
      names = "--without",
      paramLabel = "N",
      description =
          "Change the key without host N, which is down or was stolen. It cannot join"
              + " again until it gets the new cluster.p12.")
  private Set<Integer> without = Set.of();

  @Override
  public Integer call() throws IOException, UserError, InterruptedException {
    if (renew && switchOver) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--renew and --switch are separate steps; use --renew first");
    } else if (!without.isEmpty() && !renew && !switchOver) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--without needs --renew or --switch");
    }
    if (!Files.exists(conf.resolve("zoo.cfg"))) {
      throw new UserError(conf + " has no zoo.cfg; name the folder of your hosts with --conf DIR");
    }
    try {
      String result = renew ? change().renew() : switchOver ? change().switchOver() : create();
      spec.commandLine().getOut().println(result);
      return ExitCode.OK;
    } catch (ConfigException e) {
      throw new UserError(e.getMessage(), e);
    }
  }

  private String create() throws IOException, UserError {
    try {
      return ClusterKey.make(conf).toString();
    } catch (FileAlreadyExistsException e) {
      throw new UserError(
          e.getFile() + " already exists; copy it to the other hosts, or change it with --renew",
          e);
    }
  }

  private KeyChange change() throws ConfigException {
    ClusterConfig config = ClusterConfig.load(conf);
    for (int host : without) {
      config.host(host);
    }
    return new KeyChange(conf, (key, condition) -> await(config, key, condition), without);
  }

  private static Map<Integer, KeyProbe.Result> await(
      ClusterConfig config, ClusterKey key, Predicate<Map<Integer, KeyProbe.Result>> condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (true) {
      boolean isLast = System.nanoTime() - deadline > 0;
      Map<Integer, KeyProbe.Result> found =
          KeyProbe.ask(config.hosts().values(), config.settings().timelinePort(), key, TIMEOUT);
      if (isLast || condition.test(found)) {
        return found;
      }
      Thread.sleep(PAUSE_MS);
    }
  }
}
