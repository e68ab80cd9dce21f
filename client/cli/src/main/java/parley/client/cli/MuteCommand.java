package parley.client.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Seconds;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hides one user from another, or shows the user again. */
@Command(
    name = "mute",
    description = {
      "Hides the posts, boosts and notifications of one user from another.",
      "The muted user doesn't learn of it."
    },
    footer = {
      "",
      "Examples:",
      "  parley mute bob carol",
      "  parley mute bob carol --seconds 3600",
      "  parley mute bob carol --undo"
    },
    mixinStandardHelpOptions = true)
final class MuteCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(paramLabel = "USER", description = "The user who mutes the other one.")
  private String user;

  @Parameters(paramLabel = "MUTED", description = "The user to mute.")
  private String muted;

  @ArgGroup private End end = new End();

  @Option(names = "--json", description = "Print a JSON object that says whether anything changed.")
  private boolean json;

  private static final class End {
    @Option(names = "--undo", description = "Show the other user's posts again.")
    private boolean now;

    @Option(
        names = "--seconds",
        paramLabel = "SECONDS",
        converter = Seconds.class,
        description = "End the mute after this time.")
    private Duration after;
  }

  private record Fields(String user, String muted, boolean changed) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = cluster.connectAs(user)) {
      Change change =
          end.after == null
              ? Change.mute(client, user, muted, end.now)
              : Change.mute(client, user, muted, end.after);
      spec.commandLine()
          .getOut()
          .println(json ? Json.of(new Fields(user, muted, change.changed())) : change.words());
      return ExitCode.OK;
    }
  }
}
