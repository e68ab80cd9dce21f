package parley.client.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ErrorOutput;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.RuleNumber;
import parley.client.cli.shared.UserError;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.ParleyException.Kind;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes posts, messages and pictures. */
@Command(
    name = "remove",
    description = {
      "Deletes posts and messages for everyone. This can't be undone.",
      "An operator on a host, or an administrator who is signed in, can delete posts by any user,"
          + " reported messages, and pictures with all posts that show them.",
      "To delete a whole account: parley account NAME --remove"
    },
    footer = {
      "",
      "'parley post' prints the index of each post, and 'parley timeline --json' shows it.",
      "Examples:",
      "  parley remove alice 17",
      "  parley remove carol 18 --rule 2",
      "  parley remove --picture https://talk.example.org/media/NAME"
    },
    mixinStandardHelpOptions = true)
final class RemoveCommand implements Callable<Integer> {

  /** Also finds the name in the address of the picture on a host. */
  private static final Pattern PICTURE_NAME = Pattern.compile("[0-9a-f]{64}");

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @ArgGroup(multiplicity = "1")
  private Removed removed;

  @Option(
      names = "--rule",
      paramLabel = "N",
      converter = RuleNumber.class,
      description = "As an administrator: the number of the rule that the author is told.")
  private int rule;

  private static final class Removed {
    @ArgGroup(exclusive = false)
    private Posts posts;

    @Option(
        names = "--picture",
        paramLabel = "NAME",
        description =
            "Instead of posts: a picture, video or sound file, by its name or address, with all"
                + " posts that show it. Only an operator or an administrator can do that.")
    private String picture;
  }

  private static final class Posts {
    @Parameters(index = "0", paramLabel = "USER", description = "The author of the posts.")
    private String user;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "INDEX",
        converter = PostIndex.class,
        description = "The indexes of the posts or messages to delete.")
    private List<Long> indexes;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException, UserError {
    return removed.posts == null ? removePicture() : removePosts(removed.posts);
  }

  private int removePosts(Posts posts)
      throws IOException, InterruptedException, ParleyException, UserError {
    try (ParleyClient client =
        rule == 0 ? callers.userOrAdministrator(posts.user) : callers.administrator()) {
      List<CompletableFuture<Boolean>> removals = new ArrayList<>();
      posts.indexes.forEach(
          index -> removals.add(client.community().deletePost(posts.user, index, rule)));
      int exitCode = ExitCode.OK;
      for (int i = 0; i < removals.size(); i++) {
        long index = posts.indexes.get(i);
        String which = "%d by %s".formatted(index, posts.user);
        if (ParleyClient.await(removals.get(i))) {
          spec.commandLine().getOut().println("deleted post " + which);
        } else if (maybeRemoveMessage(client, posts.user, index)) {
          spec.commandLine().getOut().println("deleted message " + which);
        } else {
          ErrorOutput.of(spec)
              .error("there is no post " + which + ", and no message that you can delete");
          exitCode = ExitCode.FAILURE;
        }
      }
      return exitCode;
    }
  }

  private boolean maybeRemoveMessage(ParleyClient client, String author, long index)
      throws InterruptedException, ParleyException {
    try {
      return ParleyClient.await(client.community().deleteMessage(author, index, rule));
    } catch (ParleyException e) {
      // A user without a password has no messages. That refusal would puzzle people who have
      // mistyped the index of a post.
      if (e.kind() == Kind.REFUSED || e.kind() == Kind.NOT_SIGNED_IN) {
        return false;
      }
      throw e;
    }
  }

  private int removePicture() throws IOException, InterruptedException, ParleyException, UserError {
    Matcher name = PICTURE_NAME.matcher(removed.picture);
    try (ParleyClient client = callers.administrator()) {
      OptionalInt posts =
          ParleyClient.await(
              client.community().deletePicture(name.find() ? name.group() : removed.picture, rule));
      if (posts.isEmpty()) {
        throw new UserError("there is no picture " + removed.picture);
      }
      spec.commandLine()
          .getOut()
          .println(
              "deleted the picture, and %d post%s with it"
                  .formatted(posts.getAsInt(), posts.getAsInt() == 1 ? "" : "s"));
      return ExitCode.OK;
    }
  }
}
