package parley.client.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds one user's posts to another user's home timeline, or removes them. */
abstract sealed class FollowCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(paramLabel = "FOLLOWER", description = "The user who will see the posts.")
  private String follower;

  @Parameters(paramLabel = "FOLLOWEE", description = "The user to follow.")
  private String followee;

  @Option(names = "--json", description = "Print a JSON object that says whether anything changed.")
  private boolean json;

  private final boolean ends;

  private record Fields(String follower, String followee, boolean changed) {}

  FollowCommand(boolean ends) {
    this.ends = ends;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = cluster.connectAs(follower)) {
      Change change = Change.follow(client, follower, followee, ends);
      spec.commandLine()
          .getOut()
          .println(
              json ? Json.of(new Fields(follower, followee, change.changed())) : change.words());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "follow",
      description = "Makes one user follow another. Does nothing if they already do.",
      footer = {"", "Example: parley follow alice bob"},
      mixinStandardHelpOptions = true)
  static final class Follow extends FollowCommand {
    Follow() {
      super(false);
    }
  }

  @Command(
      name = "unfollow",
      description = "Makes one user stop following another. Does nothing if they already have.",
      footer = {"", "Example: parley unfollow alice bob"},
      mixinStandardHelpOptions = true)
  static final class Unfollow extends FollowCommand {
    Unfollow() {
      super(true);
    }
  }
}
