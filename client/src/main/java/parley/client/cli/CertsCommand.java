package parley.client.cli;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.UserError;
import parley.common.tls.ClusterKey;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Creates the key by which the hosts of a cluster recognize each other. */
@Command(
    name = "certs",
    description = {
      "Creates the key with which the hosts of a cluster use TLS among themselves.",
      "Hosts with DIR/cluster.p12 only accept hosts that have the same file.",
      "Copy it with zoo.cfg to the same folder of each host, readable only by the user that runs"
          + " Parley, then restart the hosts one by one. Keep it secret: any machine with this file"
          + " can join the cluster. To replace it, delete it on all hosts and start again."
    },
    footer = {"", "Example: parley certs --conf zk-conf"},
    mixinStandardHelpOptions = true)
final class CertsCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Option(
      names = "--conf",
      paramLabel = "DIR",
      defaultValue = "zk-conf",
      description = "The folder with the hosts' zoo.cfg (${DEFAULT-VALUE}).")
  private Path conf;

  @Override
  public Integer call() throws IOException, UserError {
    if (!Files.exists(conf.resolve("zoo.cfg"))) {
      throw new UserError(conf + " has no zoo.cfg; name the folder of your hosts with --conf DIR");
    }
    try {
      spec.commandLine().getOut().println(ClusterKey.make(conf));
      return ExitCode.OK;
    } catch (FileAlreadyExistsException e) {
      throw new UserError(
          e.getFile() + " already exists; copy it to the other hosts, or delete it on all of them",
          e);
    }
  }
}
