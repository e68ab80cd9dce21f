package parley.coordinator.zookeeper;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.util.ServiceUtils;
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
   * Takes {@code [--conf DIR] [COMMAND ARGUMENT...]}. Exits with 2 if the configuration is wrong,
   * and with 1 if ZooKeeper does not answer.
   */
  public static void main(String[] args) throws InterruptedException {
    List<String> typed = List.of(Utf8Input.arguments(args));
    try {
      if (typed.size() >= 2 && typed.getFirst().equals("--conf")) {
        run(config(Path.of(typed.get(1))), typed.subList(2, typed.size()));
      } else {
        run(defaultConfig(Path.of(System.getProperty("parley.home", ""))), typed);
      }
    } catch (ConfigException e) {
      System.err.println("zkCli.sh: " + e.getMessage());
      System.exit(2);
    } catch (IOException e) {
      System.err.println("zkCli.sh: " + e.getMessage());
      System.exit(1);
    }
  }

  /** Returns the installation's configuration, or that of {@code make run} if it is unedited. */
  static ClusterConfig defaultConfig(Path home) throws ConfigException {
    Path own = home.resolve("zk-conf");
    Path local = own.resolve("local");
    return config(
        Files.isDirectory(local) && ClusterConfig.loadForClient(own).isExample() ? local : own);
  }

  /** Reads a configuration, and refuses one whose addresses are only examples. */
  static ClusterConfig config(Path folder) throws ConfigException {
    ClusterConfig config = ClusterConfig.loadForClient(folder);
    if (config.isExample()) {
      throw new ConfigException(
          config.zooCfg()
              + " has only example addresses; list your machines there, or pass another --conf"
              + " DIR");
    }
    return config;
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
      execute(connect(arguments.toArray(String[]::new), proof, command));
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

  /** Connects a shell. Unless it is interactive, it prints neither a greeting nor events. */
  private static ZooKeeperMain connect(String[] arguments, WriteProof proof, List<String> command)
      throws IOException, InterruptedException {
    boolean interactive = command.isEmpty();
    // Initializes the class now, because its commands keep the standard output that they find.
    ZooKeeperMain.getCommands();
    PrintStream out = System.out;
    if (!interactive) {
      System.setOut(
          new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    }
    try {
      return new ZooKeeperMain(arguments) {
        @Override
        protected void connectToZK(String servers) throws InterruptedException, IOException {
          super.connectToZK(servers);
          proof.senderFor(zk).run();
          if (!interactive && command.getFirst().equals("deleteall")) {
            ServiceUtils.setSystemExitProcedure(
                status -> System.exit(status == 0 && !isDeleted(command, zk) ? 1 : status));
          }
        }

        @Override
        public boolean getPrintWatches() {
          return interactive && super.getPrintWatches();
        }
      };
    } finally {
      System.setOut(out);
    }
  }

  /** Checks the result of {@code deleteall}, which ends with status 0 even if it was refused. */
  private static boolean isDeleted(List<String> command, ZooKeeper zk) {
    String path = command.stream().filter(word -> word.startsWith("/")).findFirst().orElseThrow();
    try {
      return zk.exists(path, false) == null;
    } catch (KeeperException | InterruptedException e) {
      System.err.println(
          "zkCli.sh: cannot tell whether " + path + " is deleted: " + e.getMessage());
      return false;
    }
  }

  private static void execute(ZooKeeperMain shell) {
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
