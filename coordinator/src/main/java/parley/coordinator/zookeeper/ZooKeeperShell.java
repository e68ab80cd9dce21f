package parley.coordinator.zookeeper;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.ZooKeeperMain;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.terminal.Utf8Input;

/**
 * Opens ZooKeeper's own shell on the ensemble of a configuration, so that nobody has to type
 * addresses. {@code scripts/zkCli.sh} starts it.
 */
public final class ZooKeeperShell {
  private static final int CONNECT_LIMIT_MS = 10_000;

  private ZooKeeperShell() {}

  /**
   * Takes {@code --conf DIR [COMMAND ARGUMENT...]}. Exits with 2 if the configuration is wrong, and
   * with 1 if ZooKeeper does not answer.
   */
  public static void main(String[] args) throws InterruptedException {
    if (args.length < 2 || !args[0].equals("--conf")) {
      System.err.println("zkCli.sh: pass --conf DIR [COMMAND ARGUMENT...]");
      System.exit(2);
    }
    List<String> command = Arrays.asList(Utf8Input.arguments(args)).subList(2, args.length);
    try {
      run(ClusterConfig.loadForClient(Path.of(args[1])), command);
    } catch (ConfigException e) {
      System.err.println("zkCli.sh: " + e.getMessage());
      System.exit(2);
    } catch (IOException e) {
      System.err.println("zkCli.sh: " + e.getMessage());
      System.exit(1);
    }
  }

  /**
   * Runs one command, or an interactive shell without one, and ends the process.
   *
   * @throws IOException with a message for people, if no host's ZooKeeper answers
   */
  private static void run(ClusterConfig config, List<String> command)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-server", config.zooKeeperConnectString()));
    arguments.addAll(List.of("-timeout", Integer.toString(CONNECT_LIMIT_MS)));
    arguments.add("-waitforconnection");
    arguments.addAll(command);
    try {
      ZooKeeperMain.main(arguments.toArray(String[]::new));
    } catch (IOException e) {
      throw new IOException(
          "no ZooKeeper answers at %s within %d s (%s); start the hosts or pass --conf DIR"
              .formatted(config.zooKeeperConnectString(), CONNECT_LIMIT_MS / 1000, e.getMessage()),
          e);
    }
  }
}
