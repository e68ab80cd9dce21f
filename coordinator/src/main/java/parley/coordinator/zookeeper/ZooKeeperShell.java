package parley.coordinator.zookeeper;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.ZooKeeperMain;
import parley.common.config.ClusterConfig;
import parley.common.config.ConfigException;
import parley.common.terminal.Utf8Input;
import parley.common.tls.ClusterKey;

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
      throws ConfigException, IOException, InterruptedException {
    WriteProof proof = proof(config);
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-server", config.zooKeeperConnectString()));
    arguments.addAll(List.of("-timeout", Integer.toString(CONNECT_LIMIT_MS)));
    arguments.add("-waitforconnection");
    arguments.addAll(command);
    try {
      open(arguments.toArray(String[]::new), proof);
    } catch (IOException e) {
      throw new IOException(
          "no ZooKeeper answers at %s within %d s (%s); start the hosts or pass --conf DIR"
              .formatted(config.zooKeeperConnectString(), CONNECT_LIMIT_MS / 1000, e.getMessage()),
          e);
    }
  }

  /** A user who can read the cluster key may also write. */
  private static WriteProof proof(ClusterConfig config) throws ConfigException {
    if (!Files.isReadable(ClusterKey.file(config.folder()))) {
      return WriteProof.NONE;
    }
    List<ClusterKey> keys = ClusterKey.of(config.folder()).stream().toList();
    return new WriteProof(() -> keys);
  }

  private static void open(String[] arguments, WriteProof proof)
      throws IOException, InterruptedException {
    ZooKeeperMain shell =
        new ZooKeeperMain(arguments) {
          @Override
          protected void connectToZK(String servers) throws InterruptedException, IOException {
            super.connectToZK(servers);
            proof.senderFor(zk).run();
          }
        };
    try {
      // Only its own main method can call this otherwise, and that takes no credentials.
      Method run = ZooKeeperMain.class.getDeclaredMethod("run");
      run.setAccessible(true);
      run.invoke(shell);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("ZooKeeper's shell has failed", e);
    }
  }
}
