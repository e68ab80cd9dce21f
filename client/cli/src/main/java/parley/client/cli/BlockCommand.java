package parley.client.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hides two users from each other, or ends that. */
@Command(
    name = "block",
    description = {
      "Hides two users from each other, and ends their follows.",
      "The blocked user can't follow, answer or mention the other one. In an open community,"
          + " everybody can still read all posts without signing in.",
      "On a host, an operator can do this for any user."
    },
    footer = {"", "Examples:", "  parley block bob carol", "  parley block bob carol --undo"},
    mixinStandardHelpOptions = true)
final class BlockCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(paramLabel = "USER", description = "The user who blocks the other one.")
  private String user;

  @Parameters(paramLabel = "OTHER", description = "The user to block.")
  private String blocked;

  @Option(names = "--undo", description = "End the block. The follows don't come back.")
  private boolean undo;

  @Option(names = "--json", description = "Print a JSON object that says whether anything changed.")
  private boolean json;

  private record Fields(String user, String blocked, boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = callers.userOrOperator(user)) {
      Change change = Change.block(client, user, blocked, undo);
      spec.commandLine()
          .getOut()
          .println(json ? Json.of(new Fields(user, blocked, change.changed())) : change.words());
      return ExitCode.OK;
    }
  }
}
