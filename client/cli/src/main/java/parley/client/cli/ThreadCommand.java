package parley.client.cli;

import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.cli.shared.PostIndex;
import parley.client.cli.shared.PostPrinter;
import parley.client.v1.Conversations;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.client.v1.PostDetails;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a post with its thread. */
@Command(
    name = "thread",
    description = {
      "Shows a post with its thread: the posts that it answers above it, and the replies below it,"
          + " indented by two."
    },
    footer = {"", "Example: parley thread 4711"},
    mixinStandardHelpOptions = true)
final class ThreadCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;

  @Parameters(
      paramLabel = "INDEX",
      converter = PostIndex.class,
      description = "The index of the post, as 'parley timeline -i' shows it.")
  private long post;

  @Option(names = "--json", description = "Print one JSON object per post.")
  private boolean json;

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    Consumer<String> lines = spec.commandLine().getOut()::println;
    try (ParleyClient client = callers.readerOf(post)) {
      Conversations conversations = client.conversations("");
      if (json) {
        Consumer<PostDetails> printer = each -> lines.accept(Json.ofPost(each));
        Pages.thread(conversations, post, printer, printer, printer);
      } else {
        PostPrinter.showThread(conversations, post, lines);
      }
      return ExitCode.OK;
    }
  }
}
