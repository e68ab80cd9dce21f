package parley.client.cli;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import parley.client.cli.shared.Change;
import parley.client.cli.shared.ClusterOption;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.UserError;
import parley.client.v1.FollowResult;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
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
  String follower;

  @Parameters(paramLabel = "FOLLOWEE", description = "The user to follow.")
  String followee;

  @Option(names = "--json", description = "Print a JSON object that says whether anything changed.")
  private boolean json;

  /**
   * @param requested null without {@code --request}
   */
  private record Fields(String follower, String followee, boolean changed, Boolean requested) {}

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client = cluster.connectAs(follower)) {
      run(client);
      return ExitCode.OK;
    }
  }

  abstract void run(ParleyClient client) throws InterruptedException, ParleyException, UserError;

  void print(String words, boolean changed, Boolean requested) {
    spec.commandLine()
        .getOut()
        .println(json ? Json.of(new Fields(follower, followee, changed, requested)) : words);
  }

  @Command(
      name = "follow",
      description = "Makes one user follow another. Does nothing if they already do.",
      footer = {"", "Example: parley follow alice bob"},
      mixinStandardHelpOptions = true)
  static final class Follow extends FollowCommand {
    @Option(
        names = "--request",
        description = "If the account is locked, send a follow request. unfollow withdraws it.")
    private boolean request;

    @Override
    void run(ParleyClient client) throws InterruptedException, ParleyException, UserError {
      if (request) {
        FollowResult result = ParleyClient.await(client.followOrRequest(follower, followee));
        print(words(result), result.changed(), result.requested());
        return;
      }
      try {
        Change change = Change.follow(client, follower, followee, false);
        print(change.words(), change.changed(), null);
      } catch (ParleyException e) {
        Optional<String> advice = Change.lockAdvice(e, follower);
        if (advice.isPresent()) {
          throw new UserError(advice.get(), e);
        }
        throw e;
      }
    }

    private String words(FollowResult result) {
      if (!result.requested()) {
        return new Change(follower, "follow", followee, false, result.changed()).words();
      }
      return (result.changed() ? "%s has asked to follow %s" : "%s has already asked to follow %s")
          .formatted(Printable.of(follower), Printable.of(followee));
    }
  }

  @Command(
      name = "unfollow",
      description = "Makes one user stop following another. Does nothing if they already have.",
      footer = {"", "Example: parley unfollow alice bob"},
      mixinStandardHelpOptions = true)
  static final class Unfollow extends FollowCommand {
    @Override
    void run(ParleyClient client) throws InterruptedException, ParleyException {
      Change change = Change.follow(client, follower, followee, true);
      print(change.words(), change.changed(), null);
    }
  }
}
