package parley.client.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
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
      "Hosts on several machines need it for passwords, single sign-on and a closed community."
          + " They only accept hosts that have the same DIR/cluster.p12.",
      "Run this once, and then copy the folder with zoo.cfg to each machine. If hosts run already,"
          + " restart them all. Keep the file secret: any machine with it can join the cluster.",
      "To change it without an outage, use --renew on one host, copy DIR/cluster-next.p12 to the"
          + " others, and use --switch on each host."
    },
    footer = {"", "Example: parley certs"},
    mixinStandardHelpOptions = true)
final class CertsCommand implements Callable<Integer> {
  /** How long hosts may take to notice a changed file. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final int PAUSE_MS = 500;
  private static final Path HOME = Path.of(System.getProperty("parley.home", ""));
  private static final Path CONF = Path.of("zk-conf");

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      description =
          "The folder with the hosts' zoo.cfg (default: zk-conf here, or this installation's).")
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
    if (conf == null) {
      conf = Files.isDirectory(CONF) ? CONF : HOME.resolve(CONF);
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
    } catch (AccessDeniedException e) {
      throw new UserError(
          "this user cannot change %s; run the command with sudo".formatted(conf), e);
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
