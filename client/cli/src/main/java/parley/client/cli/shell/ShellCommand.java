package parley.client.cli.shell;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ConnectionNotices;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.IndexOption;
import parley.client.cli.shared.LineQueue;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Terminals;
import parley.common.terminal.Utf8Input;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a shell for one user. The shell continues when a frontend fails. */
@Command(
    name = "shell",
    description = {
      "Lets you follow, list and chat as one user, with commands.",
      "Commands: JOIN user, LEAVE user, LIST, CHAT, HELP, QUIT. HELP also lists those for replies,"
          + " likes, threads and notifications.",
      "After CHAT, each line you type is posted. Lines that begin with / are commands: /help lists"
          + " them, and /post TEXT posts any text. /quit or Ctrl-D leaves once everything is"
          + " posted.",
      "In a script or a pipe, all lines after CHAT are posts, except blank ones.",
      "If a frontend fails, the shell reconnects and then sends what you typed meanwhile."
    },
    footer = {
      "",
      "Examples:",
      "  parley shell alice -i --server 10.0.0.1,10.0.0.2,10.0.0.3",
      "  parley shell bot --script commands.txt"
    },
    mixinStandardHelpOptions = true)
public final class ShellCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(paramLabel = "NAME", description = "The user. Created if it doesn't exist.")
  private String user;

  @Option(
      names = "--script",
      paramLabel = "FILE",
      description = "Read commands and posts from a file.")
  private Path script;

  @Mixin private IndexOption indexes;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = cluster.connectSilentlyAs(user);
        LineSource lineSource = open(client)) {
      client.onConnection(new ConnectionNotices(lineSource::tell));
      new Shell(client, user, lineSource, indexes.printer(), cluster.timeout(), script != null)
          .run();
      return ExitCode.OK;
    }
  }

  private LineSource open(ParleyClient client) throws IOException, UserError {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    if (script != null) {
      return ScriptLines.open(script, out, err);
    }
    if (Terminals.isInteractive()) {
      return TerminalLines.open(new CommandCompleter(client, user));
    }
    return new PipedLines(new LineQueue(Utf8Input.reader(System.in)), out, err, Terminals.isIn());
  }
}
