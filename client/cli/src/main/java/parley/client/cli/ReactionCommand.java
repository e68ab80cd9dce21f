package parley.client.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.PostIndex;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.Reaction;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a like, boost or bookmark to a post, or removes it. */
abstract sealed class ReactionCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private ClusterOption cluster;

  @Parameters(paramLabel = "USER", description = "The user who does it.")
  private String user;

  @Parameters(
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "The index of the post, as 'parley timeline -i' shows it.")
  private long post;

  @Option(names = "--undo", description = "Take it back.")
  private boolean undo;

  @Option(names = "--json", description = "Print a JSON object that says whether anything changed.")
  private boolean json;

  private final Reaction reaction;

  private record Fields(String user, Reaction reaction, long index, boolean changed) {}

  ReactionCommand(Reaction reaction) {
    this.reaction = reaction;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    try (ParleyClient client = cluster.connectAs(user)) {
      Change change = Change.react(client, user, reaction, post, undo);
      spec.commandLine()
          .getOut()
          .println(
              json ? Json.of(new Fields(user, reaction, post, change.changed())) : change.words());
      return ExitCode.OK;
    }
  }

  @Command(
      name = "like",
      description = "Likes a post. Its author and everyone else can see that.",
      footer = {"", "Examples:", "  parley like bob 4713", "  parley like bob 4713 --undo"},
      mixinStandardHelpOptions = true)
  static final class Like extends ReactionCommand {
    Like() {
      super(Reaction.LIKE);
    }
  }

  @Command(
      name = "boost",
      description = "Boosts a post: shows it to the followers of the user.",
      footer = {"", "Examples:", "  parley boost bob 4713", "  parley boost bob 4713 --undo"},
      mixinStandardHelpOptions = true)
  static final class Boost extends ReactionCommand {
    Boost() {
      super(Reaction.BOOST);
    }
  }

  @Command(
      name = "bookmark",
      description = "Bookmarks a post. Only the user can see that.",
      footer = {"", "Examples:", "  parley bookmark bob 4713", "  parley bookmark bob 4713 --undo"},
      mixinStandardHelpOptions = true)
  static final class Bookmark extends ReactionCommand {
    Bookmark() {
      super(Reaction.BOOKMARK);
    }
  }
}
