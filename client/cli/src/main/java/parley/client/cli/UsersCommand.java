package parley.client.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import parley.client.cli.shared.Callers;
import parley.client.cli.shared.ExitCode;
import parley.client.cli.shared.Json;
import parley.client.cli.shared.Pages;
import parley.client.v1.Page;
import parley.client.v1.PageRequest;
import parley.client.v1.ParleyClient;
import parley.client.v1.ParleyException;
import parley.common.terminal.Printable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists users. */
@Command(
    name = "users",
    description = "Lists users, the oldest account first, one per line.",
    footer = {"", "Examples:", "  parley users", "  parley users --followers-of alice --json"},
    mixinStandardHelpOptions = true)
final class UsersCommand implements Callable<Integer> {

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;
  @Mixin private Callers callers;
  @ArgGroup private Some some;

  @Option(names = "--json", description = "Print one JSON object per line.")
  private boolean json;

  private record User(String name) {}

  /** Selects some of the users. */
  private static final class Some {
    @Option(
        names = "--followers-of",
        paramLabel = "USER",
        description = "Only users who follow this one.")
    private String followee;

    @Option(
        names = "--followees-of",
        paramLabel = "USER",
        description = "Only users that this one follows.")
    private String follower;
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ParleyException {
    PrintWriter out = spec.commandLine().getOut();
    try (ParleyClient client = callers.reader()) {
      Pages.forEach(
          page -> list(client, page),
          name -> {
            out.println(json ? Json.of(new User(name)) : Printable.of(name));
            return !out.checkError();
          });
      return ExitCode.OK;
    }
  }

  private CompletableFuture<Page<String>> list(ParleyClient client, PageRequest page) {
    if (some == null) {
      return client.users(page);
    }
    return some.followee != null
        ? client.followers(some.followee, page)
        : client.followees(some.follower, page);
  }
}
